package org.mesohub.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Real files of other projects; skipped where they are absent. */
class FieldFilesTest {
  private static TextInput file(String name) {
    String text = new String(RealFiles.read("field/" + name), StandardCharsets.UTF_8);
    return new TextInput(text, TextInput.HINTS.withName(name));
  }

  @Test
  void a_logger_table_with_texts_and_a_wrong_unit() {
    List<String> rows = file("WIGOS_0-454-2-AWSNAMITAMBO_2021-07-07.csv").zone("+02:00").rows();

    assertThat(rows).hasSize(16);
    assertThat(rows.get(0))
        .startsWith("Namitambo 2021-07-07T14:55:00Z")
        .contains("air_temperature[K]=288.7", "wind_speed[m/s]/3600s=3.077", "SLAT=-15.84")
        .doesNotContain("altimeter_setting[hPa]", "surface_air_pressure[hPa]");
  }

  @Test
  void a_logger_table_that_a_spreadsheet_has_saved() {
    List<String> rows = file("campbell_scientific_demo_data1.csv").rows();

    assertThat(rows).hasSize(188);
    assertThat(rows.get(0))
        .startsWith("some_site 2016-01-09T15:30:00Z")
        .contains("wind_speed[m/s]@80/600s=8.37", "air_temperature[Cel]=0.711");
  }

  @Test
  void the_files_of_wis2box() {
    assertThat(file("aws_example.csv").rows().get(0))
        .startsWith("0-20000-0-15015 2022-03-31T01:00:00Z")
        .contains("air_temperature[K]=298.15", "surface_air_pressure[Pa]=100940");
    StationRecord first = file("malawi.csv").read().stations.get(0);
    assertThat(first.key().station() + " " + first.name() + " " + first.elevation())
        .isEqualTo("0-454-2-AWSBALAKA BALAKA 618");
  }

  @Test
  void tables_without_a_station_column() {
    assertThat(file("wide_test_data.csv").zone("UTC").rows())
        .hasSize(200)
        .startsWith("MolenhofWeer 2023-04-17T16:58:40Z air_temperature[Cel]=14");
    assertThat(file("single_station.csv").refusal())
        .contains(
            "station : ?",
            "time = Datum_dummy + Tijd (UTC)",
            "air_temperature[Cel] = temperature air")
        .doesNotContain("zone");
  }

  @Test
  void bulletins_with_a_sequence_number_and_one_that_is_no_metar() {
    assertThat(file("kawn.txt").rows())
        .anyMatch(row -> row.startsWith("LFBA ") && row.contains("air_temperature[Cel]=17"));
    assertThat(file("collective.txt").read().rows())
        .anyMatch(row -> row.startsWith("default/KSPS "));
    assertThat(file("A_SMRO01YRBK171200_C_EDZW_20230117120502_51362175.txt").read().rows())
        .hasSize(23)
        .anyMatch(
            row -> row.startsWith("default/15015 ") && row.contains(" air_temperature[Cel]=5.7 "));
  }
}
