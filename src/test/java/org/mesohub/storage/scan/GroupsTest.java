package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;

class GroupsTest {
  @Test
  void a_station_needs_one_value_of_each_attribute_in_any_spelling() {
    List<List<String>> spellings =
        List.of(
            List.of("Story", " STORY "),
            List.of("Des Moines", "des\u00a0 moines"),
            List.of("Do\u00f1a=Ana", "DON\u0303A=ana"),
            List.of("Dona=Ana"));
    for (int seed = 0; seed < 500; seed++) {
      var random = new Random(seed);
      IntFunction<String> spell =
          value -> spellings.get(value).get(random.nextInt(spellings.get(value).size()));
      var texts = new ArrayList<String>();
      var attributes = new HashMap<String, String>();
      boolean expected = true;
      for (String name : List.of("county", "crop")) {
        int own = random.nextInt(-1, spellings.size());
        if (own >= 0) {
          attributes.put(name, spell.apply(own));
        }
        List<Integer> wanted = random.ints(random.nextInt(3), 0, spellings.size()).boxed().toList();
        wanted.forEach(one -> texts.add(name.toUpperCase(Locale.ROOT) + " =" + spell.apply(one)));
        expected &= wanted.isEmpty() || wanted.contains(own);
      }
      assertThat(Groups.parse(texts).matches(attributes)).as("seed %d", seed).isEqualTo(expected);
    }
  }

  @Test
  void the_attributes_are_those_of_a_time_with_the_state() {
    var history =
        new RecordHistory(
            List.of(
                period(TimeRange.TIME_MIN_MICROS, 10, Map.of("County", "Story", "state", "MN")),
                period(10, TimeRange.TIME_END_MICROS, Map.of())),
            List.of(),
            List.of());
    assertThat(Groups.attributes(history, 9)).isEqualTo(Map.of("county", "Story", "state", "IA"));
    assertThat(Groups.attributes(history, 10)).isEqualTo(Map.of("state", "IA"));
  }

  private static Period period(long from, long to, Map<String, String> attributes) {
    return new Period(
        new TimeRange(from, to),
        Description.of("", "", "", "", "IA"),
        Map.of(),
        attributes,
        List.of());
  }

  @Test
  void a_group_needs_a_name_and_a_value() {
    for (String text : List.of("", "county", "county= ", "=Story")) {
      assertThatThrownBy(() -> Groups.parse(List.of(text)))
          .isInstanceOf(InvalidQueryException.class)
          .hasMessageContaining("write it as county=Story");
    }
  }
}
