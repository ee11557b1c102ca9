package org.mesohub.http.metadata;

import com.github.benmanes.caffeine.cache.Interner;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;

/**
 * The columns of an archive by periods of days, so that a change plans only its own period again.
 * Thread-safe.
 */
final class PeriodColumns {
  private static final int PERIOD_DAYS = 128;

  /** Wider archives are planned as a whole, which enforces the planner's limit on columns. */
  private static final int COLUMNS_MAX = 1_024;

  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;
  private static final Interner<List<Column>> LISTS = Interner.newWeakInterner();

  /**
   * @param content a hash of its days and their runs
   */
  private record Period(int number, long content) {
    TimeRange range() {
      long length = PERIOD_DAYS * Day.MICROS;
      return new TimeRange(number * length, (number + 1) * length).intersect(TimeRange.ALL);
    }
  }

  private final Map<Period, List<Column>> cached = new ConcurrentHashMap<>();

  /**
   * The columns of all days.
   *
   * @param read returns the columns of a range, from a state no older than the days
   */
  Future<List<Column>> of(
      List<Map.Entry<Day, DayEntry>> days, Function<TimeRange, Future<List<Column>>> read) {
    Set<Period> periods = periods(days);
    cached.keySet().retainAll(periods);
    return periods.size() <= 1
        ? read.apply(TimeRange.ALL)
        : collect(periods.iterator(), new HashSet<>(), read);
  }

  private Future<List<Column>> collect(
      Iterator<Period> periods, Set<Column> all, Function<TimeRange, Future<List<Column>>> read) {
    while (periods.hasNext()) {
      Period period = periods.next();
      List<Column> own = cached.get(period);
      if (own == null) {
        return read.apply(period.range())
            .compose(columns -> {
              all.addAll(columns);
              if (all.size() > COLUMNS_MAX) {
                return read.apply(TimeRange.ALL);
              }
              cached.put(period, LISTS.intern(columns));
              return collect(periods, all, read);
            });
      }
      all.addAll(own);
    }
    return Future.succeededFuture(TableColumns.union(List.copyOf(all), List.of()));
  }

  private static Set<Period> periods(List<Map.Entry<Day, DayEntry>> days) {
    var contents = new HashMap<Integer, Long>();
    for (Map.Entry<Day, DayEntry> day : days) {
      long hash = mix(mix(1, day.getKey().epochDay()), day.getValue().version());
      for (RunRef run : day.getValue().runs()) {
        hash = mix(mix(hash, run.commit()), run.body().hashCode());
      }
      contents.merge(Math.floorDiv(day.getKey().epochDay(), PERIOD_DAYS), hash, PeriodColumns::mix);
    }
    return contents.entrySet().stream()
        .map(period -> new Period(period.getKey(), period.getValue()))
        .collect(Collectors.toSet());
  }

  private static long mix(long hash, long value) {
    return Long.rotateLeft(hash * GOLDEN_RATIO, 31) + value;
  }
}
