package org.mesohub.http.wire.table;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;
import org.mesohub.storage.scan.InvalidQueryException;

/** Rows kept in memory, which can be replaced; at most {@link #CELLS_MAX} cells. */
final class BufferedRows {
  /** About 80 MB of numbers. */
  static final long CELLS_MAX = 8_000_000;

  static final int ROW_CELLS_MIN = 8;

  private static final int ROWS_FIRST = 64;

  private final TableColumn.Type[] types;
  private final byte[][] states;
  private final long[][] longs;
  private final List<HeldTexts> texts = new ArrayList<>();
  private final String function;
  private final List<Set<Credit>> credits = new ArrayList<>();

  /** Rows whose set of credits is a private copy, not shared with other rows. */
  private final BitSet merged = new BitSet();

  private long mergedCredits;
  private int rows;

  /**
   * @param function what needs the rows, for the message when they are too many
   */
  BufferedRows(List<TableColumn> columns, String function) {
    this(columns.stream().map(TableColumn::type).toArray(TableColumn.Type[]::new), function);
  }

  /** An empty buffer for rows with the columns of some. */
  static BufferedRows like(Rows rows) {
    return new BufferedRows(rows.types(), "a function");
  }

  private BufferedRows(TableColumn.Type[] types, String function) {
    this.types = types;
    this.function = function;
    this.states = new byte[types.length][ROWS_FIRST];
    this.longs = new long[types.length][ROWS_FIRST];
    for (int i = 0; i < types.length; i++) {
      texts.add(new HeldTexts());
    }
  }

  int rows() {
    return rows;
  }

  /** As {@link RowFunction#cells}. */
  long cells() {
    return rowCells()
        + 2 * mergedCredits
        + texts.stream().mapToLong(HeldTexts::bytes).sum() / RowFunction.CELL_BYTES;
  }

  private long rowCells() {
    return (long) rows * perRow();
  }

  int add(Rows from, int row) {
    if (rows == (states.length == 0 ? Integer.MAX_VALUE : states[0].length)) {
      grow();
    }
    set(rows, from, row);
    return rows++;
  }

  void addAll(Rows from) {
    addAll(from, 0, from.count());
  }

  /** Adds rows {@code first} to {@code end - 1}. */
  void addAll(Rows from, int first, int end) {
    int start = rows;
    int count = end - first;
    while (states.length > 0 && start + count > states[0].length) {
      rows = states[0].length;
      grow();
    }
    for (int i = 0; i < states.length; i++) {
      Cells cells = from.cells().get(i);
      if (cells instanceof Cells.Numbers numbers) {
        System.arraycopy(numbers.states(), first, states[i], start, count);
        System.arraycopy(numbers.unscaled(), first, longs[i], start, count);
      } else if (cells instanceof Cells.Times times) {
        System.arraycopy(times.micros(), first, longs[i], start, count);
      } else {
        addTexts((Cells.Texts) cells, first, end, i, start);
      }
    }
    for (int row = first; row < end && !from.credits().isEmpty(); row++) {
      credits.add(from.credits().get(row));
    }
    rows = start + count;
  }

  private void addTexts(Cells.Texts from, int first, int end, int column, int start) {
    long[] to = longs[column];
    for (int row = first, at = start; row < end; row++, at++) {
      if (row > first && from.codes[row] == from.codes[row - 1]) {
        to[at] = to[at - 1];
      } else {
        to[at] = from.has(row) ? texts.get(column).number(from.text(row), to, at) : -1;
      }
    }
  }

  /** Makes a held -0.0 positive if one of some rows with the same number is, in whatever order. */
  void mergeZeros(int at, int column, Cells cells, int from, int to) {
    for (int row = from; row < to && CellState.isNegativeZero(states[column][at]); row++) {
      states[column][at] = ((Cells.Numbers) cells).states()[row];
    }
  }

  /** What groups and numbers of rows take beside their cells counts as well. */
  private int perRow() {
    return Math.max(ROW_CELLS_MIN, types.length);
  }

