package org.mesohub.api;

import java.util.function.Consumer;
import org.mesohub.routing.Scope;

/**
 * The context of a read: its federation scope, deadline and cancellation.
 *
 * @param deadlineNanos of the client, on the clock of {@link System#nanoTime}; Long.MAX_VALUE: none
 * @param whenGone is given what to let go of when the client has gone, on the context that reads;
 *     only the last one counts
 * @param anonymous whether other clusters must withhold the networks that their policies restrict
 */
public record Reach(
    Scope scope, long deadlineNanos, Consumer<Runnable> whenGone, boolean anonymous) {
  /** What there is when there is no deadline. */
  public static final long NO_DEADLINE = Long.MAX_VALUE;

  /** Nobody. */
  public static final Reach LOCAL = new Reach(Scope.LOCAL, NO_DEADLINE);

  /** For a client of which nobody tells that it has gone. */
  public Reach(Scope scope, long deadlineNanos) {
    this(scope, deadlineNanos, letGo -> {});
  }

  /** For an authenticated client. */
  public Reach(Scope scope, long deadlineNanos, Consumer<Runnable> whenGone) {
    this(scope, deadlineNanos, whenGone, false);
  }

  /** The same with another cancellation hook. */
  public Reach cancelledBy(Consumer<Runnable> other) {
    return new Reach(scope, deadlineNanos, other, anonymous);
  }

  /** The same for an anonymous reader. */
  public Reach anonymously() {
    return new Reach(scope, deadlineNanos, whenGone, true);
  }
}
