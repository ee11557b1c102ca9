package org.mesohub.query.series;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.DayEntry;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.TileSettings;
import org.mesohub.query.tile.TileWriter;
import org.mesohub.segment.Tombstone;

/**
 * Partitions the settled days of a catalogue into periods. An aligned window of 512 days is halved
 * until it is small enough and ends before yesterday. A change therefore leaves the other periods
 * alone, and a live feed has each day rebuilt at most nine times. Thread-safe.
 */
final class Periods {
  private static final int WINDOW_DAYS = 512;

  private final TileSettings settings;
  private final BiFunction<CatalogueState, TimeRange, String> fingerprint;

  /** What periods depend on besides the days. */
  private record Basis(String cluster, List<Tombstone> tombstones, int today) {}

  /** The periods by the first day of their window. */
  private record Windows(Basis basis, Map<Integer, List<Period>> periods) {}

  /**
   * By the identity of the days: each query has a state of its own, but states share their days.
   */
  private final Cache<Object, Windows> cache =
      Caffeine.newBuilder().weakKeys().maximumSize(16).executor(Runnable::run).build();

  Periods(TileSettings settings, BiFunction<CatalogueState, TimeRange, String> fingerprint) {
    this.settings = settings;
    this.fingerprint = fingerprint;
  }

  /** The periods that overlap a range, ascending. */
  List<Period> of(CatalogueState at, TimeRange range) {
    Map<Integer, List<Period>> windows = windows(at);
    var periods = new ArrayList<Period>();
    Day day = at.days().ceilingKey(range.firstDay());
    while (day != null && day.startMicros() < range.toMicros()) {
      int start = Math.floorDiv(day.epochDay(), WINDOW_DAYS) * WINDOW_DAYS;
      periods.addAll(windows.computeIfAbsent(start, first -> split(at, first, WINDOW_DAYS)));
      day = at.days().ceilingKey(new Day(start + WINDOW_DAYS));
    }
    periods.removeIf(period -> period.range().intersect(range).isEmpty());
    return periods;
  }

  private Map<Integer, List<Period>> windows(CatalogueState at) {
    var basis = new Basis(at.clusterId(), at.tombstones(), Day.epochDayOf(at.timeMicros()));
    Windows windows = cache.getIfPresent(at.days());
    if (windows == null || !windows.basis.equals(basis)) {
      windows = new Windows(basis, new ConcurrentHashMap<>());
      cache.put(at.days(), windows);
    }
    return windows.periods;
  }

  private List<Period> split(CatalogueState at, int first, int length) {
    List<Map.Entry<Day, DayEntry>> days =
        at.daysBetween(new Day(first), new Day(first + length - 1));
    long rows = days.stream().mapToLong(day -> day.getValue().rows()).sum();
    if (days.size() < 2 || rows < settings.periodRowsMin()) {
      return List.of();
    }
    if (rows > settings.periodRowsMax() || first + length >= Day.epochDayOf(at.timeMicros())) {
      var halves = new ArrayList<>(split(at, first, length / 2));
      halves.addAll(split(at, first + length / 2, length / 2));
      return halves;
    }
    var range =
        new TimeRange(
            days.get(0).getKey().startMicros(), days.get(days.size() - 1).getKey().endMicros());
    String name =
        Period.hash(
            TileWriter.FORMAT,
            settings.release(),
            settings.tileRows(),
            settings.blockRows(),
            fingerprint.apply(at, range));
    var networks = new HashSet<String>();
    days.forEach(day -> networks.addAll(day.getValue().networks()));
    return List.of(new Period(range, name, networks));
  }
}
