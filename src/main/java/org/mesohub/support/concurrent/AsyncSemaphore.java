package org.mesohub.support.concurrent;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * A weighted FIFO semaphore that calls back instead of blocking. Thread-safe. A callback runs
 * outside the lock, on the thread that acquires or releases.
 */
public final class AsyncSemaphore {
  /** A request for permits, waiting or granted. */
  public final class Permit {
    private final long weight;
    private final Consumer<Permit> granted;

    private Permit(long weight, Consumer<Permit> granted) {
      this.weight = weight;
      this.granted = granted;
    }

    /** Leaves the queue; false if the request was granted already. */
    public boolean withdraw() {
      synchronized (AsyncSemaphore.this) {
        return waiting.remove(this);
      }
    }

    /** Returns granted permits; call once. */
    public void release() {
      synchronized (AsyncSemaphore.this) {
        free += weight;
      }
      grant();
    }
  }

  private final ArrayDeque<Permit> waiting = new ArrayDeque<>();
  private final long permits;
  private long free;

  public AsyncSemaphore(long permits) {
    this.permits = permits;
    this.free = permits;
  }

  /** Runs {@code granted} once the permits are free, at once if they are. */
  public Permit acquire(long weight, Consumer<Permit> granted) {
    var permit = new Permit(weight, granted);
    enter(permit, Integer.MAX_VALUE);
    return permit;
  }

  /** Completes on the caller's Vert.x context, if it has one. */
  public Future<Permit> acquire(long weight) {
    Promise<Permit> granted = Promise.promise();
    Context caller = Vertx.currentContext();
    var permit =
        new Permit(
            weight,
            caller == null
                ? granted::complete
                : later -> caller.runOnContext(ignored -> granted.complete(later)));
    synchronized (this) {
      if (takeNow(weight)) {
        return Future.succeededFuture(permit);
      }
      waiting.add(permit);
    }
    grant();
    return granted.future();
  }

  /** With a bounded queue: false, and no callback, if {@code waitingMax} requests wait already. */
  public boolean tryAcquire(long weight, int waitingMax, Consumer<Permit> granted) {
    return enter(new Permit(weight, granted), waitingMax);
  }

  public synchronized long free() {
    return free;
  }

  /** The permits that are granted and not released. */
  public synchronized long taken() {
    return permits - free;
  }

  private boolean enter(Permit permit, int waitingMax) {
    boolean taken;
    synchronized (this) {
      taken = takeNow(permit.weight);
      if (!taken) {
        if (waiting.size() >= waitingMax) {
          return false;
        }
        waiting.add(permit);
      }
    }
    if (taken) {
      permit.granted.accept(permit);
    } else {
      grant();
    }
    return true;
  }

  private boolean takeNow(long weight) {
    if (!waiting.isEmpty() || weight > free) {
      return false;
    }
    free -= weight;
    return true;
  }

  private void grant() {
    while (true) {
      Permit next;
      synchronized (this) {
        next = waiting.peek();
        if (next == null || next.weight > free) {
          return;
        }
        waiting.remove();
        free -= next.weight;
      }
      next.granted.accept(next);
    }
  }
}
