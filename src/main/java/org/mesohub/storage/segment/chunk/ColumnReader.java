package org.mesohub.storage.segment.chunk;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.segment.ChunkLimits;
import org.mesohub.storage.segment.TrailingZeros;
import org.mesohub.storage.segment.codec.ByteReader;
import org.mesohub.storage.segment.codec.HeaderSections;

/**
 * Decodes the blocks of one column, using its metadata from the chunk header.
 *
 * @param byPattern states by pattern; null when the column has states of its own
 * @param states the column's own states; null when they follow from patterns
 * @param scale that of all stored numbers; 0 if {@code scales} gives them
 * @param scales per present cell its scale, or in a rescaled column its trailing zeros
 * @param isRescaled whether the cells were written with fewer digits than are stored
 * @param extreme null if the numbers are not predicted
 * @param texts dictionary of a text column
 */
@SuppressWarnings("ArrayRecordComponent")
public record ColumnReader(
    Column column,
    @Nullable PatternStates byPattern,
    @Nullable NumberColumn states,
    byte scale,
    @Nullable NumberColumn scales,
    boolean isRescaled,
    @Nullable Extreme extreme,
    NumberColumn numbers,
    String[] texts) {
  /** Scale form of a column that is stored at its largest scale. */
  static final int RESCALED = ChunkColumn.MIXED_SCALES + 1;

  /** Precedes the scale form of a column that an {@link Extreme} predicts. */
  static final int PREDICTED = RESCALED + 1;

  /** Decimals are below this: 18 digits. */
  private static final long DECIMAL_END = 1_000_000_000_000_000_000L;

  /** Columns whose header proves that no number reaches this need no look at each. */
  private static final double SURELY_IN_RANGE = 0.99e18;

  /** See {@code SymbolTable.disableCache}. */
  void disableCache() {
    numbers.disableCache();
    if (states != null) {
      states.disableCache();
    }
    if (scales != null) {
      scales.disableCache();
    }
  }

  /** A block in which every cell is absent. */
  ColumnVector absent(int rows) {
    var all = new byte[rows];
    java.util.Arrays.fill(all, CellState.ABSENT);
    return vector(rows, all, new long[rows]);
  }

  /**
   * The cells of a block as they are stored.
   *
   * @param scales null if the column has none
   */
  record Stored(byte[] states, long[] numbers, long @Nullable [] scales) {}

  /** Decodes the part of the column that lies at {@code [from, end)}. */
  Stored decode(byte[] bytes, int from, int end, StationRunIndex runs, int[] pattern) {
    int rows = runs.rows;
    var cells = new byte[rows];
    var values = new long[rows];
    int at = from;
    if (states != null) {
      at = states.decode(bytes, at, end, runs, null, values);
      for (int i = 0; i < rows; i++) {
        cells[i] = state(column, values[i], scale);
        values[i] = 0;
      }
    } else if (byPattern != null) {
      byPattern.fill(pattern, cells);
    }
    byte[] gaps = byPattern != null && byPattern.allPresent ? null : cells;
    long[] scaleOf = null;
    if (scales != null) {
      scaleOf = new long[rows];
      at = scales.decode(bytes, at, end, runs, gaps, scaleOf);
    }
    at = numbers.decode(bytes, at, end, runs, gaps, values);
    if (at != end) {
      throw ByteReader.corrupt("a column of a block is longer than its content");
    }
    return new Stored(cells, values, scaleOf);
  }

  /**
   * The cells as they were written, in the same arrays.
   *
   * @param predicted by the {@link #extreme}; null without one
   */
  ColumnVector cells(Stored stored, long @Nullable [] predicted) {
    byte[] cells = stored.states;
    long[] values = stored.numbers;
    int rows = cells.length;
    if (predicted != null) {
      addToPresent(predicted, cells, values);
    }
    if (mayHaveNegativeZeros()) {
      checkZeros(cells, values);
    }
    if (column.kind() == ValueKind.DECIMAL
        && (predicted != null || numbers.magnitude(rows) >= SURELY_IN_RANGE)) {
      checkDigits(values);
    }
    if (isRescaled) {
      TrailingZeros.trim(0, rows, scale, values, cells);
    }
    if (stored.scales != null && isRescaled) {
      pad(stored.scales, cells, values);
    } else if (stored.scales != null) {
      applyScales(stored.scales, cells);
    }
    return vector(rows, cells, values);
  }

  private static void addToPresent(long[] predicted, byte[] cells, long[] values) {
    for (int i = 0; i < cells.length; i++) {
      values[i] += predicted[i] & ~(long) (cells[i] >> (Integer.SIZE - 1));
    }
  }

  private void pad(long[] zeros, byte[] cells, long[] values) {
    for (int i = 0; i < cells.length; i++) {
      if (zeros[i] != 0 && cells[i] >= 0) {
        if (zeros[i] < 0 || zeros[i] > scale - CellState.scale(cells[i])) {
          throw ByteReader.corrupt("a number of trailing zeros is out of range");
        }
        values[i] *= Decimal.pow10((int) zeros[i]);
        cells[i] += (byte) zeros[i];
      }
    }
  }

  private static byte state(Column column, long symbol, byte scale) {
    return column.kind() == ValueKind.DECIMAL
        ? StateSymbol.ofDecimal(symbol, scale)
        : StateSymbol.ofOther(symbol, scale);
  }

  private boolean mayHaveNegativeZeros() {
    return byPattern == null ? column.kind() == ValueKind.DECIMAL : byPattern.negativeZeros;
  }

  private static void checkZeros(byte[] cells, long[] values) {
    for (int i = 0; i < cells.length; i++) {
      if (CellState.isNegativeZero(cells[i]) && values[i] != 0) {
        throw ByteReader.corrupt("a negative zero is not zero");
      }
    }
  }

  private static void checkDigits(long[] values) {
    for (long value : values) {
      if (value <= -DECIMAL_END || value >= DECIMAL_END) {
        throw ByteReader.corrupt("a number has more than 18 digits");
      }
    }
  }

  private static void applyScales(long[] scaleOf, byte[] cells) {
    for (int i = 0; i < cells.length; i++) {
      if (cells[i] >= 0) {
        if (scaleOf[i] < 0 || scaleOf[i] > CellState.SCALE_MAX) {
          throw ByteReader.corrupt("a scale is out of range");
        }
        cells[i] += (byte) scaleOf[i];
      }
    }
  }

  private ColumnVector vector(int rows, byte[] cells, long[] values) {
    return switch (column.kind()) {
      case DECIMAL -> new ColumnVector.Decimals(column, rows, cells, values);
      case FLOAT32 -> ColumnVector.Floats.ofBits(column, rows, cells, values);
      case TEXT -> new ColumnVector.Texts(column, rows, cells, codes(cells, values), texts);
    };
  }

  private int[] codes(byte[] cells, long[] values) {
    var codes = new int[values.length];
    for (int i = 0; i < codes.length; i++) {
      if (cells[i] >= 0 && (values[i] < 0 || values[i] >= texts.length)) {
        throw ByteReader.corrupt("a text is not in its dictionary");
      }
      codes[i] = (int) values[i];
    }
    return codes;
  }

  /** Reads the header part of the column at a position. */
  static ColumnReader read(
      HeaderSections.Reader lanes, ByteReader table, int patterns, ByteReader texts, int position) {
    ByteReader meta = lanes.meta();
    Column column = HeaderTextCodec.readColumn(meta);
    boolean own = meta.varint(0, 1, "a state form") == 1;
    NumberColumn states = own ? NumberColumn.read(lanes) : null;
    int scaleForm = meta.varint(0, column.kind() == ValueKind.DECIMAL ? PREDICTED : 0, "a scale");
    Extreme extreme = scaleForm == PREDICTED ? Extreme.read(meta, position) : null;
    scaleForm = extreme == null ? scaleForm : meta.varint(0, RESCALED, "a scale");
    boolean mixed = scaleForm == ChunkColumn.MIXED_SCALES;
    boolean isRescaled = scaleForm == RESCALED;
    int scale = isRescaled ? meta.varint(0, CellState.SCALE_MAX, "a scale") : mixed ? 0 : scaleForm;
    boolean hasScales = mixed || (isRescaled && meta.varint(0, 1, "a form of zeros") == 1);
    NumberColumn scales = hasScales ? NumberColumn.read(lanes) : null;
    NumberColumn numbers = NumberColumn.read(lanes);
    PatternStates byPattern = own ? null : byPattern(table, patterns, column, (byte) scale);
    String[] dictionary = column.kind() == ValueKind.TEXT ? readTexts(meta, texts) : new String[0];
    return new ColumnReader(
        column, byPattern, states, (byte) scale, scales, isRescaled, extreme, numbers, dictionary);
  }

  private static PatternStates byPattern(
      ByteReader table, int patterns, Column column, byte scale) {
    byte[] states = table.raw(patterns);
    for (int i = 0; i < patterns; i++) {
      states[i] = state(column, states[i], scale);
    }
    return new PatternStates(states);
  }

  private static String[] readTexts(ByteReader meta, ByteReader texts) {
    int count = meta.varint(0, Math.min(ChunkLimits.ROWS_MAX, texts.remaining()), "a text count");
    var dictionary = new String[count];
    for (int i = 0; i < count; i++) {
      dictionary[i] = texts.text(HeaderTextCodec.CELL_TEXT_MAX);
    }
    return dictionary;
  }
}
