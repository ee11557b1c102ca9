package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.Column;

class ConditionsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          air_temperature_minimum<=32 | english                      | [degF]
          air_temperature_1d>60       | english                      | [degF]
          air_temp>60                 | english                      | [degF]
          temperature>20              | metric                       | Cel
          rain>1                      | english                      | [in_i]
          precipitation_gauge_total>1 | precipitation=cm             | cm
          wind_speed>30               | english,SKNT=km/h            | km/h
          wind_speed>30               | air_temperature=F            | source
          air_temperature>0 K         | english                      | K
          air_temperature>20          | source                       | source
          TMPF>70                     | metric                       |
          sknt>20                     | metric,wind_speed=km/h       |
          gust>20                     | metric                       | m/s
          GUST>20                     | metric                       |
          WTHR=1                      | english                      |
          Battery<11.8                | english                      |
          """)
  void a_bare_number_takes_the_chosen_unit(String text, String units, String unit) {
    UnitChoice choice = UnitChoice.parse(units);
    Condition stated = Conditions.inUnits(WhereParser.parse(text), choice);

    assertThat(stated.unit()).isEqualTo(unit == null ? "" : unit);
    assertThat(Conditions.inUnits(stated, choice)).isEqualTo(stated);
  }

  @ParameterizedTest
  @CsvSource({
    "TMPF,true",
    "wind_speed,true",
    "precip_accum_one_hour,true",
    "Battery,false",
    "temperature,false",
    "rain,false"
  })
  void a_name_that_an_own_column_may_have_is_not_sent_to_peers(String name, boolean portable) {
    assertThat(Conditions.isPortable(WhereParser.parse(name + ">1"))).isEqualTo(portable);
  }

  @Test
  void suggestions_begin_with_the_variable_that_a_word_means() {
    List<String> known = List.of("time", "station", "air_temperature", "precip_accum_one_hour");

    assertThat(Suggestions.nearest("temp", known)).startsWith("air_temperature");
    assertThat(Suggestions.nearest("TMPF", known)).startsWith("air_temperature");
    assertThat(Suggestions.nearest("Rain", known)).startsWith("precip_accum_one_hour");
    assertThat(VariableNames.common("RAIN")).isEmpty();
  }

  @Test
  void without_a_choice_a_bare_number_takes_the_stored_unit() {
    List<Column> stored =
        List.of(
            Column.decimal("surface_air_pressure", 0, "hPa"),
            Column.decimal("wind_speed", 0, "m/s"),
            Column.decimal("wind_speed", 0, "[kn_i]"));

    assertThat(Conditions.asStored(WhereParser.parse("surface_air_pressure<1000"), stored).unit())
        .isEqualTo("hPa");
    assertThat(Conditions.asStored(WhereParser.parse("wind_speed>0"), stored).unit())
        .isEqualTo("[kn_i]");
    assertThatThrownBy(() -> Conditions.asStored(WhereParser.parse("wind_speed>5"), stored))
        .hasMessageContaining("stored in [kn_i] and m/s; add the unit");
  }
}
