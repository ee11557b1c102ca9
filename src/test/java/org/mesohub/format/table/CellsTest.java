package org.mesohub.format.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.format.TextInput;

class CellsTest {
  private static TextInput column(String heading, String... cells) {
    var text = new StringBuilder("station;time;rh;" + heading);
    for (int i = 0; i < cells.length; i++) {
      text.append("\nA;2024-05-01T%02d:00Z;50;%s".formatted(i, cells[i]));
    }
    return TextInput.of(text.toString());
  }

  private static List<String> values(Collected read) {
    return read.rows().stream()
        .map(row -> row.endsWith("RELH=50") ? "absent" : row.replaceAll(".*=", ""))
        .toList();
  }

  @Test
  void an_unreadable_cell_costs_only_itself() {
    Collected read = column("temp_c", "1.5", "broken", "3e38", "1.25E-20").read();

    assertThat(values(read)).containsExactly("1.5", "absent", "absent", "0");
    assertThat(read.rejects).isEmpty();
    assertThat(read.cellReasons())
        .containsExactly(
            "temp_c 'broken' is not a number", "temp_c '3e38' has more than 18 digits");
  }

  @Test
  void codes_among_the_possible_values_are_missing_wherever_they_come() {
    Collected read =
        column("t", "1.5", "0", "-0.0", "-7", "-7.00", "-8", "25.50", "30", "25.49", "-9999")
            .mapping(
                "station = station",
                "time = time",
                "air_temperature[Cel] = t",
                "missing t : 25.5, -7, 0")
            .read();

    assertThat(values(read))
        .containsExactly(
            "1.5", "missing", "missing", "missing", "missing", "-8", "missing", "30", "25.49",
            "missing");
  }

  @Test
  void a_row_without_any_readable_value_is_rejected() {
    Collected read = TextInput.of("station,time,temp_c", "A,2024-05-01T00:00Z,broken").read();

    assertThat(read.rows()).isEmpty();
    assertThat(read.reasons()).containsExactly("temp_c 'broken' is not a number");
  }

  @Test
  void thousands_are_told_from_decimals_by_other_numbers_and_by_what_is_possible() {
    assertThat(values(column("pressure_hpa", "1.013", "1.013,2", "1 013,2").read()))
        .containsExactly("1013", "1013.2", "1013.2");
    assertThat(values(column("pressure_hpa", "1,013", "1,013.2").read()))
        .containsExactly("1013", "1013.2");
    assertThat(values(column("pressure_hpa", "1,013").read())).containsExactly("1013");
    assertThat(values(column("count (1)", "1,013", "2,5").read())).containsExactly("1.013", "2.5");
    assertThat(values(column("count (1)", "1,013", "2.5").read())).containsExactly("1013", "2.5");
  }

  @Test
  void a_number_with_two_readings_is_rejected_and_the_option_named() {
    TextInput input = column("rain_mm", "1,016");

    assertThat(input.read().cellReasons())
        .containsExactly("rain_mm '1,016' may be 1.016 or 1016: state the decimal mark");
    assertThat(values(input.decimal(",").read())).containsExactly("1.016");
  }

  @Test
  void a_value_with_a_flag_is_no_decimal_comma() {
    assertThat(column("temp_c", "+0056,1").read().cellReasons()).hasSize(1);
  }

  @Test
  void a_cell_may_repeat_its_own_unit_but_no_other() {
    Collected read = column("temp_c", "18.5 °C", "65 °F", "−2", "'7").read();

    assertThat(values(read)).containsExactly("18.5", "absent", "-2", "7");
  }

  @Test
  void impossible_values_are_missing_if_they_look_like_codes_and_are_reported_either_way() {
    Collected read = column("temp_c", "-999.0", "999.9", "85", "-9.9").read();

    assertThat(values(read)).containsExactly("missing", "missing", "85", "-9.9");
    assertThat(read.warnings)
        .containsExactly(
            "column 'temp_c': 2 values such as -999.0 are impossible, and taken for a missing-value code",
            "column 'temp_c': 85 is impossible for air_temperature[Cel], and stored anyway: check the unit");
    assertThat(values(column("pressure_hpa", "999.0").read())).containsExactly("999.0");
  }

