package org.mesohub.query.tile;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * Consecutive cells of one station, each a number and a run-length encoded tag.
 *
 * <p>In a key file the number is the time, and the tag has the row's flags and the source of its
 * newest version. In a column file the number is a decimal's digits, a float's bits or a text's
 * code, and the tag has the cell's state and its source, or {@link #ROW_SOURCE}.
 */
public final class TileBlock {
  /** The source of a cell that has the source of its row. */
  public static final int ROW_SOURCE = -1;

  private final long[] values;
  private final long[] ends;
  private final long[] tags;

  TileBlock(SequenceReader in) {
    int runs = in.integer();
    ends = in.sequence(runs);
    tags = in.sequence(runs);
    values = in.values((int) ends[runs - 1]);
    for (int run = 0; run < runs; run++) {
      if ((byte) tags[run] < 0) {
        Arrays.fill(values, start(run), (int) ends[run], 0);
      }
    }
  }

  public static int tag(byte state, int source) {
    return (source << Byte.SIZE) | (state & 0xff);
  }

  /**
   * Overwrites the numbers of cells without a value with their neighbour's, which costs no bits.
   */
  static void write(long[] values, int[] tags, int rows, SequenceWriter out) {
    var ends = new long[rows];
    var runTags = new long[rows];
    int runs = 0;
    int first = 0;
    while (first < rows - 1 && (byte) tags[first] < 0) {
      first++;
    }
    for (int row = 0; row < rows; row++) {
      if ((byte) tags[row] < 0) {
        values[row] = values[row == 0 ? first : row - 1];
      }
      if (row == rows - 1 || tags[row + 1] != tags[row]) {
        ends[runs] = row + 1L;
        runTags[runs++] = tags[row];
      }
    }
    out.number(runs);
    out.sequence(ends, runs);
    out.sequence(runTags, runs);
    out.values(values, rows);
  }

  private int start(int run) {
    return run == 0 ? 0 : (int) ends[run - 1];
  }

  private int runOf(int row) {
    int found = Arrays.binarySearch(ends, row);
    return found < 0 ? -found - 1 : found + 1;
  }

  /** The run of equal tags that contains a row; the search starts at {@code firstRun}. */
  public int runAt(int row, int firstRun) {
    int run = firstRun;
    while (ends[run] <= row) {
      run++;
    }
    return run;
  }

  /** The row after a run. */
  public int runEnd(int run) {
    return (int) ends[run];
  }

  public byte runState(int run) {
    return (byte) tags[run];
  }

  public int runSource(int run) {
    return (int) (tags[run] >> Byte.SIZE);
  }

  /** One per row; 0 where a cell has no value. */
  public long[] values() {
    return values;
  }

  /** Copies the states or flags of rows {@code from} to {@code to - 1}. */
  public void states(int from, int to, byte[] into, int at) {
    for (int run = runOf(from), row = from; row < to; run++) {
      int end = (int) Math.min(to, ends[run]);
      Arrays.fill(into, at + row - from, at + end - from, (byte) tags[run]);
      row = end;
    }
  }

  /** Copies the sources of rows {@code from} to {@code to - 1}, renumbered. */
  public void sources(int from, int to, IntUnaryOperator renumber, int[] into, int at) {
    for (int run = runOf(from), row = from; row < to; run++) {
      int end = (int) Math.min(to, ends[run]);
      int source = renumber.applyAsInt((int) (tags[run] >> Byte.SIZE));
      Arrays.fill(into, at + row - from, at + end - from, source);
      row = end;
    }
  }

  public byte state(int row) {
    return runState(runOf(row));
  }

  public int source(int row) {
    return runSource(runOf(row));
  }

  /** Whether some row of a key block has flags. */
  public boolean hasFlags() {
    long all = 0;
    for (long tag : tags) {
      all |= tag;
    }
    return (byte) all != 0;
  }

  /** Whether some cell of a column block has another source than its row. */
  public boolean hasOwnSources() {
    long all = -1;
    for (long tag : tags) {
      all &= tag;
    }
    return all >> Byte.SIZE != ROW_SOURCE;
  }
}
