package org.mesohub.weather.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.weather.statistics.time.Micros;

/** The extremes of daily and monthly summaries, and the sums of amounts over intervals. */
class SummariesTest {
  private static final String MEAN = "air_temperature[Cel]/86400s";
  private static final String MINIMUM = "air_temperature_minimum[Cel]/86400s";
  private static final String MAXIMUM = "air_temperature_maximum[Cel]/86400s";
  private static final String SUNSHINE = "duration_of_sunshine[s]";
  private static final String RADIATION =
      "integral_wrt_time_of_surface_downwelling_shortwave_flux_in_air";

  private final Observations data = new Observations();

  private List<String> lines(String query) {
    return data.run(query).stream()
        .map(row -> Arrays.toString(row.values()) + " " + row.coverage() + " " + row.basis())
        .map(String::strip)
        .toList();
  }

  private void addTwoDays() {
    data.add(MEAN, "1T23:59=4 2T23:59=6")
        .add(MINIMUM, "1T23:59=1 2T23:59=-3")
        .add(MAXIMUM, "1T23:59=12 2T23:59=11");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 50})
  void extremesAreThoseReportedAndTheOtherStatisticsThoseOfTheMeans(int batchRows) {
    addTwoDays();
    data.batchRows = batchRows;
    data.bufferBytes = batchRows;
    assertThat(lines("var=air_temperature&stat=min,max,mean,p100,count"))
        .containsExactly(
            "[1.0, 12.0, 4.0, 4.0, 1.0] 1.0 reported_extremes",
            "[-3.0, 11.0, 6.0, 6.0, 1.0] 1.0 reported_extremes");
    assertThat(lines("var=air_temperature&stat=mean_min,mean_max,hdd&base=10C&every=all"))
        .containsExactly("[-1.0, 11.5, 9.5] 1.0");
    assertThat(lines("var=air_temperature&stat=gdd&base=5C&cap=11C&every=all"))
        .containsExactly("[6.0] 1.0");
    assertThat(data.run("var=air_temperature&stat=min_time,max_time&every=all").get(0).values())
        .containsExactly(
            (double) Observations.micros("2020-03-02T23:59:00Z"),
            (double) Observations.micros("2020-03-01T23:59:00Z"));
  }

  @Test
  void extremesNeedNoMeanAndKeepTheirDateInAnyZone() {
    data.add(MINIMUM, "1T23:59=1 2T23:59=-3")
        .add("air_temperature_maximum[[degF]]/86400s", "1T23:59=50 2T23:59=59")
        .add("table_date[]!text", "1T23:59=2020-03-01 2T23:59=2020-03-02");
    assertThat(data.lines("var=air_temperature&units=metric&zone=Pacific/Kiritimati"))
        .containsExactly(
            "2020-03-01 [1.0, 10.0, NaN, 1.0] 1.0", "2020-03-02 [-3.0, 15.0, NaN, 1.0] 1.0");
    assertThat(lines("var=air_temperature&stat=max,std,median,hdd&base=10C&every=all&units=metric"))
        .containsExactly("[15.0, NaN, NaN, 8.5] 1.0 reported_extremes");
    assertThat(lines("var=air_temperature&stat=mean")).isEmpty();
  }

  @Test
  void theBasisNamesAnExtremeThatIsAMean() {
    data.add("wind_speed[m/s]/86400s", "1T23:59=4 2T23:59=6")
        .add("wind_speed_maximum[m/s]/86400s", "1T23:59=9 2T23:59=7")
        .add("relative_humidity[%]/86400s", "1T23:59=70 2T23:59=80")
        .add("relative_humidity_minimum[%]/86400s", "1T23:59=40 2T23:59=50")
        .add("surface_air_pressure[hPa]/86400s", "1T23:59=990 2T23:59=995");
    assertThat(
            lines("var=wind_speed,relative_humidity,surface_air_pressure&stat=min,max&every=all"))
        .containsExactly(
            "[4.0, 9.0] 1.0 min_of_means",
            "[40.0, 80.0] 1.0 max_of_means",
            "[990.0, 995.0] 1.0 extremes_of_means");
    assertThat(lines("var=wind&stat=max&every=all")).containsExactly("[9.0] 1.0 reported_extremes");
  }

  @Test
  void aFilesOwnVariableIsNotTakenForAMean() {
    data.add("max_temperature[Cel]/86400s", "1T23:59=12 2T23:59=14");
    assertThat(lines("var=max_temperature&stat=max&every=all")).containsExactly("[14.0] 1.0");
  }

  @Test
  void theCoverageIsThatOfTheStatisticWithTheFewestDays() {
    data.add(MEAN, "1T23:59=4").add(MAXIMUM, "1T23:59=12 2T23:59=14");
    assertThat(lines("var=air_temperature&stat=max&every=all"))
        .containsExactly("[14.0] 1.0 reported_extremes");
    assertThat(lines("var=air_temperature&stat=max,mean,count&every=all"))
        .containsExactly("[14.0, 4.0, 1.0] 0.5 reported_extremes");
  }

  @Test
  void aTableOfBareDatesHasItsExtremes() {
    data.add("air_temperature[Cel]", "1T00:00=4 2T00:00=6")
        .add("air_temperature_maximum[Cel]", "1T00:00=12 2T00:00=11");
    assertThat(lines("var=air_temperature&stat=max&every=all"))
        .containsExactly("[12.0] 1.0 reported_extremes");
  }

  @Test
  void theMaximumOfSamplesIncludesTheReportedOne() {
    data.add("air_temperature[Cel]", "1T00:00=4 1T12:00=6 1T23:59=5");

    data.add(MAXIMUM, "1T23:59=12").add("air_temperature_maximum[Cel]", "1T00:00=20");
    assertThat(lines("var=air_temperature"))
        .containsExactly("[4.0, 12.0, 5.0, 3.0] 0.125 reported_extremes");
    assertThat(lines("var=air_temperature&stat=p100")).containsExactly("[6.0] 0.125");
  }

  @Test
  void aMonthIsNoDay() {
    data.add("air_temperature[Cel]/2592000s", "31T23:59=4")
        .add("air_temperature_maximum[Cel]/2592000s", "31T23:59=19")
        .add("own[mm]/2592000s", "31T23:59=30");
    assertThat(data.run("var=air_temperature&stat=max,mean_max,hdd&every=month").get(0).values())
        .containsExactly(19, Double.NaN, Double.NaN);
    assertThat(data.run("var=own&stat=sum&every=month").get(0).values()).containsExactly(30);
    assertThat(data.run("var=own&stat=sum").get(0).values()).containsExactly(Double.NaN);
  }

  @ParameterizedTest
  @CsvSource({
    "duration_of_sunshine, s",
    RADIATION + ", J/cm2",
    "integral_wrt_time_of_surface_diffuse_downwelling_shortwave_flux_in_air, J/m2",
    "thickness_of_rainfall_amount, mm",
    "thickness_of_snowfall_amount, cm"
  })
  void hoursAndTheirDayAreCountedOnce(String variable, String unit) {
    String label = variable + "[" + unit + "]";
    long march = Observations.micros("2020-03-01");
    for (int hour = 1; hour <= 48; hour++) {
      data.add(Observations.STATION, march + hour * Micros.HOUR, label + "/3600s", "2");
    }
    data.add(label + "/86400s", "2T00:00=48 3T00:00=48 4T00:00=10");
    assertThat(data.lines("stat=sum&var=" + variable))
        .containsExactly("2020-03-01 [48.0] 1.0", "2020-03-02 [48.0] 1.0", "2020-03-03 [10.0] 1.0");
    assertThat(data.run("stat=sum&every=month&var=" + variable))
        .map(row -> row.values()[0] + " " + row.unit())
        .containsExactly("106.0 " + unit);
  }

  @Test
  void monthlySunshineBelongsToItsMonthAndToNoDay() {
    for (String end : List.of("2021-01-31", "2021-02-28", "2021-03-31")) {
      long time = Observations.micros(end + "T23:59:00Z");
      data.add(Observations.STATION, time, SUNSHINE + "/2592000s", end.substring(6, 7));
    }
    assertThat(data.run("var=duration_of_sunshine&stat=sum&every=month"))
        .map(row -> row.period() + " " + row.values()[0])
        .containsExactly("2021-01 1.0", "2021-02 2.0", "2021-03 3.0");
    assertThat(data.run("var=duration_of_sunshine&stat=sum")).isEmpty();
  }

  @Test
  void radiationIsAddedAcrossUnits() {
    data.add(RADIATION + "[J/cm2]/86400s", "1T23:59=100")
        .add(RADIATION + "[MJ/m2]/86400s", "2T23:59=2");
    assertThat(data.run("stat=sum&every=all&var=" + RADIATION).get(0).values())
        .containsExactly(300);
  }

  @Test
  void sunshineKeepsItsOtherStatisticsAndAFluxHasNoSum() {
    data.add(SUNSHINE + "/86400s", "1T23:59=3600 2T23:59=7200");
    assertThat(data.lines("var=duration_of_sunshine&every=all"))
        .containsExactly("all [3600.0, 7200.0, 5400.0, 2.0] 1.0");
    assertThat(data.run("var=duration_of_sunshine&stat=sum,mean&every=all"))
        .map(row -> row.variable() + " " + Arrays.toString(row.values()))
        .containsExactly(
            "duration_of_sunshine [10800.0, NaN]", "duration_of_sunshine_1d [NaN, 5400.0]");
    assertThatThrownBy(() -> data.run("var=solar_radiation&stat=sum"))
        .hasMessageContaining("sum has no meaning");
  }
}
