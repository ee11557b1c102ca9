package org.mesohub.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected texts were confirmed with the decoders of pyIEM and shef-parser. */
class ShefWriterTest {
  private static final String TIME = "2024-05-01T12:00:00Z";
  private static final String HEADER = ".AR AMSI4 20240501 Z DH1200/";

  private final ShefWriter writer = new ShefWriter();

  private String written(String... lines) {
    var out = new ByteBuilder(1024);
    TextInput.of(lines).read().batches.forEach(batch -> writer.rows(batch, out));
    return new String(out.toBytes(), UTF_8);
  }

  private String row(String headings, String cells) {
    return written("station,time," + headings, "amsi4," + TIME + "," + cells);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          air_temperature[Cel]                                         | -20.5  | TAIRZ -4.9
          air_temperature[Cel]@1.5/300s                                | 10     | TAIRZ 50.0
          air_temperature[Cel]#1/3600s                                 | 10     | TAHR2 50.0
          air_temperature_maximum[Cel]/86400s                          | 30     | TAIRZX 86.0
          air_temperature_minimum[Cel]/21600s                          | 0      | TAIRZH 32.0
          AirTC_Max[Cel]/3600s                                         | 30     | TAIRZD 86.0
          dew_point_temperature[K]                                     | 273.15 | TDIRZ 32.0
          wet_bulb_temperature[Cel]                                    | 5      | TMIRZ 41.0
          relative_humidity_minimum[%]/90000s                          | 35     | XRIRZN 35.0
          wind_speed[m/s]/900s                                         | 10     | USCRZ 22.37
          wind_from_direction[deg]                                     | 274.6  | UDIRZ 275
          wind_speed_of_gust[m/s]/600s                                 | 10     | UGIRZ 22.37
          wind_gust_from_direction[deg]                                | 274    | UHIRZ 27
          wind_speed_of_gust[m/s]/3600s                                | 10     | UPHRZ 22.37
          wind_gust_from_direction[deg]/3600s                          | 276    | URHRZ 28
          peak_wind_speed[m/s]                                         | 10     | UPIRZ 22.37
          peak_wind_from_direction[deg]                                | 360    | URIRZ 36
          surface_air_pressure[hPa]                                    | 1000   | PAIRZ 29.53
          air_pressure_at_mean_sea_level[Pa]                           | 101325 | PLIRZ 1013.25
          lwe_thickness_of_precipitation_amount[mm]/86400s             | 25.4   | PPDRZ 1.0
          lwe_thickness_of_precipitation_amount[mm]/300s               | 0.2    | PPERZ 0.0079
          lwe_thickness_of_precipitation_amount[mm]/3600s              | 0.0001 | PPHRZ T
          lwe_thickness_of_precipitation_amount[mm]/1200s              | 2.54   | DVN20/PPVRZ 0.1
          lwe_thickness_of_precipitation_amount[mm]/32400s             | 0      | DVH09/PPVRZ 0.0
          precipitation_gauge_total[mm]                                | 254    | PCIRZ 10.0
          thickness_of_snowfall_amount[mm]/86400s                      | 0.0001 | SFDRZ 0.001
          surface_snow_thickness[cm]                                   | 30     | SDIRZ 11.81
          lwe_thickness_of_surface_snow_amount[mm]                     | 50.8   | SWIRZ 2.0
          surface_downwelling_shortwave_flux_in_air[W/m2]              | 812    | RWIRZ 812.0
          integral_wrt_time_of_surface_downwelling_shortwave_flux_in_air[kJ/m2]/3600s | 418.4 | RIHRZ 10.0
          duration_of_sunshine[s]/86400s                               | 5400   | RTDRZ 1.5
          soil_temperature[Cel]@-0.1                                   | 18.5   | TVIRZ 4.0653
          soil_temperature[Cel]@-0.05                                  | -21    | TVIRZ -2.0058
          soil_temperature[Cel]@-0.05                                  | -9999  | TVIRZ -2.9999
          volume_fraction_of_water_in_soil[1]@-0.5                     | 0.253  | MVIRZ 20.0253
          water_temperature[Cel]                                       | 10     | TWIRZ 50.0
          visibility_in_air[m]                                         | 800    | XVIRZ 0.497
          battery_voltage[mV]                                          | 12650  | VBIRZ 12.65
          """)
  void a_column_gets_its_code_and_unit(String heading, String cell, String expected) {
    assertThat(row(heading, cell)).isEqualTo(HEADER + expected + "\n");
    assertThat(writer.notes()).isEmpty();
  }

  @Test
  void values_that_a_code_would_misstate_are_left_out_and_named() {
    List<String> labels =
        List.of(
            "air_temperature[Cel]@9",
            "air_temperature_maximum[Cel]/300s",
            "altimeter_setting[Pa]",
            "lwe_thickness_of_precipitation_amount[mm]",
            "lwe_thickness_of_precipitation_amount[mm]/6060s",
            "precipitation_since_local_midnight[mm]",
            "soil_temperature[Cel]",
            "surface_snow_thickness[cm]/86400s",
            "wind_speed[m/s]@2");

    assertThat(row(String.join(",", labels), "1,1,101300,1,1,1,1,1,1")).isEmpty();
    assertThat(writer.notes())
        .containsExactly("SHEF cannot hold these values: " + String.join(", ", labels));
  }

  @Test
  void one_column_supplies_a_code_and_a_missing_value_is_withdrawn() {
    assertThat(
            written(
                "station,time,air_temperature[Cel],air_temperature[Cel]/60s,"
                    + "air_temperature[Cel]/300s,air_temperature[Cel]@1.5",
                "AMSI4,2024-05-01T12:00:00Z,0,10,20,30",
                "AMSI4,2024-05-01T12:01:00Z,-9999,10,20,30",
                "AMSI4,2024-05-01T12:02:00Z,-9999,-9999,20,30",
                "AMSI4,2024-05-01T12:02:30Z,-9999,,,30"))
        .isEqualTo(
            """
            .AR AMSI4 20240501 Z DH1200/TAIRZ 32.0
            .AR AMSI4 20240501 Z DH1201/TAIRZ 50.0
            .AR AMSI4 20240501 Z DH1202/TAIRZ M
            .AR AMSI4 20240501 Z DH120230/TAIRZ M
            """);
    assertThat(writer.notes()).singleElement().asString().contains("/60s", "/300s", "@1.5");
  }

  @Test
  void a_value_that_its_source_flags_as_estimated_has_the_qualifier() {
    assertThat(
            row(
                "lwe_thickness_of_precipitation_amount[mm]/3600s,"
                    + "lwe_thickness_of_precipitation_amount_qc[]/3600s!text,TMPF",
                "0.0001,E,50"))
        .isEqualTo(HEADER + "TAIRZ 50.0/PPHRZ 0.001E\n");
  }

  @Test
  void a_row_may_be_written_again() {
    assertThat(row("TMPF", "50") + row("TMPF", "51"))
        .isEqualTo(HEADER + "TAIRZ 50.0\n" + HEADER + "TAIRZ 51.0\n");
  }

  @Test
  void long_rows_continue_within_80_characters() {
    String headings =
        IntStream.rangeClosed(1, 60)
            .mapToObj(tenths -> "soil_temperature[Cel]@-" + tenths / 10.0)
            .collect(Collectors.joining(","));

    String text = row(headings.replaceAll("\\.0\\b", ""), "10,".repeat(59) + "10");

    assertThat(text.lines()).allMatch(line -> line.length() <= 80);
    assertThat(text.lines().map(line -> line.substring(1, 3)).collect(Collectors.joining(" ")))
        .startsWith("AR A1 A2 A3 A4 A5 A6 A7 A8 A9 AR A1");
    assertThat(text.split("TVIRZ \\d+\\.0500", -1)).hasSize(61);
  }

  @Test
  void keys_that_shef_cannot_hold_are_refused() {
    String heading = "network,station,time,TMPF";
    for (String id : List.of("AB", "ABCDEFGHI", "A-1", "SÜD")) {
      assertThatThrownBy(() -> written(heading, "a," + id + "," + TIME + ",50"))
          .hasMessageContaining("a/" + id + " is not 3 to 8 letters");
    }
    assertThatThrownBy(() -> written(heading, "a,ONE," + TIME + ",50", "b,one," + TIME + ",51"))
        .hasMessageContaining("a/ONE and b/one would both be ONE");
    assertThatThrownBy(
            () -> written(heading, "a,TWO," + TIME + ",50", "a,TWO,2024-05-01T12:00:00.5Z,51"))
        .hasMessageContaining("several rows in the second");
  }
}
