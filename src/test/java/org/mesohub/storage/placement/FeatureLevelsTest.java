package org.mesohub.storage.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FeatureLevelsTest {
  private final FeatureLevels levels = new FeatureLevels();

  @Test
  void the_oldest_release_among_those_named_counts() {
    levels.told("a", 19);
    levels.told("b", 21);
    levels.told("gone", 18);
    assertThat(levels.lowest(20, List.of("a", "b"))).isEqualTo(19);
    assertThat(levels.lowest(20, List.of("b"))).isEqualTo(20);
    assertThat(levels.lowest(20, List.of())).isEqualTo(20);
  }

  @Test
  void one_that_has_not_told_has_the_minimum_and_is_not_refused() {
    levels.told("a", 20);
    assertThat(levels.lowest(20, List.of("a", "b"))).isEqualTo(18);
    assertThat(levels.refusal("b")).isEmpty();
  }

  @Test
  void one_that_comes_back_with_an_older_release_lowers_it() {
    levels.told("a", 20);
    levels.told("a", 18);
    assertThat(levels.lowest(20, List.of("a"))).isEqualTo(18);
  }

  @Test
  void one_below_the_minimum_is_refused_until_it_is_upgraded() {
    levels.told("a", 17);
    assertThat(levels.refusal("a").orElseThrow()).contains("node a", "install 0.5.0");
    assertThat(levels.lowest(20, List.of("a"))).isEqualTo(18);

    levels.told("a", 18);
    assertThat(levels.refusal("a")).isEmpty();
  }
}
