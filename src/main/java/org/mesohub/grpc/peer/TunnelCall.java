package org.mesohub.grpc.peer;

import com.google.protobuf.UnsafeByteOperations;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.NetSocket;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.LinkEnd;
import org.mesohub.api.routing.Traffic;
import org.mesohub.grpc.LinkKeepalive;
import org.mesohub.grpc.TunnelSocket;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Inbound;
import org.mesohub.proto.v1.LinkHello;
import org.mesohub.proto.v1.LinkMessage;

/**
 * Serves a call that carries one connection, and represents its dialling end as a {@code LinkEnd}.
 */
public final class TunnelCall implements LinkEnd {
  private static final long PING_MS = 5_000;

  /** While a call is not busy, a ping follows only this much silence. */
  private static final long QUIET_PING_NANOS = 300_000_000_000L;

  /** Time without a ping acknowledgement or any message after which the connection is closed. */
  private static final long PONG_MS = 10_000;

  private static final int PING_BYTES = 8;

  private final Call call;
  private final Context context;
  private final Traffic traffic = new Traffic(System.nanoTime());

  /** Runs only for a {@code Connect} call. */
  private final LinkKeepalive keepalive;

  private long lastReceivedNanos = System.nanoTime();
  private long lastPongNanos = lastReceivedNanos;

  private TunnelCall(Call call, Context context) {
    this.call = call;
    this.context = context;
    this.keepalive = new LinkKeepalive(call::write);
  }

  /** Joins a {@code Connect} call to a local socket, on the call's context. */
  public static void relay(Call call, Future<NetSocket> socket) {
    Vertx vertx = call.vertx();
    var own = new TunnelCall(call, vertx.getOrCreateContext());
    own.schedulePing(vertx, System.nanoTime());
    long heartbeat =
        vertx.setPeriodic(LinkKeepalive.INTERVAL.toMillis(), id -> own.keepalive.tick());
    call.cleanup(() -> vertx.cancelTimer(heartbeat));
    Future<TunnelSocket> local =
        socket.map(open -> TunnelSocket.join(own.context, open, own)).onFailure(call::fail);
    call.cleanup(() -> local.onSuccess(TunnelSocket::end));
    Inbound.feed(
        call,
        bytes -> {
          byte[] data =
              own.receive(call.parse(LinkMessage.parser(), bytes)).getData().toByteArray();
          return local.compose(open -> open.write(Buffer.buffer(data)));
        },
        call::end);
  }

  /** Serves a {@code Link} call on its own context. */
  static void serve(Vertx vertx, Call call, FederationApi federation, String nodeId) {
    Context context = vertx.getOrCreateContext();
    var other = new AtomicReference<@Nullable LinkEnd>();
    var own = new TunnelCall(call, context);
    own.schedulePing(vertx, System.nanoTime());
    call.cleanup(() -> {
      LinkEnd open = other.get();
      if (open != null) {
        open.end();
      }
    });
    Inbound.feed(
        call,
        bytes -> {
          LinkMessage message = own.receive(call.parse(LinkMessage.parser(), bytes));
          LinkEnd open = other.get();
          if (open == null) {
            other.set(open(call, message.getHello(), federation, own));
            call.write(
                LinkMessage.newBuilder()
                    .setHello(
                        LinkHello.newBuilder()
                            .setCluster(federation.cluster())
                            .setNode(nodeId)
                            .setProtocolMin(FederationApi.PROTOCOL_MIN)
                            .setProtocolMax(FederationApi.PROTOCOL))
                    .build());
            return Future.succeededFuture();
          }
          return Future.fromCompletionStage(
              open.write(Buffer.buffer(message.getData().toByteArray())).toCompletionStage(),
              context);
        },
        call::end);
  }

  private LinkMessage receive(LinkMessage message) {
    lastReceivedNanos = System.nanoTime();
    traffic.onMessage(lastReceivedNanos);
    keepalive.onReceived();
    return message;
  }

  private static LinkEnd open(Call call, LinkHello hello, FederationApi federation, LinkEnd end) {
    if (hello.getCluster().isEmpty() || hello.getNode().isEmpty()) {
      throw ApiException.invalid(
          "hello: the first message of a tunnel must identify its cluster and node");
    }
    // The digest stream inside the tunnel negotiates the protocol, so that status shows a mismatch.
    return federation.link(
        hello.getCluster(),
        hello.getNode(),
        hello.getEpoch(),
        call.principal().authenticatedName(),
        end);
  }

  @Override
  public Future<Void> write(Buffer bytes) {
    Promise<Void> writable = Promise.promise();
    context.runOnContext(ignored -> {
      if (call.isDone()) {
        writable.fail(ApiException.unavailable("the tunnel is closed"));
        return;
      }
      traffic.onMessage(System.nanoTime());
      keepalive.onSent();
      call.write(
          LinkMessage.newBuilder()
              .setData(UnsafeByteOperations.unsafeWrap(bytes.getBytes()))
              .build());
      if (call.isFull()) {
        call.onDrain(writable::tryComplete);
      } else {
        writable.complete();
      }
    });
    return writable.future();
  }

  @Override
  public void end() {
    context.runOnContext(ignored -> call.end());
  }

  @Override
  public void reset() {
    context.runOnContext(ignored -> call.reset());
  }

  @Override
  public void refuse(ApiException failure) {
    context.runOnContext(ignored -> call.fail(failure));
  }

  /** Pings the connection while the call lasts: the caller may have vanished without closing it. */
  private void schedulePing(Vertx vertx, long sinceNanos) {
    vertx.setTimer(
        PING_MS,
        next -> {
          if (call.isDone()) {
            return;
          }
          long now = System.nanoTime();
          long silentNanos = Math.min(now - lastReceivedNanos, now - lastPongNanos);
          if (!traffic.isBusy(now) && silentNanos < QUIET_PING_NANOS) {
            schedulePing(vertx, now);
            return;
          }
          HttpConnection connection = call.request().connection();
          long timeout =
              vertx.setTimer(
                  PONG_MS,
                  timer -> {
                    if (lastReceivedNanos - sinceNanos > 0) {
                      schedulePing(vertx, System.nanoTime());
                    } else {
                      connection.close();
                    }
                  });
          connection
              .ping(Buffer.buffer(new byte[PING_BYTES]))
              .onSuccess(pong -> {
                lastPongNanos = System.nanoTime();
                if (vertx.cancelTimer(timeout)) {
                  schedulePing(vertx, System.nanoTime());
                }
              });
        });
  }
}
