package org.mesohub.overview;

import java.util.AbstractList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;

/** The phrases that say which current values of a station are unusable, with their sensors. */
@Internal(shared = true)
public final class Faults extends AbstractList<String> {
  /**
   * One sensor among those that a phrase names.
   *
   * @param sensor its label, with its level and number
   * @param isFlagged whether a person has caused the fault, by a flag
   */
  @Internal(shared = true)
  public record OfSensor(String sensor, String cause, boolean isFlagged, String phrase) {}

  private final List<String> phrases;
  private final List<OfSensor> sensors;

  public Faults(List<String> phrases, List<OfSensor> sensors) {
    this.phrases = phrases;
    this.sensors = sensors;
  }

  /** Those in a cell of an overview; none if it has only phrases, as from a peer. */
  public static List<OfSensor> sensorsOf(@Nullable Object cell) {
    Object faults = cell instanceof OpenFindings open ? open.faults() : cell;
    return faults instanceof Faults known ? known.sensors : List.of();
  }

  @Override
  public String get(int index) {
    return phrases.get(index);
  }

  @Override
  public int size() {
    return phrases.size();
  }
}
