package org.mesohub.observation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WordingTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          TMPF | 28.4 | temperature | 28.4 °F
          air_temperature[Cel] | -0.01 | temperature | 0.0 °C
          surface_air_pressure[Pa] | 99230 | station pressure | 992.3 hPa
          P24I | 2.504 | precipitation | 2.50 in
          P24I | 0.0001 | precipitation | a trace
          DRCT | 270 | wind direction | 270°
          surface_downwelling_shortwave_flux_in_air[W/m2]#1 | 812.4 | solar radiation, sensor 2 | 812 W/m²
          BattV_Min[V] | 11.456 | BattV_Min | 11.46 V
          """)
  void value_ofAColumn_hasEverydayWordsAndUnits(
      String name, double value, String label, String text) {
    Column column = VariableDictionary.byLabel(name).orElseThrow();
    assertThat(Wording.label(column)).isEqualTo(label);
    assertThat(Wording.value(column, value)).isEqualTo(text);
  }

  @Test
  void difference_ofTemperatures_hasNoOffset() {
    assertThat(Wording.difference(Column.decimal("air_temperature", 0, "[degF]"), 18))
        .isEqualTo("18.0 °F");
  }

  @Test
  void everyVariable_hasALabelOfItsOwn() {
    assertThat(VariableDictionary.everydayLabels().values()).doesNotHaveDuplicates();
  }
}
