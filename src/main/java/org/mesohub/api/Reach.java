package org.mesohub.api;

import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.Scope;

/**
 * The context of a read: its federation scope, deadline and cancellation.
 *
 * @param deadlineNanos of the client, by {@link System#nanoTime}, or {@link #NO_DEADLINE}
 * @param whenGone registers an action to run on the read's context when the client disconnects or
 *     the call ends; all registered actions run
 * @param anonymous whether peers must withhold the networks that their policies restrict
 * @param maxCopyAge of a copy that may stand in for a peer that is down; null for the configured
 *     one
 */
public record Reach(
    Scope scope,
    long deadlineNanos,
    Consumer<Runnable> whenGone,
    boolean anonymous,
    @Nullable Duration maxCopyAge) {
  public static final long NO_DEADLINE = Long.MAX_VALUE;

  /** Queries no peer and has no deadline. */
  public static final Reach LOCAL = new Reach(Scope.LOCAL, NO_DEADLINE);

  public Reach {}

  /** Accepts no copy, as befits a caller that cannot state its age. */
  public Reach(Scope scope, long deadlineNanos, Consumer<Runnable> whenGone, boolean anonymous) {
    this(scope, deadlineNanos, whenGone, anonymous, Duration.ZERO);
  }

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
    return new Reach(scope, deadlineNanos, other, anonymous, maxCopyAge);
  }

  /** Returns a copy for an anonymous reader. */
  public Reach anonymously() {
    return new Reach(scope, deadlineNanos, whenGone, true, maxCopyAge);
  }
}
