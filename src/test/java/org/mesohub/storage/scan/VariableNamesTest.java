package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VariableNamesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          air_temperature                          | temperature
          lwe_thickness_of_precipitation_amount_1h | precipitation, 1 h
          air_temperature_minimum_1d               | minimum temperature, 24 h
          soil_temperature_10min_m0p05m_2          | soil temperature, 10 min, at -0.05 m, sensor 2
          wind_speed_2m                            | wind speed, at 2 m
          precipitation_since_0000_utc             | precipitation since 00 UTC
          air_temperature_1                        | air_temperature_1
          BattV_2                                  | BattV_2
          base_2015-2017                           | base_2015-2017
          """)
  void the_name_of_a_column_has_a_label_if_its_variable_has(String name, String label) {
    assertThat(VariableNames.label(name)).isEqualTo(label);
  }
}
