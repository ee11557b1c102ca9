package org.mesohub.storage.scan;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.storage.scan.aggregate.TimeKey;

/**
 * Defines the best rows of each group: those that a sort with a limit or an extreme returns.
 *
 * @param count rows of a group, for each direction
 * @param ties which of equally ranked rows are better
 * @param buckets groups rows by time as well; null for no such groups
 */
public record Ranking(
    Measure measure,
    boolean minimum,
    boolean maximum,
    int count,
    Ties ties,
    Groups groups,
    @Nullable Buckets buckets) {

  /** What rows are ranked by. */
  public sealed interface Measure {}

  /** Measures that need no column. */
  public enum Key implements Measure {
    TIME,
    /** All rows are tied. */
    NOTHING
  }

  /**
   * The values that {@link Channels#withPlainNames} gives a quantity.
   *
   * @param missingIsBest whether rows without a value rank first, instead of last
   */
  public record Value(Column quantity, boolean missingIsBest) implements Measure {}

  /** Rows that are still tied afterwards are all needed. */
  public enum Ties {
    /** The first in key order. */
    FIRST,
    /** The last in key order. */
    LAST,
    /** By time, in the direction of the ranking. */
    TIME,
    /** By station id, in the direction of the ranking. */
    STATION,
    ALL
  }

  /** The stations whose rows compete with each other. */
  public enum Groups {
    ALL,
    NETWORK,
    STATION
  }

  /**
   * @param interval identifies the buckets in cache keys
   * @param keys returns a new key on each call
   */
  public record Buckets(String interval, Supplier<TimeKey> keys) {
    @Override
    public String toString() {
      return interval;
    }
  }
}
