package org.mesohub.observation.station;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

/** The approvals in force in a cluster's own networks, which decide what may change. Immutable. */
public final class Approvals {
  private final Map<StationKey, List<Approval>> byStation;
  private final Renames renames;

  public Approvals(Ledger ledger) {
    this.byStation = ledger.ownByStation(Approval::of);
    this.renames = ledger.renames();
  }

  public boolean isEmpty() {
    return byStation.isEmpty();
  }

  /** Each under the current id of its station. */
  public Stream<Approval> all() {
    return byStation.values().stream().flatMap(List::stream);
  }

  /** Those of the station that an id names. */
  public List<Approval> of(StationKey id) {
    return byStation.getOrDefault(renames.current(id), List.of());
  }

  /**
   * An approval that covers the cell of a column in a row; null for none.
   *
   * @param rows under the ids that they are stored with
   */
  public @Nullable Approval ofCell(ObservationBatch rows, int row, Column column) {
    return find(rows, row, () -> Stream.of(column));
  }

  /** An approval that covers one of the cells that a row has, even a missing one. */
  public @Nullable Approval ofRow(ObservationBatch rows, int row) {
    return find(
        rows,
        row,
        () ->
            rows.columns().stream()
                .filter(cells -> cells.states()[row] != CellState.ABSENT)
                .map(ColumnVector::column));
  }

  private @Nullable Approval find(
      ObservationBatch rows, int row, Supplier<Stream<Column>> columns) {
    long time = rows.timeMicros()[row];
    for (Approval approval :
        byStation.getOrDefault(renames.current(rows.stationAt(row), time), List.of())) {
      if (approval.reach().contains(time)) {
        LocalDate date = Assignment.tableDate(Assignment.tableDates(rows), row);
        if (columns.get().anyMatch(column -> approval.covers(column, time, date))) {
          return approval;
        }
      }
    }
    return null;
  }
}