  private void grow() {
    if (rowCells() >= CELLS_MAX) {
      throw InvalidQueryException.tooLarge(
          "%s must buffer all its rows, at most %,d with these columns; request fewer days, stations or variables"
              .formatted(function, CELLS_MAX / perRow()));
    }
    for (int i = 0; i < states.length; i++) {
      states[i] = Arrays.copyOf(states[i], 2 * rows);
      longs[i] = Arrays.copyOf(longs[i], 2 * rows);
    }
  }

  /** Adds the credits of rows {@code first} to {@code end - 1}, which go into a held one. */
  @SuppressWarnings("ReferenceEquality") // neighbouring rows share one set
  void mergeCredits(int at, Rows from, int first, int end) {
    Set<Credit> previous = credits.isEmpty() ? null : credits.get(at);
    for (int row = first; row < end && previous != null; row++) {
      Set<Credit> own = from.credits().get(row);
      if (own != previous) {
        mergeCredits(at, from, row);
      }
      previous = own;
    }
  }

  /** Adds the credits of a row that goes into a held one. */
  void mergeCredits(int at, Rows from, int row) {
    if (from.credits().isEmpty() || credits.get(at).containsAll(from.credits().get(row))) {
      return;
    }
    if (!merged.get(at)) {
      merged.set(at);
      credits.set(at, new HashSet<>(credits.get(at)));
    }
    credits.get(at).addAll(from.credits().get(row));
    mergedCredits += from.credits().get(row).size();
  }

  void set(int at, Rows from, int row) {
    if (at < credits.size()) {
      credits.set(at, from.credits().get(row));
    } else if (!from.credits().isEmpty()) {
      credits.add(from.credits().get(row));
    }
    for (int i = 0; i < states.length; i++) {
      Cells cells = from.cells().get(i);
      if (cells instanceof Cells.Numbers numbers) {
        states[i][at] = numbers.states()[row];
        longs[i][at] = numbers.unscaled()[row];
      } else if (cells instanceof Cells.Times times) {
        longs[i][at] = times.micros()[row];
      } else {
        longs[i][at] = cells.has(row) ? texts.get(i).number(cells.text(row), longs[i], rows) : -1;
      }
    }
  }

  /** Puts a number into a cell; NaN for none. */
  void set(int at, int column, double value) {
    setRounded(at, column, Double.isNaN(value) ? null : ComputedDecimals.rounded(value));
  }

  void set(int at, int column, BigDecimal value) {
    setRounded(at, column, ComputedDecimals.rounded(value));
  }

  void set(int at, int column, Decimal value) {
    states[column][at] = (byte) value.state();
    longs[column][at] = value.unscaled();
  }

  private void setRounded(int at, int column, @Nullable BigDecimal rounded) {
    states[column][at] = rounded == null ? CellState.MISSING : (byte) rounded.scale();
    longs[column][at] = rounded == null ? 0 : rounded.unscaledValue().longValue();
  }

  void setMicros(int at, int column, long micros) {
    longs[column][at] = micros;
  }

  void clear(int at, int column) {
    states[column][at] = CellState.MISSING;
    longs[column][at] = -1;
  }

  /**
   * Cells that are missing where a text was {@linkplain #clear cleared}, not merely never given.
   */
  Cells uncleared(int column) {
    return new Cells.Numbers(states[column], new long[rows]);
  }

  double number(int at, int column) {
    return types[column] == TableColumn.Type.TIME
        ? new Cells.Times(longs[column]).number(at)
        : states[column][at] < 0
            ? Double.NaN
            : Decimal.toDouble(longs[column][at], states[column][at]);
  }

  String text(int at, int column) {
    return texts.get(column).text(longs[column][at]);
  }

  /** All rows, in the order in which they came. */
  Rows rowsHeld() {
    var cells = new ArrayList<Cells>();
    for (int i = 0; i < types.length; i++) {
      cells.add(
          switch (types[i]) {
            case NUMBER -> new Cells.Numbers(states[i], longs[i]);
            case TIME -> new Cells.Times(longs[i]);
            case TEXT ->
                new Cells.Texts(
                    Arrays.stream(longs[i], 0, rows).mapToInt(code -> (int) code).toArray(),
                    texts.get(i).all());
          });
    }
    return new Rows(rows, cells, credits);
  }
}
