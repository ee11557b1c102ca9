package org.mesohub.federation.peer;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import java.net.ConnectException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.LinkEnd;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.LinkRoute;
import org.mesohub.grpc.LinkKeepalive;
import org.mesohub.grpc.PartnerPort;
import org.mesohub.grpc.TunnelSocket;
import org.mesohub.proto.v1.LinkMessage;
import org.mesohub.proto.v1.LinkServiceGrpcClient;
import org.mesohub.support.rpc.CheckedClient;
import org.mesohub.support.tls.TlsDiagnosis;

/**
 * A loopback port that leads to the partner listener behind one public port of an inviter. Each
 * local connection gets its own connection and {@code Connect} call, so that replacing it also
 * replaces a dead path. Thread-safe.
 */
final class LinkForwarder {
  private static final int CONNECT_MS = 2_500;
  private static final int WINDOW_BYTES = 1 << 20;

  private final Vertx vertx;
  private final Context context;
  private final Endpoint endpoint;
  private final @Nullable ProxyOptions proxy;
  private final HttpClientAgent http;
  private final Future<NetServer> server;
  private boolean tls;

  /** Why the latest connection has failed; null if it has not. */
  private volatile @Nullable String problem;

  LinkForwarder(Vertx vertx, LinkRoute route, Endpoint endpoint) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.endpoint = endpoint;
    this.proxy = route.proxy();
    this.tls = route.hasTls(endpoint);
    this.http =
        vertx.createHttpClient(
            new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setHttp2ClearTextUpgrade(false)
                .setUseAlpn(true)
                .setConnectTimeout(CONNECT_MS)
                .setInitialSettings(new Http2Settings().setInitialWindowSize(WINDOW_BYTES))
                .setHttp2ConnectionWindowSize(WINDOW_BYTES)
                // The TLS inside the call authenticates the inviter, so any certificate will do
                // here.
                .setTrustAll(true)
                .setVerifyHost(false));
    this.server = vertx.createNetServer().connectHandler(this::forward).listen(0, PartnerPort.HOST);
  }

  /** The loopback address; completes on the caller's context. */
  Future<SocketAddress> address() {
    return Future.fromCompletionStage(server.toCompletionStage(), vertx.getOrCreateContext())
        .map(bound -> SocketAddress.inetSocketAddress(bound.actualPort(), PartnerPort.HOST));
  }

  /** The cause of a failure to connect through this forwarder, and the next step. */
  String explain(Throwable failure) {
    String via =
        proxy == null ? "" : " through the proxy " + proxy.getHost() + ":" + proxy.getPort();
    String cause =
        TlsDiagnosis.isOtherKey(failure)
            ? "it does not have the key that the invitation pins: check the address, or ask for a new invitation"
            : Objects.requireNonNullElse(
                problem, "it does not respond: check the address, and that the node is running");
    return "cannot connect to " + endpoint + via + ": " + cause;
  }

  void close() {
    server.onSuccess(NetServer::close);
    http.close();
  }

  private void forward(NetSocket socket) {
    socket.pause();
    problem = null;
    boolean first = tls;
    connect(first)
        // The port may have gained or lost TLS since the invitation.
        .recover(e ->
            e instanceof ConnectException
                ? Future.failedFuture(e)
                : connect(!first).recover(other -> Future.failedFuture(e)))
        .compose(connection ->
            new CheckedClient(vertx, new GrpcClientOptions(), connection)
                .request(
                    SocketAddress.inetSocketAddress(endpoint.port(), endpoint.host()),
                    LinkServiceGrpcClient.Connect)
                .onFailure(e -> connection.close()))
        .onSuccess(request -> new Link(socket, request).start())
        .onFailure(e -> {
          problem =
              e.getMessage()
                  + "; check the address, any proxy or firewall, and that the node is running";
          socket.close();
        });
  }

  /** Unlike a pooled request, this uses CONNECT at a proxy even without TLS. */
  private Future<HttpClientConnection> connect(boolean secure) {
    return http.connect(
            new HttpConnectOptions()
                .setHost(endpoint.host())
                .setPort(endpoint.port())
                .setSsl(secure)
                .setProxyOptions(proxy))
        .onSuccess(connection -> tls = secure);
  }

  /** One local connection and its call. Confined to the forwarder's context. */
  private final class Link implements LinkEnd {
    private final NetSocket socket;
    private final GrpcClientRequest<LinkMessage, LinkMessage> request;
    private final LinkKeepalive keepalive;
    private long timer;

    private boolean ended;

    Link(NetSocket socket, GrpcClientRequest<LinkMessage, LinkMessage> request) {
      this.socket = socket;
      this.request = request;
      this.keepalive = new LinkKeepalive(request::write);
    }

    void start() {
      timer = vertx.setPeriodic(LinkKeepalive.INTERVAL.toMillis(), id -> beat());
      TunnelSocket local = TunnelSocket.join(context, socket, this);
      request
          .response()
          .onSuccess(response -> listen(response, local))
          .onFailure(e ->
              fail(
                  e.getMessage()
                      + "; check the address, and that a web server there has HTTP/2 and passes /mesohub.v1.LinkService/Connect to a running node (conf/nginx-location.conf)"));
      socket.resume();
    }

    private void listen(GrpcClientResponse<LinkMessage, LinkMessage> response, TunnelSocket local) {
      response.handler(message -> {
        keepalive.onReceived();
        response.pause();
        local
            .write(Buffer.buffer(message.getData().toByteArray()))
            .onComplete(written -> response.resume(), e -> end());
      });
      PeerClient.onEnd(response, this::end, failure -> fail(failure.getMessage()));
    }

    private void beat() {
      keepalive.tick();
      if (keepalive.isDead()) {
        end();
      }
    }

    @Override
    public Future<Void> write(Buffer bytes) {
      keepalive.onSent();
      return ended ? Future.failedFuture("the link is closed") : TunnelSocket.send(request, bytes);
    }

    private void fail(@Nullable String cause) {
      if (!ended) {
        problem = cause;
        end();
      }
    }

    @Override
    public void end() {
      ended = true;
      vertx.cancelTimer(timer);
      socket.close();
      request.connection().close();
    }
  }
}
