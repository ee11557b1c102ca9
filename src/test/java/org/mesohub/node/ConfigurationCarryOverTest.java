package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
            Character.toString('a' + i), SharedConfiguration.newBuilder().setYaml(each[i]).build());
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
}
