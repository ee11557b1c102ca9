package org.mesohub.node.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Drops the steps that a failure does not need: first halves, then quarters, then single ones. */
final class Shortener {
  private Shortener() {}

  /** The last step, which shows the failure, always stays. */
  static <T> List<T> shorten(List<T> steps, Predicate<List<T>> fails) {
    List<T> shortest = steps;
    for (int size = Integer.highestOneBit(steps.size() / 2); size > 0; size /= 2) {
      // Backwards, because a step can depend only on earlier ones.
      for (int end = shortest.size() - 1; end > 0; end -= size) {
        var candidate = new ArrayList<>(shortest);
        candidate.subList(Math.max(0, end - size), end).clear();
        if (fails.test(candidate)) {
          shortest = candidate;
        }
      }
    }
    return shortest;
  }
}
