package org.mesohub.weather.overview;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.ValueMark;
import org.mesohub.weather.check.Housekeeping;

/**
 * Rows without the values that are flagged bad or fail a quality check.
 *
 * @param reports the rows that had a measurement, usable or not
 * @param marks by row, the marks of its values
 */
public record UsableRows(
    ObservationBatch batch, BitSet reports, NavigableMap<Integer, Map<Column, ValueMark>> marks) {
  /** Takes a result of {@link Quality#MARK}, since one of REMOVE hides which rows were empty. */
  public static UsableRows of(ObservationBatch result) {
    ObservationBatch marked = withoutEstimates(result);
    BitSet reports = Housekeeping.reports(marked);
    NavigableMap<Integer, Map<Column, ValueMark>> marks =
        marks(
            marked, Quality.FAILED_CHECKS, mark -> mark.isFailed() || mark.has(ValueMark.SUSPECT));
    var failed = new HashMap<Column, BitSet>();
    marks.forEach((row, some) ->
        some.forEach((column, mark) -> {
          failed.computeIfAbsent(column, absent -> new BitSet()).set(row, mark.isFailed());
          reports.set(row, reports.get(row) || Housekeeping.isMeasurement(column));
        }));
    var columns = new ArrayList<>(marked.columns());
    failed.forEach((column, rows) -> {
      int at = marked.indexOf(column).orElseThrow();
      columns.set(at, columns.get(at).copyNumbers(marked.rows()));
      rows.stream().forEach(row -> columns.get(at).states()[row] = CellState.MISSING);
    });
    return new UsableRows(marked.withColumns(columns), reports, marks);
  }

  /** A person's estimate is no report, and must not make a silent station look alive. */
  private static ObservationBatch withoutEstimates(ObservationBatch batch) {
    var columns = new ArrayList<>(batch.columns());
    var copied = new BitSet();
    marks(batch, Quality.ADJUSTED, mark -> mark.has(ValueMark.ESTIMATED))
        .forEach((row, some) -> {
          for (Column column : some.keySet()) {
            int at = batch.indexOf(column).orElseThrow();
            if (!copied.get(at)) {
              copied.set(at);
              columns.set(at, columns.get(at).copyNumbers(batch.rows()));
            }
            columns.get(at).states()[row] = CellState.MISSING;
          }
        });
    return copied.isEmpty() ? batch : batch.withColumns(columns);
  }

  /** By row, the marks in a column that pass a test; rows without one are left out. */
  private static NavigableMap<Integer, Map<Column, ValueMark>> marks(
      ObservationBatch batch, Column holder, Predicate<ValueMark> wanted) {
    var marks = new TreeMap<Integer, Map<Column, ValueMark>>();
    var parsed = new HashMap<String, Map<Column, ValueMark>>();
    int at = batch.indexOf(holder).orElse(-1);
    for (int row = 0; at >= 0 && row < batch.rows(); row++) {
      if (batch.columns().get(at) instanceof ColumnVector.Texts cells && cells.isPresent(row)) {
        Map<Column, ValueMark> own =
            parsed.computeIfAbsent(
                cells.dictionary()[cells.codes()[row]], cell -> parse(cell, batch, wanted));
        if (!own.isEmpty()) {
          marks.put(row, own);
        }
      }
    }
    return marks;
  }

  private static Map<Column, ValueMark> parse(
      String cell, ObservationBatch batch, Predicate<ValueMark> wanted) {
    var marks = new HashMap<Column, ValueMark>();
    for (ValueMark mark : ValueMark.parse(cell).stream().filter(wanted).toList()) {
      batch.columns().stream()
          .map(ColumnVector::column)
          .filter(column -> VariableDictionary.label(column).equals(mark.label()))
          .forEach(column -> marks.put(column, mark));
    }
    return marks;
  }
}
