package org.mesohub.storage.scan;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * The constraints of a table, in the form in which a scan applies them exactly. Thread-safe.
 *
 * @param name identifies the tests in cache keys
 * @param stations tests the current id of a station; null accepts all
 * @param values unless empty, they imply the conditions of their query and replace them
 */
public record RowTests(
    String name, @Nullable Predicate<StationKey> stations, List<Interval> values) {

  /**
   * A test of the values that {@link Channels#withPlainNames} gives a quantity, as doubles.
   *
   * @param min inclusive
   * @param max inclusive
   * @param outside whether the values outside the interval pass instead
   * @param missing by a station's current id, when its rows without a value pass; null for never
   */
  public record Interval(
      Column quantity,
      double min,
      double max,
      boolean outside,
      @Nullable Function<StationKey, List<TimeRange>> missing) {
    private Interval ofStoredIds(UnaryOperator<StationKey> currentId) {
      return missing == null
          ? this
          : new Interval(quantity, min, max, outside, missing.compose(currentId));
    }
  }

  /** The same tests for rows that still have their stored ids. */
  public RowTests ofStoredIds(UnaryOperator<StationKey> currentId) {
    Predicate<StationKey> current = stations;
    return new RowTests(
        name,
        current == null ? null : id -> current.test(currentId.apply(id)),
        values.stream().map(test -> test.ofStoredIds(currentId)).toList());
  }

  @Override
  public String toString() {
    return name;
  }
}
