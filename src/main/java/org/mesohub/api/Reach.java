package org.mesohub.api;

import java.util.function.Consumer;
import org.mesohub.routing.Scope;

/**
 * The context of a read: its federation scope, deadline and cancellation.
 *
 * @param deadlineNanos of the client, by {@link System#nanoTime}, or {@link #NO_DEADLINE}
 * @param whenGone registers an action to run on the read's context when the client disconnects or
 *     the call ends; all registered actions run
 * @param anonymous whether peers must withhold the networks that their policies restrict
 */
public record Reach(
    Scope scope, long deadlineNanos, Consumer<Runnable> whenGone, boolean anonymous) {
  public static final long NO_DEADLINE = Long.MAX_VALUE;

  /** Queries no peer and has no deadline. */
  public static final Reach LOCAL = new Reach(Scope.LOCAL, NO_DEADLINE);

  /** Without cancellation. */
  public Reach(Scope scope, long deadlineNanos) {
    this(scope, deadlineNanos, action -> {});
  }

  /** For an authenticated client. */
  public Reach(Scope scope, long deadlineNanos, Consumer<Runnable> whenGone) {
    this(scope, deadlineNanos, whenGone, false);
  }

  /** Returns a copy with another cancellation hook. */
  public Reach cancelledBy(Consumer<Runnable> other) {
    return new Reach(scope, deadlineNanos, other, anonymous);
  }

  /** Returns a copy for an anonymous reader. */
  public Reach anonymously() {
    return new Reach(scope, deadlineNanos, whenGone, true);
  }
}
