package org.mesohub.query.tile;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ValueKind;
import org.mesohub.query.tile.TileBlock.Spelling;

/** Encodes one {@link TileBlock} after the other from arrays that the caller fills. */
final class BlockWriter {
  /** Keeps the deltas of scaled values within the range of {@link SequenceWriter}. */
  private static final long SCALED_MAX = 1L << 60;

  final long[] values;
  final byte[] states;
  final int[] sources;
  private final @Nullable ValueKind kind;
  private final long[] ends;
  private final long[] tags;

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
    this.ends = new long[rowsMax];
    this.tags = new long[rowsMax];
  }

  /** Appends the first rows of the arrays as a block, and overwrites them. */
  void write(int rows, Tile.Encoder tile) {
    scale = -1;
    Spelling spelling = kind == ValueKind.DECIMAL ? normalise(rows) : Spelling.UNIFORM;
    int spans = findSpans(rows);
    if (spans == 1 && states[0] == CellState.ABSENT) {
      tile.endBlock(Tile.NO_BOUND, Tile.NO_BOUND);
      return;
    }
    compact(spans);
    SequenceWriter out = tile.payload;
    out.number(spans);
    out.sequence(ends, spans);
    out.sequence(tags, spans);
    out.number(scale);
    out.number(TileBlock.SPELLINGS.indexOf(spelling));
    out.number(present);
    out.values(values, present, min, max);
    if (kind == null) {
      tile.endBlock(min, max);
    } else {
      endWithBounds(spans, tile);
    }
  }

  /** Brings the decimals to their largest scale, and merges the states that can be derived. */
  private Spelling normalise(int rows) {
    int scales = 0;
    for (int row = 0; row < rows; row++) {
      scales |= (1 << CellState.scale(states[row])) & ~(states[row] >> 7);
    }
    scale = Math.max(0, Integer.SIZE - 1 - Integer.numberOfLeadingZeros(scales));
    if (Integer.bitCount(scales) <= 1) {
      return Spelling.UNIFORM;
    }
    long limit = SCALED_MAX / Decimal.pow10(scale - Integer.numberOfTrailingZeros(scales));
    boolean trimmed = true;
    for (int row = 0; row < rows; row++) {
      if (states[row] == scale) {
        trimmed &= values[row] % 10 != 0;
      } else if (states[row] >= 0 && Math.abs(values[row]) > limit) {
        scale = -1;
        return Spelling.UNIFORM;
      }
    }
    for (int row = 0; row < rows; row++) {
      byte state = states[row];
      if (state >= 0 && state < scale) {
        boolean derived = trimmed && (state == 0 || values[row] % 10 != 0);
        states[row] = derived ? (byte) scale : state;
        values[row] *= Decimal.pow10(scale - state);
      }
    }
    return trimmed ? Spelling.TRIMMED : Spelling.LISTED;
  }

  private int findSpans(int rows) {
    int spans = 0;
    for (int row = 1; row <= rows; row++) {
      if (row == rows || states[row] != states[row - 1] || sources[row] != sources[row - 1]) {
        ends[spans] = row;
        tags[spans++] = TileBlock.tag(states[row - 1], sources[row - 1]);
      }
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
