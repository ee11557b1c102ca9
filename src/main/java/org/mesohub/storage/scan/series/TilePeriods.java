package org.mesohub.storage.scan.series;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.TileSettings;

/**
 * Partitions the days before yesterday into periods. An aligned window of 512 days is halved until
 * it is small enough, so a change leaves the other periods alone.
 */
final class TilePeriods {
  static final int WINDOW_DAYS = 512;

  /** Longer windows have a lower row limit, because each change rewrites the files of a period. */
  private static final int SHORT_DAYS = 64;

  private static final int LONG_ROWS_MAX = 4 << 20;

  /** In a store that has tiles, a period needs this share of the rows that the store needs. */
  private static final int EDGE_SHARE = 16;

  private TilePeriods() {}

  /** Ascending, without files. */
  static List<TilePeriod> of(CatalogueState at, TileSettings settings) {
    var yesterday = new Day(Day.epochDayOf(at.timeMicros()) - 1);
    List<Map.Entry<Day, DayEntry>> days = List.copyOf(at.days().headMap(yesterday).entrySet());
    var periods = new ArrayList<TilePeriod>();
    if (rows(days) >= settings.periodRowsMin()) {
      split(days, WINDOW_DAYS, settings, periods);
    }
    return periods;
  }

  /**
   * Joins consecutive periods of fewer than some days within each aligned window of {@link
   * #SHORT_DAYS}. A joined period has the files of one part, if all parts have files.
   */
  static List<TilePeriod> joined(List<TilePeriod> periods, int daysMin) {
    var joined = new ArrayList<TilePeriod>();
    boolean followsShort = false;
    for (TilePeriod next : periods) {
      boolean isShort = TilePeriod.days(next.range()) < daysMin;
      int last = joined.size() - 1;
      if (isShort
          && followsShort
          && window(joined.get(last).range().firstDay(), SHORT_DAYS)
              == window(next.range().lastDay(), SHORT_DAYS)) {
        joined.set(last, joined.get(last).plus(next));
      } else {
        joined.add(next);
      }
      followsShort = isShort;
    }
    return joined;
  }

  private static void split(
      List<Map.Entry<Day, DayEntry>> days,
      int length,
      TileSettings settings,
      List<TilePeriod> into) {
    int rowsMax = settings.periodRowsMax();
    rowsMax = length > SHORT_DAYS ? Math.min(rowsMax, LONG_ROWS_MAX) : rowsMax;
    for (int from = 0, to = 1; to <= days.size(); to++) {
      if (to < days.size()
          && window(days.get(to).getKey(), length) == window(days.get(from).getKey(), length)) {
        continue;
      }
      List<Map.Entry<Day, DayEntry>> window = days.subList(from, to);
      long rows = rows(window);
      if (window.size() > 1 && rows > rowsMax) {
        split(window, length / 2, settings, into);
      } else if (window.size() > 1 && rows * EDGE_SHARE >= settings.periodRowsMin()) {
        into.add(period(window));
      }
      from = to;
    }
  }

  private static int window(Day day, int length) {
    return Math.floorDiv(day.epochDay(), length);
  }

  static long rows(List<Map.Entry<Day, DayEntry>> days) {
    return days.stream().mapToLong(day -> day.getValue().rows()).sum();
  }

  private static TilePeriod period(List<Map.Entry<Day, DayEntry>> days) {
    var networks = new HashSet<String>();
    days.forEach(day -> networks.addAll(day.getValue().networks()));
    long end = days.getLast().getKey().endMicros();
    return new TilePeriod(new TimeRange(days.get(0).getKey().startMicros(), end), networks, null);
  }
}
