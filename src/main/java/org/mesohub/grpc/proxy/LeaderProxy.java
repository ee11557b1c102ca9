package org.mesohub.grpc.proxy;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.function.LongConsumer;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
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

/**
 * Proxies leader-only calls to the leader while this node does not lead, as byte streams in both
 * directions, without parsing messages. The caller is authorized here first. Confined to one
 * instance of the public port and its event loop.
 */
public final class LeaderProxy {
  /** Longest wait for a leader that can be reached, in milliseconds. */
  public static final long PATIENCE_MS = 3_000;

  /** Most calls that wait for one at once. */
  static final int WAITING_MAX = 1_000;

  private final Vertx vertx;
  private final RelayOptions options;
  private final Authenticator admission;
  private final GrpcMetrics metrics;
  private final PortGuard guard;
  private final Handler<HttpServerRequest> local;
  private final LeaderProxyClient client;
  private final long patienceMillis;
  private int waiting;

  /**
   * @param local answers calls here
   * @param patienceMillis see {@link #PATIENCE_MS}
   */
  public LeaderProxy(
      Vertx vertx,
      RelayOptions options,
      Authenticator admission,
      GrpcMetrics metrics,
      PortGuard guard,
      Handler<HttpServerRequest> local,
      long patienceMillis) {
    this.vertx = vertx;
    this.options = options;
    this.admission = admission;
    this.metrics = metrics;
    this.guard = guard;
    this.local = local;
    this.patienceMillis = patienceMillis;
    this.client = new LeaderProxyClient(vertx, options, guard);
  }

  /** Takes a call that has just arrived, whoever is to answer it. */
  public void handle(HttpServerRequest arrived) {
    LeaderMethod call = LeaderMethod.at(arrived.path());
    if (call == null || options.leadership().isSelf()) {
      local.handle(arrived);
      return;
    }
    if (call.stalenessField() == 0) {
      relay(new PauseSafeRequest(arrived), call);
      return;
    }
    var peeked = new PeekedRequest(arrived, guard);
    try {
      peeked.peek(first -> read(peeked, first, call));
    } catch (ApiException e) {
      RawStatus.end(arrived, e);
    }
  }

  private void read(PeekedRequest peeked, Buffer first, LeaderMethod call) {
    long millis = StalenessParser.millis(first, call.stalenessField());
    if (millis > 0 && options.stale().within(Duration.ofMillis(millis))) {
      local.handle(peeked);
      peeked.resume();
    } else {
      relay(peeked, call);
    }
  }

  private void relay(HttpServerRequest request, LeaderMethod call) {
    try {
      Principal principal = admission.admit(request.headers(), call.right());
      if (waiting >= WAITING_MAX && !client.isLeaderAlive()) {
        throw new ApiException(
            Reason.UNAVAILABLE,
            "no leader is known and "
                + WAITING_MAX
                + " calls are already waiting for one; nothing was stored, try again in a second");
      }
      LeaderProxyClient.Window window =
          client.enter(request, ProxyHeaders.caller(request, principal));
      new ProxiedCall(this, request, call, principal, window).start();
    } catch (RuntimeException e) {
      if (e instanceof ApiException refused && refused.isDenial()) {
        admission.refused(request, refused);
      }
      RawStatus.end(request, e);
    }
  }

  /**
   * Watches over a client that leaves its answer unread.
   *
   * @param cut told how long it has not read, milliseconds
   */
  StallWatch watch(HttpServerResponse response, LongConsumer cut) {
    return new StallWatch(vertx, guard::stalledMillis, response::bytesWritten, cut);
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

  long patienceMillis() {
    return patienceMillis;
  }

  void waits() {
    waiting++;
  }

  void waited() {
    waiting--;
  }

  public Future<Void> close() {
    return client.close();
  }
}
