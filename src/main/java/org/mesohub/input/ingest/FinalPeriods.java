package org.mesohub.input.ingest;

import java.util.function.Predicate;
import org.mesohub.api.ApiException;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Approvals;
import org.mesohub.observation.station.Renames;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/** Refuses what would change the stored values of a final period. Blocks. */
public final class FinalPeriods {
  /** Selects the stored cells that a change concerns. */
  public interface Cells {
    boolean has(ObservationBatch rows, int row, ColumnVector cells);
  }

  private FinalPeriods() {}

  public static ApiException refusal(Approval approval) {
    return ApiException.invalid(
        ChangeCode.PERIOD_IS_FINAL.of(
            approval.edit().station(), approval.periodText(), approval.edit().id()));
  }

  /** Refuses to write or remove some rows if one has a cell of a final period. */
  public static void requireOpen(CatalogueState state, ObservationBatch rows) {
    Approvals approvals = state.edits().approvals();
    for (int row = 0; !approvals.isEmpty() && row < rows.rows(); row++) {
      Approval approval = approvals.ofRow(rows, row);
      if (approval != null) {
        throw refusal(approval);
      }
    }
  }

  /** Refuses to delete the rows of a selection of stored ids. */
  public static void requireOpen(StoredVersions stored, Selection deleted) {
    Renames renames = stored.at().edits().ledger().renames();
    Predicate<StationKey> isDeleted = deleted.covering();
    stored
        .at()
        .edits()
        .approvals()
        .all()
        .filter(one -> renames.related(one.edit().station()).stream().anyMatch(isDeleted))
        .forEach(one ->
            requireNone(
                stored,
                one,
                deleted.range(),
                (rows, row, cells) ->
                    cells.states()[row] != CellState.ABSENT
                        && isDeleted.test(rows.stationAt(row))));
  }

  /** Refuses a change of some cells in the rows of a range, if an approval covers one. */
  public static void requireNone(
      StoredVersions stored, Approval approval, TimeRange range, Cells changed) {
    TimeRange both = range.intersect(approval.reach());
    if (both.isEmpty()) {
      return;
    }
    Renames renames = stored.at().edits().ledger().renames();
    StationKey station = approval.edit().station();
    try (VersionCursor versions = stored.of(station, both)) {
      for (VersionBatch batch; (batch = versions.next()) != null; ) {
        ObservationBatch rows = batch.rows();
        ColumnVector dates = Assignment.tableDates(rows);
        for (int row = 0; row < rows.rows(); row++) {
          long time = rows.timeMicros()[row];
          for (ColumnVector cells : rows.columns()) {
            if (changed.has(rows, row, cells)
                && approval.covers(cells.column(), time, Assignment.tableDate(dates, row))
                && renames.current(rows.stationAt(row), time).equals(station)) {
              throw refusal(approval);
            }
          }
        }
      }
    }
  }
}
