package org.mesohub.weather.statistics.series;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.ValueMark;

/**
 * The values of a batch that are flagged as bad, out of range or replaced by estimates, as far as
 * its marks have them.
 */
final class BadCells {
  /** Takes values in the unit of their column. */
  interface Visitor {
    /**
     * @param removed NaN if an estimate stands in for a missing value, or for one that no longer
     *     report includes
     * @param estimate NaN for none
     */
    void accept(int row, Column column, double removed, double estimate);
  }

  private final int position;
  private final Map<String, Integer> byLabel = new HashMap<>();
  private ColumnVector.@Nullable Texts marks;
  private List<ColumnVector> values = List.of();

  BadCells(List<Column> header) {
    this.position = header.indexOf(Quality.FAILED_CHECKS);
    if (position >= 0) {
      for (int i = 0; i < header.size(); i++) {
        byLabel.put(VariableDictionary.label(header.get(i)), i);
      }
    }
  }

  void read(ObservationBatch batch) {
    var cells = position < 0 ? null : (ColumnVector.Texts) batch.columns().get(position);
    boolean hasValues =
        cells != null
            && Stream.of(cells.dictionary())
                .anyMatch(
                    cell -> cell.contains(ValueMark.VALUE) || cell.contains(ValueMark.REPLACED));
    values = batch.columns();
    marks = hasValues ? cells : null;
  }

  /** Visits those of some rows in their order. */
  void forEach(int from, int to, Visitor visitor) {
    ColumnVector.Texts cells = marks;
    for (int row = from; cells != null && row < to; row++) {
      if (cells.isPresent(row)) {
        for (ValueMark mark : ValueMark.parse(cells.dictionary()[cells.codes()[row]])) {
          Integer at = byLabel.get(mark.label());
          // A source that rejects a value and publishes the day's report vouches for that report.
          boolean isBad = mark.has(ValueMark.BAD) || mark.has(ValueMark.RANGE);
          if (at != null && isBad && !Double.isNaN(mark.value())) {
            visitor.accept(row, values.get(at).column(), mark.value(), Double.NaN);
          } else if (at != null && mark.has(ValueMark.REPLACED) && values.get(at).isPresent(row)) {
            visitor.accept(
                row, values.get(at).column(), mark.value(), values.get(at).doubleAt(row));
          }
        }
      }
    }
  }
}
