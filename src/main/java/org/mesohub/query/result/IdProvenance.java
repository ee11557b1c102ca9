package org.mesohub.query.result;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.quality.Coverage;
import org.mesohub.segment.VersionBatch;
import org.mesohub.station.Renames;

/**
 * Carries the {@link Renames#provenance} of values through the merge of a joined station's ids, in
 * columns that no result has. Where versions are folded, each numeric column gets a companion with
 * the same absent cells, so that the same version wins both.
 */
public final class IdProvenance {
  private static final Column OF_ROW = Column.decimal("(provenance)", 0, "");

  private IdProvenance() {}

  /** Adds the provenance of rows under their stored ids, if one of their stations needs it. */
  public static ObservationBatch ofRows(ObservationBatch stored, Renames renames) {
    int rows = stored.rows();
    long[] numbers = null;
    for (int row = 0; row < rows; row++) {
      StationKey id = stored.stationAt(row);
      long time = stored.timeMicros()[row];
      if (renames.isMixed(renames.current(id, time))) {
        numbers = numbers == null ? new long[rows] : numbers;
        numbers[row] = renames.provenance(id, time);
      }
    }
    return numbers == null
        ? stored
        : plus(stored, List.of(new ColumnVector.Decimals(OF_ROW, rows, new byte[rows], numbers)));
  }

  /** Adds the companions to merged versions that have the provenance {@link #ofRows}. */
  public static VersionBatch ofCells(VersionBatch versions) {
    ObservationBatch rows = versions.rows();
    OptionalInt position = rows.indexOf(OF_ROW);
    if (position.isEmpty()) {
      return versions;
    }
    long[] numbers = ((ColumnVector.Decimals) rows.columns().get(position.getAsInt())).unscaled();
    var companions = new ArrayList<ColumnVector>();
    for (ColumnVector cells : rows.columns()) {
      byte[] states = new byte[rows.rows()];
      boolean hasGaps = false;
      for (int row = 0; row < states.length; row++) {
        if (cells.states()[row] == CellState.ABSENT) {
          states[row] = CellState.ABSENT;
          hasGaps = true;
        }
      }
      if (hasGaps && cells.column().kind() != ValueKind.TEXT) {
        companions.add(
            new ColumnVector.Decimals(companion(cells.column()), states.length, states, numbers));
      }
    }
    return new VersionBatch(plus(rows, companions), versions.origins(), versions.origin());
  }

  /**
   * Makes a coverage use the provenance that some rows carry.
   *
   * @param picks the rows that the coverage is about; null for all
   */
  static Coverage trace(Coverage coverage, ColumnarRows cells, int @Nullable [] picks) {
    if (!coverage.needsProvenance()
        || !(cells.column(OF_ROW) instanceof ColumnVector.Decimals ofRow)) {
      return coverage;
    }
    return coverage.traced(
        column -> {
          var ofCell =
              (ColumnVector.Decimals)
                  Objects.requireNonNullElse(cells.column(companion(column)), ofRow);
          return picked -> {
            int row = picks == null ? picked : picks[picked];
            return (int) (ofCell.isPresent(row) ? ofCell : ofRow).unscaled()[row];
          };
        });
  }

  private static Column companion(Column column) {
    return Column.decimal(OF_ROW.variable() + column, 0, "");
  }

  private static ObservationBatch plus(ObservationBatch rows, List<ColumnVector> more) {
    return new ObservationBatch(
        rows.rows(),
        rows.stations(),
        rows.station(),
        rows.timeMicros(),
        Stream.concat(rows.columns().stream(), more.stream())
            .sorted(Comparator.comparing(ColumnVector::column))
            .toList());
  }
}
