package org.mesohub.weather.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.time.Micros;

/** Long runs on several threads, against single rows on one. */
@Tag("long")
class AggregationTest {
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]/3600s";

  /** Regular series with outages, special reports, several scales, traces and a few huge values. */
  private static Observations observations(Random random) {
    var data = new Observations();
    for (int number = 0; number < 5; number++) {
      var station = new StationKey("n" + number % 2, "S" + number);
      long time = Observations.micros("2020-02-25") + number % 2 * 53 * Micros.MINUTE;
      for (int row = 0; row < 400; row++) {
        int scale = number == 0 ? 1 : random.nextInt(random.nextInt(99) == 0 ? 12 : 3);
        long bound = number == 4 && random.nextInt(99) == 0 ? 1L << 58 : 400;
        if (random.nextInt(20) > 0) {
          data.add(station, time, "TMPF", decimal(random.nextLong(-bound, bound), scale));
        }
        data.add(station, time, "SKNT", "" + random.nextInt(9));
        if (random.nextInt(9) > 0) {
          data.add(station, time, "DRCT", decimal(random.nextInt(361), random.nextInt(9) / 8));
        }
        int rain = random.nextInt(30);
        data.add(station, time, RAIN, rain == 0 ? "0.0001" : rain < 4 ? decimal(rain, 1) : "0");
        time += (random.nextInt(30) == 0 ? 1 + random.nextInt(999) : 60) * Micros.MINUTE;
      }
    }
    return data;
  }

  private static String decimal(long digits, int scale) {
    return BigDecimal.valueOf(digits, scale).toPlainString();
  }

  private static List<String> lines(Observations data, String query) {
    var lines = new ArrayList<String>();
    for (StatisticsRow row : data.run(query)) {
      lines.add(
          List.of(row.station(), row.variable(), row.range(), row.coverage(), row.basis())
              + Arrays.toString(row.values()));
    }
    return lines;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "var=TMPF&every=week&stat=min,max,min_time,max_time,mean,std,p25,time_weighted_mean",
        "var=TMPF&every=month&stat=mean_min,mean_max,hdd,days&zone=America/Denver&units=metric",
        "var=TMPF,SKNT&every=6h&stat=count,first_time,last_time,run_start,run_end&from=2020-03-01&to=2020-03-05",
        "var=TMPF,DRCT&every=hour-of-day&zone=America/Denver&from=2020-03-01T05:30",
        "var=TMPF&normals=1&min-coverage=0.1",
        "var=wind&every=5d&from=2020-02-27&stat=mean,vector_speed,calms,rose&speeds=2,5",
        "var=precipitation&stat=sum,trace,count,max,days&zone=America/Denver&day-starts=07:00",
        "var=P01I&every=week&stat=min,mean,mean_min,mean_max,std"
      })
  void theResultDependsOnNeitherBatchesNorThreadsNorTheOrderOfStations(String query) {
    var random = new Random(query.hashCode());
    Observations data = observations(random);
    data.batchRows = 1;
    List<String> expected = lines(data, query);
    assertThat(expected).hasSizeGreaterThan(9);

    for (int threads = 1; threads <= 4; threads++) {
      data.threads = threads;
      data.batchRows = 2 + random.nextInt(600);
      data.pageRows = List.of(Integer.MAX_VALUE, 1, Integer.MAX_VALUE, 7).get(threads - 1);
      data.byStation = threads % 2 == 0;
      data.bufferBytes = List.of(300, 1 << 20, 300, 20_000).get(threads - 1);

      assertThat(lines(data, query)).as("%d threads", threads).isEqualTo(expected);
    }
  }

  /** On 8 March, Denver skips 02:00, Havana skips midnight, and Casey repeats three hours. */
  @ParameterizedTest
  @ValueSource(
      strings = {"UTC", "America/Denver", "America/Havana", "Antarctica/Casey", "Asia/Kathmandu"})
  void anHourOfTheDayHasTheStatisticsOfItsRowsAlone(String zone) {
    Observations data = observations(new Random(zone.hashCode()));
    data.byStation = true;
    data.batchRows = 300;
    String query =
        "var=TMPF,SKNT,DRCT&from=2020-02-27T05:30&to=2020-03-11&zone="
            + zone
            + "&stat=count,mean,std,p25,min,max_time,first_time,last_time,vector_speed,rose&every=";
    List<StatisticsRow> cycle = data.run(query + "hour-of-day");

    for (int hour = 0; hour < 24; hour++) {
      var alone = new Observations();
      for (Observations.Row row : data.rows) {
        if (Micros.local(row.time(), ZoneId.of(zone)).getHour() == hour) {
          alone.rows.add(row);
        }
      }
      String label = "%02d:00".formatted(hour);
      assertThat(
              cycle.stream().filter(row -> row.period().equals(label)).map(StatisticsRow::values))
          .as(label)
          .hasSize(15)
          .containsExactlyElementsOf(
              alone.run(query + "all").stream().map(StatisticsRow::values).toList());
    }
  }

  @Test
  void aFailureOnAWorkerFailsTheRequest() {
    Observations data = observations(new Random(1));
    data.threads = 3;

    assertThatThrownBy(() -> data.run("var=TMPF&stat=hdd&base=18"))
        .isInstanceOf(InvalidQueryException.class)
        .hasMessageContaining("implausible");
  }
}
