package org.mesohub.monitor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.mesohub.observation.Day;
import org.mesohub.observation.Horizon;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.overview.Listing;
import org.mesohub.overview.Recent;
import org.mesohub.overview.Today;
import org.mesohub.query.Quality;
import org.mesohub.query.Query;
import org.mesohub.query.RuleMode;
import org.mesohub.query.Selection;
import org.mesohub.statistics.StationFacts;
import org.mesohub.statistics.StatisticsRequest;

/** Reads what is stale in some tracks, a limited number of stations at a time. */
final class TrackReads {
  private static final int STATIONS_MAX = 2_500;

  /** The shortest window of recent rows, which suits reports every 5 minutes. */
  private static final long WINDOW_MICROS_MIN = TimeUnit.HOURS.toMicros(3);

  private static final int WINDOW_GROWTH = 4;

  /** The rows of a station that are to be read: a window before the end of its record. */
  private record Window(Track track, long endMicros, long lengthMicros) {
    /** Windows of one group are read together. */
    List<Long> group() {
      return List.of(lengthMicros, Math.floorDiv(endMicros, lengthMicros));
    }
  }

  private TrackReads() {}

  /** All columns, with the values that statistics would use. */
  static Query values(Selection rows) {
    return Query.builder(rows).quality(Quality.REMOVE).rules(RuleMode.WITHOUT_BAD).build();
  }

  static void refresh(Snapshot snapshot, Collection<Track> tracks, long nowMicros) {
    readRecent(snapshot, tracks.stream().filter(track -> track.stale).toList(), nowMicros);
    for (Today.Part part : Today.Part.values()) {
      var read = new ArrayList<Track>();
      for (Track track : tracks) {
        if (track.today.isStale(part)) {
          track.reset(part);
          if (track.recent.lastMicros() >= track.today.neededFromMicros()) {
            read.add(track);
          }
        }
      }
      slices(read).forEach(slice -> readToday(snapshot, slice, part, nowMicros));
    }
  }

  /** Widens each station's window until it has enough rows, or all. */
  private static void readRecent(Snapshot snapshot, List<Track> tracks, long nowMicros) {
    List<Window> pending = new ArrayList<>();
    for (Track track : tracks) {
      Listing listing = track.listing;
      long last = Math.max(listing.lastMicros(), track.recent.lastMicros());
      track.restart();
      long end = Math.min(last + 1, Horizon.at(nowMicros));
      if (listing.hasRows() && listing.firstMicros() < end) {
        pending.add(new Window(track, end, firstLength(listing)));
      }
    }
    while (!pending.isEmpty()) {
      var wider = new ArrayList<Window>();
      for (List<Window> group :
          pending.stream().collect(Collectors.groupingBy(Window::group)).values()) {
        slices(group).forEach(slice -> wider.addAll(read(snapshot, slice)));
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

  /** Returns the windows that must be read next. */
  private static List<Window> read(Snapshot snapshot, List<Window> windows) {
    LongSummaryStatistics ends = windows.stream().mapToLong(Window::endMicros).summaryStatistics();
    long length = windows.get(0).lengthMicros;
    long start = ends.getMin() - length;
    var recent = new HashMap<StationKey, Recent>();
    for (Window window : windows) {
      window.track.restart();
      recent.put(window.track.key(), window.track.recent);
    }
    Snapshot.StationRows rows =
        (station, batch, from, to) ->
            Objects.requireNonNull(recent.get(station)).add(batch, from, to);
    snapshot.read(
        values(Snapshot.selection(recent.keySet(), new TimeRange(start, ends.getMax()))),
        batch -> rows.split(batch.rows()));
    return windows.stream()
        .filter(
            one ->
                start
                    > Math.max(
                        one.track.listing.firstMicros(), one.track.recent.neededFromMicros()))
        .map(
            one ->
                new Window(
                    one.track,
                    one.track.recent.isEmpty() ? start : one.track.recent.lastMicros() + 1,
                    length * WINDOW_GROWTH))
        .toList();
  }

  private static void readToday(
      Snapshot snapshot, List<Track> tracks, Today.Part part, long nowMicros) {
    var days = new HashMap<StationKey, Today>();
    var facts = new ArrayList<StationFacts>();
    long start = Long.MAX_VALUE;
    long end = Long.MIN_VALUE;
    for (Track track : tracks) {
      Listing listing = track.listing;
      days.put(track.key(), track.today);
      facts.add(
          new StationFacts(
              track.key(),
              track.today.zone().getId(),
              Double.NaN,
              listing.firstMicros(),
              track.recent.lastMicros(),
              listing.variables()));
      start = Math.min(start, track.today.range().fromMicros());
      end = Math.max(end, track.today.range().toMicros());
    }
    Function<StationKey, Today> day = station -> Objects.requireNonNull(days.get(station));
    Snapshot.StationRows rows =
        (station, batch, from, to) -> day.apply(station).observe(part, batch, from, to);
    Selection selection = Snapshot.selection(days.keySet(), new TimeRange(start, end));
    snapshot.aggregate(
        new StatisticsRequest(part.options(selection), nowMicros),
        facts,
        rows::split,
        (row, columns) -> day.apply(row.station()).take(part, row, columns));
  }

  private static <T> List<List<T>> slices(List<T> all) {
    return IntStream.iterate(0, from -> from < all.size(), from -> from + STATIONS_MAX)
        .mapToObj(from -> all.subList(from, Math.min(all.size(), from + STATIONS_MAX)))
        .toList();
  }
}
