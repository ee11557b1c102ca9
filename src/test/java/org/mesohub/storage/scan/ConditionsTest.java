package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.Column;
import org.mesohub.observation.notice.Notice;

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
          wind_speed>30               | air_temperature=F            |
          air_temperature>0 K         | english                      | K
          air_temperature>20          | source                       |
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

  @Test
  void a_note_spells_the_condition_in_the_unit_shown() {
    List<Column> shown =
        List.of(
            Column.decimal("surface_air_pressure", 0, "hPa"),
            Column.decimal("lwe_thickness_of_precipitation_amount", 3_600, "[in_i]"),
            Column.decimal("air_temperature", 0, "[degF]"));
    List<Condition> where =
        List.of("surface_air_pressure<1000", "air_temperature>0 C", "TMPF>70", "rain>0", "RELH>9")
            .stream()
            .map(WhereParser::parse)
            .toList();

    assertThat(Notice.texts(Conditions.unitNotes(where, shown)))
        .containsExactly(
            "where: 'surface_air_pressure<1000' compares in Pa, but the values are in hPa; to compare in"
                + " hPa, write \"surface_air_pressure<1000 hPa\"");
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
}
