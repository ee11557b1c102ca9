package org.mesohub.monitor;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.DayEntry;
import org.mesohub.observation.Horizon;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.overview.Current;
import org.mesohub.overview.Listing;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.Selection;
import org.mesohub.station.Change;
import org.mesohub.station.Edit;
import org.mesohub.station.Renames;

/**
 * Brings the state of all stations from one snapshot to the next. Appended rows are read from the
 * new runs alone; any other change makes it read the stations concerned again. Blocks; used by one
 * thread.
 */
final class Tracker {
  /** More new rows take longer to read than the recent rows of all stations. */
  private static final long NEW_ROWS_MAX = 4_000_000;

  private final Map<StationKey, Track> tracks = new TreeMap<>();

  /** The state that the tracks reflect; null if they reflect none. */
  private @Nullable CatalogueState basis;

  private long horizonMicros;
  private long version;

  Board update(Snapshot snapshot, long nowMicros) {
    CatalogueState before = basis;
    CatalogueState state = snapshot.state();
    basis = null; // stays so after a failure
    version++;
    long horizon = Horizon.at(nowMicros);
    if (before == null || !onlyAdded(before, state)) {
      tracks.clear();
      relist(snapshot, nowMicros);
      applyRules(state);
    } else {
      if (!before.stationPages().equals(state.stationPages())
          || before.edits().commit() != state.edits().commit()) {
        relist(snapshot, nowMicros);
        applyRules(state);
      }
      crossHorizon(horizon);
      addRows(snapshot, before.commit(), nowMicros);
    }
    tracks.values().forEach(track -> track.turnDay(nowMicros));
    TrackReads.refresh(snapshot, tracks.values(), nowMicros);
    horizonMicros = horizon;
    basis = state;
    var values = new Current.Factory();
    return new Board(
        tracks.values().stream().map(track -> track.status(values)).toList(), nowMicros);
  }

  /** Frees the state; the next update reads everything. */
  void clear() {
    tracks.clear();
    basis = null;
  }

  /** Whether every change of rows is in a new run, under unchanged ids, and they are few. */
  private static boolean onlyAdded(CatalogueState before, CatalogueState state) {
    if (state.commit() < before.commit()
        || state.rows() - before.rows() > NEW_ROWS_MAX
        || (before.edits().commit() != state.edits().commit()
            && !renames(before).equals(renames(state)))
        || (state.commit() > before.commit()
            && state.mayHaveDeleted(before.commit(), before.days().keySet().stream()))) {
      return false;
    }
    return before.days().entrySet().stream()
        .allMatch(
            day -> onlyAdded(day.getValue(), state.days().get(day.getKey()), before.commit()));
  }

  /** Retention and repairs remove rows without a tombstone. */
  private static boolean onlyAdded(DayEntry before, @Nullable DayEntry day, long commit) {
    return day != null
        && day.rows() >= before.rows()
        && (day.version() == before.version()
            || day.runs().stream().anyMatch(run -> run.commit() > commit));
  }

  private static List<Edit> renames(CatalogueState state) {
    return state.edits().ledger().inForce().stream()
        .filter(edit -> edit.change() instanceof Change.Rename)
        .toList();
  }

  private void relist(Snapshot snapshot, long nowMicros) {
    List<Listing> listed = snapshot.stations(Selection.ALL);
    tracks.keySet().retainAll(listed.stream().map(Listing::key).collect(Collectors.toSet()));
    listed.forEach(listing -> list(listing, nowMicros));
  }

  private void list(Listing listing, long nowMicros) {
    Track track = tracks.get(listing.key());
    if (track == null) {
      tracks.put(listing.key(), new Track(listing, nowMicros, version));
    } else {
      track.relist(listing, version);
    }
  }

  private void applyRules(CatalogueState state) {
    Renames renames = state.edits().ledger().renames();
    Map<StationKey, List<Edit>> byStation =
        state.edits().rules().edits().stream()
            .collect(Collectors.groupingBy(rule -> renames.current(rule.station())));
    for (Track track : tracks.values()) {
      List<Edit> rules = byStation.getOrDefault(track.key(), List.of());
      if (!rules.equals(track.rules)) {
        track.rules = rules;
        track.revise(version);
      }
    }
  }

  /** Rows that were implausible may have become a station's latest, or the reverse. */
  private void crossHorizon(long horizon) {
    long earlier = Math.min(horizon, horizonMicros);
    for (Track track : horizon == horizonMicros ? List.<Track>of() : tracks.values()) {
      if (Math.max(track.listing.lastMicros(), track.recent.lastMicros()) >= earlier) {
        track.touch(version);
      }
    }
  }

  private void addRows(Snapshot snapshot, long after, long nowMicros) {
    long commit = snapshot.state().commit();
    if (commit == after) {
      return;
    }
    long horizon = Horizon.at(nowMicros);
    var unlisted = new HashSet<StationKey>();
    Snapshot.StationRows rows =
        (station, batch, from, to) -> {
          Track track = tracks.get(station);
          if (track != null) {
            track.add(batch, from, to, horizon, version);
          }
          if (track == null
              || track.stale
              || batch.timeMicros()[from] < track.listing.firstMicros()) {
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
    if (unlisted.stream()
        .anyMatch(key -> !tracks.containsKey(key) || !tracks.get(key).listing.hasRows())) {
      // First rows may change the spelling under which a described station is listed.
      relist(snapshot, nowMicros);
      applyRules(snapshot.state());
    } else if (!unlisted.isEmpty()) {
      snapshot
          .stations(Snapshot.selection(unlisted, TimeRange.ALL))
          .forEach(listing -> list(listing, nowMicros));
    }
  }
}
