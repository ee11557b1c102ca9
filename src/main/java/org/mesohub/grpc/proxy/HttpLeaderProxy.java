package org.mesohub.grpc.proxy;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Set;
import org.mesohub.api.ApiException;
import org.mesohub.api.Refusal;
import org.mesohub.grpc.HttpAccess;
import org.mesohub.grpc.PortGuard;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.Principals;
import org.mesohub.grpc.RelayOptions;
import org.mesohub.grpc.call.PauseSafeRequest;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.http.HttpVerticle;
import org.mesohub.http.PartialPolicy;
import org.mesohub.http.PublicUrl;
import org.mesohub.http.Responses;
import org.mesohub.storage.placement.Member;
import org.mesohub.support.net.WebAddress;

/**
 * Proxies plain HTTP data requests to the leader, whose state is current, while this node does not
 * lead. The caller's token travels with the request and is checked by the leader. Confined to one
 * instance of the public port and its event loop.
 */
public record HttpLeaderProxy(
    Context context,
    RelayOptions options,
    LeaderProxyClient client,
    PortGuard guard,
    Principals principals) {
  /** Request headers that apply only to the client's connection. */
  private static final Set<String> DROPPED_HEADERS =
      Set.of("content-type", "content-length", "proxy-connection");

  private static final Set<String> HOP_BY_HOP =
      Set.of("host", "connection", "keep-alive", "transfer-encoding", "upgrade", "te");

  /** Routes a request to the local routes, the leader or a follower. */
  public void route(HttpServerRequest request, Handler<HttpServerRequest> local) {
    var reads = new ReadRouter(options.leadership(), guard);
    Runnable serve = () -> local.handle(request);
    if (!options.leadership().isSelf() && HttpVerticle.isData(request)) {
      reads.afterBarrier(request, serve, () -> toLeader(request));
    } else if (reads.shares(request)) {
      reads.assign(request, serve, follower -> delegate(request, follower, serve));
    } else {
      serve.run();
    }
  }

  /** Serves the read here if the follower fails, or its settings grant other access. */
  private void delegate(HttpServerRequest request, Member follower, Runnable serve) {
    Principal reader;
    LeaderProxyClient.Window window;
    try {
      reader = new HttpAccess(principals).presumedReader(request);
      ReadRouter.requireDelegable(reader);
      window = client.reserve(request, ProxyHeaders.host(request));
    } catch (ApiException | IllegalArgumentException e) {
      serve.run(); // which reports and audits a refusal
      return;
    }
    request.pause();
    client
        .open(follower, window, request.method(), WebAddress.escapeBytes(request.uri()))
        .compose(out -> send(request, out.putHeader(ProxyHeaders.CREDENTIAL, reader.credential())))
        .onComplete(reply -> {
          int status = reply.succeeded() ? reply.result().statusCode() : 503;
          if (status < 500 && status != 401 && status != 403) {
            respond(request, window, reply.result());
          } else if (!request.response().closed()) {
            serve.run();
            new PauseSafeRequest(request).resume();
          }
        });
  }

  private void toLeader(HttpServerRequest request) {
    LeaderProxyClient.Window window;
    try {
      window = client.reserve(request, ProxyHeaders.host(request));
    } catch (ApiException e) {
      refuse(request, Refusal.of(e));
      return;
    }
    request.pause();
    options
        .leadership()
        .awaitKnown(Duration.ofMillis(LeaderProxy.LEADER_WAIT_MS))
        .onComplete(known -> context.runOnContext(ignored -> open(request, window)));
  }

  private void open(HttpServerRequest request, LeaderProxyClient.Window window) {
    Member leader = options.leadership().leader().orElse(null);
    if (leader == null) {
      refuse(request, options.leadership().unknown() + "; try again in a second");
      return;
    }
    client
        .open(leader, window, request.method(), WebAddress.escapeBytes(request.uri()))
        .onFailure(e -> refuse(request, "the leader cannot be reached; try again in a second"))
        .onSuccess(out ->
            send(request, out)
                .onFailure(
                    e -> refuse(request, "the leader did not respond; try again in a second"))
                .onSuccess(upstream -> respond(request, window, upstream)));
  }

  private Future<HttpClientResponse> send(HttpServerRequest request, HttpClientRequest out) {
    request
        .headers()
        .forEach((name, value) -> {
          String lower = name.toLowerCase(java.util.Locale.ROOT);
          if (!HOP_BY_HOP.contains(lower)
              && !DROPPED_HEADERS.contains(lower)
              && (!lower.startsWith("mesohub-") || lower.equals(PartialPolicy.MAX_COPY_AGE))
              && !name.startsWith(":")) {
            out.putHeader(name, value);
          }
        });
    out.putHeader(ProxyHeaders.PROXIED_BY, options.nodeId());
    out.putHeader(ProxyHeaders.HOST, ProxyHeaders.host(request));
    if (principals.requiresTokens()) {
      out.putHeader(ProxyHeaders.REQUIRE_TOKENS, "true");
    }
    out.putHeader("x-forwarded-proto", PublicUrl.scheme(request));
    out.putHeader("x-forwarded-host", PublicUrl.host(request));
    if (PartialPolicy.readsTrailers(request)) {
      out.putHeader("te", "trailers");
    }
    HttpServerResponse response = request.response();
    response.exceptionHandler(ignored -> LeaderProxyClient.cancel(context, out));
    response.closeHandler(ignored -> LeaderProxyClient.cancel(context, out));
    if (response.closed()) { // closed before the handlers were set
      out.reset();
      return Future.failedFuture("the client has disconnected");
    }
    request.resume();
    return out.send();
  }

  private void respond(
      HttpServerRequest request, LeaderProxyClient.Window window, HttpClientResponse upstream) {
    HttpServerResponse response = request.response().setStatusCode(upstream.statusCode());
    upstream
        .headers()
        .forEach((name, value) -> {
          if (!HOP_BY_HOP.contains(name) && !name.startsWith(":")) {
            response.putHeader(name, value);
          }
        });
    if (request.version() != HttpVersion.HTTP_2 && !upstream.headers().contains("content-length")) {
      response.setChunked(true);
    }
    new ProxiedHttpResponse(
            context.owner(), guard::stalledMillis, request, window.outflow(response), upstream)
        .start();
  }

  /** Responds with 503. */
  public static void refuse(HttpServerRequest request, String text) {
    refuse(request, Refusal.of(ApiException.Reason.UNAVAILABLE, text));
  }

  private static void refuse(HttpServerRequest request, Refusal refusal) {
    HttpServerResponse response = request.response();
    if (!response.headWritten() && !response.closed()) {
      response
          .setStatusCode(refusal.httpStatus())
          .putHeader("content-type", "application/json")
          .putHeader("retry-after", "1");
      Responses.end(request, new JsonObject().put("error", refusal.text()).encode());
    }
  }
}
