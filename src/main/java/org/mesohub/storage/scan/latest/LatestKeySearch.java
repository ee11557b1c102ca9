package org.mesohub.storage.scan.latest;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.StationSummary;
import org.mesohub.storage.scan.plan.DayWindows;
import org.mesohub.storage.scan.plan.KeyScope;

/**
 * Decides which days are searched for the latest row of each station. With the stations' periods of
 * record, it skips the days on which no missing station has rows, and ends when none is missing.
 *
 * @param isPlain whether every row matches
 * @param stations the summaries of at least the scope's stations; null if they are not at hand
 */
public record LatestKeySearch(
    CatalogueState at,
    KeyScope scope,
    Scan scan,
    boolean isPlain,
    Supplier<@Nullable Collection<StationSummary>> stations) {
  /** Finds the latest times in parts of the scope, which are given from the newest backwards. */
  public interface Scan {
    /** Returns what it has found in all parts so far. */
    NavigableMap<StationKey, Long> find(KeyScope part);
  }

  /** Fewer days are searched about as quickly as the summaries are brought up to date. */
  private static final int SUMMED_DAYS_MIN = 32;

  /** The same for the rows after the first day. */
  private static final int SUMMED_ROWS_MIN = 2 << 20;

  /** For stations that are named with their networks, which mostly have rows on the newest day. */
  public NavigableMap<StationKey, Long> named(long wanted) {
    var windows = new DayWindows(at, scope);
    DayWindows.Window window = windows.next();
    if (window == null) {
      return new TreeMap<>();
    }
    NavigableMap<StationKey, Long> found = scan.find(window.scope());
    Collection<StationSummary> summaries = found.size() < wanted ? summaries() : null;
    if (summaries != null) {
      return within(summaries, window.scope().range().fromMicros(), found);
    }
    while (found.size() < wanted && (window = windows.next()) != null) {
      found = scan.find(window.scope());
    }
    return found;
  }

  /** For any stations. */
  public NavigableMap<StationKey, Long> any() {
    Collection<StationSummary> summaries = summaries();
    return summaries == null
        ? scan.find(scope)
        : within(summaries, scope.range().toMicros(), new TreeMap<>());
  }

  private @Nullable Collection<StationSummary> summaries() {
    TimeRange range = scope.range();
    if (range.isEmpty()) {
      return null;
    }
    Collection<DayEntry> days =
        at.days().subMap(range.firstDay(), true, range.lastDay(), true).values();
    boolean isLong =
        days.size() >= SUMMED_DAYS_MIN
            || days.stream().skip(1).mapToLong(DayEntry::rows).sum() >= SUMMED_ROWS_MIN;
    return isLong ? stations.get() : null;
  }

  /**
   * @param searchedMicros the time from which on all rows were searched
   * @param before what was found there
   */
  private NavigableMap<StationKey, Long> within(
      Collection<StationSummary> summaries,
      long searchedMicros,
      NavigableMap<StationKey, Long> before) {
    TimeRange range = scope.range();
    var known = new TreeMap<StationKey, Long>();
    var missing = new ArrayList<StationSummary>();
    for (StationSummary one : summaries) {
      if (scope.has(one.key()) && range.overlapsClosed(one.firstMicros(), one.lastMicros())) {
        if (isPlain && range.contains(one.lastMicros())) {
          known.put(one.key(), one.lastMicros());
        } else {
          missing.add(one);
        }
      }
    }
    NavigableMap<StationKey, Long> found = before;
    long from = searchedMicros;
    long days = 1;
    for (long to; (to = end(missing, found, from)) > range.fromMicros(); ) {
      days = to == from ? 2 * days : 1;
      from = Math.max(range.fromMicros(), Day.of(to - 1).endMicros() - days * Day.MICROS);
      found = scan.find(scope.within(new TimeRange(from, to)));
    }
    found.forEach(known::putIfAbsent);
    return known;
  }

  /** The end of the rows before a time that missing stations may have; Long.MIN_VALUE for none. */
  private static long end(
      List<StationSummary> missing, NavigableMap<StationKey, Long> found, long beforeMicros) {
    missing.removeIf(one -> one.firstMicros() >= beforeMicros || found.containsKey(one.key()));
    return missing.stream()
        .mapToLong(one -> Math.min(beforeMicros, one.lastMicros() + 1))
        .max()
        .orElse(Long.MIN_VALUE);
  }
}
