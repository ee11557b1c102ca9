package org.mesohub.http.wire.table;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;

class HeadingsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "RELH | relative humidity (%)",
        "P24I | precipitation, 24 h (in)",
        "soil_temperature[Cel]@-0.05#1/600s | soil temperature, 10 min, at -0.05 m, sensor 2 (°C)",
        "wind_speed_of_gust_qc[]!text | wind gust flags",
        "Batt_Min[V] | Batt_Min (V)",
      })
  void a_readable_heading_names_every_part_of_a_column(String label, String heading) {
    assertThat(Headings.readable.of(VariableDictionary.byLabel(label).orElseThrow()))
        .isEqualTo(heading);
  }

  @Test
  void readable_headings_distinguish_all_variables() {
    assertThat(VariableDictionary.variables())
        .map(variable -> Headings.readable.of(Column.decimal(variable.id(), 0, "")))
        .doesNotHaveDuplicates();
  }

  @Test
  void dictionary_headings_are_read_back_as_their_columns() {
    for (Column column : VariableDictionary.mesowest()) {
      String heading = Headings.dictionary.of(column);
      assertThat(heading).startsWith(column.variable());
      assertThat(VariableDictionary.byLabel(heading)).contains(column);
    }
  }
}
