package org.mesohub.node.model;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.model.oracle.Oracle;

/**
 * A kind of step.
 *
 * @param weight how often it is drawn, relative to the others
 * @param arguments draws the arguments of a step
 */
record Operation(String name, int weight, Function<Draw, String> arguments, Meaning meaning) {
  /** What a step does to the oracle. */
  interface Meaning {
    /**
     * Returns the action that does the same to the product. Returns null, and leaves the oracle
     * unchanged, if the step does not apply, as when an earlier step was dropped.
     */
    @Nullable Action apply(Step step, Oracle oracle);
  }

  /** What a step does to the product. It throws if the product does not behave as it must. */
  interface Action {
    void run(Clusters clusters) throws Exception;
  }
}
