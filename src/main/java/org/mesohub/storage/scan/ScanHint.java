package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.scan.aggregate.TimeKey;

/**
 * The freedom that the consumer of a result gives to the scan. A scan may ignore it. It reaches
 * another cluster only in a question, and not in a query of rows.
 */
public sealed interface ScanHint {
  /** All rows, in key order. */
  ScanHint NONE = Order.KEYS;

  /** All rows, and only those of one station id need to be in key order. */
  ScanHint BY_STATION = Order.STATIONS;

  /** Whether the rows must come in key order. */
  @Internal
  default boolean isOrdered() {
    return equals(NONE)
        || (this instanceof Best best && best.ranking().groups() != Ranking.Groups.STATION);
  }

  /** This hint without its {@link Filtered#tests} or {@link During#ranges}. */
  default ScanHint unfiltered() {
    return switch (this) {
      case Filtered filtered -> filtered.rows();
      case During _ -> BY_STATION;
      default -> this;
    };
  }

  /**
   * As {@link #BY_STATION}, and only the rows of some times are needed.
   *
   * @param ranges ascending, and without overlap
   */
  record During(List<TimeRange> ranges) implements ScanHint {}

  /**
   * Only the rows that pass some tests are needed, as another hint describes them. A scan that uses
   * the other hint applies the tests first. Only for a query of current rows.
   */
  record Filtered(RowTests tests, ScanHint rows) implements ScanHint {}

  /**
   * Only the best rows of each group are needed: in key order, or as {@link #BY_STATION} if groups
   * are stations.
   */
  record Best(Ranking ranking) implements ScanHint {}

  /**
   * As {@link #BY_STATION}, and a row is not needed if others have its cells and its sources.
   *
   * @param byStation whether those must be rows of its station
   * @param cutsMicros ascending times; rows on different sides of one count as different
   */
  record Distinct(boolean byStation, List<Long> cutsMicros) implements ScanHint {}

  /** The order of a result that has all rows. */
  enum Order implements ScanHint {
    KEYS,
    STATIONS
  }

  /**
   * As {@link #BY_STATION}, and only the rows in which a station has its extreme value are needed.
   *
   * @param quantity the compared column, in the unit in which it is compared
   */
  record Extreme(Column quantity, boolean minimum, boolean maximum) implements ScanHint {}

  /**
   * Only sums and counts by station and time bucket are needed, in any order. A scan that uses this
   * has {@link #columns} as its header. Each of its rows stands for rows of one station, bucket and
   * set of sources, and has the time of one of them.
   *
   * @param quantities decimal columns, in the units in which they are summed
   * @param interval identifies the buckets in cache keys
   * @param buckets returns a new key on each call
   * @param byStation false if the consumer ignores station ids, so that a row may also stand for
   *     other stations of its network
   * @param marksAdjusted whether the consumer reads {@link Quality#ADJUSTED}, which sums lack, and
   *     so needs single rows if an adjustment may apply
   */
  record Sums(
      List<Column> quantities,
      String interval,
      Supplier<TimeKey> buckets,
      boolean byStation,
      boolean marksAdjusted)
      implements ScanHint {
    /** The variable of all its columns, which their sensor numbers distinguish. */
    private static final String VARIABLE = "(partial sums)";

    /** A copy with {@link #marksAdjusted}. */
    public Sums markingAdjusted() {
      return new Sums(quantities, interval, buckets, byStation, true);
    }

    /** Whether a column is among the {@link #columns} of any sums. */
    public static boolean isSum(Column column) {
      return column.variable().equals(VARIABLE);
    }

    /** For each quantity its sum, then the number of its values. */
    public List<Column> columns() {

      var columns = new ArrayList<Column>();
      for (Column quantity : quantities) {
        columns.add(
            new Column(VARIABLE, "", columns.size(), 0, quantity.unit(), ValueKind.DECIMAL));
        columns.add(new Column(VARIABLE, "", columns.size(), 0, "", ValueKind.DECIMAL));
      }
      return columns;
    }

    @Override
    public String toString() {
      String options = (byStation ? "" : " over stations") + (marksAdjusted ? " marked" : "");
      return "Sums" + quantities + " by " + interval + options;
    }
  }
}
