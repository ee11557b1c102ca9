package org.mesohub.query.monitor;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Horizon;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Renames;
import org.mesohub.observation.station.StoredId;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.overview.Current;
import org.mesohub.weather.overview.Listing;

/**
 * Brings the state of all stations from one snapshot to the next. Appended rows are read from the
 * new runs alone; any other change makes it read the stations concerned again. Blocks; used by one
 * thread.
 */
final class Tracker {
  /** More new rows take longer to read than the recent rows of all stations. */
  private static final long NEW_ROWS_MAX = 4_000_000;

  /** A selection compares every station with each of its own, so more are listed with all. */
  private static final int NAMED_MAX = 100;

  private final ExecutorService workers;
  private final Map<StationKey, TrackedStation> tracks = new TreeMap<>();

  /** The state that the tracks reflect; null if they reflect none. */
  private @Nullable CatalogueState basis;

  /** By network, the end of the last day whose stations could not be listed. */
  private final Map<String, Long> lostUntil = new TreeMap<>();

  private long retriedMicros;
  private volatile Set<String> ignored = Set.of();
  private long horizonMicros;
  private long version;
  private long listedSettings;
  private boolean isListOutdated;

  Tracker(ExecutorService workers) {
    this.workers = workers;
  }

  Board update(PinnedReads snapshot, long nowMicros) {
    CatalogueState before = basis;
    CatalogueState state = snapshot.state();
    basis = null; // stays so after a failure
    version++;
    if (before == null || !canFollow(before, state) || !tryFollow(before, snapshot, nowMicros)) {
      tracks.clear();
      relist(snapshot, nowMicros);
      retriedMicros = nowMicros;
    } else if (Math.abs(nowMicros - retriedMicros) >= PinnedReads.RETRY_MICROS) {
      retry(snapshot, nowMicros);
    }
    tracks.values().forEach(track -> track.turnDay(nowMicros));
    new TrackReads(snapshot, tracks.values(), workers, nowMicros).refresh(lostUntil);
    horizonMicros = Horizon.at(nowMicros);
    basis = state;
    isListOutdated = false;
    var values = new Current.Factory();
    return new Board(
        tracks.values().stream().map(track -> track.status(values)).toList(),
        nowMicros,
        List.copyOf(lostUntil.keySet()));
  }

  /** A repair or a restored chunk need not change the state. */
  private void retry(PinnedReads snapshot, long nowMicros) {
    retriedMicros = nowMicros;
    tracks.values().stream()
        .filter(TrackedStation::hasFailed)
        .forEach(track -> track.touch(version));
    if (!lostUntil.isEmpty()) {
      relist(snapshot, nowMicros);
    }
  }

  /** False if some new rows cannot be read; reading all stations again then finds theirs. */
  private boolean tryFollow(CatalogueState before, PinnedReads snapshot, long nowMicros) {
    try {
      follow(before, snapshot, nowMicros);
      return true;
    } catch (RuntimeException e) {
      if (!snapshot.concernsStations(e)) {
        throw e;
      }
      return false;
    }
  }

  /** Makes the next update list all stations again, unless it has done so for this version. */
  void followSettings(long settingsVersion) {
    isListOutdated |= settingsVersion != listedSettings;
    listedSettings = settingsVersion;
  }

  /** Frees the state; the next update reads everything. */
  void clear() {
    tracks.clear();
    basis = null;
  }

  /** Whether every change of rows is in a new run or a tombstone, and the new rows are few. */
  private static boolean canFollow(CatalogueState before, CatalogueState state) {
    long commit = before.commit();
    return state.commit() >= commit
        && state.rows() - before.rows() <= NEW_ROWS_MAX
        && state.knowsDeletionsAfter(commit)
        && before.days().entrySet().stream()
            .allMatch(day ->
                onlyAdded(day.getValue(), state.days().get(day.getKey()), commit)
                    || state.mayHaveDeleted(commit, Stream.of(day.getKey())));
  }

  /** Retention and repairs remove rows without a tombstone. */
  private static boolean onlyAdded(DayEntry before, @Nullable DayEntry day, long commit) {
    return day != null
        && day.rows() >= before.rows()
        && (day.version() == before.version()
            || day.runs().stream().anyMatch(run -> run.commit() > commit));
  }

  /** Names the networks that do not fit the heap, whose new rows must not cause a listing. */
  void ignore(Set<String> networks) {
    ignored = networks;
  }

  Set<String> ignored() {
    return ignored;
  }

  /** Marks what has changed since a state as stale, and takes the appended rows. */
  private void follow(CatalogueState before, PinnedReads snapshot, long nowMicros) {
    CatalogueState state = snapshot.state();
    boolean edited = before.edits().commit() != state.edits().commit();
    if (isListOutdated
        || !before.stationPages().equals(state.stationPages())
        || (edited && !records(before).equals(records(state)))) {
      forgetRenamed(before.edits().ledger().renames(), state.edits().ledger().renames());
      relist(snapshot, nowMicros);
    } else if (edited) {
      applyRules(state);
    }
    crossHorizon(Horizon.at(nowMicros));
    if (state.commit() > before.commit()) {
      var outdated = new HashSet<StationKey>();
      if (state.mayHaveDeleted(before.commit(), before.days().keySet().stream())) {
        outdated.addAll(removeRows(state, before.commit()));
      }
      outdated.addAll(addRows(snapshot, before.commit(), nowMicros));
      relist(snapshot, outdated, nowMicros);
    }
  }

