package org.mesohub.format.binary.workbook;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.RowSink;
import org.mesohub.format.binary.workbook.Book.Sheet;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnLabels;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.VariableDictionary;

/**
 * Refuses a workbook in which a sheet overwrites most of the first rows of another, as raw counts
 * or the readings of a second station do. The put reports conflicts that this sample misses.
 */
final class SheetOverlap {
  private static final int SAMPLE_ROWS = 16;
  private static final int CELLS_MAX = 1 << 14;
  private static final int CONFLICTS_MIN = 2;

  private record Key(StationKey station, long timeMicros) {}

  private record Row(Sample sheet, Map<Column, Decimal> cells) {}

  private final Map<Key, Row> samples = new HashMap<>();
  private int cellCount;
  private @Nullable FormatException refusal;

  /** A sink for the rows of the next sheet. */
  RowSink observe(Sheet sheet, RowSink sink) {
    return new Sample(sheet, sink);
  }

  /** Throws if a sheet so far overwrites another. */
  void check() {
    if (refusal != null) {
      throw refusal;
    }
  }

  private final class Sample extends ForwardingSink {
    private final Sheet sheet;
    private int rows;
    private int conflicts;

    Sample(Sheet sheet, RowSink sink) {
      super(sink);
      this.sheet = sheet;
    }

    @Override
    public void batch(ObservationBatch batch) {
      for (int row = 0; row < batch.rows() && refusal == null; row++) {
        var key = new Key(batch.stationAt(row), batch.timeMicros()[row]);
        Row earlier = samples.get(key);
        if (earlier != null && !earlier.sheet().equals(this)) {
          compare(key, earlier, numbers(batch, row));
        } else if (earlier == null && rows < SAMPLE_ROWS && cellCount < CELLS_MAX) {
          Map<Column, Decimal> cells = numbers(batch, row);
          samples.put(key, new Row(this, cells));
          cellCount += 1 + cells.size();
          rows++;
        }
      }
      super.batch(batch);
    }

    private void compare(Key key, Row earlier, Map<Column, Decimal> cells) {
      Sample other = earlier.sheet();
      for (Map.Entry<Column, Decimal> cell : cells.entrySet()) {
        Decimal before = earlier.cells().get(cell.getKey());
        if (before == null || before.compareTo(cell.getValue()) == 0) {
          continue;
        }
        samples.remove(key);
        if (++other.conflicts >= CONFLICTS_MIN && 2 * other.conflicts > other.rows) {
          refusal =
              FormatException.asking(
                  "sheet %s would overwrite sheet %s: %s at %s has %s %s, then %s; nothing was stored: select one with --sheet, and give each station its own --station"
                      .formatted(
                          SheetNames.quoted(sheet),
                          SheetNames.quoted(other.sheet),
                          key.station(),
                          Timestamps.format(key.timeMicros()),
                          ColumnLabels.write(cell.getKey()),
                          before,
                          cell.getValue()),
                  Question.of(
                      ReadOption.SHEET,
                      "sheet %s would overwrite sheet %s, so they must be stored one by one"
                          .formatted(SheetNames.quoted(sheet), SheetNames.quoted(other.sheet))));
        }
        return;
      }
    }
  }

  /** The values of dictionary variables; row numbers and the like differ without harm. */
  private static Map<Column, Decimal> numbers(ObservationBatch batch, int row) {
    Map<Column, Decimal> numbers = new LinkedHashMap<>();
    for (ColumnVector cells : batch.columns()) {
      if (cells instanceof ColumnVector.Decimals decimals
          && cells.isPresent(row)
          && VariableDictionary.variable(cells.column().variable()).isPresent()) {
        numbers.put(cells.column(), new Decimal(decimals.unscaled()[row], cells.states()[row]));
      }
    }
    return numbers;
  }
}
