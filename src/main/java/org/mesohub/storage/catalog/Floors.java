package org.mesohub.storage.catalog;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.Catalogue.Transition;
import org.mesohub.storage.segment.Tombstone;

/**
 * The catalogue's transitions that expire history: they advance the low watermark (floor), below
 * which commits cannot be read, and drop tombstones that no longer hide anything.
 */
public final class Floors {
  private Floors() {}

  static Transition raise(CatalogueState state, long commit) {
    if (commit > state.commit()) {
      return Catalogue.refused(
          state,
          "INVALID",
          "low watermark " + commit + " is above the newest commit, " + state.commit());
    }
    long floor = state.retention().reversals().floorAtMost(commit);
    return Catalogue.done(
        floor <= state.floor() ? state : state.withRetention(state.retention().raised(floor)));
  }

  static Transition drop(CatalogueState state, List<Long> commits) {
    Set<Long> named = new HashSet<>(commits);
    List<Tombstone> idle =
        state.tombstones().stream()
            .filter(t -> named.contains(t.commit()) && isIdle(state, t))
            .toList();
    return Catalogue.done(
        idle.isEmpty() ? state : state.withTombstones(state.tombstones().minusAll(idle)));
  }

  /**
   * Whether a deletion hides nothing from any state that can be read: what it covered is in no run
   * any more. Once true it stays so, as no run gains rows from before it.
   */
  public static boolean isIdle(CatalogueState state, Tombstone tombstone) {
    TimeRange range = tombstone.range();
    return tombstone.commit() <= state.floor()
        && (range.isEmpty()
            || state.daysBetween(range.firstDay(), range.lastDay()).stream()
                .noneMatch(e -> e.getValue().superseded().isBelow(tombstone.commit())));
  }
}
