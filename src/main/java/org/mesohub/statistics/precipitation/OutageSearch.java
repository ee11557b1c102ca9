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

  /** The part of the range that is searched first, which decides most stations. */
  private static final long FIRST_DAYS = 10 * Micros.DAY;

  /** The most rows that an earlier start may add to a read of all selected stations. */
  private static final long EXTRA_ROWS_MAX = 20_000_000;

  private enum State {
    AT_ZERO,
    JUMPED,
    DECIDED
  }

  private record Key(StationKey station, String kind) {}

  private static final long NONE = Long.MAX_VALUE;

  /**
   * Follows the readings of one gauge. As a {@link RunningGauge} does, it ignores spikes from zero.
   */
  private static final class Track {
    State state = State.AT_ZERO;

    /** The time of the previous reading, if that was zero. */
    long zero = NONE;

    /** The time of a jump from zero that may still be taken back. */
    long spike = NONE;

    boolean isJump(double value) {
      return zero != NONE && value > RunningGauge.RESET;
    }

    /** Returns the time of a level above zero that a reading establishes, or {@link #NONE}. */
    long add(long time, double value) {
      boolean isZero = value <= Counter.JITTER;
      spike = isJump(value) ? time : spike;
      boolean isBrief = spike != NONE && time - spike <= Counter.GLITCH_MAX;
      long level = isBrief ? NONE : isZero ? spike : time;
      spike = isBrief && !isZero ? spike : NONE;
      zero = isZero ? time : NONE;
      return level;
    }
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

  /** Whether no row can precede the read, so that there is nothing to search. */
  public boolean isOpen() {
    return read.fromMicros() <= TimeRange.TIME_MIN_MICROS;
  }

  private TimeRange firstRange() {
    return new TimeRange(read.fromMicros(), Math.min(requested.fromMicros() + FIRST_DAYS, end()));
  }

  private long end() {
    return requested.toMicros() + Reports.MARGIN;
  }

  /** Null when the search is complete. */
  public @Nullable Query next() {
    if (isOpen()) {
      return null;
    }
    return switch (++passes) {
      case 1 -> gauges(query.selection().stations(), firstRange());
      case 2 -> restOfRange();
      case 3 -> beforeJumps();
      default -> null;
    };
  }

  /** Of all stations that are undecided, including those that have not reported so far. */
  private @Nullable Query restOfRange() {
    var decided = new HashMap<StationSelector, Boolean>();
    tracks.forEach(
        (key, track) -> {
          for (String network : List.of(key.station.network(), "")) {
            decided.merge(
                new StationSelector(network, key.station.station()),
                track.state != State.AT_ZERO,
                Boolean::logicalAnd);
          }
        });
    List<StationSelector> named = query.selection().stations();
    List<StationSelector> rest =
        named.stream().filter(one -> !decided.getOrDefault(one, false)).toList();
    return rest.isEmpty() && !named.isEmpty()
        ? next()
        : gauges(rest, new TimeRange(firstRange().toMicros(), end()));
  }

  private @Nullable Query beforeJumps() {
    tracks.values().removeIf(track -> track.state != State.JUMPED);
    long from = read.fromMicros() - REACH + Reports.COUNTER_MARGIN;
    return tracks.isEmpty()
        ? null
        : gauges(selectors(tracks.keySet()), new TimeRange(from, read.fromMicros()));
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
        long level = track.add(time, value);
        if (track.state == State.JUMPED && level != NONE) {
          starts.put(key, level - Reports.COUNTER_MARGIN);
        }
      } else if (track.state != State.AT_ZERO) {
        return;
      } else if (track.isJump(value)
          && track.zero < requested.toMicros()
          && time > requested.fromMicros()) {
        track.state = State.JUMPED;
        track.zero = NONE; // it continues with the earlier rows
      } else if (track.add(time, value) != NONE) {
        track.state = State.DECIDED;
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
    Query earlier = from(Collections.min(starts.values()), all.withStations(early));
    if (named.equals(Set.copyOf(early))) {
      return List.of(earlier);
    }
    boolean separate =
        named.containsAll(early)
            && starts.keySet().stream().noneMatch(key -> rest.covers(key.station));
    return separate ? List.of(earlier, query.selecting(rest)) : List.of(query());
  }

  private Query from(long start, Selection stations) {
    return query.selecting(
        stations.withRange(new TimeRange(start, read.toMicros()).intersect(TimeRange.ALL)));
  }
}
