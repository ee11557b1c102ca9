package org.mesohub.quality.check;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.quality.Target;
import org.mesohub.station.Change;
import org.mesohub.station.Change.Grade;
import org.mesohub.station.Edit;

/**
 * Consecutive values of a column that failed a check. Numbers are in the column's unit, and NaN
 * where they do not apply.
 *
 * @param toMicros inclusive
 * @param rows the number of values; of days for a gauge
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

  private static final String REASON_PREFIX = "check ";
  private static final String NEIGHBOURS = "; neighbours ";

  /**
   * Replaces evidence from other networks, which a reader of the flag may not be allowed to see.
   */
  static final String WITHHELD = "compared with nearby stations";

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
    String reason = REASON_PREFIX + check + ": " + (ownNetwork ? evidence : WITHHELD);
    if (ownNetwork && !neighbours.isEmpty()) {
      reason +=
          neighbours.stream()
              .limit(5)
              .map(StationKey::toString)
              .collect(Collectors.joining(" ", NEIGHBOURS, ""));
    }
    // Dry neighbours do not disprove a cloudburst.
    boolean isOnlyRare = check == Check.CLIMATE || check == Check.WET_GAUGE;
    Grade given = isOnlyRare && grade == Grade.BAD ? Grade.SUSPECT : grade;
    return new Edit(station, wrong, new Change.Flag(target.toString(), given), reason);
  }

  /**
   * The reason of an edit as clients and peers get it. Flags that {@code check} of release 0.3.0
   * has stored name the neighbours of any network.
   */
  public static String publishedReason(Edit edit) {
    String reason = edit.reason();
    int list = isFlag(edit) ? reason.indexOf(NEIGHBOURS) : -1;
    if (list < 0) {
      return reason;
    }
    String own = "(" + Pattern.quote(edit.station().network()) + "/[^ /]++ ?)++";
    return reason.substring(list + NEIGHBOURS.length()).matches(own)
        ? reason
        : reason.substring(0, reason.indexOf(':')) + ": " + WITHHELD;
  }

  /** Whether an edit was made by {@link #flag}. */
  static boolean isFlag(Edit edit) {
    return edit.reason().startsWith(REASON_PREFIX)
        && Stream.of(Check.values())
            .anyMatch(check -> edit.reason().startsWith(check + ": ", REASON_PREFIX.length()));
  }
}
