package org.mesohub.node.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applies drawn sequences of {@link Operations} to three clusters and to an oracle, and compares
 * their answers to all {@link Questions}. System properties control {@link #many}:
 *
 * <ul>
 *   <li>{@code model.seed}, {@code model.seeds}: the first seed, and the number of seeds
 *   <li>{@code model.steps}: a sequence to replay instead, as a failure prints it
 *   <li>{@code model.operations}, {@code model.questions}: patterns of the names to use
 *   <li>{@code model.shorten}: the seconds to spend on shortening a failed sequence
 * </ul>
 */
class ModelIT {
  private static final int ROUNDS = 5;

  @TempDir Path folder;

  @Tag("long")
  @Timeout(1_200)
  @Test
  void a_sample_that_exercises_every_operation_and_question() {
    var trial = new Trial(folder);
    for (long seed : new long[] {1, 2, 35}) {
      trial.verify("seed " + seed, Draw.sequence(seed, ROUNDS, Operations.ALL));
    }
    assertThat(trial.tally().unexercised())
        .as("unexercised; choose other seeds: %s", trial.tally())
        .isEmpty();
  }

  static LongStream seeds() {
    long first = Long.getLong("model.seed", 20);
    return LongStream.range(
        first,
        first + (System.getProperty("model.steps") == null ? Long.getLong("model.seeds", 20) : 1));
  }

  @Tag("slow")
  @Timeout(1_800)
  @ParameterizedTest
  @MethodSource("seeds")
  void many(long seed) {
    String replay = System.getProperty("model.steps");
    if (replay != null) {
      new Trial(folder).verify("replay", Step.parseAll(replay));
      return;
    }
    List<Operation> operations =
        Operations.ALL.stream()
            .filter(one -> one.name().matches(System.getProperty("model.operations", ".*")))
            .toList();
    List<Step> steps = Draw.sequence(seed, ROUNDS, operations);
    String questions = System.getProperty("model.questions");
    var trial = new Trial(folder);
    trial.verify("seed " + seed, questions == null ? steps : Questions.only(questions, steps));
    System.out.println("seed " + seed + " passed: " + trial.tally());
  }
}
