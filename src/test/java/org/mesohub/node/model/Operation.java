package org.mesohub.node.model;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.model.oracle.Oracle;
import org.mesohub.node.model.oracle.World;

/**
 * A kind of step.
 *
 * @param weight how often it is drawn, relative to the others
 * @param arguments draws the arguments of a step
 */
record Operation(
    String name, int weight, Function<Draw, String> arguments, Meaning<World> meaning) {
  /** An operation that changes only what the step's organisation owns. */
  static Operation onData(
      String name, int weight, Function<Draw, String> arguments, Meaning<Oracle> meaning) {
    return new Operation(
        name,
        weight,
        arguments,
        (step, world) ->
            world.isUp(step.organisation())
                ? meaning.apply(step, world.of(step.organisation()))
                : null);
  }

  /** What a step does to the oracle. */
  interface Meaning<S> {
    /**
     * Returns the action that does the same to the product. Returns null, and leaves the oracle
     * unchanged, if the step does not apply, as when an earlier step was dropped.
     */
    @Nullable Action apply(Step step, S state);
  }

  /** What a step does to the product. It throws if the product does not behave as it must. */
  interface Action {
    void run(Clusters clusters) throws Exception;
  }
}
