package org.mesohub.api;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.storage.scan.ReadProfile;

/**
 * The originator of a request, for access control and fair queueing.
 *
 * @param name the principal, or the client's address if it is not authenticated
 * @param deadlineNanos of the request, by {@link System#nanoTime}; Long.MAX_VALUE for none
 * @param scope the networks that it may read and change
 * @param revoked whether its credentials have been removed or changed since the call began
 * @param profile counts what its reads do; null for none
 * @param pastBarrier whether this node has passed a read barrier since the request arrived
 */
public record Caller(
    String name,
    long deadlineNanos,
    NetworkScope scope,
    BooleanSupplier revoked,
    @Nullable ReadProfile profile,
    boolean pastBarrier) {
  /** The interval at which open requests check that their access has not been revoked. */
  public static final long RECHECK_MS = 1_000;

  private static final BooleanSupplier NEVER = () -> false;

  /** An unnamed caller with access to all networks and no deadline. */
  public static final Caller ANYBODY = new Caller("", Long.MAX_VALUE);

  @Internal
  public Caller {}

  /** Without a profile. */
  public Caller(String name, long deadlineNanos, NetworkScope scope, BooleanSupplier revoked) {
    this(name, deadlineNanos, scope, revoked, null, false);
  }

  /** A caller with access to all networks. */
  public Caller(String name, long deadlineNanos) {
    this(name, deadlineNanos, NetworkScope.ALL, NEVER);
  }

  /** The error that ends a request whose credentials are {@link #revoked}. */
  public static ApiException revocation() {
    return new ApiException(
        ApiException.Reason.UNAUTHENTICATED,
        "the credentials of this request were revoked or changed: repeat it with valid ones");
  }

  /** Fails as UNAUTHENTICATED if the credentials are {@link #revoked}. */
  public void requireValid() {
    if (revoked.getAsBoolean()) {
      throw revocation();
    }
  }

  public Caller within(NetworkScope other) {
    return new Caller(name, deadlineNanos, other, revoked, profile, pastBarrier);
  }

  /** The same caller, who gets of its networks only what visitors would. */
  public Caller asOutsider() {
    return within(scope.asOutsider());
  }

  public Caller profiled(ReadProfile counts) {
    return new Caller(name, deadlineNanos, scope, revoked, counts, pastBarrier);
  }

  public Caller afterBarrier() {
    return new Caller(name, deadlineNanos, scope, revoked, profile, true);
  }
}
