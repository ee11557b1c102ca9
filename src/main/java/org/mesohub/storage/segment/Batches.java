package org.mesohub.storage.segment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.mesohub.Internal;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.EmptyVectors;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.vector.ColumnGather;

/**
 * Parts of batches. Station dictionaries are kept whole unless that is said; arrays are shared
 * where that is possible.
 */
public final class Batches {
  private static final Comparator<ColumnVector> BY_COLUMN =
      Comparator.comparing(ColumnVector::column);

  private Batches() {}

  /**
   * The rows {@code rows[0]} to {@code rows[count - 1]}, in this order; a row may occur more than
   * once.
   */
  public static ObservationBatch gather(ObservationBatch batch, int[] rows, int count) {
    var columns = new ArrayList<ColumnVector>(batch.columns().size());
    for (ColumnVector vector : batch.columns()) {
      columns.add(ColumnGather.gather(vector, rows, count));
    }
    return gatherKeys(batch, rows, count, columns);
  }

  /** The keys of some rows, with columns that are already gathered. */
  @Internal
  public static ObservationBatch gatherKeys(
      ObservationBatch batch, int[] rows, int count, List<ColumnVector> columns) {
    return new ObservationBatch(
        count,
        batch.stations(),
        ColumnGather.ints(batch.station(), rows, count),
        ColumnGather.longs(batch.timeMicros(), rows, count),
        columns);
  }

  /**
   * Versions of some rows, like {@link #gather(ObservationBatch, int[], int)}; the origin table is
   * kept whole.
   */
  public static VersionBatch gather(VersionBatch batch, int[] rows, int count) {
    return new VersionBatch(
        gather(batch.rows(), rows, count),
        batch.origins(),
        ColumnGather.ints(batch.origin(), rows, count));
  }

  /** The rows {@code from} to {@code to - 1}. A slice that starts at row 0 shares all arrays. */
  public static ObservationBatch slice(ObservationBatch batch, int from, int to) {
    if (from < 0 || from > to || to > batch.rows()) {
      throw new IndexOutOfBoundsException(
          "rows " + from + " to " + to + " of a batch of " + batch.rows());
    }
    if (from == 0 && to == batch.rows()) {
      return batch;
    }
    boolean shared = from == 0;
    var columns = new ArrayList<ColumnVector>(batch.columns().size());
    for (ColumnVector vector : batch.columns()) {
      columns.add(slice(vector, from, to));
    }
    return new ObservationBatch(
        to - from,
        batch.stations(),
        shared ? batch.station() : Arrays.copyOfRange(batch.station(), from, to),
        shared ? batch.timeMicros() : Arrays.copyOfRange(batch.timeMicros(), from, to),
        columns);
  }

  /** Versions of the rows {@code from} to {@code to - 1}; the origin table is kept whole. */
  public static VersionBatch slice(VersionBatch batch, int from, int to) {
    return new VersionBatch(
        slice(batch.rows(), from, to),
        batch.origins(),
        from == 0 ? batch.origin() : Arrays.copyOfRange(batch.origin(), from, to));
  }

  /**
   * All rows with the given columns, in the order given; those that the batch lacks are left out.
   */
  public static ObservationBatch select(ObservationBatch batch, List<Column> columns) {
    Map<Column, ColumnVector> vectors = new HashMap<>();
    for (ColumnVector vector : batch.columns()) {
      vectors.put(vector.column(), vector);
    }
    var selected = new ArrayList<ColumnVector>(columns.size());
    for (Column column : columns) {
      ColumnVector vector = vectors.get(column);
      if (vector != null) {
        selected.add(vector);
      }
    }
    return batch.withColumns(selected);
  }

  /** The same rows with a dictionary of only their stations, in the order that these had. */
  public static ObservationBatch withOwnStations(ObservationBatch batch) {
    int[] used = Arrays.stream(batch.station(), 0, batch.rows()).distinct().sorted().toArray();
    var station = new int[batch.rows()];
    Arrays.setAll(station, row -> Arrays.binarySearch(used, batch.station()[row]));
    return new ObservationBatch(
        batch.rows(),
        Arrays.stream(used).mapToObj(batch.stations()::get).toList(),
        station,
        batch.timeMicros(),
        batch.columns());
  }

  /** The same rows at other times, which may leave them out of key order. */
  public static ObservationBatch withTimes(ObservationBatch batch, IntToLongFunction ofRow) {
    long[] times = IntStream.range(0, batch.rows()).mapToLong(ofRow).toArray();
    return new ObservationBatch(
        batch.rows(), batch.stations(), batch.station(), times, batch.columns());
  }

