package org.mesohub.format.detect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.mesohub.format.TextInput;

class AdjustedCheckTest {
  private static TextInput table(String adjusted) {
    return TextInput.of(
        "network,station,time,TMPF,adjusted[]!text",
        "n,A,2024-01-01T00:00:00Z,50,",
        "n,A,2024-01-01T01:00:00Z,51," + adjusted);
  }

  @Test
  void the_mark_of_edr_is_recognized() {
    var table =
        TextInput.of(
            "station,time,temp_c,mesohub:adjusted", "A,2024-01-02T10:00:00Z,12,air_temperature");
    assertThat(table.refusal()).contains("values of air_temperature are adjusted");
  }

  @Test
  void statistics_of_adjusted_values_are_refused() {
    var table =
        TextInput.of(
            "station,time,temp_c,coverage,basis",
            "A,2024-01-02T10:00:00Z,12,1.0,air_temperature adjusted");
    assertThat(table.refusal()).contains("'basis'", "--raw");
  }

  @Test
  void rows_that_name_adjusted_values_are_refused() {
    assertThat(table("TMPF").refusal()).contains("values of TMPF are adjusted", "--raw");
    assertThat(table("air_temperature_2 dew_point").refusal()).contains("--raw");
  }

  @Test
  void a_column_that_names_no_variable_is_the_users_own() {
    assertThat(table("by hand").rows()).last().asString().contains("by hand");
    assertThat(table("").rows()).hasSize(2).noneMatch(row -> row.contains("adjusted"));
  }
}
