package org.mesohub.grpc;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.placement.Member;

/**
 * This node's current view of which member is the leader. Callable from any thread; never blocks.
 */
public interface Leadership {
  /** Returns the leader; empty during an election or while this node is partitioned. */
  Optional<Member> leader();

  boolean isSelf();

  /** Null if only the leader answers linearizable reads. */
  default @Nullable SharedReads sharedReads() {
    return null;
  }

  default List<Member> members() {
    return List.of();
  }

  /** Succeeds, on any thread, as soon as {@link #leader} is not empty; fails after the timeout. */
  Future<Void> awaitKnown(Duration timeout);

  /**
   * Returns the problem of this node's log that may prevent it from learning the leader; empty if
   * the log is healthy.
   */
  Optional<String> trouble();

  /** Returns the error text for an unknown leader, including any problem of this node's log. */
  default String unknown() {
    return "no leader is known"
        + trouble().map(why -> " on this node, whose log is unhealthy (" + why + ")").orElse("");
  }
}
