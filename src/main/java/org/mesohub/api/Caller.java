package org.mesohub.api;

import java.util.function.BooleanSupplier;

/**
 * The originator of a request, for access control and fair queueing.
 *
 * @param name the principal, or the client's address if it is not authenticated
 * @param deadlineNanos of the request, by {@link System#nanoTime}; Long.MAX_VALUE for none
 * @param scope the networks that it may read and change
 * @param revoked whether its credentials have been removed or changed since the call began
 */
public record Caller(String name, long deadlineNanos, NetworkScope scope, BooleanSupplier revoked) {
  private static final BooleanSupplier NEVER = () -> false;

  /** An unnamed caller with access to all networks and no deadline. */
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
