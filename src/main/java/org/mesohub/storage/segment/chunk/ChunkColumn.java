package org.mesohub.storage.segment.chunk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.segment.TrailingZeros;
import org.mesohub.storage.segment.codec.EncodeScratch;

/** One column of the chunk being encoded: a range of rows extracted from a {@code ColumnBuffer}. */
final class ChunkColumn {
  /** Scale form of a column whose cells have different scales. */
  static final int MIXED_SCALES = CellState.SCALE_MAX + 1;

  /** Bounds the numbers at a {@link #commonScale}, so that no difference of them overflows. */
  private static final long SCALED_MAX = 1L << 53;

  /** Whole numbers up to this size are doubles. */
  private static final long EXACT_MAX = 1L << 53;

  /** In place of a scale: larger whole numbers, as {@link #below} is not monotonic at the limit. */
  private static final int HUGE = CellState.SCALE_MAX + 1;

  final Column column;

  /** Cells that are not absent. */
  final int size;

  /** Per cell: row in the chunk. */
  final int[] row;

  final byte[] state;

  /** Number of present cells. */
  final int present;

  /** Whether some of them is a zero with a minus sign. */
  final boolean negativeZeros;

  /** Per present cell: row in the chunk. */
  int[] presentRow;

  /** Per present cell: unscaled decimal, float bits, or index into {@link #texts}. */
  long[] value;

  private final ColumnBuffer cells;
  private final int fromCell;
  private @Nullable EncodeScratch lender;

  /** The scale of all present cells, or {@link #MIXED_SCALES}. */
  final int scale;

  /** Negative until {@link #commonScale} is known. */
  private int commonScale = -1;

  /** Whether a present cell ends with a zero after the point; known with {@link #commonScale}. */
  private boolean isPadded;

  /** Texts used, ascending. */
  final List<String> texts;

  private ChunkColumn(ColumnBuffer cells, int fromCell, int toCell, int fromRow) {
    this.column = cells.column;
    this.cells = cells;
    this.fromCell = fromCell;
    this.size = toCell - fromCell;
    this.row = from(cells.row, fromCell, toCell, fromRow);
    this.state = fromCell == 0 ? cells.state : Arrays.copyOfRange(cells.state, fromCell, toCell);
    int n = 0;
    int any = 0;
    int all = -1;
    for (int i = 0; i < size; i++) {
      int present = ~state[i] >> 31;
      any |= state[i] & present;
      all &= state[i] | ~present;
      n -= present;
    }
    boolean oneScale = CellState.scale(any) == CellState.scale(all);
    this.present = n;
    this.scale = n == 0 ? 0 : oneScale ? CellState.scale(any) : MIXED_SCALES;
    this.negativeZeros = CellState.isNegativeZero(any);
    this.presentRow = row;
    this.value = cells.value;
    this.texts = column.kind() == ValueKind.TEXT ? sortedTexts() : List.of();
  }

  private static int[] from(int[] rows, int from, int to, int first) {
    if (from == 0 && first == 0) {
      return rows;
    }
    var shifted = new int[to - from];
    for (int i = 0; i < shifted.length; i++) {
      shifted[i] = rows[from + i] - first;
    }
    return shifted;
  }

  /** Makes {@link #presentRow} and {@link #value}, which are lent until {@link #givePresent}. */
  void takePresent(EncodeScratch scratch) {
    boolean isText = column.kind() == ValueKind.TEXT;
    if (present < size || fromCell > 0 || isText) {
      lender = scratch;
      value = compact(cells.value, scratch.longs(present + 1));
      presentRow = compact(row, scratch.ints(present + 1));
    }
    if (isText) {
      rankTexts();
    }
  }

  void givePresent() {
    if (lender != null) {
      lender.give(value);
      lender.give(presentRow);
      value = cells.value;
      presentRow = row;
      lender = null;
    }
  }

