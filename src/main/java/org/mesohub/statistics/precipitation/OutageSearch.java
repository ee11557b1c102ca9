package org.mesohub.statistics.precipitation;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Query;
import org.mesohub.query.ScanHint;
import org.mesohub.query.Selection;
import org.mesohub.query.aggregate.RunBounds;
import org.mesohub.statistics.time.Micros;

/**
 * Finds where a read of precipitation must start. If a {@link RunningGauge} jumps after nothing but
 * zeros, only its level before the zeros distinguishes rain from the end of an outage.
 *
 * <p>The caller passes the result of each {@link #next} query to {@link #rows}. Not thread-safe.
 */
@Internal(shared = true)
public final class OutageSearch {
  /** How much earlier than its usual margin a read may start: a gauge may rest for a season. */
  public static final long REACH = 400 * Micros.DAY;

  /** How far into the range all stations are searched; later, only those that are still at zero. */
  private static final long FIRST_DAYS = 10 * Micros.DAY;

  /** The most rows that an earlier start may add to a read of all selected stations. */
  private static final long EXTRA_ROWS_MAX = 20_000_000;

  private enum State {
    AT_ZERO,
    JUMPED,
    DECIDED
  }

  private record Key(StationKey station, String kind) {}

  private static final class Track {
    State state = State.AT_ZERO;
    long lastZero = Long.MAX_VALUE;
  }

  private final Query query;
  private final TimeRange read;
  private final TimeRange requested;
  private final Map<Key, Track> tracks = new HashMap<>();

  /** For each gauge that has jumped, the start of a read that has its earlier level. */
  private final Map<Key, Long> starts = new HashMap<>();

  private int passes;
  private long firstRows;

  /**
   * @param query with the margin that counters need
   */
  public OutageSearch(Query query) {
    this.query = query;
    this.read = query.selection().range();
    this.requested =
        new TimeRange(
            read.fromMicros() + Reports.COUNTER_MARGIN, read.toMicros() - Reports.COUNTER_MARGIN);
  }

  /** Whether one of some variables is a running total. */
  public static boolean appliesTo(Collection<String> variables) {
    return variables.contains(Reports.GAUGE);
  }

  /** The times in which a gauge must report to be searched; empty if nothing precedes the read. */
  public TimeRange firstRange() {
    long end = Math.min(requested.fromMicros() + FIRST_DAYS, end());
    boolean isOpen = read.fromMicros() <= TimeRange.TIME_MIN_MICROS;
    return new TimeRange(read.fromMicros(), isOpen ? read.fromMicros() : end);
  }

  private long end() {
    return requested.toMicros() + Reports.MARGIN;
  }

  /** Null when the search is complete. */
  public @Nullable Query next() {
    return switch (++passes) {
      case 1 -> gauges(query.selection().stations(), firstRange());
      case 2 -> gauges(State.AT_ZERO, firstRange().toMicros(), end());
      case 3 ->
          gauges(
              State.JUMPED, read.fromMicros() - REACH + Reports.COUNTER_MARGIN, read.fromMicros());
      default -> null;
    };
  }

  private @Nullable Query gauges(State state, long from, long to) {
    List<StationSelector> stations =
        selectors(
            tracks.entrySet().stream()
                .filter(one -> one.getValue().state == state)
                .map(Map.Entry::getKey)
                .toList());
    return stations.isEmpty() ? next() : gauges(stations, new TimeRange(from, to));
  }

  private @Nullable Query gauges(List<StationSelector> stations, TimeRange range) {
    Selection rows = query.selection().withStations(stations);
    return range.isEmpty()
        ? next()
        : Query.builder(rows.withRange(range.intersect(TimeRange.ALL)))
            .variables(List.of(Reports.GAUGE))
            .asOfCommit(query.asOfCommit())
            .quality(query.quality())
            .rules(query.rules())
            .hint(ScanHint.BY_STATION)
            .build();
  }

  private static List<StationSelector> selectors(Collection<Key> gauges) {
    return gauges.stream()
        .map(Key::station)
        .distinct()
        .sorted()
        .map(key -> new StationSelector(key.network(), key.station()))
        .toList();
  }

  /** Takes the result of the latest query. */
  public Consumer<ObservationBatch> rows(List<Column> header) {
    var reports = new Reports(header, column -> column.variable().equals(Reports.GAUGE));
    List<String> kinds = reports.kinds().stream().map(Reports::name).toList();
    return batch -> {
      firstRows += passes == 1 ? batch.rows() : 0;
      reports.read(batch);
      for (int from = 0, to; from < batch.rows(); from = to) {
        to = RunBounds.end(batch.station(), from, batch.rows());
        for (int kind = 0; kind < kinds.size(); kind++) {
          var key = new Key(batch.stationAt(from), kinds.get(kind));
          add(key, reports.times(), reports.millimetres(kind), from, to);
        }
      }
    };
  }

  private void add(Key key, long[] times, double[] millimetres, int from, int to) {
    Track track = null;
    for (int row = from; row < to; row++) {
      double value = millimetres[row];
      if (Double.isNaN(value)) {
        continue;
      }
      track = track == null ? tracks.computeIfAbsent(key, absent -> new Track()) : track;
      long time = times[row];
      if (time < read.fromMicros()) {
        if (track.state == State.JUMPED && value > Counter.JITTER) {
          starts.put(key, time - Reports.COUNTER_MARGIN);
        }
      } else if (track.state != State.AT_ZERO) {
        return;
      } else if (value <= Counter.JITTER) {
        track.lastZero = time;
      } else {
        boolean inRange = track.lastZero < requested.toMicros() && time > requested.fromMicros();
        track.state = inRange && value > RunningGauge.RESET ? State.JUMPED : State.DECIDED;
      }
    }
  }

  /** Whether the totals depend on rows before the usual margin, or on the absence of any. */
  public boolean needsEarlierRows() {
    return tracks.values().stream().anyMatch(one -> one.state == State.JUMPED);
  }

  /**
   * The read as one query. An outage that would exceed {@link #EXTRA_ROWS_MAX} stays unresolved.
   */
  public Query query() {
    double rowsPerMicro = (double) firstRows / (double) Micros.length(firstRange());
    return starts.values().stream()
        .filter(start -> (double) (read.fromMicros() - start) * rowsPerMicro <= EXTRA_ROWS_MAX)
        .min(Long::compare)
        .map(start -> from(start, query.selection()))
        .orElse(query);
  }

  /** The read as queries of separate stations, so that only those with an outage start earlier. */
  public List<Query> queries() {
    if (starts.isEmpty()) {
      return List.of(query);
    }
    Selection all = query.selection();
    List<StationSelector> early = selectors(starts.keySet());
    Set<StationSelector> named = Set.copyOf(all.stations());
    Selection rest =
        all.withStations(all.stations().stream().filter(one -> !early.contains(one)).toList());
    if (!named.containsAll(early)
        || starts.keySet().stream().anyMatch(key -> rest.covers(key.station))) {
      return List.of(query());
    }
    return List.of(
        from(Collections.min(starts.values()), all.withStations(early)), query.selecting(rest));
  }

  private Query from(long start, Selection stations) {
    return query.selecting(
        stations.withRange(new TimeRange(start, read.toMicros()).intersect(TimeRange.ALL)));
  }
}
