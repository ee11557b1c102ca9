package org.mesohub.grpc.call;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.Refusal;
import org.mesohub.api.Right;
import org.mesohub.api.access.RefusalLog;
import org.mesohub.grpc.Principal;

/** Authenticates and authorizes the callers of a port. Thread-safe. */
public interface Authenticator {
  /** The only calls of a token that is limited to groups. They read nothing but its stations. */
  @Internal
  Pattern CALLS_OF_GROUPS =
      Pattern.compile(
          "/mesohub\\.v1\\.(ObservationService/(Query|Latest|Stats|Follow|Stations|Days|FindCommit)"
              + "|StationService/(Show|ListEdits|Networks)|ReportService/(Report|Workbook)"
              + "|CheckService/Check|OverviewService/List)");

  /**
   * Identifies the sender of a request. Fails as UNAUTHENTICATED or FORBIDDEN unless it has the
   * right; a null right admits every caller.
   */
  Principal admit(MultiMap headers, @Nullable Right right);

  /** Fails as UNAVAILABLE if another member has admitted a caller by outdated settings. */
  @Internal
  default void confirm(Principal proxied) {}

  /** A principal for a read, which also covers the networks that need no token. */
  @Internal
  default Principal reader(Principal principal) {
    return principal;
  }

  /** Resolves the client's address from the connection's remote address and the proxy headers. */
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

  /**
   * As {@link #admit}, for the call at a path. For alert rules, admin includes curate. The service
   * of sensors decides itself what a caller with only put may do.
   */
  @Internal
  default Principal admitCall(String path, MultiMap headers, @Nullable Right right) {
    boolean isOfSensors = path.startsWith("/mesohub.v1.SensorService/");
    if (right == Right.CURATE && (isOfSensors || path.startsWith("/mesohub.v1.AlertService/"))) {
      try {
        return admit(headers, isOfSensors ? Right.PUT : Right.ADMIN);
      } catch (ApiException e) {
        if (e.reason() != ApiException.Reason.FORBIDDEN) {
          throw e;
        }
      }
    }
    Principal principal = admit(headers, right);
    if (principal.scope().isPublishedOnly()
        && path.matches(".*(Status|/Peers|/getLeaderNode|AlertService/.*)")) {
      throw principal.scope().forbidden("the cluster's status and alerts");
    }
    if (principal.scope().isOfGroup() && !CALLS_OF_GROUPS.matcher(path).matches()) {
      throw principal.scope().forbidden("the call " + path);
    }
    return principal;
  }
}