  /** Without a branch that depends on data: what belongs to no present cell is written over. */
  private long[] compact(long[] from, long[] to) {
    int n = 0;
    for (int i = 0; i < size; i++) {
      to[n] = from[fromCell + i];
      n -= ~state[i] >> 31;
    }
    return to;
  }

  private int[] compact(int[] from, int[] to) {
    int n = 0;
    for (int i = 0; i < size; i++) {
      to[n] = from[i];
      n -= ~state[i] >> 31;
    }
    return to;
  }

  /** The cells in rows {@code [from, to)} of the buffer. */
  static ChunkColumn of(ColumnBuffer cells, int from, int to) {
    return new ChunkColumn(cells, cells.lowerBound(from), cells.lowerBound(to), from);
  }

  private List<String> sortedTexts() {
    var used = new TreeSet<String>();
    var seen = new boolean[cells.texts.size()];
    for (int i = 0; i < size; i++) {
      int code = (int) cells.value[fromCell + i];
      if (state[i] >= 0 && !seen[code]) {
        seen[code] = true;
        used.add(cells.texts.get(code));
      }
    }
    return new ArrayList<>(used);
  }

  private void rankTexts() {
    var rank = new int[cells.texts.size()];
    for (int code = 0; code < rank.length; code++) {
      rank[code] = java.util.Collections.binarySearch(texts, cells.texts.get(code));
    }
    for (int i = 0; i < present; i++) {
      value[i] = rank[(int) value[i]];
    }
  }

  /** Whether all rows have the same state symbol. */
  boolean isUniform(int rows) {
    return size == rows && (present == rows || present == 0) && !negativeZeros;
  }

  /** Writes the state symbol of every row. */
  void symbols(byte[] out, int rows) {
    if (size == rows) {
      for (int i = 0; i < rows; i++) {
        out[i] = (byte) StateSymbol.of(state[i]);
      }
      return;
    }
    Arrays.fill(out, 0, rows, (byte) StateSymbol.ABSENT);
    for (int i = 0; i < size; i++) {
      out[row[i]] = (byte) StateSymbol.of(state[i]);
    }
  }

  /** Writes the scale of each present cell; there must be room for one more. */
  long[] scales(long[] scales) {
    int n = 0;
    for (int i = 0; i < size; i++) {
      scales[n] = CellState.scale(state[i]);
      n -= ~state[i] >> 31;
    }
    return scales;
  }

  /**
   * The scale at which all its decimals can be stored. It is {@link #MIXED_SCALES} if they would be
   * too long, or if it is shorter to state their scales than their trailing zeros, as where each
   * station keeps one scale.
   */
  int commonScale() {
    if (commonScale < 0) {
      commonScale = column.kind() == ValueKind.DECIMAL ? findCommonScale() : MIXED_SCALES;
    }
    return commonScale;
  }

  private int findCommonScale() {
    long magnitudes = 0;
    int scales = 0;
    int previous = 0;
    int changes = 0;
    int padded = 0;
    for (int i = 0; i < size; i++) {
      if (state[i] >= 0) {
        long digits = Math.abs(cells.value[fromCell + i]);
        int own = CellState.scale(state[i]);
        magnitudes |= digits;
        scales |= 1 << own;
        changes += -(own ^ previous) >>> (Integer.SIZE - 1);
        padded += (((int) (digits % 10) - 1) & -own) >>> (Integer.SIZE - 1);
        previous = own;
      }
    }
    isPadded = padded > 0;
    int largest = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(scales);
    return present == 0
            || (scale == MIXED_SCALES && changes <= padded)
            || magnitudes
                > SCALED_MAX / Decimal.pow10(largest - Integer.numberOfTrailingZeros(scales))
        ? MIXED_SCALES
        : largest;
  }

  /** Writes for each row its decimal at the {@link #commonScale}, or 0. */
  long[] scaled(long[] byRow) {
    var factors = new long[1 << Byte.SIZE];
    for (int own = 0; own <= commonScale(); own++) {
      factors[own] = Decimal.pow10(commonScale() - own);
    }
    Arrays.fill(byRow, 0);
    for (int i = 0; i < size; i++) {
      byRow[row[i]] = cells.value[fromCell + i] * factors[state[i] & 0xff];
    }
    return byRow;
  }