  @Test
  void compass_points_and_traces_are_numbers() {
    assertThat(values(column("wind_dir", "N", "ssw", "North-East", "VRB", "---").read()))
        .containsExactly("360", "202.5", "45", "missing", "missing");
    assertThat(values(column("rain_in", "T", "0.02").read())).containsExactly("0.0001", "0.02");
    assertThat(column("temp_c", "T").read().cellReasons()).hasSize(1);
  }

  @Test
  void a_quote_that_is_never_closed_costs_one_row() {
    Collected read =
        TextInput.of(
                "station,time,temp_c,note",
                "A,2024-05-01T00:00Z,1,\"open",
                "A,2024-05-01T01:00Z,2,plain",
                "A,2024-05-01T02:00Z,3,5\"",
                "A,2024-05-01T03:00Z,4, \"a, b\" ")
            .read();

    assertThat(values(read)).containsExactly("plain", "5\"", "a, b");
    assertThat(read.rejects)
        .singleElement()
        .satisfies(reject -> assertThat(reject.line()).isEqualTo(2));
  }

  @Test
  void rows_that_may_be_shifted_are_rejected() {
    Collected read =
        TextInput.of(
                "station,time,temp_c,rh",
                "A,2024-05-01T00:00Z,18.5,55",
                "A,2024-05-01T01:00Z,18,5,55",
                "A,2024-05-01T02:00Z,18")
            .read();

    assertThat(read.reasons())
        .containsExactly("row has 5 fields, expected 4", "row has 3 fields, expected 4");
  }

  @Test
  void a_heading_among_the_rows_starts_another_table() {
    assertThat(
            TextInput.of(
                    "station,time,temp_c",
                    "A,2024-05-01T00:00Z,18.5",
                    "\uFEFFstation,time,temp_c",
                    "A,2024-05-01T01:00Z,19.5",
                    "# a comment",
                    "time,temp_f,station",
                    "2024-05-01T02:00Z,70,A")
                .rows())
        .containsExactly(
            "A 2024-05-01T00:00:00Z air_temperature[Cel]=18.5",
            "A 2024-05-01T01:00:00Z air_temperature[Cel]=19.5",
            "A 2024-05-01T02:00:00Z TMPF=70");
  }

  @Test
  void blanks_may_separate_cells_and_also_the_date_from_its_time() {
    assertThat(
            TextInput.of("station time  Temp (°C)", "A   2024-05-01 12:00   18,5")
                .zone("UTC")
                .rows())
        .containsExactly("A 2024-05-01T12:00:00Z air_temperature[Cel]=18.5");
  }

  @Test
  void the_row_numbers_of_r_have_no_heading() {
    assertThat(
            TextInput.of(
                    "\"station\" \"time\" \"temp_c\"",
                    "\"1\" \"A\" \"2024-05-01T00:00Z\" 1",
                    "\"2\" \"A\" \"2024-05-01T01:00Z\" NA")
                .rows())
        .containsExactly(
            "A 2024-05-01T00:00:00Z air_temperature[Cel]=1",
            "A 2024-05-01T01:00:00Z air_temperature[Cel]=missing");
  }

  @Test
  void an_id_that_a_spreadsheet_has_rounded_is_reported() {
    assertThat(
            TextInput.of("station,time,temp_c", "7.20001E+10,2024-05-01T00:00Z,1").read().warnings)
        .singleElement()
        .asString()
        .contains("rounded");
  }

  @Test
  void an_altered_id_is_reported() {
    Collected read = TextInput.of("station,time,temp_c", "A B,2024-05-01T00:00Z,1").read();

    assertThat(read.rows())
        .containsExactly("default/A_B 2024-05-01T00:00:00Z air_temperature[Cel]=1");
    assertThat(read.warnings).singleElement().asString().contains("'A B' is stored as 'A_B'");
  }
}
