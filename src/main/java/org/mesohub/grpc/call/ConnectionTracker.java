package org.mesohub.grpc.call;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.timeout.IdleStateHandler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.impl.HttpServerConnection;
import io.vertx.core.net.SocketAddress;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.admission.Shares;
import org.mesohub.grpc.PortLimits;
import org.mesohub.http.StallWatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the connections of the public port: enforces a fair-share quota per host and closes those
 * that send no request in time. Thread-safe.
 *
 * <p>A connection counts once its protocol is known: HTTP/2 by its first bytes, HTTP/1 by a
 * complete request. Until then the server's own idle timeout, which sees no bytes below a request,
 * closes it after {@code PortLimits.firstRequestMillis}, even if bytes trickle in.
 */
public final class ConnectionTracker {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionTracker.class);

  /** Name that Vert.x gives its idle handler. */
  private static final String IDLE_HANDLER = "idle";

  private final PortLimits limits;
  private final Map<HttpConnection, ConnectionState> open = new ConcurrentHashMap<>();
  private final Shares slots;
  private final AtomicInteger refused = new AtomicInteger();

  private static final class ConnectionState {
    /** The Netty context; null if unavailable, as in tests. */
    private final @Nullable ChannelHandlerContext context;

    /** The HTTP/2 streams; null for HTTP/1. */
    private final @Nullable OpenStreams streams;

    /** The actions to run when the current HTTP/1 response ends. */
    private final Queue<Runnable> onResponseEnd = new ConcurrentLinkedQueue<>();

    private volatile long idleSinceNanos = System.nanoTime();
    private volatile boolean waiting = true;
    private volatile boolean first = true;

    ConnectionState(HttpConnection connection) {
      this.context =
          connection instanceof HttpServerConnection known ? known.channelHandlerContext() : null;
      this.streams = context == null ? null : OpenStreams.of(context);
    }

    void responseEnded() {
      for (Runnable next = onResponseEnd.poll(); next != null; next = onResponseEnd.poll()) {
        next.run();
      }
    }

    /** Whether written bytes are still queued for the client. */
    boolean hasUnsentBytes() {
      Channel channel = context == null ? null : context.channel();
      return channel != null
          && channel.bytesBeforeUnwritable() < channel.config().getWriteBufferHighWaterMark();
    }
  }

  public ConnectionTracker(PortLimits limits) {
    this.limits = limits;
    this.slots = new Shares(limits.connectionsMax());
  }

  public boolean isOpen(HttpConnection connection) {
    return open.containsKey(connection);
  }

  public long size() {
    return slots.taken();
  }

  /** Registers a connection whose protocol is known, or closes it if its host is over quota. */
  public void opened(HttpConnection connection) {
    SocketAddress from = connection.remoteAddress();
    String host = from == null ? "" : String.valueOf(from.hostAddress());
    if (!slots.tryTake(host, 1)) {
      refused.incrementAndGet();
      connection.close();
      return;
    }
    var state = new ConnectionState(connection);
    open.put(connection, state);
    connection.closeHandler(closed -> {
      if (open.remove(connection) != null) {
        slots.give(host, 1);
        state.responseEnded();
      }
    });
    if (state.context != null) {
      ChannelPipeline pipeline = state.context.pipeline();
      allowIdle(pipeline);
      // Responses that complete together share one write to the socket.
      pipeline.addFirst(new FlushBatcher());
      pipeline.addFirst(new ClosedStreamFilter());
    }
  }

  /** Replaces the short first-request timeout with the regular idle timeout. */
  private void allowIdle(ChannelPipeline pipeline) {
    if (pipeline.get(IDLE_HANDLER) != null) {
      pipeline.replace(
          IDLE_HANDLER,
          IDLE_HANDLER,
          new IdleStateHandler(0, 0, limits.idleMillis(), TimeUnit.MILLISECONDS));
    }
  }

  /** Registers a request whose headers are complete, and sends {@code 100 Continue} if expected. */
  public void requested(HttpServerRequest request) {
    sendContinue(request);
    arrived(request);
  }

  /** Registers a request whose headers are complete; its handler calls {@link #sendContinue}. */
  public void arrived(HttpServerRequest request) {
    ConnectionState state = open.get(request.connection());
    if (request.version() == HttpVersion.HTTP_1_0 && state != null && state.context != null) {
      TruncationGuard.install(state.context);
    }
    if (state == null || (!state.waiting && request.version() == HttpVersion.HTTP_2)) {
      return;
    }
    state.first = false;
    state.waiting = false;
    if (request.version() != HttpVersion.HTTP_2) {
      request
          .response()
          .endHandler(ended -> {
            state.idleSinceNanos = System.nanoTime();
            state.waiting = true;
            state.responseEnded();
          });
    }
  }

  /**
   * Sends {@code 100 Continue} if the client awaits it. The header is removed, so that a leader to
   * which the request is proxied does not send it again.
   */
  public static void sendContinue(HttpServerRequest request) {
    if (request.version() != HttpVersion.HTTP_1_0
        && "100-continue".equalsIgnoreCase(request.getHeader("expect"))) {
      request.headers().remove("expect");
      request.response().writeContinue();
    }
  }

  /**
   * Runs an action when a request ends; with HTTP/2, once the response is delivered or cancelled.
   * Call it on the request's event loop.
   */
  public void onRequestEnd(HttpServerRequest request, Runnable action) {
    ConnectionState state = open.get(request.connection());
    if (state != null && state.streams != null) {
      state.streams.whenClosed(request, action);
    } else if (state == null || request.response().ended()) {
      action.run();
    } else {
      state.onResponseEnd.add(action);
    }
  }

  /** Closes timed-out connections and streams, and logs the number of refused connections. */
  public void sweep() {
    int rejected = refused.getAndSet(0);
    if (rejected > 0) {
      LOG.warn(
          "{} connections refused: {} are open; the limit is {}, lower for a single host",
          rejected,
          size(),
          limits.connectionsMax());
    }
    long now = System.nanoTime();
    open.forEach((connection, state) -> checkTimeouts(connection, state, now));
  }

  private void checkTimeouts(HttpConnection connection, ConnectionState state, long nowNanos) {
    long idleMillis = (nowNanos - state.idleSinceNanos) / 1_000_000;
    long allowed = state.first ? limits.firstRequestMillis() : limits.nextRequestMillis();
    if (state.waiting
        && idleMillis
            > (state.hasUnsentBytes() ? Math.max(allowed, limits.stalledMillis()) : allowed)) {
      LOG.debug("connection closed: no request in {} ms", idleMillis);
      connection.close();
      StallWatch.letGo(connection);
    }
    OpenStreams streams = state.streams;
    if (streams != null && state.context != null && !streams.isEmpty()) {
      state.context.executor().execute(() -> streams.resetStalled(limits.stalledMillis()));
    }
  }
}
