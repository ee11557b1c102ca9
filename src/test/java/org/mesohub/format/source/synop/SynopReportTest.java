package org.mesohub.format.source.synop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.VariableDictionary;

class SynopReportTest {
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]";
  private static final String GLOBAL =
      "integral_wrt_time_of_surface_downwelling_shortwave_flux_in_air[J/m2]";

  private static List<String> cells(SynopReport report) {
    assertThat(SynopReport.COLUMNS).containsAll(report.cells().keySet());
    return report.cells().entrySet().stream()
        .map(cell -> VariableDictionary.label(cell.getKey()) + "=" + cell.getValue())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "11/56 /////, visibility_in_air[m]=6000",
    "11/83 /////, visibility_in_air[m]=45000",
    "11/// 399//, cloud_area_fraction[%]=38",
    "11/// 9//// 1012/ 2105/, air_temperature[Cel]=12 dew_point_temperature[Cel]=-5",
    "11/// /3699 00104, DRCT=360 wind_speed[m/s]=104",
    "11/// ///// 11028 29085, air_temperature[Cel]=-2.8 RELH=85",
    "11/// ///// 37901 49976, surface_air_pressure[mbar]=790.1 PMSL=997.6",
    "11/// ///// 30012 48315, surface_air_pressure[mbar]=1001.2 geopotential_height_850hPa[m]=1315",
    "11/// ///// 47872, geopotential_height_700hPa[m]=2872",
    "11/// ///// 47012, geopotential_height_700hPa[m]=3012",
    "11/// ///// 69901, " + RAIN + "/21600s=0.0001",
    "11/// ///// 69945, " + RAIN + "/3600s=0.4",
    "11/// ///// 60122 555 10100, " + RAIN + "/43200s=12",
    "17/// ///// 761//, present_weather_wmo[]=161",
    "11/// ///// 222// 01012 20301 333 79999, water_temperature[Cel]=-1.2 "
        + RAIN
        + "/86400s=0.0001",
    "11/// ///// 333 21005 4/997, air_temperature_minimum[Cel]/43200s=-0.5 surface_snow_thickness[m]=0.0001",
    "11/// ///// 333 4/998 59012 83820, air_pressure_change[mbar]/86400s=-1.2 cloud_base_altitude[m]=600",
    "11/// ///// 333 553// 10012 20643 41200 51300 60017, " + GLOBAL + "/3600s=643000",
    "01/// ///// 333 55/// 21500 60100 60017, " + GLOBAL + "/86400s=15000000 " + RAIN + "/10800s=1",
    "11/// ///// 333 55408 41234 55052, duration_of_sunshine[s]/86400s=18720",
    "11/// ///// 333 91008 91199 00101, wind_speed_of_gust[m/s]/600s=8 wind_speed_of_gust[m/s]/21600s=101",
    "11/// ///// 333 90710 91112 555 91130, wind_speed_of_gust[m/s]/3600s=12"
  })
  void groups_are_decoded(String body, String expected) {
    var report = new SynopReport("11001", 12, '1', body);
    assertThat(cells(report)).containsExactly(expected.split(" "));
    assertThat(report.problems()).isEmpty();
  }

  @Test
  void knots_and_regional_periods_are_kept_after_a_repeated_station() {
    assertThat(cells(new SynopReport("78001", 0, '4', "78001 11/// ///12 333 10300 20200")))
        .containsExactly(
            "SKNT=12",
            "air_temperature_maximum[Cel]/43200s=30.0",
            "air_temperature_minimum[Cel]/64800s=20.0");
  }

  @ParameterizedTest
  @CsvSource({
    "11/// ///12, no unit of wind speed",
    "11/// ///// 6012/, states no period",
    "11/// ///// 1010, not a group",
    "11/// ///// 8//// 11002 41/// 333 10100, out of order",
    "11///, iRixhVV"
  })
  void what_is_unclear_is_reported_and_not_guessed(String body, String problem) {
    var report = new SynopReport("11001", 12, '/', body);
    assertThat(report.cells()).isEmpty();
    assertThat(report.problems()).singleElement().asString().contains(problem);
  }

  @ParameterizedTest
  @CsvSource({"3, 86400", "6, 10800", "0, 75600"})
  void indian_rain_without_a_period_is_that_since_0300(int hour, int seconds) {
    assertThat(cells(new SynopReport("43057", hour, '4', "21/// ///// 333 6014/")))
        .containsExactly(RAIN + "/" + seconds + "s=14");
  }
}
