package org.mesohub.storage.scan.tile;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;
import org.mesohub.storage.segment.TrailingZeros;

/**
 * Consecutive cells of one station, each a number and a tag. Not thread-safe.
 *
 * <p>In a key file the number is the time, and the tag has the row's flags and the source of its
 * newest version. In a column file the number is a decimal's digits, a float's bits or a text's
 * code, and the tag has the cell's state and its source, or {@link #ROW_SOURCE}.
 *
 * <p>Decimals are stored at one scale, in a few long <i>spans</i> of cells with or without values.
 * Where their spellings differ, as in 885 and 884.1, the digits and the <i>runs</i> of equal tags
 * are derived on first use, which costs more than decoding.
 */
public final class TileBlock {
  /** The source of a cell that has the source of its row. */
  public static final int ROW_SOURCE = -1;

  /** How the state of a decimal follows from that of its span. */
  enum Spelling {
    /** It is the span's, and has the block's scale. */
    UNIFORM,
    /** It is the span's. */
    LISTED,
    /** In spans with the block's scale, it has no trailing zeros after the point. */
    TRIMMED
  }

  /** By their stored codes. */
  static final List<Spelling> SPELLINGS = List.of(Spelling.values());

  private final long[] spanEnds;
  private final long[] spanTags;
  private final SequenceReader encoded;
  private final int scale;
  private final Spelling spelling;
  private long @Nullable [] scaled;
  private long @Nullable [] digits;

  /** Per row; null until the digits of a trimmed block are derived. */
  private byte @Nullable [] trimmedStates;

  private @Nullable Runs runs;

  @SuppressWarnings("ArrayRecordComponent")
  private record Runs(long[] ends, long[] tags) {}

  TileBlock(SequenceReader in) {
    int spans = in.integer();
    spanEnds = in.sequence(spans);
    spanTags = in.sequence(spans);
    scale = in.integer();
    spelling = SPELLINGS.get(in.integer());
    encoded = in;
  }

  private int rows() {
    return spanEnd(spans() - 1);
  }

  /** Whether all cells have one state, source and number, and thus one spelling. Decodes none. */
  public boolean isConstant() {
    SequenceReader in = encoded.at(0);
    return spans() == 1 && (in.integer() == 0 || in.areEqual());
  }

  /** Writes the scaled values of all rows. */
  private void decode(long[] into, int at) {
    SequenceReader in = encoded.at(0);
    int present = in.integer();
    in.values(into, at, present);
    for (int span = spans() - 1; span >= 0 && present < spanEnd(span); span--) {
      int start = spanStart(span);
      if (spanHasValues(span)) {
        present -= spanEnd(span) - start;
        System.arraycopy(into, at + present, into, at + start, spanEnd(span) - start);
      } else {
        Arrays.fill(into, at + start, at + spanEnd(span), 0);
      }
    }
  }

  public static int tag(byte state, int source) {
    return (source << Byte.SIZE) | (state & 0xff);
  }

  /** The largest scale of the decimals; -1 for other kinds, or if scaling would overflow. */
  public int scale() {
    return scale;
  }

  /**
   * Per row, the value times 10^{@link #scale}; 0 where there is none. Equal to {@link #values} if
   * the block {@link #isUniform}.
   */
  public long[] scaled() {
    if (scaled == null) {
      scaled = new long[rows()];
      decode(scaled, 0);
    }
    return scaled;
  }

  /** Whether all values are spelled with {@link #scale} digits, or the block has no scale. */
  public boolean isUniform() {
    return spelling == Spelling.UNIFORM;
  }

  public int spans() {
    return spanEnds.length;
  }

  private int spanStart(int span) {
    return span == 0 ? 0 : spanEnd(span - 1);
  }

  /** The row after a span. */
  public int spanEnd(int span) {
    return (int) spanEnds[span];
  }

  public boolean spanHasValues(int span) {
    return (byte) spanTags[span] >= 0;
  }

  public int spanSource(int span) {
    return (int) (spanTags[span] >> Byte.SIZE);
  }

  /** The span that contains a row. */
  public int spanOf(int row) {
    int found = Arrays.binarySearch(spanEnds, row);
    return found < 0 ? -found - 1 : found + 1;
  }

  public byte state(int row) {
    return state(spanOf(row), row);
  }

  /** The state of a row in a known span. */
  public byte state(int span, int row) {
    byte state = (byte) spanTags[span];
    return isTrimmed(span) ? (byte) (state - TrailingZeros.count(scaled()[row], scale)) : state;
  }

