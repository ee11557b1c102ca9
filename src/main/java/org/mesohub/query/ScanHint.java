package org.mesohub.query;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.query.aggregate.TimeKey;

/**
 * The freedom that the consumer of a result gives to the scan. A scan may ignore it, and it is
 * never sent to another cluster.
 */
public sealed interface ScanHint {
  /** All rows, in key order. */
  ScanHint NONE = Order.KEYS;

  /** All rows, and only those of one station id need to be in key order. */
  ScanHint BY_STATION = Order.STATIONS;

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
   * has {@link #columns} as its header. Each of its rows stands for consecutive rows of one
   * station, bucket and set of sources, and has the time of the first.
   *
   * @param quantities decimal columns, in the units in which they are summed
   * @param interval identifies the buckets in cache keys
   * @param buckets returns a new key on each call
   */
  record Sums(List<Column> quantities, String interval, Supplier<TimeKey> buckets)
      implements ScanHint {
    /**
     * For each quantity its sum, then the number of its values. Unlike stored columns, these have
     * no variable.
     */
    public List<Column> columns() {
      var columns = new ArrayList<Column>();
      for (Column quantity : quantities) {
        columns.add(new Column("", "", columns.size(), 0, quantity.unit(), ValueKind.DECIMAL));
        columns.add(new Column("", "", columns.size(), 0, "", ValueKind.DECIMAL));
      }
      return columns;
    }

    @Override
    public String toString() {
      return "Sums" + quantities + " by " + interval;
    }
  }
}
