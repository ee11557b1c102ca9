package org.mesohub.node.coordination;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Determines which members to avoid as targets of a leadership transfer. One that lacks chunks must
 * fetch them while puts wait, and one that has just started must compile its code. One that was
 * away has the whole log within seconds, but neither the chunks nor the keys of that time, whether
 * or not repair has noticed. Thread-safe.
 */
final class TransferTargets {
  /** A member that was not reachable was away, nanoseconds. */
  private static final long AWAY_NANOS = ClusterMonitor.SILENCE_MS_MAX * 1_000_000;

  /** So long after its return it counts as any other, nanoseconds. */
  private static final long SETTLED_NANOS = 60_000_000_000L;

  private final Map<String, Long> answeredNanos = new HashMap<>();
  private final Map<String, Long> returnedNanos = new HashMap<>();

  /** Notes an answer of a member; these are asked for every second. */
  synchronized void answered(String id, long nowNanos) {
    Long before = answeredNanos.put(id, nowNanos);
    if (before != null && nowNanos - before >= AWAY_NANOS) {
      returnedNanos.put(id, nowNanos);
    }
  }

  /**
   * Sets of ids to pass over, the best choice first; for when it leaves nobody, there is the next.
   *
   * @param incomplete members that are known to lack chunks
   */
  synchronized List<Set<String>> passedOver(
      Set<String> justStarted, Set<String> incomplete, long nowNanos) {
    Set<String> away =
        answeredNanos.keySet().stream()
            .filter(id -> wasAway(id, nowNanos))
            .collect(Collectors.toSet());
    Set<String> lacking = union(away, incomplete);
    return List.of(union(lacking, justStarted), lacking, away, incomplete);
  }

  /** The log may hear of a member again before it has answered here. */
  private boolean wasAway(String id, long nowNanos) {
    return nowNanos - answeredNanos.getOrDefault(id, nowNanos) >= AWAY_NANOS
        || nowNanos - returnedNanos.getOrDefault(id, nowNanos - SETTLED_NANOS) < SETTLED_NANOS;
  }

  private static Set<String> union(Set<String> some, Set<String> others) {
    Set<String> all = new HashSet<>(some);
    all.addAll(others);
    return all;
  }
}
