package org.mesohub.input.feed;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ToLongFunction;
import org.mesohub.Internal;

/** Bounds a history: its length grows with the logarithm of its age. */
@Internal
public final class HistoryThinning {
  private HistoryThinning() {}

  /**
   * Keeps the first and last element, and enough others that no new gap exceeds half its age.
   *
   * @param history ascending by time
   */
  public static <T> List<T> of(List<T> history, ToLongFunction<T> time) {
    var kept = new ArrayList<T>();
    for (int i = history.size() - 1; i >= 0; i--) {
      if (i > 0 && !kept.isEmpty()) {
        long next = time.applyAsLong(kept.get(kept.size() - 1));
        long age = time.applyAsLong(kept.get(0)) - next;
        if (next - time.applyAsLong(history.get(i - 1)) <= age / 2) {
          continue;
        }
      }
      kept.add(history.get(i));
    }
    Collections.reverse(kept);
    return kept;
  }
}
