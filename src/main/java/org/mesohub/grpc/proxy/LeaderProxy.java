package org.mesohub.grpc.proxy;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.LinkEnd;
import org.mesohub.api.Right;
import org.mesohub.grpc.GrpcMetrics;
import org.mesohub.grpc.PortGuard;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.RelayOptions;
import org.mesohub.grpc.call.Authenticator;
import org.mesohub.grpc.call.LeaderMethod;
import org.mesohub.grpc.call.PauseSafeRequest;
import org.mesohub.grpc.call.PeekedRequest;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.http.StallWatch;
import org.mesohub.storage.placement.Member;

/**
 * Proxies leader-only calls to the leader while this node does not lead, as byte streams in both
 * directions, without parsing messages. A reverse tunnel goes to the member that it names. The
 * caller is authorized here first. Confined to one instance of the public port and its event loop.
 */
public final class LeaderProxy {

  public static final long LEADER_WAIT_MS = 3_000;

  /** Most calls that may wait while no leader is alive. */
  static final int WAITING_MAX = 1_000;

  static final String TUNNEL = "/mesohub.v1.FederationService/Link";

  private final Vertx vertx;
  private final RelayOptions options;
  private final Authenticator authenticator;
  private final GrpcMetrics metrics;
  private final PortGuard guard;
  private final Handler<HttpServerRequest> local;
  private final LeaderProxyClient client;
  private final ReadRouter reads;
  private final long leaderWaitMillis;
  private int waiting;

  /**
   * @param local serves calls on this node
   * @param leaderWaitMillis see {@link #LEADER_WAIT_MS}
   */
  public LeaderProxy(
      Vertx vertx,
      RelayOptions options,
      Authenticator authenticator,
      GrpcMetrics metrics,
      PortGuard guard,
      Handler<HttpServerRequest> local,
      long leaderWaitMillis) {
    this.vertx = vertx;
    this.options = options;
    this.authenticator = authenticator;
    this.metrics = metrics;
    this.guard = guard;
    this.local = local;
    this.reads = new ReadRouter(options.leadership(), guard);
    this.leaderWaitMillis = leaderWaitMillis;
    this.client = new LeaderProxyClient(vertx, options, guard);
  }

  /** Routes a new call to the local services or to the leader. */
  public void handle(HttpServerRequest request) {
    String named = TUNNEL.equals(request.path()) ? request.getHeader(LinkEnd.MEMBER_HEADER) : null;
    if (named != null
        && !named.equals(URLEncoder.encode(options.nodeId(), StandardCharsets.UTF_8))) {
      proxy(new PauseSafeRequest(request), new LeaderMethod(Right.PEER, false, 0), named);
      return;
    }
    LeaderMethod call = LeaderMethod.at(request.path());
    if (call == null || (options.leadership().isSelf() && !reads.shares(request))) {
      local.handle(request);
      return;
    }
    if (call.stalenessField() == 0) {
      proxy(new PauseSafeRequest(request), call, null);
      return;
    }
    var peeked = new PeekedRequest(request, guard);
    try {
      peeked.peek(first -> routeRead(peeked, first, call));
    } catch (ApiException e) {
      RawStatus.end(request, e);
    }
  }

  private void routeRead(PeekedRequest peeked, Buffer first, LeaderMethod call) {
    long millis = StalenessParser.millis(first, call.stalenessField());
    boolean shared = first.length() > 0 && reads.shares(peeked);
    boolean leads = options.leadership().isSelf();
    if (leads && shared && !peeked.headers().contains(ProxyHeaders.REDIRECT)) {
      reads.assign(peeked, () -> serve(peeked), follower -> delegate(peeked, call, follower));
    } else if (leads || (millis > 0 && options.stale().within(Duration.ofMillis(millis)))) {
      serve(peeked);
    } else if (shared) {
      reads.afterBarrier(peeked, () -> local.handle(peeked), () -> proxy(peeked, call, null));
    } else {
      proxy(peeked, call, null);
    }
  }

  private void serve(PeekedRequest peeked) {
    local.handle(peeked);
    peeked.resume();
  }

  private void delegate(PeekedRequest read, LeaderMethod call, Member follower) {
    try {
      Principal principal = authenticator.admitCall(read.path(), read.headers(), call.right());
      ReadRouter.requireDelegable(principal);
      var window = client.reserve(read, ProxyHeaders.caller(read, principal));
      new ProxiedCall(this, read, call, principal, window, null).startAt(follower);
    } catch (ApiException e) {
      serve(read); // which reports and audits a refusal
    }
  }

  private Member member(String encodedId) {
    return options.leadership().members().stream()
        .filter(one -> URLEncoder.encode(one.id(), StandardCharsets.UTF_8).equals(encodedId))
        .findAny()
        .orElseThrow(() -> ApiException.unavailable("it has no member " + encodedId));
  }

  private void proxy(HttpServerRequest request, LeaderMethod call, @Nullable String memberId) {
    try {
      Principal principal =
          authenticator.admitCall(String.valueOf(request.path()), request.headers(), call.right());
      Member target = memberId == null ? null : member(memberId);
      if (waiting >= WAITING_MAX && !client.isLeaderAlive()) {
        throw ApiException.unavailable(
            "no leader is known and "
                + WAITING_MAX
                + " calls are already waiting for one; nothing was stored, try again in a second");
      }
      LeaderProxyClient.Window window =
          client.reserve(request, ProxyHeaders.caller(request, principal));
      new ProxiedCall(this, request, call, principal, window, target).start();
    } catch (RuntimeException e) {
      if (e instanceof ApiException refused && refused.isDenial()) {
        authenticator.refused(request, refused);
      }
      RawStatus.end(request, e);
    }
  }

  /**
   * Creates the stall detector of a response.
   *
   * @param onStall receives the milliseconds for which the client has not read
   */
  StallWatch stallWatch(HttpServerResponse response, LongConsumer onStall) {
    return new StallWatch(vertx, guard::stalledMillis, response::bytesWritten, onStall);
  }

  Vertx vertx() {
    return vertx;
  }

  RelayOptions options() {
    return options;
  }

  GrpcMetrics metrics() {
    return metrics;
  }

  PortGuard guard() {
    return guard;
  }

  public LeaderProxyClient client() {
    return client;
  }

  Handler<HttpServerRequest> local() {
    return local;
  }

  long leaderWaitMillis() {
    return leaderWaitMillis;
  }

  void addWaiter() {
    waiting++;
  }

  void removeWaiter() {
    waiting--;
  }

  public Future<Void> close() {
    return client.close();
  }
}
