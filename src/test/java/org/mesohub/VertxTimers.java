package org.mesohub;

import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.VertxWrapper;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * A view of a Vert.x whose timers a test can fire early. Give the subject a timeout that never
 * expires by itself, wait until it is in the state of interest, then {@link #fire}. {@code
 * System.nanoTime} and {@code Future.timeout} are not affected. Thread-safe.
 */
public final class VertxTimers extends VertxWrapper {
  private record Pending(long delayMillis, Context context, Runnable action) {}

  private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
  private final int speed;
  private volatile boolean periodicPaused;

  public VertxTimers(Vertx vertx) {
    this(vertx, 1);
  }

  /**
   * @param speed divides the delay of every timer that is not periodic
   */
  public VertxTimers(Vertx vertx, int speed) {
    super((VertxInternal) vertx);
    this.speed = speed;
  }

  /** A verticle that runs another one with this view as its Vert.x. */
  public VerticleBase hosting(VerticleBase verticle) {
    return new VerticleBase() {
      @Override
      public Future<?> start() throws Exception {
        verticle.init(VertxTimers.this, context);
        return verticle.start();
      }

      @Override
      public Future<?> stop() throws Exception {
        return verticle.stop();
      }
    };
  }

  @Override
  public synchronized long setTimer(long delay, Handler<Long> handler) {
    Handler<Long> once =
        id -> {
          if (cancel(id)) {
            handler.handle(id);
          }
        };
    return note(super.setTimer(Math.max(1, delay / speed), once), delay, once);
  }

  @Override
  public synchronized long setPeriodic(long initialDelay, long delay, Handler<Long> handler) {
    Handler<Long> unlessPaused =
        id -> {
          if (!periodicPaused) {
            handler.handle(id);
          }
        };
    return note(super.setPeriodic(initialDelay, delay, unlessPaused), delay, handler);
  }

  /** While paused, periodic timers run only by {@link #fire}. */
  public void pausePeriodic(boolean paused) {
    periodicPaused = paused;
  }

  @Override
  public boolean cancelTimer(long id) {
    return cancel(id);
  }

  private synchronized boolean cancel(long id) {
    super.cancelTimer(id);
    return pending.remove(id) != null;
  }

  private long note(long id, long delay, Handler<Long> handler) {
    Runnable action =
        () -> {
          if (pending.containsKey(id)) {
            handler.handle(id);
          }
        };
    pending.put(id, new Pending(delay, getOrCreateContext(), action));
    return id;
  }

  /**
   * Runs, once, every timer that was set with at most this delay, and waits until they have run.
   */
  public void fire(Duration delayMax) throws Exception {
    drainEventLoops();
    List<Pending> due =
        pending.values().stream()
            .filter(timer -> timer.delayMillis <= delayMax.toMillis())
            .sorted(Comparator.comparingLong(Pending::delayMillis))
            .toList();
    due.forEach(timer -> timer.context.runOnContext(turn -> timer.action.run()));
    drainEventLoops();
  }

  /** Waits until each event loop has run its current tasks, and those that they queue on it. */
  public void drainEventLoops() throws Exception {
    for (int pass = 0; pass < 2; pass++) {
      for (EventExecutor loop : nettyEventLoopGroup()) {
        loop.submit(() -> {}).get(60, TimeUnit.SECONDS);
      }
    }
  }
}
