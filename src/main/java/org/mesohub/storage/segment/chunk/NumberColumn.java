package org.mesohub.storage.segment.chunk;

import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.storage.segment.codec.ByteReader;
import org.mesohub.storage.segment.codec.HeaderSections;
import org.mesohub.storage.segment.codec.SymbolTable;

/**
 * The encoding of a column's numbers in every block: a {@code Prediction} and a symbol table for
 * each of its two streams. A block holds the count of the first stream (only when sparse and not
 * plain), the first stream and the later one; nothing when no cell is present.
 */
record NumberColumn(int mode, boolean sparse, SymbolTable first, SymbolTable later) {

  static NumberColumn read(HeaderSections.Reader lanes) {
    int form =
        lanes
            .meta()
            .varint(Prediction.PLAIN, Prediction.SPARSE + Prediction.REPEAT, "a prediction mode");
    int mode = form % Prediction.SPARSE;
    var first = SymbolTable.read(lanes);
    var later =
        mode == Prediction.PLAIN
            ? SymbolTable.constant(SymbolTable.EMPTY, 0)
            : SymbolTable.read(lanes);
    return new NumberColumn(mode, form >= Prediction.SPARSE, first, later);
  }

  /** See {@link SymbolTable#disableCache}. */
  void disableCache() {
    first.disableCache();
    later.disableCache();
  }

  /**
   * An upper bound of the absolute value of any number in a block.
   *
   * @param rows rows in the block
   */
  double magnitude(int rows) {
    double most = first.magnitude();
    if (mode == Prediction.REPEAT) {
      most = Math.max(most, later.magnitude() + 1);
    } else if (mode == Prediction.DELTA) {
      most += rows * later.magnitude();
    }
    return most;
  }

  /**
   * Decodes a block.
   *
   * @param states state per row, of which some may be negative; null when none is
   * @param out receives a number at each present row, 0 at others
   * @return where the column's streams end
   */
  int decode(
      byte[] bytes, int from, int end, StationRunIndex runs, byte @Nullable [] states, long[] out) {
    if (sparse) {
      return decodeSparse(
          bytes, from, end, runs, states == null ? new byte[runs.rows] : states, out);
    }
    int rows = runs.rows;
    if (states != null && !CellState.anyPresent(states, 0, rows)) {
      return from;
    }
    if (mode == Prediction.PLAIN) {
      int at = first.decode(bytes, from, end, rows, out, 0);
      if (states != null) {
        Prediction.mask(states, rows, out);
      }
      return at;
    }
    long[] streams = Scratch.get().first;
    int at = first.decode(bytes, from, end, runs.count, streams, 0);
    at = later.decode(bytes, at, end, rows - runs.count, streams, runs.count);
    if (mode == Prediction.DELTA) {
      Prediction.denseDeltas(streams, runs, states, out);
    } else {
      Prediction.denseRepeats(streams, runs, states, out);
    }
    return at;
  }

  private int decodeSparse(
      byte[] bytes, int from, int end, StationRunIndex runs, byte[] states, long[] out) {
    int present = 0;
    for (int i = 0; i < runs.rows; i++) {
      present += 1 + (states[i] >> 31);
    }
    if (present == 0) {
      return from;
    }
    var scratch = Scratch.get();
    if (mode == Prediction.PLAIN) {
      int at = first.decode(bytes, from, end, present, scratch.first, 0);
      Prediction.merge(mode, scratch.first, present, scratch.later, 0, runs, states, out);
      return at;
    }
    var reader = new ByteReader(bytes, from, end);
    int firstCount = reader.varint(1, present, "a count of first numbers");
    int at = first.decode(bytes, reader.position(), end, firstCount, scratch.first, 0);
    at = later.decode(bytes, at, end, present - firstCount, scratch.later, 0);
    Prediction.merge(
        mode, scratch.first, firstCount, scratch.later, present - firstCount, runs, states, out);
    return at;
  }

  /**
   * Working memory of a thread until the next collection, as many threads decode once in a while;
   * what merging leaves unread in it is harmless.
   */
  private static final class Scratch {
    private static final ThreadLocal<@Nullable WeakReference<Scratch>> OF_THREAD =
        new ThreadLocal<>();
    final long[] first = new long[(1 << ChunkFormat.BLOCK_LOG2_MAX) + 1];
    final long[] later = new long[(1 << ChunkFormat.BLOCK_LOG2_MAX) + 1];

    static Scratch get() {
      WeakReference<Scratch> kept = OF_THREAD.get();
      Scratch known = kept == null ? null : kept.get();
      if (known == null) {
        known = new Scratch();
        OF_THREAD.set(new WeakReference<>(known));
      }
      return known;
    }
  }
}
