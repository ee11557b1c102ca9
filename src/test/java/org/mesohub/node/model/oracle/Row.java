package org.mesohub.node.model.oracle;

import static org.mesohub.node.model.oracle.Variable.SPEED;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A row as readers get it.
 *
 * @param station the current id
 * @param raw the values as they were put
 * @param values the values after adjustments and moves
 * @param good the same without bad values, in whose place it has another id's good ones
 * @param place where the row was measured, by its coordinates or by the record of its time
 * @param sources the versions from which the good values are taken
 */
public record Row(
    String station,
    int slot,
    Map<Variable, Double> raw,
    Map<Variable, Double> values,
    Map<Variable, Double> good,
    @Nullable Place place,
    Map<Variable, Writes.Version> sources) {
  public boolean isCalm() {
    return isCalm(sources);
  }

  public boolean hasGoodMeasurement() {
    return Variable.MEASURED.stream().anyMatch(good::containsKey);
  }

  static boolean isCalm(Map<Variable, Writes.Version> versions) {
    return versions.containsKey(SPEED) && versions.get(SPEED).value() == 0;
  }

  /** The station and the time. */
  public String name() {
    return station + " " + Span.time(slot);
  }
}
