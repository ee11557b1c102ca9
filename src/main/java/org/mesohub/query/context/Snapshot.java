package org.mesohub.query.context;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.support.concurrent.Futures;

/**
 * The one state of a node that the reads of a request see. The first read pins it, so that a
 * request without reads needs no leader. It stays pinned while anything holds it. Without a holder,
 * each read sees the latest state. Thread-safe.
 */
final class Snapshot {
  private final NodeApi live;

  // Guarded by this.
  private int holders;
  private @Nullable Pin pin;

  private static final class Pin {
    final CompletableFuture<Void> done = new CompletableFuture<>();
    final Promise<NodeApi> node = Promise.promise();

    /** The reads that are starting, and one for all holders. */
    final AtomicInteger uses = new AtomicInteger(1);

    void release() {
      if (uses.decrementAndGet() == 0) {
        done.complete(null);
      }
    }
  }

  Snapshot(NodeApi live) {
    this.live = live;
  }

  /** Returns the action that ends this hold; idempotent. */
  synchronized Runnable hold() {
    holders++;
    var ended = new AtomicBoolean();
    return () -> {
      if (!ended.getAndSet(true)) {
        release();
      }
    };
  }

  private synchronized void release() {
    if (--holders == 0 && pin != null) {
      pin.release();
      pin = null;
    }
  }

  /** The pinned view, or else the live one; for calls that read no rows. */
  synchronized NodeApi current() {
    return pin != null && pin.node.future().succeeded() ? pin.node.future().result() : live;
  }

  NodeApi live() {
    return live;
  }

  /** Starts a read, which must have a pin of its own by the time that its future completes. */
  <T> Future<T> read(Function<NodeApi, Future<T>> start) {
    Pin used;
    boolean isFirst;
    synchronized (this) {
      isFirst = holders > 0 && (pin == null || pin.node.future().failed());
      if (isFirst) {
        pin = new Pin();
      }
      used = pin;
      if (used != null) {
        used.uses.incrementAndGet();
      }
    }
    if (used == null) {
      return Futures.attempt(() -> start.apply(live));
    }
    if (isFirst) {
      Futures.attempt(() -> live.snapshot(used.done)).onComplete(used.node);
    }
    return onCallersContext(used.node.future()).compose(start).andThen(started -> used.release());
  }

  /** A shared future completes on the context of the first read. */
  private static <T> Future<T> onCallersContext(Future<T> shared) {
    Context context = Vertx.currentContext();
    return shared.isComplete() || context == null
        ? shared
        : Future.fromCompletionStage(shared.toCompletionStage(), context);
  }
}
