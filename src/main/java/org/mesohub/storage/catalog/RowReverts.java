package org.mesohub.storage.catalog;

import java.util.BitSet;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.Reversal;
import org.mesohub.proto.internal.v1.RevertRows;
import org.mesohub.proto.internal.v1.RevertedDay;
import org.mesohub.storage.catalog.Catalogue.Transition;
import org.mesohub.storage.segment.Tombstone;
import org.pcollections.TreePMap;

/** The part of the catalogue's transition function that reverts commits. */
final class RowReverts {
  private RowReverts() {}

  static Transition apply(CatalogueState state, RevertRows command) {
    String conflict = conflict(state, command);
    if (conflict != null) {
      return Catalogue.conflict(state, conflict);
    }
    CatalogueState next = Catalogue.withRun(state.committed(), command.getRows());
    if (command.getRows().hasEdits()) {
      next = next.withEdits(command.getRows().getEdits());
    }
    long commit = next.commit();
    TreePMap<Day, DayEntry> days = next.days();
    for (RevertedDay reverted : command.getDaysList()) {
      var day = new Day(reverted.getDelta().getEpochDay());
      DayEntry old = days.get(day);
      if (old != null && reverted.getDelta().getChanged()) {
        var emptied = new TreeSet<>(old.emptied());
        List<String> networks = List.copyOf(old.networks());
        BitSet.valueOf(reverted.getEmptied().asReadOnlyByteBuffer()).stream()
            .forEach(position -> emptied.add(networks.get(position)));
        long rows = old.rows() + reverted.getDelta().getRows();
        days =
            days.plus(
                day,
                new DayEntry(
                    commit,
                    old.runs(),
                    rows,
                    old.networks(),
                    old.superseded().by(commit),
                    emptied));
      }
    }
    List<Tombstone> added =
        command.getTombstonesList().stream().map(t -> Tombstones.fromProto(t, commit)).toList();
    Reversal reversal = command.getReversal().toBuilder().setCommit(commit).build();
    return Catalogue.done(
        next.withDays(days)
            .withTombstones(next.tombstones().plusAll(added))
            .withRetention(next.retention().reverted(reversal)));
  }

  private static @Nullable String conflict(CatalogueState state, RevertRows command) {
    if (command.getReversal().getOldest() <= state.floor()) {
      return "the history expired concurrently";
    }
    // A deletion that finds no rows on a day leaves its version, but covers rows that return there.
    var range = new TimeRange(command.getReversal().getFromUs(), command.getReversal().getToUs());
    if (state.tombstones().stream()
        .anyMatch(t -> t.commit() > command.getBasis() && !t.range().intersect(range).isEmpty())) {
      return "rows were deleted concurrently";
    }
    if (state.retention().reversals().list().stream()
        .anyMatch(other -> other.getCommit() > command.getBasis())) {
      return "another revert was committed concurrently";
    }
    if (command.getRows().hasEdits()
        && command.getRows().getEdits().getBasis() != state.edits().commit()) {
      return "records or rules of stations changed concurrently";
    }
    if (command.getRows().hasBody()
        && command.getRows().getCondemnEpoch() != state.condemnEpoch()) {
      return "chunks were concurrently marked for garbage collection";
    }
    return Catalogue.movedDay(
        state, command.getDaysList().stream().map(RevertedDay::getDelta).toList());
  }
}
