package org.mesohub.weather.check;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.rules.FindingReason;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.observation.station.Edit;

/**
 * Consecutive values of a column that failed a check. Numbers are in the column's unit, and NaN
 * where they do not apply.
 *
 * @param toMicros inclusive
 * @param rows the number of values; of days for a gauge that is compared with neighbours
 * @param value the worst one; the mean for an offset or a level, and the total for a gauge
 * @param next the value after a step
 * @param expected the estimate, or the limit that was passed
 * @param neighbours the stations that it was compared with, nearest first
 * @param wrong the period to flag; null if another finding has it, or the wrong rows are unknown
 */
public record Finding(
    StationKey station,
    Column column,
    Check check,
    long fromMicros,
    long toMicros,
    long rows,
    double value,
    double next,
    double expected,
    List<StationKey> neighbours,
    String evidence,
    @Nullable TimeRange wrong) {
  public static final Comparator<Finding> ORDER =
      Comparator.comparing(Finding::station)
          .thenComparing(Finding::column)
          .thenComparingLong(Finding::fromMicros)
          .thenComparing(Finding::check);

  /** Whether its values are possible, but outside an {@link OwnLimit}. */
  boolean isOfOwnRange() {
    return check == Check.RANGE
        && VariableDictionary.range(column).filter(range -> !range.contains(value)).isEmpty();
  }

  /** Whether it is a {@link SensorPair.Departure}. Withheld neighbours leave no estimate. */
  boolean isOfPair() {
    return (check == Check.OFFSET || check == Check.DRY_GAUGE)
        && neighbours.isEmpty()
        && !Double.isNaN(expected);
  }

  /** The flag of its values, at most suspect if they are only rare; null without {@link #wrong}. */
  public @Nullable Edit flag(Grade grade) {
    if (wrong == null) {
      return null;
    }
    // A lasting fault of an instrument also spoils its extremes and totals.
    Target target =
        switch (check) {
          case PERSISTENCE, OFFSET, LEVEL -> Target.ofInstrument(column);
          case DRY_GAUGE, WET_GAUGE ->
              new Target(column.variable(), null, column.sensor(), Target.ANY);
          default ->
              new Target(
                  column.variable(), column.level(), column.sensor(), column.intervalSeconds());
        };
    boolean ownNetwork =
        neighbours.stream().allMatch(one -> one.network().equals(station.network()));
    String reason =
        FindingReason.PREFIX + check + ": " + (ownNetwork ? evidence : FindingReason.WITHHELD);
    if (ownNetwork && !neighbours.isEmpty()) {
      reason +=
          neighbours.stream()
              .limit(5)
              .map(StationKey::toString)
              .collect(Collectors.joining(" ", FindingReason.NEIGHBOURS, ""));
    }
    // Dry neighbours do not disprove a cloudburst, nor a light wind a downburst.
    boolean isOnlyRare =
        check == Check.CLIMATE
            || check == Check.WET_GAUGE
            || isOfOwnRange()
            || (check == Check.CONSISTENCY
                && Witnesses.WINDS.contains(column.variable())
                && value > expected);
    Grade given = isOnlyRare && grade == Grade.BAD ? Grade.SUSPECT : grade;
    return new Edit(station, wrong, new Change.Flag(target.toString(), given), reason);
  }
}
