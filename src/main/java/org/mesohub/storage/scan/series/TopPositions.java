package org.mesohub.storage.scan.series;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.LongConsumer;

/**
 * The positions of the rows with the greatest scores and then ties, and of all rows that equal the
 * last of them in both. Not thread-safe.
 */
final class TopPositions {
  private record Entry(double score, long tie, long position) implements Comparable<Entry> {
    @Override
    public int compareTo(Entry other) {
      return compare(score, tie, other.score, other.tie);
    }
  }

  private final int count;
  private final PriorityQueue<Entry> heap = new PriorityQueue<>(1);

  /** Rows beyond the count that equal the worst of the heap. */
  private final List<Entry> tied = new ArrayList<>(0);

  /** The worst of the heap, once it is full. */
  private double floor = Double.NEGATIVE_INFINITY;

  private long floorTie = Long.MIN_VALUE;

  TopPositions(int count) {
    this.count = count;
  }

  /** Unlike {@link Double#compare}, it takes -0.0 for 0.0. */
  static int compare(double score, long tie, double otherScore, long otherTie) {
    return score < otherScore ? -1 : score > otherScore ? 1 : Long.compare(tie, otherTie);
  }

  /** No row with a lower score is needed. */
  double floor() {
    return floor;
  }

  long floorTie() {
    return floorTie;
  }

  boolean admits(double score, long tie) {
    return compare(score, tie, floor, floorTie) >= 0;
  }

  void offer(double score, long tie, long position) {
    if (!admits(score, tie)) {
      return;
    }
    heap.add(new Entry(score, tie, position));
    if (heap.size() > count) {
      Entry evicted = heap.remove();
      if (evicted.compareTo(heap.element()) == 0) {
        tied.add(evicted);
      } else {
        tied.clear();
      }
    }
    if (heap.size() == count) {
      floor = heap.element().score;
      floorTie = heap.element().tie;
    }
  }

  int size() {
    return heap.size() + tied.size();
  }

  void forEach(LongConsumer positions) {
    for (Entry entry : heap) {
      positions.accept(entry.position);
    }
    for (int i = 0; i < tied.size(); i++) {
      positions.accept(tied.get(i).position);
    }
  }
}
