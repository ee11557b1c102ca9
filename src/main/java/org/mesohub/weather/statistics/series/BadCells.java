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

/** The values of a batch that are flagged as bad or out of range, as far as its marks have them. */
final class BadCells {
  /** Takes a removed value, in the unit of its column. */
  interface Visitor {
    void accept(int row, Column column, double value);
  }

  private record Cell(Column column, double value) {}

  private final int position;
  private final Map<String, Column> byLabel = new HashMap<>();
  private ColumnVector.@Nullable Texts marks;

  BadCells(List<Column> header) {
    this.position = header.indexOf(Quality.FAILED_CHECKS);
    if (position >= 0) {
      header.forEach(column -> byLabel.put(VariableDictionary.label(column), column));
    }
  }

  void read(ObservationBatch batch) {
    var cells = position < 0 ? null : (ColumnVector.Texts) batch.columns().get(position);
    boolean hasValues =
        cells != null
            && Stream.of(cells.dictionary()).anyMatch(cell -> cell.contains(ValueMark.VALUE));
    marks = hasValues ? cells : null;
  }

  /** Visits those of some rows in their order. */
  void forEach(int from, int to, Visitor visitor) {
    ColumnVector.Texts cells = marks;
    for (int row = from; cells != null && row < to; row++) {
      if (cells.isPresent(row)) {
        for (ValueMark mark : ValueMark.parse(cells.dictionary()[cells.codes()[row]])) {
          Column column = byLabel.get(mark.label());
          // A source that rejects a value and publishes the day's report vouches for that report.
          boolean isBad = mark.has(ValueMark.BAD) || mark.has(ValueMark.RANGE);
          if (column != null && isBad && !Double.isNaN(mark.value())) {
            visitor.accept(row, column, mark.value());
          }
        }
      }
    }
  }
}
