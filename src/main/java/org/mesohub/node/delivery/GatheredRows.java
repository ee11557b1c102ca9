package org.mesohub.node.delivery;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerBatch;

/** The wanted rows of one day's read, as far as there is room for them in a file. Pure. */
final class GatheredRows {
  /** With 10 bytes a cell, a file stays below the usual limits of mail. */
  private static final int CELLS_MAX = 500_000;

  /** The key of a row, in the order of a day's results. */
  record Key(StationKey station, long micros) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparing(Key::station).thenComparingLong(Key::micros);

    static Key of(ObservationBatch rows, int row) {
      return new Key(rows.stationAt(row), rows.timeMicros()[row]);
    }

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  private record Row(ObservationBatch batch, int index) {
    boolean has(Column column) {
      return batch.indexOf(column).stream()
          .anyMatch(at -> batch.columns().get(at).states()[index] != CellState.ABSENT);
    }
  }

  private final Map<StationKey, List<TimeRange>> wanted;
  private final int rowsMax;
  private final int taken;
  private final List<AnswerBatch> batches = new ArrayList<>();
  private int count;
  private @Nullable Key end;

  /**
   * @param rowsMax of the file
   * @param taken the rows that the file has already. One more always fits.
   */
  GatheredRows(Map<StationKey, List<TimeRange>> wanted, int rowsMax, int taken) {
    this.wanted = wanted;
    this.rowsMax = rowsMax;
    this.taken = taken;
  }

  /** Adds the wanted rows that fit, and returns whether there is room for more. */
  boolean add(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    int room = Math.min(rowsMax, CELLS_MAX / Math.max(1, rows.columns().size())) - taken;
    var picks = IntStream.builder();
    int before = count;
    for (int row = 0; row < rows.rows() && end == null; row++) {
      long time = rows.timeMicros()[row];
      if (wanted.getOrDefault(rows.stationAt(row), List.of()).stream()
          .anyMatch(range -> range.contains(time))) {
        picks.add(row);
        end = ++count >= room ? Key.of(rows, row) : null;
      }
    }
    if (count > before) {
      batches.add(batch.gather(picks.build().toArray()));
    }
    return end == null;
  }

  int count() {
    return count;
  }

  List<ObservationBatch> batches() {
    return batches.stream().map(AnswerBatch::rows).toList();
  }

  /** The row that has filled the file; null if all have fit. */
  @Nullable Key end() {
    return end;
  }

  /**
   * Those of these earlier rows that some present ones lack, with missing cells in place of their
   * values.
   *
   * @param upTo the last key that the present ones cover; null for all
   * @param byValue whether a present row that lacks some of the values counts too
   */
  List<ObservationBatch> withdrawnBy(GatheredRows present, @Nullable Key upTo, boolean byValue) {
    var byKey = new HashMap<Key, Row>();
    for (ObservationBatch rows :
        batches.isEmpty() ? List.<ObservationBatch>of() : present.batches()) {
      IntStream.range(0, rows.rows())
          .forEach(row -> byKey.put(Key.of(rows, row), new Row(rows, row)));
    }
    var withdrawn = new ArrayList<ObservationBatch>();
    for (AnswerBatch batch : batches) {
      ObservationBatch rows = batch.rows();
      var isLost = new BitSet();
      var cells = new ArrayList<ColumnVector>();
      for (ColumnVector earlier : rows.columns()) {
        var states = new byte[rows.rows()];
        for (int row = 0; row < states.length; row++) {
          Key key = Key.of(rows, row);
          Row now = byKey.get(key);
          boolean lost =
              earlier.isPresent(row)
                  && (upTo == null || key.compareTo(upTo) <= 0)
                  && (now == null || (byValue && !now.has(earlier.column())));
          states[row] = lost ? CellState.MISSING : CellState.ABSENT;
          isLost.set(row, lost || isLost.get(row));
        }
        cells.add(withStates(earlier, states));
      }
      if (!isLost.isEmpty()) {
        withdrawn.add(
            batch.withRows(rows.withColumns(cells)).gather(isLost.stream().toArray()).rows());
      }
    }
    return withdrawn;
  }

  private static ColumnVector withStates(ColumnVector cells, byte[] states) {
    int size = states.length;
    return switch (cells) {
      case ColumnVector.Decimals one ->
          new ColumnVector.Decimals(one.column(), size, states, one.unscaled());
      case ColumnVector.Floats one ->
          new ColumnVector.Floats(one.column(), size, states, one.values());
      case ColumnVector.Texts one ->
          new ColumnVector.Texts(one.column(), size, states, one.codes(), one.dictionary());
    };
  }
}
