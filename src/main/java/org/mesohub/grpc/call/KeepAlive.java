package org.mesohub.grpc.call;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.impl.ConnectionBase;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * HTTP/2 keepalive: pings connections and closes those that stay silent, so that the next call
 * reconnects. After a partition the kernel may wait a minute before it retransmits on an old
 * connection. Any received byte counts as proof of liveness, because a ping's acknowledgement
 * queues behind the data of all streams. Thread-safe.
 */
public final class KeepAlive {
  private static final Logger LOG = LoggerFactory.getLogger(KeepAlive.class);

  private static final long PING_MS = 250;

  /** Default time without input after a ping before a connection is closed. */
  public static final long TIMEOUT_MS = 3_000;

  private final Vertx vertx;
  private final ToLongFunction<HttpConnection> timeoutMillis;
  private final Set<HttpConnection> watched = ConcurrentHashMap.newKeySet();

  public KeepAlive(Vertx vertx) {
    this(vertx, connection -> TIMEOUT_MS);
  }

  /**
   * @param timeoutMillis how long a connection may be silent; re-evaluated at every check
   */
  public KeepAlive(Vertx vertx, ToLongFunction<HttpConnection> timeoutMillis) {
    this.vertx = vertx;
    this.timeoutMillis = timeoutMillis;
  }

  /** Monitors a connection until it closes; idempotent. */
  public void watch(HttpConnection connection) {
    if (!watched.add(connection)) {
      return;
    }
    var watch = new Watch(connection);
    if (connection instanceof ConnectionBase transport) {
      transport.channelHandlerContext().pipeline().addFirst(watch);
    }
    long timer =
        vertx.setPeriodic(
            PING_MS,
            id -> {
              if (watch.isSilent()) {
                // The close handler never fires for a connection that was already closed.
                vertx.cancelTimer(id);
                watched.remove(connection);
                connection.close();
              }
            });
    connection.exceptionHandler(
        failure -> LOG.debug("connection to {} failed", connection.remoteAddress(), failure));
    connection.closeHandler(closed -> {
      vertx.cancelTimer(timer);
      watched.remove(connection);
    });
  }

  /** Measures a connection's silence. Pauses of this process are not counted in full. */
  private final class Watch extends ChannelInboundHandlerAdapter {
    private final HttpConnection connection;
    private final AtomicBoolean received = new AtomicBoolean();
    private volatile boolean pingPending;
    private long lastCheckNanos = System.nanoTime();
    private long silentNanos;

    Watch(HttpConnection connection) {
      this.connection = connection;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      received.set(true);
      context.fireChannelRead(bytes);
    }

    /**
     * Sends a ping if none is pending, and returns whether the connection has timed out. Call it
     * every {@link #PING_MS}.
     */
    boolean isSilent() {
      long now = System.nanoTime();
      silentNanos += Math.min(now - lastCheckNanos, 2 * PING_MS * 1_000_000);
      lastCheckNanos = now;
      if (received.getAndSet(false)) {
        silentNanos = 0;
      }
      if (!pingPending) {
        pingPending = true;
        silentNanos = 0;
        connection.ping(Buffer.buffer(new byte[Long.BYTES])).onSuccess(pong -> pingPending = false);
        return false;
      }
      long allowedMillis = timeoutMillis.applyAsLong(connection);
      if (silentNanos <= allowedMillis * 1_000_000) {
        return false;
      }
      LOG.info(
          "connection to {} closed: no keepalive response for {} ms",
          connection.remoteAddress(),
          allowedMillis);
      return true;
    }
  }
}
