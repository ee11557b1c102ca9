package org.mesohub.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.observation.VariableDictionary;

class MappedVariablesTest {
  private static final String ROOF = "station : ROOF\ntime = t\nzone : UTC\n";

  @ParameterizedTest
  @CsvSource({
    "TMPF, TMPF",
    "air_temp, air_temperature[Cel]",
    "wind_gust[km/h], wind_speed_of_gust[km/h]",
    "Wind_Gust[kts], GUST",
    "GUST[m/s], wind_speed_of_gust[m/s]",
    "precip_accum_one_hour[mm], lwe_thickness_of_precipitation_amount[mm]/3600s",
    "air_temperature[\u00b0C], air_temperature[Cel]",
    "air_temperature[Cel]@2, air_temperature[Cel]",
    "air_temperature[Cel]@10, air_temperature[Cel]@10",
    "wind_speed[m/s]@10, wind_speed[m/s]",
    "wind_speed[m/s]@2, wind_speed[m/s]@2",
    "air_temperature[Cel]@2#1/60s, air_temperature[Cel]#1/60s",
    "TS05[Cel], soil_temperature[Cel]@-0.05",
    "metar[], raw_report[]!text",
    "volume_fraction_of_water_in_soil[m3/m3], volume_fraction_of_water_in_soil[m3/m3]",
    "battery[V], battery[V]",
    "RAIN[mm], precipitation_since_0000_utc[mm]",
    "rain[mm], rain[mm]",
    "prec[mm], prec[mm]",
    "wind_speed[m/s]@10.0, wind_speed[m/s]",
    "soil_temperature[Cel]@-0.050, soil_temperature[Cel]@-0.05",
    "battery[V]@2.0, battery[V]@2"
  })
  void known_names_are_the_variables_of_the_dictionary(String what, String label) {
    assertThat(MappedVariables.column(what).map(VariableDictionary::label)).contains(label);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rain", "prec", "air_temperature[Cel]@2..0"})
  void names_that_are_nobodys_need_a_unit_and_heights_are_numbers(String what) {
    assertThat(MappedVariables.column(what)).isEmpty();
  }

  @Test
  void units_of_other_quantities_and_second_columns_are_refused() {
    assertThatThrownBy(() -> ColumnMapping.parse(ROOF + "air_temp[km/h] = a"))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining(
            "line 4 of the mapping gives air_temp in the incompatible unit 'km/h'")
        .hasMessageContaining("'Cel'");
    assertThatThrownBy(
            () -> ColumnMapping.parse(ROOF + "air_temp[Cel] = a\nair_temperature[Cel]@2 = b"))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining("line 5 of the mapping maps air_temperature twice");
  }
}
