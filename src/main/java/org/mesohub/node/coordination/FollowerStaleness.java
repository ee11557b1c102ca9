package org.mesohub.node.coordination;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * An upper bound on a follower's staleness: the time since the latest moment for which it has
 * applied everything that the leader had committed. A heartbeat is not enough: a node that returns
 * after hours hears from the leader long before it has caught up. Thread-safe.
 */
final class FollowerStaleness {
  /**
   * What the leader had committed at some moment.
   *
   * @param nanos of {@link System#nanoTime}
   */
  private record Mark(long commitIndex, long nanos) {}

  private @Nullable Mark reached;

  /** Not reached yet: under load there is always something that was committed just now. */
  private @Nullable Mark awaited;

  /** Notes what the leader had committed when it was last heard, and what is applied here now. */
  synchronized void note(long leaderCommit, long heardNanos, long appliedIndex) {
    var latest = new Mark(leaderCommit, heardNanos);
    if (appliedIndex >= leaderCommit) {
      reached = latest;
      awaited = null;
      return;
    }
    applied(appliedIndex);
    if (awaited == null) {
      awaited = latest;
    }
  }

  /** Notes that the state up to an index had everything at some moment; from a former run. */
  synchronized void recorded(long index, long nanos) {
    awaited = new Mark(index, nanos);
  }

  /** Notes what is applied here now. */
  synchronized void applied(long index) {
    if (awaited != null && index >= awaited.commitIndex) {
      reached = awaited;
      awaited = null;
    }
  }

  /** Nanoseconds; empty while that is not known. */
  synchronized OptionalLong nanos(long now) {
    return reached == null ? OptionalLong.empty() : OptionalLong.of(now - reached.nanos);
  }
}
