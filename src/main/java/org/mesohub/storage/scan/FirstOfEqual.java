package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;

/** Keeps the rows that a {@link ScanHint.Distinct} by station needs. */
final class FirstOfEqual implements Reduction.Choice {

  /** A key takes as much memory as so many rows. */
  private static final int KEY_ROWS = 8;

  private final List<Long> cutsMicros;
  private final Set<List<Object>> seen = new HashSet<>();
  private final List<AnswerBatch> kept = new ArrayList<>();

  FirstOfEqual(List<Long> cutsMicros) {
    this.cutsMicros = cutsMicros;
  }

  @Override
  public void add(AnswerBatch batch) {
    int[] picks =
        IntStream.range(0, batch.rows().rows()).filter(row -> seen.add(key(batch, row))).toArray();
    if (picks.length > 0) {
      kept.add(batch.gather(picks));
    }
  }

  private List<Object> key(AnswerBatch batch, int row) {
    ObservationBatch rows = batch.rows();
    RowSources sources = batch.sources();
    var key = new ArrayList<Object>();
    key.add(rows.stationAt(row));
    key.add(Collections.binarySearch(cutsMicros, rows.timeMicros()[row]));
    key.add(sources == null ? List.of() : sources.of(row));
    for (ColumnVector cells : rows.columns()) {
      key.add(cells.states()[row]);
      if (cells.isPresent(row)) {
        key.add(cell(cells, row));
      }
    }
    return key;
  }

  private static Object cell(ColumnVector cells, int row) {
    if (cells instanceof ColumnVector.Decimals numbers) {
      return numbers.unscaled()[row];
    } else if (cells instanceof ColumnVector.Texts texts) {
      return texts.dictionary()[texts.codes()[row]];
    }
    return ((ColumnVector.Floats) cells).values()[row];
  }

  @Override
  public long size() {
    return (long) seen.size() * KEY_ROWS;
  }

  @Override
  public List<AnswerBatch> rows() {
    return kept;
  }
}
