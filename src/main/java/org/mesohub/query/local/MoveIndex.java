package org.mesohub.query.local;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Stamp;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StationPlace;
import org.mesohub.storage.scan.StationPositions;
import org.mesohub.storage.scan.StationSummary;
import org.mesohub.storage.scan.StoredStations;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.store.StoreException;

/**
 * The stations with recorded moves, and when these prevail over their rows. Those periods become
 * edits that are never stored; like rules, they are part of cache keys and travel between clusters.
 * Thread-safe.
 */
final class MoveIndex {

  /** The moves of a station, and the rows from which they follow. */
  private record Station(@Nullable StationSummary rows, List<Edit> moves) {
    /**
     * This station with more rows; null if they may change its places. Where rows of several ids
     * overlap, summaries do not show whose coordinates prevail, so such rows must come last.
     */
    @Nullable Station with(StationSummary more, boolean hasSeveralIds) {
      if (rows == null) {
        return null;
      }
      if (!hasCoordinates(more)) {
        return this;
      }
      boolean holds =
          hasCoordinates(rows)
              && (!hasSeveralIds || more.firstMicros() > rows.lastMicros())
              && StationPlace.merged(rows.places(), more.places()).equals(rows.places());
      return holds ? new Station(rows.plus(more), moves) : null;
    }

    /** Whether the rows before a time have all its places. */
    boolean isSettledAt(long timeMicros) {
      return rows == null
          || (rows.firstMicros() < timeMicros
              && rows.places().stream().allMatch(place -> place.sinceMicros() < timeMicros));
    }
  }

  /**
   * The requested stations of a state.
   *
   * @param commit Long.MAX_VALUE for the latest
   * @param keys the current ids of all moved stations, in each spelling that rows have
   * @param hasGaps whether a lost chunk was skipped
   */
  private record Resolved(
      Map<Day, DayEntry> days,
      List<Tombstone> tombstones,
      long commit,
      List<StationKey> keys,
      Map<StationKey, Station> stations,
      AtomicBoolean hasGaps) {}

  private final DescribedStations described;
  private final List<StationKey> moved;
  private volatile @Nullable Resolved last;
  private volatile @Nullable Resolved lastAsOf;

  MoveIndex(DescribedStations described) {
    this.described = described;
    this.moved =
        described.keys().stream().filter(key -> described.history(key).hasMoved()).toList();
  }

  boolean isEmpty() {
    return moved.isEmpty();
  }

  /** As {@link org.mesohub.storage.scan.ListedStations#moves}. */
  List<Edit> moves(CatalogueState at, long commit, Selection selection, StoredStations stored) {
    if (moved.isEmpty()) {
      return List.of();
    }
    Resolved known;
    if (commit < at.commit()) {
      lastAsOf = known = resolved(lastAsOf, at, commit, stored);
    } else {
      last = known = resolved(last, at, Long.MAX_VALUE, stored);
    }
    Selection named = described.withAllIds(selection);
    List<StationKey> selected = known.keys.stream().filter(named.covering()).toList();
    List<StationKey> missing =
        selected.stream().filter(key -> !known.stations.containsKey(key)).toList();
    if (!missing.isEmpty()) {
      Map<StationKey, StationSummary> rows =
          stored.byCurrentId(
              at,
              commit,
              Selection.ALL.withStations(
                  missing.stream()
                      .map(id -> new StationSelector(id.network(), id.station()))
                      .toList()),
              (failure, days) -> {
                if (!StoreException.isDamage(failure)) {
                  throw failure;
                }
                known.hasGaps.set(true);
              });
      for (StationKey key : missing) {
        known.stations.put(key, new Station(rows.get(key), resolve(key, rows.get(key))));
      }
    }
    return selected.stream()
        .flatMap(key -> Objects.requireNonNull(known.stations.get(key)).moves.stream())
        .filter(move -> move.overlaps(selection.range()))
        .toList();
  }

