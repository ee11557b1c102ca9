package org.mesohub.storage.scan.series;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.result.Review;
import org.mesohub.storage.scan.tile.TileBlock;

/**
 * Drops most of the rows that a {@link ScanHint.Distinct} does not need: those that repeat the
 * previous row or, in a single column, an earlier one. The first row of each source stays. For the
 * blocks of one period; not thread-safe.
 */
final class DistinctRows {
  /** Digits below this are remembered, in a bit set for each state. */
  private static final int DIGITS_END = 1 << 17;

  private final ScanHint.Distinct hint;
  private final Review review;
  private final int[] returned;
  private final @Nullable BitSet[] values = new BitSet[CellState.END];
  private final BitSet sources = new BitSet();
  private @Nullable StationKey last;

  /**
   * @param returned positions among the scan's columns
   */
  DistinctRows(ScanHint.Distinct hint, Review review, int[] returned) {
    this.hint = hint;
    this.review = review;
    this.returned = returned;
  }

  /** Clears {@code keep} for repeated rows among those for which it holds. */
  void narrow(SeriesBlock block, boolean[] keep) {
    if (!hasPlainCells(block)) {
      return;
    }
    StationKey station = block.key();
    if (last == null || !last.network().equals(station.network())) {
      sources.clear();
      Arrays.fill(values, null);
    } else if (hint.byStation() && !last.equals(station)) {
      Arrays.fill(values, null);
    }
    last = station;
    var needed = new boolean[keep.length];
    TileBlock only = returned.length == 1 ? block.cells(returned[0]) : null;
    if (only != null && hint.cutsMicros().isEmpty() && !only.isConstant()) {
      markUnseen(only, keep, needed);
    } else {
      markChanges(block, keep, needed);
    }
    markSources(block.keys(), keep, needed);
    System.arraycopy(needed, 0, keep, 0, keep.length);
  }

  /** Whether equal stored cells are shown alike, and have the sources of their rows. */
  private boolean hasPlainCells(SeriesBlock block) {
    int cut = Collections.binarySearch(hint.cutsMicros(), block.firstMicros() + 1);
    cut = cut < 0 ? -cut - 1 : cut;
    boolean plain =
        (cut == hint.cutsMicros().size() || hint.cutsMicros().get(cut) > block.lastMicros())
            && block.cover(review).isEmpty()
            && !review.moves().covers(block.key());
    for (int column : returned) {
      TileBlock cells = block.cells(column);
      plain &= cells == null || !cells.hasOwnSources();
    }
    return plain;
  }

  /** Whether the rows of a block differ only in their times and sources. */
  boolean isConstant(SeriesBlock block) {
    for (int column : returned) {
      TileBlock cells = block.cells(column);
      if (cells != null && !cells.isConstant()) {
        return false;
      }
    }
    return hasPlainCells(block);
  }

  private void markUnseen(TileBlock cells, boolean[] keep, boolean[] needed) {
    long[] digits = cells.values();
    for (int row = 0, run = 0; row < keep.length; run++) {
      int state = cells.runState(run);
      int end = cells.runEnd(run);
      if (state < 0) {
        markFirst(keep, row, end, needed);
        row = end;
        continue;
      }
      BitSet seen = values[state] == null ? new BitSet() : values[state];
      values[state] = seen;
      for (; row < end; row++) {
        long zigZag = (digits[row] << 1) ^ (digits[row] >> (Long.SIZE - 1));
        if (zigZag < 0 || zigZag >= DIGITS_END) {
          needed[row] = keep[row];
        } else if (keep[row] && !seen.get((int) zigZag)) {
          seen.set((int) zigZag);
          needed[row] = true;
        }
      }
    }
  }

  private void markChanges(SeriesBlock block, boolean[] keep, boolean[] needed) {
    var changes = new BitSet();
    changes.set(keep.length);
    for (int column : returned) {
      TileBlock cells = block.cells(column);
      if (cells == null || cells.isConstant()) {
        continue;
      }
      long[] digits = cells.values();
      for (int row = 0, run = 0; row < keep.length; run++) {
        changes.set(row++);
        for (; row < cells.runEnd(run); row++) {
          if (digits[row] != digits[row - 1]) {
            changes.set(row);
          }
        }
      }
    }
    for (int from = 0, to; from < keep.length; from = to) {
      to = changes.nextSetBit(from + 1);
      markFirst(keep, from, to, needed);
    }
  }

  private void markSources(TileBlock keys, boolean[] keep, boolean[] needed) {
    for (int from = 0, run = 0; from < keep.length; from = keys.runEnd(run++)) {
      if (!sources.get(keys.runSource(run)) && markFirst(keep, from, keys.runEnd(run), needed)) {
        sources.set(keys.runSource(run));
      }
    }
  }

  /** Returns false if none of the rows is kept. */
  private static boolean markFirst(boolean[] keep, int from, int to, boolean[] needed) {
    for (int row = from; row < to; row++) {
      if (keep[row]) {
        needed[row] = true;
        return true;
      }
    }
    return false;
  }
}
