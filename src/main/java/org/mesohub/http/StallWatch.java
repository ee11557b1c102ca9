package org.mesohub.http;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.impl.http1.Http1ServerConnection;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * A timeout for a client that stops reading its response. The limit is re-evaluated during a stall,
 * since it drops when other requests wait for a slot. Confined to one context.
 */
public final class StallWatch {
  /** The usual limit in milliseconds; long, since a person may read through a pager. */
  public static final long ALLOWED_MS = 600_000;

  /** The limit while other requests wait for a slot. */
  private static final long SATURATED_MS = 20_000;

  private final Vertx vertx;
  private final LongSupplier allowedMillis;
  private final LongSupplier progress;
  private final LongConsumer onTimeout;
  private long timer = -1;

  /**
   * @param allowedMillis the current limit
   * @param progress a counter that changes while the client reads, however slowly
   * @param onTimeout called on timeout with the length of the stall in milliseconds
   */
  public StallWatch(
      Vertx vertx, LongSupplier allowedMillis, LongSupplier progress, LongConsumer onTimeout) {
    this.vertx = vertx;
    this.allowedMillis = allowedMillis;
    this.progress = progress;
    this.onTimeout = onTimeout;
  }

  /** Returns the limit in milliseconds, which is shorter while the node is saturated. */
  public static long allowedMillis(long usual, boolean crowded) {
    return crowded ? Math.min(usual, SATURATED_MS) : usual;
  }

  /** Starts timing a stall: the send buffer is full. */
  public void begin() {
    end();
    schedule(System.nanoTime(), progress.getAsLong());
  }

  private void schedule(long sinceNanos, long before) {
    timer =
        vertx.setTimer(
            allowedMillis(allowedMillis.getAsLong(), true),
            fired -> {
              long stalled = (System.nanoTime() - sinceNanos) / 1_000_000;
              long now = progress.getAsLong();
              if (now != before) {
                schedule(System.nanoTime(), now);
              } else if (stalled >= allowedMillis.getAsLong()) {
                onTimeout.accept(stalled);
              } else {
                schedule(sinceNanos, before);
              }
            });
  }

  /**
   * Closes an HTTP/1 connection at once, since a reset alone would wait for the stalled client to
   * read what was written. An HTTP/2 connection stays open for its other streams.
   */
  @SuppressWarnings("FutureReturnValueIgnored")
  public static void letGo(HttpConnection connection) {
    if (connection instanceof Http1ServerConnection http1) {
      http1.channelHandlerContext().close();
    }
  }

  /** Stops timing: the client has resumed reading, or has disconnected. */
  public void end() {
    vertx.cancelTimer(timer);
  }
}
