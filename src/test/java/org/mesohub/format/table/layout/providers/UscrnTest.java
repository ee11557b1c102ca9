package org.mesohub.format.table.layout.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.format.table.layout.providers.ArchiveRows.cells;
import static org.mesohub.format.table.layout.providers.ArchiveRows.column;
import static org.mesohub.format.table.layout.providers.ArchiveRows.rows;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.mesohub.format.RealFiles;
import org.mesohub.format.TextInput;

public class UscrnTest {
  public static final String SUBHOURLY =
      """
      03999 20220701 0005 20220630 1805  2.623  -93.25   41.50    25.1     0.2    310 0    27.4 C 0    61 0   0.231    24.0  1100 0   1.25 0
      03999 20220701 0010 20220630 1810  2.623  -93.25   41.50 -9999.0 -9999.0 -99999 0 -9999.0 U 0   100 3 -99.000 -9999.0 -9999 0 -99.00 0
      """;

  public static final String HOURLY =
      "03999 20220701 0100 20220630 1900  2.623  -93.25   41.50    24.0    24.5    25.2    23.9     1.2"
          + "    200 0    310 0     90 3 C    26.0 0    27.4 0    25.0 0    63 0"
          + "   0.231   0.240 -99.000   0.300   0.310    24.0    23.0    22.0 -9999.0    17.0\n";

  public static final String DAILY =
      "03999 20220701  2.623  -93.25   41.50    31.0    18.0    24.5    24.9     3.4    25.10 C    38.0"
          + "    17.0    26.0    95.0    40.0    66.0   0.231   0.240 -99.000   0.300   0.310    24.0"
          + "    23.0    22.0 -9999.0    17.0\n";

  private static final String HEADERS =
      """
      1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23
      WBANNO UTC_DATE UTC_TIME LST_DATE LST_TIME CRX_VN LONGITUDE LATITUDE AIR_TEMPERATURE PRECIPITATION SOLAR_RADIATION SR_FLAG SURFACE_TEMPERATURE ST_TYPE ST_FLAG RELATIVE_HUMIDITY RH_FLAG SOIL_MOISTURE_5 SOIL_TEMPERATURE_5 WETNESS WET_FLAG WIND_1_5 WIND_FLAG
      XXXXX YYYYMMDD HHmm YYYYMMDD HHmm XXXXXX Decimal_degrees Decimal_degrees Celsius mm W/m^2 X Celsius X X % X m^3/m^3 Celsius Ohms X m/s X
      """;

  @Test
  void fiveMinuteValuesHaveTheirIntervalsLevelsAndFlags() {
    var rows = cells(TextInput.of(SUBHOURLY));
    assertThat(rows.get(0))
        .containsEntry("key", "03999 2022-07-01T00:05:00Z")
        .containsEntry("SLAT", "41.50")
        .containsEntry("SLON", "-93.25")
        .containsEntry("air_temperature[Cel]/300s", "25.1")
        .containsEntry("rain[mm]/300s", "0.2")
        .containsEntry("surface_downwelling_shortwave_flux_in_air[W/m2]/300s", "310")
        .containsEntry("surface_temperature[Cel]/300s", "27.4")
        .containsEntry("volume_fraction_of_water_in_soil[1]@-0.05/300s", "0.231")
        .containsEntry("soil_temperature[Cel]@-0.05/300s", "24.0")
        .containsEntry("wind_speed[m/s]@1.5/300s", "1.25")
        .containsEntry("relative_humidity_qc/300s", "passed:0");
    assertThat(rows(TextInput.of(SUBHOURLY)).get(1).replaceAll(" \\S+=missing", ""))
        .isEqualTo(
            "03999 2022-07-01T00:10:00Z SLON=-93.25 SLAT=41.50 relative_humidity[%]/300s=100"
                + " relative_humidity_qc/300s=failed:3");
  }

  @Test
  void headersAndASpreadsheetChangeNothing() {
    var plain = rows(TextInput.of(SUBHOURLY));
    assertThat(rows(TextInput.of(HEADERS + SUBHOURLY))).isEqualTo(plain);
    String saved =
        (HEADERS + SUBHOURLY).replaceAll(" +", ",").replaceAll("(?m)(^|,)0+(?=[1-9])", "$1");
    assertThat(rows(TextInput.of(saved))).isEqualTo(plain);
  }

  @Test
  void hourlyValuesKeepTheLastFiveMinutesApart() {
    assertThat(cells(TextInput.of(HOURLY)).get(0))
        .containsEntry("key", "03999 2022-07-01T01:00:00Z")
        .containsEntry("air_temperature[Cel]/300s", "24.0")
        .containsEntry("air_temperature[Cel]/3600s", "24.5")
        .containsEntry("air_temperature_minimum[Cel]/3600s", "23.9")
        .containsEntry("rain[mm]/3600s", "1.2")
        .containsEntry("solar_radiation_minimum_qc/3600s", "failed:3")
        .containsEntry("relative_humidity[%]/3600s", "63")
        .containsEntry("volume_fraction_of_water_in_soil[1]@-0.2/3600s", "missing")
        .containsEntry("soil_temperature[Cel]@-1/3600s", "17.0");
  }

  @Test
  void aDayEndsInLocalStandardTime() {
    assertThat(TextInput.of(DAILY).refusal()).contains("local standard time", "--zone");
    assertThat(cells(TextInput.of(DAILY).zone("America/Chicago")).get(0))
        .containsEntry("key", "03999 2022-07-02T05:59:00Z")
        .containsEntry("air_temperature[Cel]/86400s", "24.9")
        .containsEntry("rain[mm]/86400s", "3.4")
        .containsEntry("solar_energy[MJ/m2]/86400s", "25.10");
  }

  @Test
  void aShortRowIsRejected() {
    var read = TextInput.of(SUBHOURLY.replace("    25.1 ", " ") + SUBHOURLY).read();
    assertThat(read.reasons()).containsExactly("row has 22 fields, expected 23");
    assertThat(read.rows()).hasSize(3);
  }

  @Test
  void aMappingByPositionGetsTheCodesAndFlags() {
    TextInput mapped =
        TextInput.of(SUBHOURLY)
            .mapping(
                "header : none",
                "station = $1",
                "time = $2 + $3",
                "timeFormat : yyyyMMdd HHmm",
                "zone : UTC",
                "RELH = $16",
                "wind_speed[m/s] = $22");
    assertThat(column(mapped, "relative_humidity_qc")).containsExactly("passed:0", "failed:3");
    assertThat(column(mapped, "wind_speed[m/s]")).containsExactly("1.25", "missing");
  }

  @Test
  void aRealFile() {
    byte[] file = RealFiles.read("field/CRNS0101-05-2019-AZ_Tucson_11_W.txt");
    TextInput input = TextInput.of(new String(file, StandardCharsets.UTF_8));
    assertThat(column(input, "key")).hasSize(4).startsWith("53131 2019-01-01T16:10:00Z");
    assertThat(column(input, "air_temperature[Cel]/300s")).startsWith("missing", "3.3", "3.5");
  }
}
