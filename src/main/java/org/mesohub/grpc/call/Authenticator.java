package org.mesohub.grpc.call;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import org.jspecify.annotations.Nullable;
import org.mesohub.access.RefusalLog;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.Refusal;
import org.mesohub.api.Right;
import org.mesohub.grpc.Principal;

/** Authenticates and authorizes the callers of a port. Thread-safe. */
public interface Authenticator {
  /**
   * The sender of these request headers. Fails as UNAUTHENTICATED or FORBIDDEN unless they have the
   * right; null asks for none.
   */
  Principal admit(MultiMap headers, @Nullable Right right);

  /** The client's address, given that of its connection to the cluster. */
  String address(String connection, MultiMap headers);

  /**
   * Begins a call of an admitted principal, once, at the node that serves it. Fails as OVERLOADED
   * above the rate limit.
   */
  Caller enter(Principal principal, String address, long deadlineNanos);

  /** The sender's name for the audit log, even if it is not admitted. */
  String claimedName(MultiMap headers);

  RefusalLog refusals();

  /** Audits a request to the public port that is refused before it becomes a call. */
  default void refused(HttpServerRequest request, ApiException failure) {
    refusals()
        .record(
            String.valueOf(request.path()),
            claimedName(request.headers()),
            address(ProxyHeaders.host(request), request.headers()),
            Refusal.of(failure));
  }
}