  private boolean isTrimmed(int span) {
    return spelling == Spelling.TRIMMED && (byte) spanTags[span] == scale;
  }

  private long factor(byte state) {
    return state < 0 ? 1 : Decimal.pow10(scale - CellState.scale(state));
  }

  public int source(int row) {
    return spanSource(spanOf(row));
  }

  /** Per row, the digits as they are spelled; 0 where a cell has no value. */
  public long[] values() {
    if (digits == null) {
      digits = isUniform() ? scaled() : spell();
    }
    return digits;
  }

  private long[] spell() {
    var spelled = new long[rows()];
    var states = new byte[rows()];
    copy(0, rows(), spelled, states, 0);
    trimmedStates = spelling == Spelling.TRIMMED ? states : null;
    return spelled;
  }

  /**
   * Copies {@link #scaled} from row {@code from} to {@code to - 1}; a whole block is decoded in
   * place.
   */
  public void copyScaled(int from, int to, long[] into, int at) {
    if (scaled == null && to - from == rows()) {
      decode(into, at);
    } else if (scaled == null && from == 0 && to <= spanEnd(0) && spanHasValues(0)) {
      SequenceReader in = encoded.at(0);
      in.integer();
      in.values(into, at, to);
    } else {
      System.arraycopy(scaled(), from, into, at, to - from);
    }
  }

  /** The same for the {@link #values} and their states. */
  public void copy(int from, int to, long[] values, byte[] states, int at) {
    copyScaled(from, to, values, at);
    for (int span = spanOf(from), start = at, end; start < at + to - from; span++, start = end) {
      end = at + Math.min(to, spanEnd(span)) - from;
      Arrays.fill(states, start, end, (byte) spanTags[span]);
      if (isTrimmed(span)) {
        TrailingZeros.trim(start, end, scale, values, states);
      } else if (!isUniform()) {
        long factor = factor((byte) spanTags[span]);
        for (int row = start; factor > 1 && row < end; row++) {
          values[row] /= factor;
        }
      }
    }
  }

  /** Null unless the states differ within spans. */
  private byte @Nullable [] trimmedStates() {
    if (spelling == Spelling.TRIMMED && digits == null) {
      digits = spell();
    }
    return trimmedStates;
  }

  private Runs runs() {
    if (runs == null) {
      byte[] states = trimmedStates();
      runs = states == null ? new Runs(spanEnds, spanTags) : split(states);
    }
    return runs;
  }

  private Runs split(byte[] states) {
    var ends = new long[states.length];
    var tags = new long[states.length];
    int count = 0;
    for (int span = 0, row = 0; span < spans(); span++) {
      for (int end = spanEnd(span); row < end; row++) {
        if (row + 1 == end || states[row + 1] != states[row]) {
          ends[count] = row + 1L;
          tags[count++] = tag(states[row], spanSource(span));
        }
      }
    }
    return new Runs(ends, tags);
  }

  /** The row after a run. */
  public int runEnd(int run) {
    return (int) runs().ends[run];
  }

  public byte runState(int run) {
    return (byte) runs().tags[run];
  }

  public int runSource(int run) {
    return (int) (runs().tags[run] >> Byte.SIZE);
  }

  /** Copies the states or flags of rows {@code from} to {@code to - 1}. */
  public void states(int from, int to, byte[] into, int at) {
    byte[] states = trimmedStates();
    if (states != null) {
      System.arraycopy(states, from, into, at, to - from);
      return;
    }
    for (int span = spanOf(from), row = from; row < to; span++) {
      int end = Math.min(to, spanEnd(span));
      Arrays.fill(into, at + row - from, at + end - from, (byte) spanTags[span]);
      row = end;
    }
  }

  /** Copies the sources of rows {@code from} to {@code to - 1}, renumbered. */
  public void sources(int from, int to, IntUnaryOperator renumber, int[] into, int at) {
    for (int span = spanOf(from), row = from; row < to; span++) {
      int end = Math.min(to, spanEnd(span));
      Arrays.fill(into, at + row - from, at + end - from, renumber.applyAsInt(spanSource(span)));
      row = end;
    }
  }

  /** Whether some row of a key block has flags. */
  public boolean hasFlags() {
    long all = 0;
    for (long tag : spanTags) {
      all |= tag;
    }
    return (byte) all != 0;
  }

  /** Whether some cell of a column block has another source than its row. */
  public boolean hasOwnSources() {
    long all = -1;
    for (long tag : spanTags) {
      all &= tag;
    }
    return all >> Byte.SIZE != ROW_SOURCE;
  }
}
