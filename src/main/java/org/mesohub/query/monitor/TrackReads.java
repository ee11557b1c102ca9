package org.mesohub.query.monitor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.mesohub.api.ApiException;
import org.mesohub.observation.Day;
import org.mesohub.observation.Horizon;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.overview.Listing;
import org.mesohub.weather.overview.Recent;
import org.mesohub.weather.overview.Today;
import org.mesohub.weather.statistics.StationFacts;
import org.mesohub.weather.statistics.StatisticsRequest;

/**
 * Reads what is stale in the tracks of all stations.
 *
 * @param workers compute the statistics of several slices of the stations at a time
 */
record TrackReads(
    PinnedReads snapshot, Collection<TrackedStation> all, ExecutorService workers, long nowMicros) {
  /** Bounds the state of one computation of statistics. */
  private static final int STATIONS_MAX = 2_500;

  /** The shortest window of recent rows, which suits reports every 5 minutes. */
  private static final long WINDOW_MICROS_MIN = TimeUnit.HOURS.toMicros(3);

  private static final int WINDOW_GROWTH = 4;

  /** The rows of a station that are to be read: a window before the end of its record. */
  private record Window(TrackedStation track, long endMicros, long lengthMicros) {
    /** Windows of one group are read together. */
    List<Long> group() {
      return List.of(lengthMicros, Math.floorDiv(endMicros, lengthMicros));
    }
  }

  /** All columns, with marks on the values that statistics would not use. */
  static Query values(Selection rows) {
    return Query.builder(rows).quality(Quality.MARK).rules(RuleMode.WITHOUT_BAD).build();
  }

  /**
   * @param lostUntil by network, the time until which listings may lack rows
   */
  void refresh(Map<String, Long> lostUntil) {
    readRecent(all.stream().filter(track -> track.stale).toList(), lostUntil);
    for (Today.Part part : Today.Part.values()) {
      var read = new ArrayList<TrackedStation>();
      for (TrackedStation track : all) {
        if (track.today.isStale(part)) {
          track.reset(part);
          if (track.recent.lastMicros() >= track.today.neededFromMicros()) {
            read.add(track);
          }
        }
      }
      inSlices(read, slice -> isolate(slice, track -> track, some -> readTodayOrReset(some, part)));
    }
  }

  /** Reads for some tracks, and records the failures of stations in their tracks. */
  private <T> void isolate(
      List<T> items, Function<T, TrackedStation> track, Consumer<List<T>> read) {
    var byKey = new HashMap<StationKey, T>();
    items.forEach(item -> byKey.put(track.apply(item).key(), item));
    Function<StationKey, T> item = key -> Objects.requireNonNull(byKey.get(key));
    snapshot
        .isolate(byKey.keySet(), keys -> read.accept(keys.stream().map(item).toList()))
        .forEach((key, cause) -> track.apply(item.apply(key)).fail(cause));
  }

  private void readTodayOrReset(List<TrackedStation> tracks, Today.Part part) {
    try {
      readToday(tracks, part);
    } catch (RuntimeException e) {
      tracks.forEach(track -> track.reset(part));
      throw e;
    }
  }

  /** Returns once no slice is being read, also after a failure. */
  private void inSlices(List<TrackedStation> tracks, Consumer<List<TrackedStation>> read) {
    var tasks = new ArrayList<Callable<Object>>();
    for (int from = 0; from < tracks.size(); from += STATIONS_MAX) {
      List<TrackedStation> slice =
          tracks.subList(from, Math.min(tracks.size(), from + STATIONS_MAX));
      tasks.add(Executors.callable(() -> read.accept(slice)));
    }
    try {
      for (Future<Object> task : workers.invokeAll(tasks)) {
        task.get();
      }
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ApiException.shuttingDown(null);
    }
  }

  /** Widens each station's window until it has enough rows, or all. */
  private void readRecent(List<TrackedStation> tracks, Map<String, Long> lostUntil) {
    List<Window> pending = new ArrayList<>();
    for (TrackedStation track : tracks) {
      Listing listing = track.listing;
      long last = Math.max(listing.lastMicros(), track.recent.lastMicros());
      track.restart();
      long lost = lostUntil.getOrDefault(track.key().network(), Long.MIN_VALUE);
      long end = Math.min(Math.max(last + 1, Math.min(lost, nowMicros)), Horizon.at(nowMicros));
      if (listing.hasRows() && listing.firstMicros() < end) {
        pending.add(new Window(track, end, firstLength(listing)));
      }
    }
    while (!pending.isEmpty()) {
      var wider = new ArrayList<Window>();
      for (List<Window> group :
          pending.stream().collect(Collectors.groupingBy(Window::group)).values()) {
        isolate(group, Window::track, some -> wider.addAll(read(some)));
      }
      pending = wider;
    }
  }

  /** Spares daily and monthly tables the short windows. */
  private static long firstLength(Listing listing) {
    long meanGap = (listing.lastMicros() - listing.firstMicros()) / Math.max(1, listing.rows());
    long length = WINDOW_MICROS_MIN;
    while (length < Math.min(meanGap, Day.MICROS) * Recent.ROWS) {
      length *= WINDOW_GROWTH;
    }
    // A long outage raises the mean gap too.
    return meanGap < Day.MICROS / 2 ? Math.min(length, 2 * Day.MICROS) : length;
  }

  /**
   * Returns the windows that must be read next. A failure leaves the rows of the last windows in
   * place.
   */
  private List<Window> read(List<Window> windows) {
    LongSummaryStatistics ends = windows.stream().mapToLong(Window::endMicros).summaryStatistics();
    long length = windows.get(0).lengthMicros;
    long start = ends.getMin() - length;
    var recent = new HashMap<StationKey, Recent>();
    windows.forEach(window -> recent.put(window.track.key(), new Recent()));
    PinnedReads.UsableStationRows rows =
        (station, batch, from, to) -> {
          Recent own = recent.get(station);
          if (own != null) {
            own.add(batch, from, to);
          }
        };
    // Naming most stations costs more than reading the others too.
    Set<StationKey> named = 4 * windows.size() > 3 * all.size() ? Set.of() : recent.keySet();
    snapshot.read(
        values(PinnedReads.selection(named, new TimeRange(start, ends.getMax())))
            .hinting(ScanHint.BY_STATION),
        batch -> rows.split(batch.rows()));
    windows.forEach(one -> one.track.recent = Objects.requireNonNull(recent.get(one.track.key())));
    return windows.stream()
        .filter(one ->
            start > Math.max(one.track.listing.firstMicros(), one.track.recent.neededFromMicros()))
        .map(one ->
            new Window(
                one.track,
                one.track.recent.isEmpty() ? start : one.track.recent.lastMicros() + 1,
                length * WINDOW_GROWTH))
        .toList();
  }

  private void readToday(List<TrackedStation> tracks, Today.Part part) {
    var days = new HashMap<StationKey, Today>();
    var facts = new ArrayList<StationFacts>();
    long start = Long.MAX_VALUE;
    long end = Long.MIN_VALUE;
    for (TrackedStation track : tracks) {
      Listing listing = track.listing;
      days.put(track.key(), track.today);
      facts.add(
          new StationFacts(
              track.key(),
              track.today.zone().getId(),
              Double.NaN,
              listing.firstMicros(),
              track.recent.lastMicros(),
              listing.variables(),
              false,
              listing.history().intervals(),
              GaugeRecord.of(listing.history())));
      start = Math.min(start, track.today.range().fromMicros());
      end = Math.max(end, track.today.range().toMicros());
    }
    Function<StationKey, Today> day = station -> Objects.requireNonNull(days.get(station));
    PinnedReads.StationRows rows =
        (station, batch, from, to) -> day.apply(station).observe(part, batch, from, to);
    Selection selection = PinnedReads.selection(days.keySet(), new TimeRange(start, end));
    snapshot.aggregate(
        new StatisticsRequest(part.options(selection), nowMicros),
        facts,
        rows::split,
        (row, columns) -> day.apply(row.station()).take(part, row, columns));
  }
}
