package org.mesohub.storage.scan.tile;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.scan.tile.TileBlock.Spelling;

/** Encodes one {@link TileBlock} after the other from arrays that the caller fills. */
final class BlockWriter {
  /** Keeps the deltas of scaled values within the range of {@link SequenceWriter}. */
  private static final long SCALED_MAX = 1L << 60;

  /** The low six bits identify a state. */
  private static final int STATES = Long.SIZE;

  /** After so many blocks that ranks did not shorten, they are tried again. */
  private static final int RANKS_RETRY = 16;

  long[] values;
  byte[] states;
  final int[] sources;
  private long[] spareValues;
  private byte[] spareStates;
  private final @Nullable ValueKind kind;
  private final long[] ends;
  private final long[] tags;

  /** By state, for the scale of the block: what scales a value, and the state of its span. */
  private final long[] factors = new long[STATES];

  private final byte[] trimmedStates = new byte[STATES];
  private int unranked;

  /** Of the block being written. */
  private int scale;

  private int present;
  private long min;
  private long max;

  /**
   * @param kind null for keys
   */
  BlockWriter(@Nullable ValueKind kind, int rowsMax) {
    this.kind = kind;
    this.values = new long[rowsMax];
    this.states = new byte[rowsMax];
    this.sources = new int[rowsMax];
    this.spareValues = new long[rowsMax];
    this.spareStates = new byte[rowsMax];
    this.ends = new long[rowsMax];
    this.tags = new long[rowsMax];
    Arrays.fill(sources, TileBlock.ROW_SOURCE);
  }

  /**
   * Appends the first rows of the arrays as a block, and overwrites its values and states.
   *
   * @param seen has the bit {@code 1L << state} of each state
   */
  void write(int rows, long seen, Tile.Encoder tile) {
    if (seen == 1L << (CellState.ABSENT & (STATES - 1))) {
      tile.endBlock(Tile.NO_BOUND, Tile.NO_BOUND);
      return;
    }
    scale = -1;
    Spelling spelling = kind == ValueKind.DECIMAL ? normalise(rows, seen) : Spelling.UNIFORM;
    int spans = findSpans(rows);
    compact(spans);
    SequenceWriter out = tile.payload;
    out.number(spans);
    out.sequence(ends, spans);
    out.sequence(tags, spans);
    out.number(scale);
    out.number(TileBlock.SPELLINGS.indexOf(spelling));
    out.number(present);
    boolean triesRanks = unranked < 2 || unranked % RANKS_RETRY == 0;
    unranked = out.values(values, present, min, triesRanks ? max : min) ? 0 : unranked + 1;
    if (kind == null) {
      tile.endBlock(min, max);
    } else {
      endWithBounds(spans, tile);
    }
  }

  /** Brings the decimals to their largest scale, and merges the states if they can be derived. */
  private Spelling normalise(int rows, long seen) {
    int scales =
        (int) (seen | (seen >>> CellState.NEGATIVE_ZERO)) & ((2 << CellState.SCALE_MAX) - 1);
    scale = Math.max(0, Integer.SIZE - 1 - Integer.numberOfLeadingZeros(scales));
    if (Integer.bitCount(scales) <= 1) {
      return Spelling.UNIFORM;
    }
    for (long rest = seen; rest != 0; rest &= rest - 1) {
      int state = Long.numberOfTrailingZeros(rest);
      factors[state] = state <= scale ? Decimal.pow10(scale - state) : 0;
      trimmedStates[state] =
          (byte) (state <= scale ? scale : state < CellState.END ? state : state - STATES);
    }
    long magnitudes = 0;
    long trailingZeros = 0;
    long[] scaled = spareValues;
    byte[] trimmed = spareStates;
    for (int row = 0; row < rows; row++) {
      long digits = values[row];
      int state = states[row] & (STATES - 1);
      scaled[row] = digits * factors[state];
      trimmed[row] = trimmedStates[state];
      magnitudes |= Math.abs(digits);
      trailingZeros |= ((Math.abs(digits) % 10 - 1) >>> (Long.SIZE - 1)) << state;
    }
    if (magnitudes > SCALED_MAX / Decimal.pow10(scale - Integer.numberOfTrailingZeros(scales))) {
      scale = -1;
      return Spelling.UNIFORM;
    }
    spareValues = values;
    values = scaled;
    if ((trailingZeros & ((2L << scale) - 2)) != 0) {
      return Spelling.LISTED;
    }
    spareStates = states;
    states = trimmed;
    return Spelling.TRIMMED;
  }

  private int findSpans(int rows) {
    int spans = 0;
    for (int from = 0, to; from < rows; from = to) {
      int equal = Arrays.mismatch(states, from, rows - 1, states, from + 1, rows);
      to = equal < 0 ? rows : from + equal + 1;
      equal = Arrays.mismatch(sources, from, to - 1, sources, from + 1, to);
      to = equal < 0 ? to : from + equal + 1;
      ends[spans] = to;
      tags[spans++] = TileBlock.tag(states[from], sources[from]);
    }
    return spans;
  }

  /** Moves the values together, and finds their range. */
  private void compact(int spans) {
    present = 0;
    for (int span = 0, start = 0; span < spans; start = (int) ends[span++]) {
      if ((byte) tags[span] >= 0) {
        System.arraycopy(values, start, values, present, (int) ends[span] - start);
        present += (int) ends[span] - start;
      }
    }
    long least = Long.MAX_VALUE;
    long greatest = Long.MIN_VALUE;
    for (int i = 0; i < present; i++) {
      least = Math.min(least, values[i]);
      greatest = Math.max(greatest, values[i]);
    }
    min = least;
    max = greatest;
  }

  private void endWithBounds(int spans, Tile.Encoder tile) {
    double low = Double.POSITIVE_INFINITY;
    double high = Double.NEGATIVE_INFINITY;
    if (scale >= 0 && present > 0) {
      low = Decimal.toDouble(min, scale);
      high = Decimal.toDouble(max, scale);
    } else if (kind != ValueKind.TEXT) {
      for (int row = 0, i = 0; row < ends[spans - 1]; row++) {
        if (states[row] >= 0) {
          long number = values[i++];
          double value =
              kind == ValueKind.FLOAT32
                  ? Float.intBitsToFloat((int) number)
                  : Decimal.toDouble(number, states[row]);
          low = value < low ? value : low;
          high = value > high ? value : high;
        }
      }
    }
    tile.endBlock(
        low > high ? Tile.NO_BOUND : Float.floatToIntBits((float) low),
        low > high ? Tile.NO_BOUND : Float.floatToIntBits((float) high));
  }
}
