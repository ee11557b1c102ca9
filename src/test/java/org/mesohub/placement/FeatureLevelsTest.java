package org.mesohub.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FeatureLevelsTest {
  private final FeatureLevels levels = new FeatureLevels();

  @Test
  void the_oldest_release_among_those_named_counts() {
    levels.told("a", 7);
    levels.told("b", 9);
    levels.told("gone", 2);
    assertThat(levels.lowest(8, List.of("a", "b"))).isEqualTo(7);
    assertThat(levels.lowest(8, List.of("b"))).isEqualTo(8);
    assertThat(levels.lowest(8, List.of())).isEqualTo(8);
  }

  @Test
  void one_that_has_not_told_holds_everything_back() {
    levels.told("a", 8);
    assertThat(levels.lowest(8, List.of("a", "b"))).isZero();
  }

  @Test
  void one_that_comes_back_with_an_older_release_lowers_it() {
    levels.told("a", 8);
    levels.told("a", 5);
    assertThat(levels.lowest(8, List.of("a"))).isEqualTo(5);
  }
}
