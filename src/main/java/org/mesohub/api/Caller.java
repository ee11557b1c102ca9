package org.mesohub.api;

import java.util.function.BooleanSupplier;

/**
 * Who wants something of a node, so that those who wait take turns.
 *
 * @param name a principal, or where calls come from when nobody has to prove who it is
 * @param deadlineNanos until when the answer is waited for, on the clock of {@link
 *     System#nanoTime}; Long.MAX_VALUE: as long as it takes
 * @param scope the networks that it may read and change
 * @param revoked whether its credentials have been removed or changed since the call began
 */
public record Caller(String name, long deadlineNanos, NetworkScope scope, BooleanSupplier revoked) {
  private static final BooleanSupplier NEVER = () -> false;

  /** One that is not told from others. */
  public static final Caller ANYBODY = new Caller("", Long.MAX_VALUE);

  /** A caller with access to all networks. */
  public Caller(String name, long deadlineNanos) {
    this(name, deadlineNanos, NetworkScope.ALL, NEVER);
  }

  /** The error that ends a subscription whose credentials are {@link #revoked}. */
  public static ApiException revocation() {
    return new ApiException(
        ApiException.Reason.UNAUTHENTICATED,
        "the credentials of this subscription were revoked or changed: subscribe again");
  }

  public Caller within(NetworkScope other) {
    return new Caller(name, deadlineNanos, other, revoked);
  }
}
