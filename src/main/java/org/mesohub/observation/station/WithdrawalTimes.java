package org.mesohub.observation.station;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;

/** Finds whether a rename or a release was in force when another edit was made. Immutable. */
final class WithdrawalTimes {
  /** By network and target. */
  private final Map<StationKey, List<Edit>> byTarget = new HashMap<>();

  WithdrawalTimes(List<Edit> edits) {
    for (Edit edit : edits) {
      if (edit.change() instanceof Change.Withdraw one) {
        byTarget
            .computeIfAbsent(
                new StationKey(edit.station().network(), one.target()), absent -> new ArrayList<>())
            .add(edit);
      }
    }
  }

  /** An edit, its withdrawals, and their withdrawals, newest first. */
  List<Edit> chain(Edit edit) {
    var chain = new TreeSet<>(Edit.ORDER);
    chain.add(edit);
    for (Edit next = edit; next != null; next = chain.higher(next)) {
      for (String name : List.of(next.id(), next.stamp().batch())) {
        chain.addAll(
            byTarget.getOrDefault(new StationKey(edit.station().network(), name), List.of()));
      }
    }
    return List.copyOf(chain.tailSet(edit, true).descendingSet());
  }

  /**
   * Whether the oldest edit of a {@link #chain} was in force.
   *
   * @param at an edit; null for now
   */
  static boolean wasInForce(List<Edit> chain, @Nullable Edit at) {
    if (chain.size() == 1) {
      return precedes(chain.get(0), at);
    }
    var undone = new HashSet<String>();
    boolean inForce = false;
    for (Edit edit : chain) {
      inForce =
          precedes(edit, at)
              && !undone.contains(edit.id())
              && !undone.contains(edit.stamp().batch());
      if (inForce && edit.change() instanceof Change.Withdraw one) {
        undone.add(one.target());
      }
    }
    return inForce;
  }

  private static boolean precedes(Edit edit, @Nullable Edit other) {
    return other == null || Edit.ORDER.compare(edit, other) <= 0;
  }
}
