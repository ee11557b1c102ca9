package org.mesohub.grpc.proxy;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.mesohub.api.ApiException;
import org.mesohub.grpc.Leadership;
import org.mesohub.grpc.PortGuard;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.SharedReads;
import org.mesohub.grpc.call.BarrierMark;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.storage.placement.Member;

/**
 * Routes the reads that any member may answer. Call it on the request's event loop.
 *
 * <p>The reads stay linearizable. A follower that lags, or whose leader lacks {@code
 * cluster.followerReads}, leaves the read to the leader. The leader authorizes what it delegates,
 * since the members' settings can differ.
 *
 * <p>ETags differ between members, so fewer requests get 304 when followers serve reads.
 */
public record ReadRouter(Leadership leadership, PortGuard guard) {
  private static final Pattern METHODS =
      Pattern.compile(
          "/mesohub\\.v1\\.(ObservationService/(Query|Latest|Stats|Stations|Days)"
              + "|ReportService/Report|CheckService/Check)");

  /**
   * No binary files: all ranges of one must come from the same member's spool. Not {@code
   * /pages/variables}, which also lists text variables if the barrier of its cache fails.
   */
  private static final Pattern ROUTES =
      Pattern.compile(
          "/(stats|indices|pages/(field|series|stations)|(v2|edr)/.*)"
              + "|/(stats|indices|report|check|erddap/.*)\\.([ct]sv|(nd|geo)?[jJ]son|html)\\w*");

  /** The router normalizes a path with this, possibly to another route. */
  private static final Pattern PARENT_SEGMENT = Pattern.compile("(\\.|%2[eE]){2}");

  /** Whether followers answer reads, and a request needs nothing that only the leader has. */
  public boolean shares(HttpServerRequest request) {
    return leadership.sharedReads() != null
        && isShared(request.method(), String.valueOf(request.path()));
  }

  static boolean isShared(HttpMethod method, String path) {
    return method.equals(HttpMethod.GET)
        ? ROUTES.matcher(path).matches() && !PARENT_SEGMENT.matcher(path).find()
        : method.equals(HttpMethod.POST) && METHODS.matcher(path).matches();
  }

  /** On the leader, serves a read that it {@link #shares}, or delegates it to a follower. */
  void assign(HttpServerRequest request, Runnable serve, Consumer<Member> delegate) {
    Member follower = reads().assign(end -> guard.connections().onRequestEnd(request, end));
    if (follower == null) {
      serve.run();
    } else {
      delegate.accept(follower);
    }
  }

  /** Fails for an anonymous reader, to whom this node's own rate limit and policies apply. */
  static void requireDelegable(Principal reader) {
    if (reader.scope().publicOnly()) {
      throw ApiException.unavailable("an anonymous read is not delegated");
    }
  }

  /**
   * On a follower, serves a read after a barrier, or declines it. The barrier precedes
   * authentication, so that revocations apply. The request must tolerate a pause after its end.
   */
  public void afterBarrier(HttpServerRequest request, Runnable serve, Runnable decline) {
    String host = ProxyHeaders.host(request);
    if (!shares(request) || !guard.calls().tryTake(host, 1)) {
      decline.run();
      return;
    }
    request.pause();
    request.exceptionHandler(ignored -> {});
    reads()
        .barrier()
        .onComplete(passed -> {
          guard.calls().give(host, 1);
          if (request.response().closed()) {
            return;
          }
          if (passed.succeeded()) {
            BarrierMark.set(request.headers());
            serve.run();
            request.resume();
          } else {
            decline.run();
          }
        });
  }

  private SharedReads reads() {
    return Objects.requireNonNull(leadership.sharedReads());
  }
}
