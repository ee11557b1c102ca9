package org.mesohub.storage.scan.aggregate;

import java.util.Arrays;
import java.util.List;

/**
 * Numbers groups from 0, in the order of their first lookup. Rows may come in any order, but the
 * cost is one lookup per run of consecutive rows with the same key. Not thread-safe; the caller
 * limits {@link #bytes}.
 */
public final class GroupBy {
  private final GroupKey[] keys;

  /** Level i numbers the pairs of a number of level i - 1 and a number of key i. */
  private final LongIndex[] levels;

  private int groups;

  /**
   * @param keys without any, all rows are one group
   */
  public GroupBy(List<? extends GroupKey> keys) {
    this.keys = keys.toArray(GroupKey[]::new);
    this.levels = new LongIndex[keys.size()];
    Arrays.setAll(levels, level -> new LongIndex());
  }

  /** The end, exclusive, of the run that starts at a row of the keys' current batch. */
  public int runEnd(int from, int rows) {
    int end = rows;
    // Texts first: their runs bound the more expensive search for the end of a bucket.
    for (GroupKey key : keys) {
      end = key instanceof TextKey ? key.runEnd(from, end) : end;
    }
    for (GroupKey key : keys) {
      end = key instanceof TimeKey ? key.runEnd(from, end) : end;
    }
    return end;
  }

  /** The group of a row of the current batch, which is created if it is new. */
  public int group(int row) {
    int number = 0;
    for (int i = 0; i < keys.length; i++) {
      number = levels[i].number(pair(number, keys[i].number(row)));
    }
    groups = Math.max(groups, number + 1);
    return number;
  }

  private static long pair(int outer, int inner) {
    return (long) outer << Integer.SIZE | inner;
  }

  public int groups() {
    return groups;
  }

  /** All groups, ascending by their keys. */
  public int[] sorted() {
    var order = new int[groups];
    Arrays.setAll(order, group -> group);
    int[] numbers = order.clone();
    var rankOfGroup = new int[groups];
    for (int i = keys.length - 1; i >= 0; i--) {
      int[] ranks = keys[i].ranks();
      for (int group = 0; group < groups; group++) {
        long pair = levels[i].key(numbers[group]);
        rankOfGroup[group] = ranks[(int) pair];
        numbers[group] = (int) (pair >>> Integer.SIZE);
      }
      order = countingSort(order, rankOfGroup, ranks.length);
    }
    return order;
  }

  private static int[] countingSort(int[] order, int[] rankOfGroup, int ranks) {
    var starts = new int[ranks + 1];
    for (int rank : rankOfGroup) {
      starts[rank + 1]++;
    }
    for (int rank = 0; rank < ranks; rank++) {
      starts[rank + 1] += starts[rank];
    }
    var sorted = new int[order.length];
    for (int group : order) {
      sorted[starts[rankOfGroup[group]]++] = group;
    }
    return sorted;
  }

  /** Heap in use. */
  public long bytes() {
    long bytes = 0;
    for (int i = 0; i < keys.length; i++) {
      bytes += keys[i].bytes() + levels[i].bytes();
    }
    return bytes;
  }
}
