package org.mesohub.federation.tunnel;

import com.google.protobuf.ByteString;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi;
import org.mesohub.api.LinkEnd;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.routing.Traffic;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.FederationSettings.Peer;
import org.mesohub.federation.LinkRoute;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.grpc.PartnerPort;
import org.mesohub.grpc.TunnelSocket;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.LinkHello;
import org.mesohub.proto.v1.LinkMessage;
import org.mesohub.support.concurrent.Backoff;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The dialling end of a reverse tunnel, for networks that block inbound connections. It holds
 * connections to one endpoint or member of a peer open, one more than are in use; through each the
 * peer reaches this node's public port, or an inviter its partner listener. Pings detect a dead
 * path, such as an expired NAT mapping, within seconds. Confined to one context.
 */
public final class TunnelClient {
  private static final Logger LOG = LoggerFactory.getLogger(TunnelClient.class);

  private static final long PING_MS = 1_000;

  /** The interval of pings while the tunnels carry only the heartbeats of a quiet link. */
  private static final long QUIET_PING_NANOS = 120_000_000_000L;

  /**
   * The connection is closed if a ping gets no response within this time. After recent writes,
   * behind which the ping may queue, {@link #PONG_BUSY_MS} applies instead.
   */
  private static final long PONG_MS = 2_500;

  private static final long PONG_BUSY_MS = 10_000;

  /** Timeout of connecting, and of the tunnel handshake; a retry follows. */
  private static final long DIAL_MS = 5_000;

  /** A spare tunnel that stayed open for this long resets the backoff. */
  private static final long STABLE_NANOS = 10_000_000_000L;

  /** Maximum number of open tunnels, regardless of the peer's behaviour. */
  private static final int TUNNELS_MAX = 16;

  private static final int PING_BYTES = 8;
  private static final int CONNECT_MS = 2_000;

  private final Vertx vertx;
  private final Context context;
  private final String cluster;
  private final String node;
  private final Peer peer;
  private final @Nullable String member;
  private final PeerClient client;
  private final NetClient sockets;
  private final Endpoint localEndpoint;
  private final Set<Tunnel> tunnels = new HashSet<>();
  private @Nullable HttpConnection connection;
  private long epoch;
  private final Backoff backoffMs = new Backoff(200, 5_000);
  private long retryTimer = -1;
  private boolean backingOff;
  private boolean dialling;
  private long sentNanos = System.nanoTime() - 1_000_000 * PONG_BUSY_MS;
  private final Traffic traffic = new Traffic(System.nanoTime());
  private long pingedNanos = System.nanoTime();
  private long pingTimer = -1;
  private String lastError = "";
  private boolean closed;
  private volatile int count;

