package org.mesohub.weather.statistics;

import static java.lang.Double.NaN;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.weather.statistics.time.Micros;

class IndexGapsTest {
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]";
  private static final String GAUGE = "precipitation_gauge_total[mm]";
  private final Observations data = new Observations();

  IndexGapsTest() {
    data.nowMicros = Observations.micros("2030-01-01");
  }

  /** The hours of 70 days from Sunday, 1 March 2020; a null value leaves its hour out. */
  private void hours(String label, IntFunction<Object> value) {
    for (int hour = 0; hour < 70 * 24; hour++) {
      if (value.apply(hour) != null) {
        data.add(
            Observations.STATION,
            Observations.micros("2020-03-01") + hour * Micros.HOUR,
            label,
            value.apply(hour).toString());
      }
    }
  }

  private double[] march(String indices) {
    return data.run("every=month&from=2020-03&to=2020-04&index=" + indices).get(0).values();
  }

  private List<Double> column(String query) {
    return data.run(query).stream().map(row -> row.values()[0]).toList();
  }

  @Test
  void rainDuringAnOutageIsInTotalsButInNoDay() {
    hours(GAUGE, hour -> hour <= 228 ? "100" : hour < 268 ? null : "220");
    assertThat(march("RR,PRCPTOT,Rx5day,Rx2day,Rx1day,R20mm,count(RR<1)"))
        .containsExactly(120, 120, 120, 0, 0, 0, 28);
    assertThat(march("RR&units=english")).containsExactly(4.7244);
    assertThat(data.run("index=RR&every=month").get(0).basis()).contains("incomplete_RR");
    assertThat(column("index=RR&accumulate&every=day&from=2020-03&to=2020-03-14"))
        .endsWith(120.0, 120.0);
    String days = "&every=day&from=2020-03-10&to=2020-03-13";
    assertThat(column("index=RR" + days)).containsExactly(0.0, NaN, 0.0);
    assertThat(column("var=precipitation&stat=sum" + days)).containsExactly(0.0, 0.0);
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 690, 730})
  void anOutageCountsInTheSameMonthAsInStatistics(int start) {
    hours(GAUGE, hour -> hour <= start ? "100" : hour < start + 80 ? null : "220");
    String months = "&every=month&from=2020-03&to=2020-05";
    assertThat(column("index=RR" + months))
        .containsExactlyInAnyOrder(0.0, 120.0)
        .isEqualTo(column("var=precipitation&stat=sum" + months));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 7, 9, 12})
  void weekendTotalsCoverTheirDays(int reading) {
    hours(
        RAIN + "/86400s",
        hour -> hour % 24 == reading && hour / 24 % 7 >= 2 && hour / 24 % 7 <= 5 ? 0 : null);
    hours(
        RAIN + "/259200s",
        hour -> hour % 168 != 24 + reading ? null : hour / 168 == 2 ? "30" : "0");
    assertThat(march("RR,Rx3day,Rx1day&max-missing=4,15")).containsExactly(30, 30, 0);
    assertThat(march("RR&max-missing=0,0")).containsExactly(30);
  }

  @Test
  void mostlyUnobservedDaysAreMissing() {
    hours(RAIN + "/3600s", hour -> hour < 49 || hour % 24 / 2 == 6 ? 0 : null);
    hours("air_temperature[Cel]", hour -> hour < 49 || hour % 24 / 2 == 6 ? 28 : null);
    assertThat(march("RR,Rx1day,R10mm,FD,TNn,SU")).containsExactly(NaN, NaN, NaN, NaN, NaN, 31);
  }

  @Test
  void rainOfMostlyUnobservedDaysCounts() {
    hours(RAIN + "/3600s", hour -> hour > 240 ? "0" : hour % 24 == 12 ? "11" : null);
    assertThat(march("RR,Rx1day,R10mm")).containsExactly(110, 11, 10);
  }
}
