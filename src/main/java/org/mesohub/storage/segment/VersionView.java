package org.mesohub.storage.segment;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.mesohub.storage.segment.vector.KeyGroups;

/** Some versions of a batch, folded. Keys and versions are numbered as in the whole batch. */
final class VersionView {
  static final int NONE = -1;

  private final KeyGroups keys;
  private final BitSet visible;
  private final int[] rows;

  /** Per key its number among the visible keys, or {@link #NONE}. */
  private final int[] visibleKey;

  /** Per column and visible key, a position in {@link #rows}. */
  private final int[][] winners;

  VersionView(VersionBatch batch, KeyGroups keys, BitSet visible, VersionRank rank) {
    this.keys = keys;
    this.visible = visible;
    this.rows = visible.stream().toArray();
    this.winners =
        new Fold(Long.MAX_VALUE, List.of(), rank).winners(Batches.gather(batch, rows, rows.length));
    this.visibleKey = new int[keys.count()];
    int count = 0;
    for (int key = 0; key < visibleKey.length; key++) {
      visibleKey[key] = last(key) == NONE ? NONE : count++;
    }
  }

  boolean has(int key) {
    return visibleKey[key] != NONE;
  }

  /** The version of a key that was committed last, or {@link #NONE}. */
  int last(int key) {
    for (int row = keys.end(key) - 1; row >= keys.start(key); row--) {
      if (visible.get(row)) {
        return row;
      }
    }
    return NONE;
  }

  /** The version whose cell shows, or {@link #NONE}. */
  int winner(int column, int key) {
    int position = has(key) ? winners[column][visibleKey[key]] : NONE;
    return position < 0 ? NONE : rows[position];
  }

  /** Whether both views have a version of a key after one that only one of them has. */
  boolean sharesLaterVersion(VersionView other, int key) {
    return IntStream.range(keys.start(key), keys.end(key))
        .dropWhile(row -> visible.get(row) == other.visible.get(row))
        .anyMatch(row -> visible.get(row) && other.visible.get(row));
  }
}
