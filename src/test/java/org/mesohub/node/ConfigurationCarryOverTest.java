package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.proto.internal.v1.SharedConfiguration;

class ConfigurationCarryOverTest {
  /** The copies of the members a, b and so on; a dash for one that does not respond. */
  private static Map<String, SharedConfiguration> copies(String contents) {
    var copies = new TreeMap<String, SharedConfiguration>();
    String[] each = contents.split(" ");
    for (int i = 0; i < each.length; i++) {
      if (!each[i].equals("-")) {
        copies.put(
            Character.toString('a' + i),
            SharedConfiguration.newBuilder().setYaml(each[i]).setChangedMs(i).build());
      }
    }
    return copies;
  }

  @ParameterizedTest
  @CsvSource({
    "right right stale, right",
    "stale right right, right",
    "- right right, right",
    "right stale, right",
    "right stale other, right",
    "- stale,",
    "- right stale,",
    "right - stale,"
  })
  void the_majority_decides_or_else_the_first_of_all(String contents, String expected) {
    List<String> members = List.of("a", "b", "c").subList(0, contents.split(" ").length);

    assertThat(
            ConfigurationCarryOver.agreed(members, copies(contents))
                .map(SharedConfiguration::getYaml))
        .isEqualTo(Optional.ofNullable(expected));
  }

  @Test
  void only_a_copy_that_changes_from_the_own_content_is_a_change() {
    var carryOver = new ConfigurationCarryOver();
    BiFunction<String, String, String> change =
        (own, others) ->
            carryOver
                .changeFrom(own, copies(others))
                .map(SharedConfiguration::getYaml)
                .orElse("none");

    assertThat(change.apply("first", "first -")).isEqualTo("none");
    assertThat(change.apply("first", "first stale")).isEqualTo("none");
    assertThat(change.apply("first", "second stale")).isEqualTo("second");
    assertThat(change.apply("first", "- stale"))
        .as("while its author restarts")
        .isEqualTo("second");
    assertThat(change.apply("first", "first stale")).as("taken back").isEqualTo("none");
    assertThat(change.apply("first", "third stale")).isEqualTo("third");
    assertThat(change.apply("third", "third stale")).isEqualTo("none");
    assertThat(change.apply("first", "third stale")).as("undone here").isEqualTo("none");
  }
}
