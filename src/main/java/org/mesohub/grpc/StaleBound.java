package org.mesohub.grpc;

import java.time.Duration;

/** An upper bound of the staleness of this node's state. Callable from any thread; never blocks. */
public interface StaleBound {
  /**
   * Whether this node has everything that was acknowledged longer ago than {@code age}: it has had
   * contact with the leader since, and applied what the leader had committed then.
   */
  boolean within(Duration age);
}
