package org.mesohub.node.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.node.RecoveryRig;

/** The parts of the model test that a passing run does not exercise. */
class ModelTest {
  @Test
  void a_seed_always_gives_the_same_sequence_and_its_text_replays_it() {
    List<Step> steps = Draw.sequence(7, 2, Operations.ALL);
    assertThat(Step.parseAll(Step.format(steps))).isEqualTo(Draw.sequence(7, 2, Operations.ALL));
    assertThat(steps).isNotEqualTo(Draw.sequence(8, 2, Operations.ALL));
  }

  @Test
  void shortening_keeps_only_the_steps_that_a_failure_needs() {
    List<Integer> steps = IntStream.range(0, 36).boxed().toList();
    assertThat(Shortener.shorten(steps, some -> some.containsAll(List.of(0, 9, 10, 30))))
        .containsExactly(0, 9, 10, 30, 35);
  }

  @Test
  void wrong_missing_surplus_and_repeated_facts_are_differences() {
    var expected = new Facts();
    List.of("right", "wrong", "missing", "repeated", "omitted")
        .forEach(name -> expected.put(name, 1));
    List.of("omitted", "wrong").forEach(expected::allowAbsence);
    var actual = new Facts();
    List.of("right", "surplus", "repeated", "repeated").forEach(name -> actual.put(name, "1.00"));
    actual.put("wrong", 1.01);

    assertThat(expected.differences(actual))
        .containsExactly(
            "missing is absent, expected 1.0",
            "repeated is 1.0 and 1.0, expected 1.0",
            "surplus is 1.0, expected none",
            "wrong is 1.01, expected 1.0");
  }

  @Test
  void the_oracle_uses_no_class_of_the_product() throws IOException {
    Path folder = Path.of("src/test/java/org/mesohub/node/model/oracle");
    assertThat(RecoveryRig.files(folder))
        .isNotEmpty()
        .allSatisfy(file ->
            assertThat(folder.resolve(file))
                .content()
                .doesNotContainPattern("org\\.mesohub\\.(?!node\\.model\\.oracle)"));
  }
}
