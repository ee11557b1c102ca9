package org.mesohub.storage.segment.chunk;

import java.util.Arrays;
import org.mesohub.storage.segment.codec.EncodeScratch;
import org.mesohub.storage.segment.codec.Histogram;

/**
 * Builds the {@code Prediction} streams of a dense column, which has a number in every row.
 *
 * <p>The streams of first and later numbers are merged without branches, at 2.8 to 3.5 ns per row.
 * Merging run by run takes 4.5 to 5 ns, because run lengths defeat branch prediction.
 */
final class DenseStreams {
  /** Part of the rows that is looked at when predictions are compared, and its bounds. */
  private static final int SAMPLE_PART = 8;

  private static final int SAMPLE_ROWS_MIN = 128;
  private static final int SAMPLE_ROWS_MAX = 2_048;

  private DenseStreams() {}

  /**
   * A number for every row: rows without one repeat the one before of their run, or take the next
   * one of it; runs without any take the column's first number.
   */
  static long[] fill(
      int[] rows, long[] numbers, int count, int rowCount, StationRuns runs, long[] full) {
    byte[] startMask = runs.startMask();
    int next = 0;
    for (int cell = 0; cell < count; cell++) {
      int row = rows[cell];
      if (row > next) {
        long before = numbers[Math.max(0, cell - 1)];
        fillGap(full, next, row, startMask, before, numbers[0]);
        fillRunStart(full, next, row, startMask, numbers[cell]);
      }
      full[row] = numbers[cell];
      next = row + 1;
    }
    fillGap(full, next, rowCount, startMask, numbers[count - 1], numbers[0]);
    return full;
  }

  /** Rows {@code [from, to)} repeat the number before them until a run starts. */
  private static void fillGap(
      long[] full, int from, int to, byte[] startMask, long before, long filler) {
    long number = before;
    for (int i = from; i < to; i++) {
      number = startMask[i] != 0 ? filler : number;
      full[i] = number;
    }
  }

  /** If the run of a row starts in the gap before it, its rows there take the row's number. */
  private static void fillRunStart(long[] full, int gap, int row, byte[] startMask, long number) {
    int start = row;
    while (start >= gap && startMask[start] == 0) {
      start--;
    }
    if (start >= gap) {
      Arrays.fill(full, start, row, number);
    }
  }

  /** The cheapest mode for some rows in the middle. */
  static int choose(
      long[] full, ChunkKeys keys, StationRuns runs, EncodeScratch scratch, int... modes) {
    int mode = modes[0];
    if (modes.length == 1) {
      return mode;
    }
    int part = Math.min(SAMPLE_ROWS_MAX, keys.rows() / SAMPLE_PART);
    int size = Math.min(keys.rows(), Math.max(SAMPLE_ROWS_MIN, part));
    int from = (keys.rows() - size) / 2;
    var streams = new long[size];
    long best = Long.MAX_VALUE;
    for (int candidate : modes) {
      int firsts = sample(candidate, full, runs, from, streams);
      long cost =
          Histogram.costBits(streams, 0, firsts, scratch)
              + Histogram.costBits(streams, firsts, size, scratch);
      if (cost < best) {
        best = cost;
        mode = candidate;
      }
    }
    return mode;
  }

  /** Streams of some rows from {@code from} on; gives the number of firsts. */
  private static int sample(int mode, long[] full, StationRuns runs, int from, long[] streams) {
    if (mode == Prediction.PLAIN) {
      System.arraycopy(full, from, streams, 0, streams.length);
      return streams.length;
    }
    int firsts = 0;
    int laters = streams.length;
    for (int i = from; i < from + streams.length; i++) {
      if (i == from || runs.startMask()[i] != 0) {
        streams[firsts++] = full[i];
      } else {
        streams[--laters] =
            mode == Prediction.DELTA
                ? full[i] - full[i - 1]
                : Prediction.repeatCode(full[i], full[i - 1]);
      }
    }
    return firsts;
  }

  /** Streams in {@code numbers}, which is {@code full} itself when plain. */
  static NumberStreams of(int mode, long[] full, ChunkKeys keys, StationRuns runs, long[] numbers) {
    int rows = keys.rows();
    var firstStart = new int[keys.blocks() + 1];
    var laterStart = new int[keys.blocks() + 1];
    boolean plain = mode == Prediction.PLAIN;
    int firstCount = plain ? rows : runs.count();
    for (int block = 0; block <= keys.blocks(); block++) {
      int row = Math.min(rows, keys.blockStart(block));
      firstStart[block] = plain ? row : runs.blockRun()[block];
      laterStart[block] = firstCount + row - firstStart[block];
    }
    if (plain) {
      return new NumberStreams(mode, false, full, rows, rows, firstStart, laterStart);
    }
    byte[] startMask = runs.startMask();
    int[] place = runs.place();
    long before = 0;
    if (mode == Prediction.DELTA) {
      for (int i = 0; i < rows; i++) {
        long number = full[i];
        numbers[place[i]] = number - (before & ~(long) startMask[i]);
        before = number;
      }
    } else {
      for (int i = 0; i < rows; i++) {
        long number = full[i];
        numbers[place[i]] = startMask[i] != 0 ? number : Prediction.repeatCode(number, before);
        before = number;
      }
    }
    return new NumberStreams(mode, false, numbers, firstCount, rows, firstStart, laterStart);
  }
}
