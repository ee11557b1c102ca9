package org.mesohub.weather.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.StationKey;
import org.mesohub.weather.statistics.time.Micros;

/** Statistics over stations, and by the hour of the day. */
class PooledStatisticsTest {
  private static final long START = Observations.micros("2020-03-01");
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]/3600s";

  private final Observations data = new Observations();

  private void addDay(String network, String station, int hoursApart, String label, String value) {
    for (int hour = 0; hour < 24; hour += hoursApart) {
      long time = START + (hour + (label.equals(RAIN) ? 1 : 0)) * Micros.HOUR;
      data.add(new StationKey(network, station), time, label, value);
    }
  }

  @Test
  void eachStationHasTheSameWeight() {
    addDay("a", "often", 1, "TMPF", "10");
    addDay("a", "seldom", 6, "TMPF", "20");
    addDay("b", "other", 3, "TMPF", "60");
    addDay("a", "often", 1, "DRCT", "350");
    addDay("a", "seldom", 6, "DRCT", "30");
    addDay("a", "often", 1, RAIN, "1");
    addDay("b", "other", 1, RAIN, "0");

    assertThat(data.lines("var=TMPF&stat=mean,min,max,count&by=network"))
        .containsExactly(
            "2020-03-01 [15.0, 10.0, 20.0, 28.0, 2.0] 1.0",
            "2020-03-01 [60.0, 60.0, 60.0, 8.0, 1.0] 1.0");
    assertThat(data.lines("var=TMPF,DRCT&stat=mean&by=all"))
        .containsExactly("2020-03-01 [30.0, 3.0] 1.0", "2020-03-01 [10.0, 2.0] 1.0");
    assertThat(data.lines("var=precipitation&stat=sum&by=all"))
        .containsExactly("2020-03-01 [12.0, 2.0] 1.0");
  }

  @Test
  void theDailyCycleIsThatOfTheValuesOfEachLocalHour() {
    var random = new Random(1);
    var byHour = new TreeMap<Integer, List<Integer>>();
    for (long time = START;
        time < START + 20 * Micros.DAY;
        time += (1 + random.nextInt(90)) * Micros.MINUTE) {
      int value = random.nextInt(80);
      data.add(Observations.STATION, time, "TMPF", "" + value);
      byHour
          .computeIfAbsent(
              Micros.local(time, ZoneId.of("America/Denver")).getHour(),
              absent -> new ArrayList<>())
          .add(value);
    }

    List<StatisticsRow> rows =
        data.run("var=TMPF&stat=mean,max,p0,count&every=hour-of-day&zone=America/Denver");

    assertThat(rows).hasSize(24);
    byHour.forEach((hour, values) -> {
      var all = values.stream().mapToInt(value -> value).summaryStatistics();
      assertThat(rows.get(hour).period()).isEqualTo("%02d:00".formatted(hour));
      assertThat(rows.get(hour).values())
          .containsExactly(
              new double[] {all.getAverage(), all.getMax(), all.getMin(), (double) all.getCount()},
              within(1e-6));
    });
  }

  @Test
  void valuesKeepTheirLocalHourWhenClocksChangeByHalfAnHour() {
    var zone = ZoneId.of("Australia/Lord_Howe");
    for (String day : List.of("2020-04-04", "2020-10-03")) {
      for (int step = 0; step < 288; step++) {
        long time = Observations.micros(day) + step * 10 * Micros.MINUTE;
        data.add(Observations.STATION, time, "TMPF", "" + Micros.local(time, zone).getHour());
      }
    }

    List<StatisticsRow> rows = data.run("var=TMPF&stat=p0,p100&every=hour-of-day&zone=" + zone);

    for (int hour = 0; hour < 24; hour++) {
      assertThat(rows.get(hour).values()).containsExactly(hour, hour);
    }
  }

  @Test
  void anAmountCountsForTheHourThatItEndsAndCoverageIsTheShareOfDays() {
    for (int hour = 1; hour <= 48; hour++) {
      if (hour != 26) {
        data.add(
            Observations.STATION, START + hour * Micros.HOUR, RAIN, hour % 24 == 1 ? "2" : "0");
      }
    }

    assertThat(data.lines("var=precipitation&stat=sum&every=hour-of-day"))
        .hasSize(24)
        .startsWith("00:00 [4.0] 1.0", "01:00 [0.0] 0.5", "02:00 [0.0] 1.0");
  }
}
