package org.mesohub.weather.statistics.series;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySet;
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.days.DayTable;
import org.mesohub.weather.statistics.time.Periods;

/**
 * The stored days of a station's amounts. The texts of their block are the stored unit, what the
 * station's record said about its gauges, their {@link GaugeLevel}, and a key for each kind of
 * report.
 */
final class StoredAmounts {
  private static final int KEYS = 3;

  final DayTable table;

  /** By a kind of the table, its position in the request; -1 if that lacks it. */
  final int[] kinds;

  private final String unit;

  StoredAmounts(DayBlock block, List<String> kindKeys) {
    this.table = new DayTable(block);
    this.kinds = keys(block).stream().mapToInt(kindKeys::indexOf).toArray();
    this.unit = block.texts().get(0);
  }

  /**
   * @param unit empty if texts imply all reports
   * @param keys by kind; empty for those without reports
   */
  static List<String> texts(String unit, GaugeLevel level, List<String> keys, Periods periods) {
    return Stream.concat(Stream.of(unit, gauges(keys, periods), level.text()), keys.stream())
        .toList();
  }

  static String level(DayBlock block) {
    return block.texts().get(2);
  }

  private static List<String> keys(DayBlock block) {
    return block.texts().subList(KEYS, block.texts().size());
  }

  /** Only a daily counter depends on the station's own midnight. */
  private static String gauges(List<String> keys, Periods periods) {
    boolean resets = keys.stream().anyMatch(key -> key.contains(PlainNames.SINCE_LOCAL_MIDNIGHT));
    return (periods.gauges().isEmpty() ? "" : periods.gauges().toString())
        + (resets ? periods.stationZone() : "");
  }

  /** Whether a request has the kinds of a block, and knows the same about their gauges. */
  static boolean fits(DayBlock block, List<String> kindKeys, Periods periods) {
    List<String> keys = keys(block);
    return keys.stream().allMatch(key -> key.isEmpty() || kindKeys.contains(key))
        && block.texts().get(1).equals(gauges(keys, periods));
  }

  /** The unit of the reports of some days; null if they have none that is stored. */
  @Nullable String unit(TimeRange days) {
    return DaySet.overlaps(table.list(DayColumn.VALUED), days) ? unit : null;
  }

  /** The reports of some days that were left out although their rows have them. */
  long removed(TimeRange days) {
    long[] pairs = table.list(DayColumn.REMOVED);
    long count = 0;
    for (int at = 0; at < pairs.length; at += 2) {
      count += days.contains(pairs[at]) ? pairs[at + 1] : 0;
    }
    return count;
  }
}
