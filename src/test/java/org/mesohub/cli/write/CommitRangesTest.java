package org.mesohub.cli.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommitRangesTest {
  @Test
  void ranges_are_merged_and_visited_newest_first() {
    CommitRanges commits = CommitRanges.parse("9,3,6-7,2,4-6,6");
    List<Long> visited = new ArrayList<>();
    commits.forEachNewestFirst(visited::add);

    assertThat(commits).hasToString("2-7,9");
    assertThat(commits.size()).isEqualTo(7);
    assertThat(visited).containsExactly(9L, 7L, 6L, 5L, 4L, 3L, 2L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "-1", "0-3", "7-5", "5-", "5,", "x", "99999999999999999999"})
  void anything_else_is_refused(String text) {
    assertThatThrownBy(() -> CommitRanges.parse(text)).hasMessageContaining("positive number");
  }
}