  /** The versions without columns that have no cell. */
  static VersionBatch withoutEmptyColumns(VersionBatch batch) {
    return new VersionBatch(withoutEmptyColumns(batch.rows()), batch.origins(), batch.origin());
  }

  /** The rows without columns in which every cell is absent. */
  public static ObservationBatch withoutEmptyColumns(ObservationBatch batch) {
    return batch.withColumns(batch.columns().stream().filter(Batches::saysAnything).toList());
  }

  /** Whether two batches have the same keys in the same order, and cells spelled the same. */
  static boolean haveSameCells(VersionBatch one, VersionBatch other) {
    ObservationBatch a = ascendingColumns(withoutEmptyColumns(one).rows());
    ObservationBatch b = ascendingColumns(withoutEmptyColumns(other).rows());
    return a.rows() == b.rows()
        && a.columns().size() == b.columns().size()
        && IntStream.range(0, a.rows())
            .allMatch(row ->
                a.timeMicros()[row] == b.timeMicros()[row]
                    && a.stationAt(row).equals(b.stationAt(row)))
        && IntStream.range(0, a.columns().size())
            .allMatch(c -> haveSameCells(a.columns().get(c), b.columns().get(c)));
  }

  private static boolean haveSameCells(ColumnVector a, ColumnVector b) {
    return a.column().equals(b.column())
        && IntStream.range(0, a.size())
            .allMatch(row ->
                a.states()[row] == b.states()[row]
                    && (!a.isPresent(row) || value(a, row).equals(value(b, row))));
  }

  private static Object value(ColumnVector vector, int row) {
    if (vector instanceof ColumnVector.Decimals decimals) {
      return decimals.unscaled()[row];
    }
    if (vector instanceof ColumnVector.Floats floats) {
      return floats.values()[row];
    }
    var texts = (ColumnVector.Texts) vector;
    return texts.dictionary()[texts.codes()[row]];
  }

  /** Whether a column has a cell that is not absent. */
  @Internal
  public static boolean saysAnything(ColumnVector vector) {
    byte[] states = vector.states();
    int size = EmptyVectors.isSharedAbsent(vector) ? 0 : vector.size();
    for (int row = 0; row < size; row++) {
      if (states[row] != CellState.ABSENT) {
        return true;
      }
    }
    return false;
  }

  /** The batch with its columns in ascending order. */
  static ObservationBatch ascendingColumns(ObservationBatch batch) {
    List<ColumnVector> columns = batch.columns();
    for (int i = 1; i < columns.size(); i++) {
      if (BY_COLUMN.compare(columns.get(i - 1), columns.get(i)) > 0) {
        return batch.withColumns(columns.stream().sorted(BY_COLUMN).toList());
      }
    }
    return batch;
  }

  /** The rows with some cells absent, which are given by column and row. */
  public static ObservationBatch withoutCells(
      ObservationBatch batch, Function<Column, IntPredicate> absent) {
    var columns = new ArrayList<ColumnVector>();
    for (ColumnVector cells : batch.columns()) {
      IntPredicate isAbsent = absent.apply(cells.column());
      columns.add(
          gather(
              cells,
              IntStream.range(0, batch.rows())
                  .map(row -> isAbsent.test(row) ? -1 : row)
                  .toArray()));
    }
    return batch.withColumns(columns);
  }

  /** A copy of the cells of some rows. */
  public static ColumnVector gather(ColumnVector vector, int[] rows) {
    return ColumnGather.gather(vector, rows, rows.length);
  }

  private static ColumnVector slice(ColumnVector vector, int from, int to) {
    if (EmptyVectors.isSharedAbsent(vector) || EmptyVectors.isSharedMissing(vector)) {
      return EmptyVectors.of(vector.column(), to - from, vector.states()[0]);
    }
    boolean shared = from == 0;
    int size = to - from;
    byte[] states = shared ? vector.states() : Arrays.copyOfRange(vector.states(), from, to);
    if (vector instanceof ColumnVector.Decimals decimals) {
      long[] unscaled = decimals.unscaled();
      return new ColumnVector.Decimals(
          decimals.column(),
          size,
          states,
          shared ? unscaled : Arrays.copyOfRange(unscaled, from, to));
    }
    if (vector instanceof ColumnVector.Floats floats) {
      float[] values = floats.values();
      return new ColumnVector.Floats(
          floats.column(), size, states, shared ? values : Arrays.copyOfRange(values, from, to));
    }
    var texts = (ColumnVector.Texts) vector;
    return new ColumnVector.Texts(
        texts.column(),
        size,
        states,
        shared ? texts.codes() : Arrays.copyOfRange(texts.codes(), from, to),
        texts.dictionary());
  }
}