  /** The trailing zeros of each present cell, given its scale; null if no cell has one. */
  long @Nullable [] zeros(long[] scales) {
    if (!isPadded) {
      return null;
    }
    var zeros = new long[present];
    Arrays.setAll(zeros, cell -> TrailingZeros.count(value[cell], (int) scales[cell]));
    return zeros;
  }

  /** First present cell at or after a row. */
  int presentFrom(int atRow) {
    int found = Arrays.binarySearch(presentRow, 0, present, atRow);
    return found >= 0 ? found : -found - 1;
  }

  /** Whether some cell in rows {@code [from, to)} is not absent. */
  boolean hasCells(int from, int to) {
    int found = Arrays.binarySearch(row, 0, size, from);
    int at = found >= 0 ? found : -found - 1;
    return at < size && row[at] < to;
  }

  /** Binary32 numbers that enclose some cells. */
  record Bounds(float lower, float upper) {}

  /** Of the present cells {@code [from, to)}, at least one. */
  Bounds bounds(int from, int to, long[] scales) {
    return column.kind() == ValueKind.FLOAT32
        ? floatBounds(from, to)
        : decimalBounds(from, to, scales);
  }

  private Bounds floatBounds(int from, int to) {
    float min = Float.POSITIVE_INFINITY;
    float max = Float.NEGATIVE_INFINITY;
    for (int i = from; i < to; i++) {
      min = Math.min(min, Float.intBitsToFloat((int) value[i]));
      max = Math.max(max, Float.intBitsToFloat((int) value[i]));
    }
    return new Bounds(min, max);
  }

  /** Only the extremes of each scale are converted. */
  private Bounds decimalBounds(int from, int to, long[] scales) {
    var least = new long[HUGE + 1];
    var most = new long[HUGE + 1];
    Arrays.fill(least, Long.MAX_VALUE);
    Arrays.fill(most, Long.MIN_VALUE);
    if (scale == MIXED_SCALES) {
      extremesByScale(from, to, scales, least, most);
    } else {
      extremes(from, to, least, most);
    }
    double min = Double.POSITIVE_INFINITY;
    double max = Double.NEGATIVE_INFINITY;
    for (int group = 0; group <= HUGE; group++) {
      if (least[group] <= most[group]) {
        int digits = group == HUGE ? 0 : group;
        min = Math.min(min, below(least[group], digits));
        max = Math.max(max, -below(-most[group], digits));
      }
    }
    float lower = (float) min;
    float upper = (float) max;
    return new Bounds(
        lower > min ? Math.nextDown(lower) : lower, upper < max ? Math.nextUp(upper) : upper);
  }

  private void extremes(int from, int to, long[] least, long[] most) {
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    for (int i = from; i < to; i++) {
      min = Math.min(min, value[i]);
      max = Math.max(max, value[i]);
    }
    least[scale] = min;
    most[scale] = max;
  }

  private void extremesByScale(int from, int to, long[] scales, long[] least, long[] most) {
    for (int i = from; i < to; i++) {
      long number = value[i];
      boolean huge = Math.abs(number) > EXACT_MAX && scales[i] == 0;
      int group = huge ? HUGE : (int) scales[i];
      if (number < least[group]) {
        least[group] = number;
      }
      if (number > most[group]) {
        most[group] = number;
      }
    }
  }

  /**
   * A double at or below a decimal. Division and conversion may each round up by half a unit in the
   * last place.
   */
  private static double below(long unscaled, int scale) {
    double near = Decimal.toDouble(unscaled, scale);
    boolean exact = scale == 0 && Math.abs(unscaled) <= EXACT_MAX;
    return exact ? near : Math.nextDown(Math.nextDown(near));
  }
}
