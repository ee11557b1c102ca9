package org.mesohub.storage.scan.result;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.rules.RuleCoverage;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.observation.station.Renames;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;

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

  /**
   * Adds the companions to merged versions that have the provenance {@link #ofRows}.
   *
   * @param removing see {@link Review#removing}
   */
  public static VersionBatch ofCells(VersionBatch versions, Rules removing) {
    ObservationBatch merged = versions.rows();
    OptionalInt position = merged.indexOf(OF_ROW);
    if (position.isEmpty()) {
      return versions;
    }
    long[] numbers = ((ColumnVector.Decimals) merged.columns().get(position.getAsInt())).unscaled();
    ObservationBatch rows =
        removing.isEmpty() ? merged : withoutBadRivals(merged, numbers, removing);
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
   * Removes the cells that are flagged as bad, with their source's flags, where another id has a
   * good value for the same time.
   */
  private static ObservationBatch withoutBadRivals(
      ObservationBatch rows, long[] provenance, Rules rules) {
    Map<Column, ColumnVector> columns = new TreeMap<>();
    rows.columns().forEach(cells -> columns.put(cells.column(), cells));
    columns.remove(OF_ROW);
    RuleCoverage coverage =
        rules
            .cover(rows.rows(), rows::stationAt, rows.station(), rows.timeMicros())
            .traced(column -> row -> (int) provenance[row])
            .withContext(Rules.anyContext(columns.keySet(), columns.keySet()), columns::get);
    var removed = new HashMap<Column, BitSet>();
    for (ColumnVector cells : columns.values()) {
      Column column = cells.column();
      @Nullable Grade[] grades = coverage.grades(column);
      if (grades == null) {
        continue;
      }
      List<ColumnVector> units =
          columns.values().stream().filter(other -> other.column().supersedes(column)).toList();
      for (int row = 0; row < rows.rows(); row++) {
        long own = provenance[row];
        if (grades[row] == Grade.BAD
            && versionsOf(rows, row)
                .anyMatch(rival ->
                    provenance[rival] != own
                        && grades[rival] != Grade.BAD
                        && units.stream().anyMatch(unit -> unit.isPresent(rival)))) {
          // Only the version with a calm has a bad direction, and must not uncover those before it.
          int bad = row;
          for (Column one : List.of(column, VariableDictionary.flags(column))) {
            versionsOf(rows, bad)
                .filter(other -> other <= bad && provenance[other] == own)
                .forEach(removed.computeIfAbsent(one, absent -> new BitSet())::set);
          }
        }
      }
    }
    return removed.isEmpty()
        ? rows
        : Batches.withoutCells(rows, column -> removed.getOrDefault(column, new BitSet())::get);
  }

  /** The rows with the same key as one. */
  private static IntStream versionsOf(ObservationBatch rows, int row) {
    IntPredicate same =
        other ->
            other >= 0
                && other < rows.rows()
                && RowKey.of(rows, other).equals(RowKey.of(rows, row));
    return IntStream.concat(
        IntStream.iterate(row - 1, same, other -> other - 1),
        IntStream.iterate(row, same, other -> other + 1));
  }

  /**
   * Makes a coverage use the provenance that some rows carry.
   *
   * @param picks the rows that the coverage is about; null for all
   */
  static RuleCoverage trace(RuleCoverage coverage, ColumnarRows cells, int @Nullable [] picks) {
    if (!coverage.needsProvenance()
        || !(cells.column(OF_ROW) instanceof ColumnVector.Decimals ofRow)) {
      return coverage;
    }
    return coverage.traced(column -> {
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
    return rows.withColumns(
        Stream.concat(rows.columns().stream(), more.stream())
            .sorted(Comparator.comparing(ColumnVector::column))
            .toList());
  }
}
