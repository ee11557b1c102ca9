package org.mesohub.node.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.model.oracle.Oracle;
import org.mesohub.node.model.oracle.Register;

/** Makes and withdraws edits. */
final class Edits {
  private Edits() {}

  /** An edit by a command, which applies only if the step's station exists. */
  static Operation.@Nullable Action command(
      Step step, Oracle oracle, String command, Consumer<Register> effect) {
    if (!oracle.station(step.id()).exists()) {
      return null;
    }
    record(step, oracle, effect);
    return clusters -> clusters.commit(step, command);
  }

  static void record(Step step, Oracle oracle, Consumer<Register> effect) {
    oracle.edit(step.number(), step.operation(), step.id(), effect);
  }

  static Operation.@Nullable Action withdraw(Step step, Oracle oracle) {
    int number = step.integer("step");
    Oracle.Edit edit = oracle.edits().get(number);
    if (edit == null) {
      return null;
    }
    if (!oracle.withdraw(number)) {
      return clusters ->
          assertThat(clusters.refused(step, clusters.withdrawal(number))).contains("depends on it");
    }
    return step.text("by").equals("commit") || edit.operation().startsWith("list")
        ? clusters -> clusters.revert(step, number)
        : clusters -> clusters.commit(step, clusters.withdrawal(number));
  }
}
