package org.mesohub.grpc.call;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actions that release the resources of one operation. Each runs once, in reverse order of
 * registration, even if another throws. Thread-safe; actions run outside the lock.
 */
final class Cleanups {
  private static final Logger LOG = LoggerFactory.getLogger(Cleanups.class);

  /** Newest first; null once {@link #run} was called. Guarded by this. */
  private @Nullable Deque<Runnable> actions = new ArrayDeque<>(2);

  /** Adds an action. After {@link #run}, it runs at once. */
  void add(Runnable action) {
    synchronized (this) {
      if (actions != null) {
        actions.push(action);
        return;
      }
    }
    runLogged(action);
  }

  /** Runs the actions; idempotent. */
  void run() {
    Deque<Runnable> due;
    synchronized (this) {
      due = actions;
      actions = null;
    }
    if (due != null) {
      due.forEach(Cleanups::runLogged);
    }
  }

  private static void runLogged(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      LOG.error("a resource could not be released, and may be held until the node restarts", e);
    }
  }
}
