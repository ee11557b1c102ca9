package org.mesohub.grpc;

import io.vertx.core.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.placement.Member;

/** Spreads linearizable reads over the members. Callable from any thread; never blocks. */
public interface SharedReads {
  /** Succeeds when this node has applied all that was committed before the call, and may read. */
  Future<?> barrier();

  /**
   * On the leader, chooses the follower for a read; null for the leader itself.
   *
   * @param onEnd receives the action to run when the read ends
   */
  @Nullable Member assign(Consumer<Runnable> onEnd);
}