  @SuppressWarnings("ReferenceEquality") // a new state shares what did not change
  private Resolved resolved(
      @Nullable Resolved known, CatalogueState at, long commit, StoredStations stored) {
    var stations = new ConcurrentHashMap<StationKey, Station>();
    if (known != null && known.commit == commit && known.tombstones.equals(at.tombstones())) {
      if (known.days == at.days()) {
        return known;
      }
      stations.putAll(known.stations);
      if (known.hasGaps.get() || !dropChanged(stations, known.days, at.days(), stored)) {
        stations.clear();
      }
    }
    NetworkSpellings networks = NetworkSpellings.ofRows(at);
    List<StationKey> keys =
        moved.stream()
            .flatMap(key ->
                Stream.concat(
                        Stream.of(key.network()),
                        described.matches(key.network(), networks).stream())
                    .map(network -> new StationKey(network, key.station())))
            .map(described::current)
            .distinct()
            .toList();
    return new Resolved(at.days(), at.tombstones(), commit, keys, stations, new AtomicBoolean());
  }

  /**
   * Drops the stations whose places may differ in other days. Reads only the new runs, so that a
   * feed does not make requests sum whole records; false if those are large or unreadable.
   */
  private boolean dropChanged(
      Map<StationKey, Station> stations,
      Map<Day, DayEntry> before,
      Map<Day, DayEntry> after,
      StoredStations stored) {
    runsOnlyIn(before, after).values().stream()
        .min(Day::compareTo)
        .ifPresent(day -> stations.values().removeIf(one -> !one.isSettledAt(day.startMicros())));
    List<StationSummary> added;
    try {
      added = stations.isEmpty() ? List.of() : stored.ifSmall(runsOnlyIn(after, before).keySet());
    } catch (RuntimeException unreadable) {
      return false; // a request that needs the chunk reports it
    }
    if (added == null) {
      return false;
    }
    for (StationSummary more : added) {
      StationKey id = described.stationOf(more);
      if (id == null) {
        return false;
      }
      stations.computeIfPresent(id, (key, one) -> one.with(more, described.wasRenamed(id)));
    }
    return true;
  }

  /** The runs that a day lists in one state and not in another, each with the first such day. */
  private static Map<RunRef, Day> runsOnlyIn(Map<Day, DayEntry> some, Map<Day, DayEntry> others) {
    var runs = new HashMap<RunRef, Day>();
    some.forEach((day, entry) -> {
      DayEntry other = others.get(day);
      if (!entry.equals(other)) {
        Set<RunRef> shared = other == null ? Set.of() : Set.copyOf(other.runs());
        entry.runs().stream()
            .filter(run -> !shared.contains(run))
            .forEach(run -> runs.putIfAbsent(run, day));
      }
    });
    return runs;
  }

  private static boolean hasCoordinates(StationSummary rows) {
    return !(rows.latitude() + rows.longitude() + rows.elevation()).isEmpty();
  }

  /** Without rows, only a command at this cluster counts: it was meant for the rows of a peer. */
  private List<Edit> resolve(StationKey key, @Nullable StationSummary rows) {
    Stamp origin =
        described.entries(key).stream()
            .filter(edit ->
                edit.change() instanceof Change.Describe fields
                    && !Description.NONE.withPositionOf(fields.values()).equals(Description.NONE)
                    && !edit.period().equals(TimeRange.ALL))
            .map(Edit::stamp)
            .reduce(Stamp.NONE, (earlier, later) -> later);
    if (rows == null ? origin.isOfList() || !origin.cluster().isEmpty() : !hasCoordinates(rows)) {
      return List.of();
    }
    var moves = new ArrayList<Edit>();
    for (StationPositions.Stay stay :
        new StationPositions(described.history(key), rows == null ? List.of() : rows.places())
            .stays()) {
      Change.Describe move = stay.move();
      if (move != null) {
        long from = stay.range().fromMicros();
        int end = moves.size() - 1;
        if (end >= 0
            && moves.get(end).period().toMicros() == from
            && moves.get(end).change().equals(move)) {
          from = moves.remove(end).period().fromMicros();
        }
        moves.add(edit(key, new TimeRange(from, stay.range().toMicros()), move, origin.cluster()));
      }
    }
    return moves;
  }

  /** An edit whose id is the hash of its content. It is never stored. */
  private static Edit edit(StationKey key, TimeRange period, Change.Describe move, String cluster) {
    String content =
        List.of(key, period.fromMicros(), period.toMicros(), move.values().texts(), move.cleared())
            .toString();
    String id =
        UUID.nameUUIDFromBytes(content.getBytes(StandardCharsets.UTF_8))
            .toString()
            .replace("-", "");
    return new Edit(key, period, move, "", new Stamp(id, cluster, 0, 1, "", ""), 0);
  }
}
