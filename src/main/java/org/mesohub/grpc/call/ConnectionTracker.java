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
import org.mesohub.admission.Shares;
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
  private final Map<HttpConnection, Watch> open = new ConcurrentHashMap<>();
  private final Shares places;
  private final AtomicInteger refused = new AtomicInteger();

  /** What is known of one connection. */
  private static final class Watch {
    /** Null when it is not known, as in tests. */
    private final @Nullable ChannelHandlerContext context;

    /** Null with HTTP/1. */
    private final @Nullable OpenStreams streams;

    /** What is due at the end of the answer with HTTP/1, by which there is one at a time. */
    private final Queue<Runnable> due = new ConcurrentLinkedQueue<>();

    private volatile long quietSinceNanos = System.nanoTime();
    private volatile boolean waiting = true;
    private volatile boolean first = true;

    Watch(HttpConnection connection) {
      this.context =
          connection instanceof HttpServerConnection known ? known.channelHandlerContext() : null;
      this.streams = context == null ? null : OpenStreams.of(context);
    }

    void answered() {
      for (Runnable next = due.poll(); next != null; next = due.poll()) {
        next.run();
      }
    }

    /** Whether the client has not taken yet what was written. */
    boolean isUnread() {
      Channel channel = context == null ? null : context.channel();
      return channel != null
          && channel.bytesBeforeUnwritable() < channel.config().getWriteBufferHighWaterMark();
    }
  }

  public ConnectionTracker(PortLimits limits) {
    this.limits = limits;
    this.places = new Shares(limits.connectionsMax());
  }

  public long size() {
    return places.taken();
  }

  /** A connection that has told its protocol. */
  public void opened(HttpConnection connection) {
    SocketAddress from = connection.remoteAddress();
    String host = from == null ? "" : String.valueOf(from.hostAddress());
    if (!places.tryTake(host, 1)) {
      refused.incrementAndGet();
      connection.close();
      return;
    }
    var watch = new Watch(connection);
    open.put(connection, watch);
    connection.closeHandler(
        closed -> {
          if (open.remove(connection) != null) {
            places.give(host, 1);
            watch.answered();
          }
        });
    if (watch.context != null) {
      ChannelPipeline pipeline = watch.context.pipeline();
      allowIdle(pipeline);
      // Calls that waited for the same moment are answered by one write to the socket.
      pipeline.addFirst(new FlushBatcher());
    }
  }

  /** Replaces the short time-out of connections that are nobody yet. */
  private void allowIdle(ChannelPipeline pipeline) {
    if (pipeline.get(IDLE_HANDLER) != null) {
      pipeline.replace(
          IDLE_HANDLER,
          IDLE_HANDLER,
          new IdleStateHandler(0, 0, limits.idleMillis(), TimeUnit.MILLISECONDS));
    }
  }

  /** A request whose headers are whole, and whose body is wanted at once. */
  public void requested(HttpServerRequest request) {
    answerExpectation(request);
    arrived(request);
  }

  /** A request whose headers are whole; its handler calls {@link #answerExpectation}. */
  public void arrived(HttpServerRequest request) {
    Watch watch = open.get(request.connection());
    if (request.version() == HttpVersion.HTTP_1_0 && watch != null && watch.context != null) {
      TruncationGuard.install(watch.context);
    }
    if (watch == null || (!watch.waiting && request.version() == HttpVersion.HTTP_2)) {
      return;
    }
    watch.first = false;
    watch.waiting = false;
    if (request.version() != HttpVersion.HTTP_2) {
      request
          .response()
          .endHandler(
              ended -> {
                watch.quietSinceNanos = System.nanoTime();
                watch.waiting = true;
                watch.answered();
              });
    }
  }

  /**
   * Sends {@code 100 Continue} if the client awaits it. The header is removed, so that a leader to
   * which the request is relayed does not answer it again.
   */
  public static void answerExpectation(HttpServerRequest request) {
    if (request.version() != HttpVersion.HTTP_1_0
        && "100-continue".equalsIgnoreCase(request.getHeader("expect"))) {
      request.headers().remove("expect");
      request.response().writeContinue();
    }
  }

  /**
   * Does something when a request is over: with HTTP/2 the client has taken the answer then, or
   * given it up. On the request's event loop.
   */
  public void whenOver(HttpServerRequest request, Runnable action) {
    Watch watch = open.get(request.connection());
    if (watch != null && watch.streams != null) {
      watch.streams.whenClosed(request, action);
    } else if (watch == null || request.response().ended()) {
      action.run();
    } else {
      watch.due.add(action);
    }
  }

  /** Closes what took too long, and tells of connections that were refused. */
  public void sweep() {
    int turnedAway = refused.getAndSet(0);
    if (turnedAway > 0) {
      LOG.warn(
          "{} connections refused: {} are open; the limit is {}, lower for a single host",
          turnedAway,
          size(),
          limits.connectionsMax());
    }
    long now = System.nanoTime();
    open.forEach((connection, watch) -> look(connection, watch, now));
  }

  private void look(HttpConnection connection, Watch watch, long nowNanos) {
    long quietMillis = (nowNanos - watch.quietSinceNanos) / 1_000_000;
    long allowed = watch.first ? limits.firstRequestMillis() : limits.nextRequestMillis();
    if (watch.waiting
        && quietMillis > (watch.isUnread() ? Math.max(allowed, limits.stalledMillis()) : allowed)) {
      LOG.debug("connection closed: no request in {} ms", quietMillis);
      connection.close();
      StallWatch.letGo(connection);
    }
    OpenStreams streams = watch.streams;
    if (streams != null && watch.context != null && !streams.isEmpty()) {
      watch.context.executor().execute(() -> streams.cut(limits.stalledMillis()));
    }
  }
}