  /**
   * @param name unique for the peer: two endpoints may be one node, where tunnels with the same
   *     name would supersede each other
   * @param member id of the inviter's member at which the tunnels end, through any endpoint; null
   *     for the node that accepts them
   */
  public TunnelClient(
      Vertx vertx, FederationSettings settings, String name, Peer peer, @Nullable String member) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.cluster = settings.cluster();
    this.node = settings.node() + "/" + name;
    this.peer = peer;
    this.member = member;
    this.localEndpoint = settings.own();
    this.client = new PeerClient(vertx, peer, settings.identity());
    this.sockets = vertx.createNetClient(new NetClientOptions().setConnectTimeout(CONNECT_MS));
  }

  /** One tunnelled connection. It is the spare until the peer first sends data through it. */
  private final class Tunnel implements LinkEnd {
    private final GrpcClientRequest<LinkMessage, LinkMessage> request;
    private @Nullable TunnelSocket socket;
    private boolean established;

    /** Whether the peer has sent data through this tunnel, which is then no longer the spare. */
    private boolean used;

    private boolean ended;
    private final long openedNanos = System.nanoTime();

    Tunnel(GrpcClientRequest<LinkMessage, LinkMessage> request) {
      this.request = request;
    }

    void open() {
      vertx.setTimer(
          DIAL_MS,
          timeoutId -> {
            if (!established) {
              ended(
                  new PeerFailure(
                      State.TIMEOUT, "it has not responded on the tunnel for " + DIAL_MS + " ms"));
            }
          });
      request.response().onSuccess(this::listen).onFailure(e -> ended(PeerClient.failure(e)));
      request.write(
          LinkMessage.newBuilder()
              .setHello(
                  LinkHello.newBuilder()
                      .setCluster(cluster)
                      .setNode(node)
                      .setEpoch(epoch)
                      .setProtocolMin(FederationApi.PROTOCOL_MIN)
                      .setProtocolMax(FederationApi.PROTOCOL))
              .build());
    }

    private void listen(GrpcClientResponse<LinkMessage, LinkMessage> response) {
      response.handler(message -> onMessage(response, message));
      response.exceptionHandler(e -> ended(PeerClient.failure(e)));
      response.errorHandler(
          error -> ended(new PeerFailure(State.UNREACHABLE, "it reset the tunnel: " + error)));
      response.endHandler(end -> ended(PeerClient.failure(response)));
    }

    private void onMessage(
        GrpcClientResponse<LinkMessage, LinkMessage> response, LinkMessage message) {
      if (!established) {
        onHello(message.getHello());
        return;
      }
      traffic.onMessage(System.nanoTime());
      response.pause();
      writeToSocket(message.getData())
          .onComplete(written -> {
            if (written.succeeded()) {
              response.resume();
            } else {
              ended(null);
            }
          });
    }

    private void onHello(LinkHello hello) {
      if (!hello.getCluster().equals(peer.cluster())) {
        ended(
            new PeerFailure(
                State.REFUSED,
                "%s belongs to cluster %s: correct the name or the address under peers"
                    .formatted(client.endpoint(), hello.getCluster())));
        return;
      }
      established = true;
      count = tunnels.size();
      if (!lastError.isEmpty() || tunnels.size() == 1) {
        lastError = "";
        LOG.info("reverse tunnel to peer {} is open at {}", peer.cluster(), client.endpoint());
      }
    }

    /** Writes to the local port. The first write connects to it and opens a new spare tunnel. */
    private Future<Void> writeToSocket(ByteString data) {
      Buffer bytes = Buffer.buffer(data.toByteArray());
      TunnelSocket existing = socket;
      if (existing != null) {
        return onContext(existing.write(bytes));
      }
      used = true;
      backoffMs.reset();
      ensureSpare();
      return connectLocally()
          .compose(connected -> {
            if (ended) {
              connected.close();
              return Future.failedFuture("the tunnel is closed");
            }
            TunnelSocket joined = TunnelSocket.join(context, connected, this);
            socket = joined;
            return onContext(joined.write(bytes));
          });
    }

    private Future<NetSocket> connectLocally() {
      LinkRoute link = peer.link();
      return link == null
          ? sockets.connect(localEndpoint.port(), localEndpoint.host())
          : onContext(link.listener().get())
              .compose(port -> sockets.connect(port, PartnerPort.HOST));
    }

    /** Returns a future that completes on this client's context. */
    private <T> Future<T> onContext(Future<T> future) {
      return Future.fromCompletionStage(future.toCompletionStage(), context);
    }

    @Override
    public Future<Void> write(Buffer bytes) {
      Promise<Void> writable = Promise.promise();
      context.runOnContext(v -> {
        if (ended) {
          writable.fail("the tunnel is closed");
          return;
        }
        sentNanos = System.nanoTime();
        traffic.onMessage(sentNanos);
        TunnelSocket.send(request, bytes).onComplete(writable);
      });
      return writable.future();
    }

    @Override
    public void end() {
      context.runOnContext(v -> ended(null));
    }

    private void ended(@Nullable PeerFailure failure) {
      if (ended) {
        return;
      }
      ended = true;
      tunnels.remove(this);
      count = tunnels.size();
      TunnelSocket joined = socket;
      if (joined != null) {
        joined.end();
      }
      if (used && failure == null && !closed) {
        request.end(); // unlike cancelling, this delivers the pending writes
      } else {
        request.cancel();
      }
      if (used) {
        ensureSpare();
      } else {
        if (System.nanoTime() - openedNanos > STABLE_NANOS) {
          backoffMs.reset();
        }
        if (member != null && !established && tunnels.isEmpty() && !closed) {
          // The member that proxies may be cut off from the others.
          client.failOver(client.endpoint());
          client.reconnect(0);
        }
        scheduleRetry(
            failure == null ? new PeerFailure(State.UNREACHABLE, "it closed the tunnel") : failure);
      }
    }
  }

  public void start() {
    if (member != null && peer.link() != null) {
      // At its own address, the tunnels depend on no other member.
      String url = peer.link().link().getMembersOrThrow(member);
      peer.endpoints().stream().filter(at -> url.endsWith("//" + at)).forEach(client::prefer);
    }
    ensureSpare();
  }

  public int tunnelCount() {
    return count;
  }

  /** Opens a spare tunnel unless one exists, an attempt is pending, or the limit is reached. */
  private void ensureSpare() {
    if (closed
        || backingOff
        || dialling
        || tunnels.size() >= TUNNELS_MAX
        || tunnels.stream().anyMatch(tunnel -> !tunnel.used)) {
      return;
    }
    dialling = true;
    long timeoutId = vertx.setTimer(DIAL_MS, timer -> client.reconnect(0));
    client
        .<LinkMessage, LinkMessage>open(FederationServiceGrpcClient.Link)
        .onComplete(opened -> {
          vertx.cancelTimer(timeoutId);
          dialling = false;
          if (opened.succeeded()) {
            opened(opened.result());
          } else {
            scheduleRetry(opened.cause());
          }
        });
  }

  private void opened(GrpcClientRequest<LinkMessage, LinkMessage> request) {
    if (closed) {
      request.cancel();
      return;
    }
    if (request.connection() != connection) {
      connection = request.connection();
      // The epoch need only increase, also across restarts, so the local clock suffices.
      epoch = Math.max(epoch + 1, System.currentTimeMillis());
      ping(request.connection());
    }
    if (member != null) {
      request
          .headers()
          .set(LinkEnd.MEMBER_HEADER, URLEncoder.encode(member, StandardCharsets.UTF_8));
      // A member that is stopping would wait for the tunnels that it proxies.
      request.connection().goAwayHandler(frame -> request.connection().close());
    }
    var tunnel = new Tunnel(request);
    tunnels.add(tunnel);
    tunnel.open();
  }

  private void ping(HttpConnection target) {
    vertx.cancelTimer(pingTimer);
    pingTimer =
        vertx.setTimer(
            PING_MS,
            next -> {
              if (target != connection || closed) {
                return;
              }
              long now = System.nanoTime();
              if (!needsPing(now)) {
                ping(target);
                return;
              }
              pingedNanos = now;
              boolean busy = now - sentNanos < 1_000_000 * PONG_BUSY_MS;
              long timeoutId =
                  vertx.setTimer(busy ? PONG_BUSY_MS : PONG_MS, timer -> target.close());
              target
                  .ping(Buffer.buffer(new byte[PING_BYTES]))
                  .onComplete(pong -> {
                    vertx.cancelTimer(timeoutId);
                    if (pong.succeeded()) {
                      ping(target);
                    }
                  });
            });
  }

  /** Without a tunnel in use, no heartbeats keep the path open. */
  private boolean needsPing(long nowNanos) {
    return traffic.isBusy(nowNanos)
        || tunnels.stream().noneMatch(tunnel -> tunnel.used)
        || nowNanos - pingedNanos >= QUIET_PING_NANOS;
  }

  private void scheduleRetry(Throwable failure) {
    if (closed) {
      return;
    }
    String text = String.valueOf(failure.getMessage());
    if (!text.equals(lastError)) {
      LOG.warn("no tunnel to peer {}: {}; trying again", peer.cluster(), text);
    }
    lastError = text;
    long pause = backoffMs.nextWithJitter();
    vertx.cancelTimer(retryTimer);
    backingOff = true;
    retryTimer =
        vertx.setTimer(
            pause,
            timer -> {
              backingOff = false;
              ensureSpare();
            });
  }

  public void close() {
    closed = true;
    vertx.cancelTimer(retryTimer);
    vertx.cancelTimer(pingTimer);
    Set.copyOf(tunnels).forEach(tunnel -> tunnel.ended(null));
    sockets.close();
    client.close();
  }
}
