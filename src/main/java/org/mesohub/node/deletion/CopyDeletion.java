package org.mesohub.node.deletion;

import java.util.List;
import java.util.Map;
import org.mesohub.api.access.Audit;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.DayDelta;
import org.mesohub.proto.internal.v1.DeleteRows;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.Tombstones;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.Tombstone;

/** Applies another cluster's deletion to the copies stored here. Blocks. */
public record CopyDeletion(CatalogueLog catalogue, QueryEngine engine, Pins pins) {
  /**
   * Idempotent.
   *
   * @param deletion in its {@link Tombstone#exported} form
   * @return false when a commit to the same days came between, and nothing was deleted
   */
  public boolean tryApply(Tombstone deletion) {
    try (Pins.Pinned pinned = pins.pin(catalogue::state)) {
      CatalogueState state = pinned.state();
      if (state.tombstones().stream().anyMatch(known -> known.exported("").equals(deletion))) {
        return true;
      }
      DeleteRows command = command(state, deletion);
      boolean applied = catalogue.propose(entry(command)).hasDone();
      if (applied) {
        Audit.record(
            "delete-copies",
            Audit.SYSTEM,
            "",
            "OK",
            Map.of("deletion", deletion, "rows", command.getDeleted()));
      }
      return applied;
    }
  }

  private static Entry.Builder entry(DeleteRows command) {
    return command.getTombstone().hasRetraction()
        ? Entry.newBuilder().setRetractCopies(command)
        : Entry.newBuilder().setDeleteCopies(command);
  }

  private DeleteRows command(CatalogueState before, Tombstone deletion) {
    CatalogueState after = before.withTombstones(before.tombstones().plus(deletion));
    var command = DeleteRows.newBuilder().setTombstone(Tombstones.toProto(deletion));
    TimeRange range = deletion.range();
    for (Map.Entry<Day, DayEntry> day : before.daysBetween(range.firstDay(), range.lastDay())) {
      var covered =
          new Selection(
              range.intersect(day.getKey().range()),
              deletion.stations(),
              deletion.networks(),
              null,
              List.of());
      long rows = engine.count(before, covered, 0);
      long deleted = rows == 0 ? 0 : rows - engine.count(after, covered, 0);
      // A key that keeps another cluster's version changes without lowering the count.
      command
          .setDeleted(command.getDeleted() + deleted)
          .addDays(
              DayDelta.newBuilder()
                  .setEpochDay(day.getKey().epochDay())
                  .setRows(-deleted)
                  .setChanged(rows > 0)
                  .setBasis(day.getValue().version()));
    }
    return command.build();
  }
}
