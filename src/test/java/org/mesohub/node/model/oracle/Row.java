package org.mesohub.node.model.oracle;

import static org.mesohub.node.model.oracle.Variable.SPEED;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A row as readers get it.
 *
 * @param station the current id
 * @param raw the values as they were put
 * @param values the values after adjustments and moves
 * @param bad the variables that are flagged as bad
 * @param place where the row was measured, by its coordinates or by the record of its time
 * @param sources the key under which each value is stored
 */
public record Row(
    String station,
    int slot,
    Map<Variable, Double> raw,
    Map<Variable, Double> values,
    Set<Variable> bad,
    @Nullable Place place,
    Map<Variable, Key> sources) {
  /** The values that are not flagged as bad. */
  public Map<Variable, Double> good() {
    var good = new TreeMap<>(values);
    good.keySet().removeAll(bad);
    return good;
  }

  public boolean isCalm() {
    return isCalm(raw);
  }

  static boolean isCalm(Map<Variable, Double> raw) {
    return raw.containsKey(SPEED) && raw.get(SPEED) == 0;
  }

  /** The station and the time. */
  public String name() {
    return station + " " + Span.time(slot);
  }
}
