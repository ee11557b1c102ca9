package org.mesohub.node.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.mesohub.node.model.oracle.Join;
import org.mesohub.node.model.oracle.Key;
import org.mesohub.node.model.oracle.Oracle;
import org.mesohub.node.model.oracle.Span;
import org.mesohub.node.model.oracle.Station;

/** Renames, joins and releases. */
final class IdOperations {
  private IdOperations() {}

  /** Gives a station an unused id, or one of its own former ids. */
  static Operation.@Nullable Action rename(Step step, Oracle oracle) {
    String id = oracle.station(step.id()).id();
    String newId = step.text("as");
    Station target = oracle.station(newId);
    boolean unused = !target.exists() && target.ids().size() == 1;
    return !newId.equals(id) && (unused || target.id().equals(id))
        ? Edits.command(step, oracle, command(step), register -> register.rename(id, newId))
        : null;
  }

  /** Renames a station onto another. Taking the other's former id needs {@code --join}. */
  static Operation.@Nullable Action join(Step step, Oracle oracle) {
    Station station = oracle.station(step.id());
    String targetId = step.text("as");
    Station target = oracle.station(targetId);
    if (!station.exists() || !target.exists() || target.id().equals(station.id())) {
      return null;
    }
    Edits.record(
        step,
        oracle,
        register -> register.join(station.id(), targetId, new Join(station.span(), target.span())));
    if (target.id().equals(targetId)) {
      return clusters -> clusters.commit(step, command(step));
    }
    return clusters -> {
      assertThat(clusters.refused(step, command(step))).contains("--join");
      clusters.commit(step, command(step) + " --join");
    };
  }

  static Operation.@Nullable Action release(Step step, Oracle oracle) {
    Station station = oracle.station(step.id());
    int from = step.integer("from");
    boolean isFormer = !station.id().equals(step.id());
    return isFormer && station.keys(Span.ALWAYS).contains(new Key(step.id(), from - 1))
        ? Edits.command(
            step,
            oracle,
            "station release " + step.id() + step.period(),
            register -> register.release(step.id(), from))
        : null;
  }

  private static String command(Step step) {
    return "station rename " + step.id() + " " + Ids.bare(step.text("as"));
  }
}
