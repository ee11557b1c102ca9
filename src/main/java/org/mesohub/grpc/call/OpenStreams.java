package org.mesohub.grpc.call;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the open response streams of an HTTP/2 connection. A client with a flow-control window of
 * zero can keep them from ever ending, so they count for as long as they are open and are reset
 * some time after their response was complete. Confined to the connection's event loop, except for
 * {@link #isEmpty}.
 */
final class OpenStreams extends Http2ConnectionAdapter {
  private final Http2ConnectionHandler handler;
  private final ChannelHandlerContext context;
  private final Http2Connection.PropertyKey key;
  private final AtomicInteger count = new AtomicInteger();

  /** A stream's close actions, and the time when its response ended. */
  private static final class StreamState {
    private final List<Runnable> actions = new ArrayList<>();
    private boolean responseEnded;
    private long endedNanos;

    StreamState(HttpServerRequest request) {
      if (request.response().ended()) {
        noteEnd();
      } else {
        // In Vert.x 5.2.3, ended() stays false after an end with trailers.
        request.response().endHandler(ended -> noteEnd());
      }
    }

    private void noteEnd() {
      responseEnded = true;
      endedNanos = System.nanoTime();
    }

    boolean isStalled(long nowNanos, long allowedMillis) {
      return responseEnded && nowNanos - endedNanos > allowedMillis * 1_000_000;
    }
  }

  /** Starts tracking a connection's streams; returns null for HTTP/1. */
  static @Nullable OpenStreams of(ChannelHandlerContext context) {
    Http2ConnectionHandler http2 = context.pipeline().get(Http2ConnectionHandler.class);
    return http2 == null ? null : new OpenStreams(http2, context);
  }

  private OpenStreams(Http2ConnectionHandler handler, ChannelHandlerContext context) {
    this.handler = handler;
    this.context = context;
    this.key = handler.connection().newKey();
    handler.connection().addListener(this);
  }

  boolean isEmpty() {
    return count.get() == 0;
  }

  /** Runs an action when a request's stream closes, or immediately if it is closed. */
  void whenClosed(HttpServerRequest request, Runnable action) {
    Http2Stream stream = handler.connection().stream(Math.toIntExact(request.streamId()));
    if (stream == null || stream.state() == Http2Stream.State.CLOSED) {
      action.run();
      return;
    }
    StreamState state = stream.getProperty(key);
    if (state == null) {
      state = new StreamState(request);
      stream.setProperty(key, state);
      count.incrementAndGet();
    }
    state.actions.add(action);
  }

  @Override
  public void onStreamClosed(Http2Stream stream) {
    StreamState state = stream.removeProperty(key);
    if (state != null) {
      count.decrementAndGet();
      state.actions.forEach(Runnable::run);
    }
  }

  /**
   * Resets the streams that are still open longer than the allowed time after their response ended.
   */
  @SuppressWarnings("FutureReturnValueIgnored")
  void resetStalled(long allowedMillis) {
    long now = System.nanoTime();
    List<Http2Stream> stalled = new ArrayList<>();
    try {
      handler
          .connection()
          .forEachActiveStream(stream -> {
            StreamState state = stream.getProperty(key);
            if (state != null && state.isStalled(now, allowedMillis)) {
              stalled.add(stream);
            }
            return true;
          });
    } catch (Http2Exception e) {
      throw new IllegalStateException("cannot iterate over the HTTP/2 streams", e);
    }
    for (Http2Stream stream : stalled) {
      handler.resetStream(context, stream.id(), Http2Error.CANCEL.code(), context.newPromise());
    }
    context.flush();
  }
}
