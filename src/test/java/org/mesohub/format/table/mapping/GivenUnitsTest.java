package org.mesohub.format.table.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.Column;

class GivenUnitsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          english      | air_temperature                       | [degF]
          english      | wind_speed                            | [mi_i]/h
          english      | lwe_precipitation_rate                | [in_i]/h
          english      | lwe_thickness_of_precipitation_amount | [in_i]
          english      | surface_air_pressure                  | [in_i'Hg]
          english      | visibility_in_air                     | ''
          english,kt   | wind_speed_of_gust                    | [kn_i]
          metric       | wind_speed                            | ''
          metric,km/h  | wind_speed                            | km/h
          metric,km/h  | lwe_precipitation_rate                | mm/h
          degF,mph,in  | lwe_precipitation_rate                | ''
          degF,mph,in  | surface_air_pressure                  | ''
          metric,km    | lwe_thickness_of_precipitation_amount | mm
          """)
  void a_unit_of_the_table_applies_only_to_its_kind_of_column(
      String units, String variable, String expected) {
    assertThat(
            new GivenUnits(GivenUnits.parse(units), Map.of())
                .unitOf(Column.decimal(variable, 0, "?")))
        .isEqualTo(expected);
  }
}