  /** The edits on which listings depend. */
  private static List<Edit> records(CatalogueState state) {
    return state.edits().ledger().all().stream()
        .filter(edit -> !(edit.change() instanceof Change.Rule))
        .toList();
  }

  private void forgetRenamed(Renames before, Renames after) {
    Stream.concat(before.renamed().stream(), after.renamed().stream())
        .filter(id ->
            before.events(id).size() != after.events(id).size()
                || before.isJoined(id) != after.isJoined(id))
        .forEach(tracks::remove);
  }

  /** Returns the stations whose listing is outdated. */
  private Set<StationKey> removeRows(CatalogueState state, long after) {
    ToLongFunction<StationKey> deletedUntil = state.deletedUntil(after);
    Renames renames = state.edits().ledger().renames();
    var outdated = new HashSet<StationKey>();
    for (TrackedStation track : tracks.values()) {
      long end =
          renames.storedIds(track.key()).stream()
              .map(StoredId::id)
              .mapToLong(deletedUntil)
              .max()
              .orElseThrow();
      if (end != Long.MIN_VALUE) {
        track.lose(end, version);
        outdated.add(track.key());
      }
    }
    return outdated;
  }

  private void relist(PinnedReads snapshot, Set<StationKey> keys, long nowMicros) {
    if (keys.isEmpty()) {
      return;
    }
    // A station's first and last rows may change the spelling under which it is listed.
    boolean named =
        keys.size() <= NAMED_MAX
            && keys.stream().map(tracks::get).allMatch(one -> one != null && one.listing.hasRows());
    List<Listing> listed =
        named
            ? snapshot.stations(PinnedReads.selection(keys, TimeRange.ALL), lostUntil)
            : List.of();
    if (keys.equals(
        listed.stream().filter(Listing::hasRows).map(Listing::key).collect(Collectors.toSet()))) {
      listed.forEach(listing -> list(listing, nowMicros));
    } else {
      relist(snapshot, nowMicros);
    }
  }

  private void relist(PinnedReads snapshot, long nowMicros) {
    lostUntil.clear();
    List<Listing> listed = snapshot.stations(Selection.ALL, lostUntil);
    tracks.keySet().retainAll(listed.stream().map(Listing::key).collect(Collectors.toSet()));
    listed.forEach(listing -> list(listing, nowMicros));
    applyRules(snapshot.state());
  }

  private void list(Listing listing, long nowMicros) {
    TrackedStation track = tracks.get(listing.key());
    if (track == null) {
      tracks.put(listing.key(), new TrackedStation(listing, nowMicros, version));
    } else {
      track.relist(listing, version);
    }
  }

  private void applyRules(CatalogueState state) {
    Renames renames = state.edits().ledger().renames();
    Map<StationKey, List<Edit>> byStation =
        state.edits().rules().edits().stream()
            .flatMap(rule -> renames.byStation(rule).stream())
            .collect(Collectors.groupingBy(Edit::station));
    for (TrackedStation track : tracks.values()) {
      track.apply(byStation.getOrDefault(track.key(), List.of()), version);
    }
  }

  /** Rows that were implausible may have become a station's latest, or the reverse. */
  private void crossHorizon(long horizon) {
    long earlier = Math.min(horizon, horizonMicros);
    for (TrackedStation track :
        horizon == horizonMicros ? List.<TrackedStation>of() : tracks.values()) {
      if (Math.max(track.listing.lastMicros(), track.recent.lastMicros()) >= earlier) {
        track.touch(version);
      }
    }
  }

  /**
   * Returns the stations whose listing is missing or outdated, up to one more than can be named.
   */
  private Set<StationKey> addRows(PinnedReads snapshot, long after, long nowMicros) {
    long commit = snapshot.state().commit();
    long horizon = Horizon.at(nowMicros);
    var unlisted = new HashSet<StationKey>();
    PinnedReads.UsableStationRows rows =
        (station, usable, from, to) -> {
          TrackedStation track = tracks.get(station);
          if (track != null) {
            track.add(usable, from, to, horizon, version);
          }
          boolean outdated =
              track == null
                  || track.stale
                  || usable.batch().timeMicros()[from] < track.listing.firstMicros();
          if (outdated && !ignored.contains(station.network()) && unlisted.size() <= NAMED_MAX) {
            unlisted.add(station);
          }
        };
    // A compacted run has the newest commit of its rows, and so may have older ones.
    snapshot
        .after(after)
        .read(
            TrackReads.values(Selection.ALL).stamp(),
            batch -> {
              AnswerBatch added = batch.committed(after, commit);
              if (added != null) {
                rows.split(added.rows());
              }
            });
    return unlisted;
  }
}
