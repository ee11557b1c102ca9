package org.mesohub.storage.scan.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.mesohub.storage.segment.RowKey;

/**
 * Slices whose key ranges overlap, directly or transitively. No other group of the plan has keys
 * between their first and last.
 *
 * @param slices ascending by first key
 */
public record MergeGroup(List<ChunkSlice> slices) {
  private static final Comparator<ChunkSlice> BY_FIRST_KEY =
      Comparator.comparing(ChunkSlice::first).thenComparingInt(ChunkSlice::order);

  public boolean isSolo() {
    return slices.size() == 1;
  }

  /** Groups slices into units, ascending by key. */
  public static List<MergeGroup> split(List<ChunkSlice> slices) {
    var sorted = new ArrayList<>(slices);
    sorted.sort(BY_FIRST_KEY);
    var units = new ArrayList<MergeGroup>();
    int start = 0;
    while (start < sorted.size()) {
      RowKey last = sorted.get(start).last();
      int end = start + 1;
      while (end < sorted.size() && sorted.get(end).first().compareTo(last) <= 0) {
        if (sorted.get(end).last().compareTo(last) > 0) {
          last = sorted.get(end).last();
        }
        end++;
      }
      units.add(new MergeGroup(List.copyOf(sorted.subList(start, end))));
      start = end;
    }
    return units;
  }

  /** The slices run by run, in commit order; slices of one run ascending by key. */
  public List<List<ChunkSlice>> runs() {
    var byOrder = new ArrayList<>(slices);
    byOrder.sort(Comparator.comparingInt(ChunkSlice::order).thenComparing(ChunkSlice::first));
    var runs = new ArrayList<List<ChunkSlice>>();
    int start = 0;
    for (int i = 1; i <= byOrder.size(); i++) {
      if (i == byOrder.size() || byOrder.get(i).order() != byOrder.get(start).order()) {
        runs.add(List.copyOf(byOrder.subList(start, i)));
        start = i;
      }
    }
    return runs;
  }
}
