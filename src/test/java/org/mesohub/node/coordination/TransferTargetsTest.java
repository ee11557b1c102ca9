package org.mesohub.node.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TransferTargetsTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Set<String> NONE = Set.of();
  private static final List<String> BOTH = List.of("a", "b");

  private final TransferTargets successors = new TransferTargets();
  private long nanos = -40 * SECOND;

  private void answer(int seconds, String... members) {
    for (int i = 0; i < seconds; i++) {
      nanos += SECOND;
      List.of(members).forEach(id -> successors.answered(id, nanos));
    }
  }

  /** Who may succeed by the first choice that leaves anybody. */
  private List<String> chosen(Set<String> justStarted, Set<String> incomplete) {
    return successors.passedOver(justStarted, incomplete, nanos).stream()
        .map(but -> BOTH.stream().filter(id -> !but.contains(id)).toList())
        .filter(left -> !left.isEmpty())
        .findFirst()
        .orElse(BOTH);
  }

  @Test
  void one_that_was_away_is_passed_over_for_a_minute() {
    answer(5, "a", "b");
    answer(80, "b");
    assertThat(chosen(NONE, NONE)).containsExactly("b");

    answer(60, "a", "b");
    assertThat(chosen(NONE, NONE)).containsExactly("b");
    assertThat(chosen(NONE, Set.of("a", "b"))).containsExactly("b");

    answer(1, "a", "b");
    assertThat(chosen(NONE, NONE)).isEqualTo(BOTH);
  }

  @Test
  void one_answer_that_is_missing_is_no_absence() {
    answer(5, "a", "b");
    answer(1, "b");
    answer(1, "a", "b");

    assertThat(chosen(NONE, NONE)).isEqualTo(BOTH);
  }

  @Test
  void to_lack_chunks_is_worse_than_to_have_just_started() {
    answer(5, "a", "b");

    assertThat(chosen(Set.of("a"), NONE)).containsExactly("b");
    assertThat(chosen(Set.of("a"), Set.of("b"))).containsExactly("a");
  }

  @Test
  void of_two_that_were_away_the_one_with_all_chunks_succeeds() {
    answer(5, "a", "b");
    answer(10);
    answer(5, "a", "b");

    assertThat(chosen(Set.of("a", "b"), Set.of("a"))).containsExactly("b");
  }
}
