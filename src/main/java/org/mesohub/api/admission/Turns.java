package org.mesohub.api.admission;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;

/**
 * A concurrency limiter with a fair queue per caller and adaptive LIFO. A request waits a few
 * seconds at most for a slot, so a burst of small reads is served in sequence and only slots that
 * stay occupied cause rejections. Callers are served round-robin, however many requests each has
 * queued, and an eighth of the slots is reserved for callers that hold none. Thread-safe.
 *
 * <p>A caller's queue is FIFO until its oldest request has waited more than half of its time. Then
 * it is LIFO: the node is not keeping up, and the oldest requests would time out before their
 * response.
 */
public final class Turns {
  /** Longest wait of a client for a place, to a second. */
  private static final int WAIT_SECONDS = 10;

  /** The queue is looked through this often while somebody waits. */
  private static final Executor LOOK = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

  /** Readers in the queue per place. */
  private static final int WAITING_PER_PLACE = 64;

  /** So many turns are looked back to tell how long the next takes. */
  private static final int PACE_TURNS = 16;

  /** So many of one caller may always wait. */
  private static final int FEW = 16;

  /** Share of the places for callers that have none. */
  private static final int RESERVE_PART = 8;

  /**
   * Somebody in the queue.
   *
   * @param name of the caller
   * @param weight slots that it takes
   * @param patienceNanos how long it will wait
   * @param wanted whether it still does
   */
  private record Waiter(
      String name,
      int weight,
      long sinceNanos,
      long patienceNanos,
      BooleanSupplier wanted,
      Promise<Void> turn) {}

  private final int places;
  private final String what;
  private final int waitSeconds;
  private final long waitNanos;
  private final int waitingMax;
  private final LongSupplier clockNanos;

  /** Positions in the queue, or one caller could fill it. */
  private final Shares waiting;

  // Guarded by this.
  /** Those who wait, by caller; whose turn comes next is first. */
  private final Map<String, Deque<Waiter>> queues = new LinkedHashMap<>();

  private final Map<String, Integer> running = new HashMap<>();
  private int taken;
  private boolean looking;

  /** Mean time from one turn of somebody who waited to the next. */
  private long paceNanos;

  /** When the last such turn began. */
  private long turnNanos;

  /**
   * @param what takes the places, as in "16 queries are in progress"
   */
  public Turns(int places, String what) {
    this(places, what, WAIT_SECONDS, System::nanoTime);
  }

  /**
   * @param waitSeconds longest wait for a place, to a second
   */
  Turns(int places, String what, int waitSeconds, LongSupplier clockNanos) {
    this.places = places;
    this.what = what;
    this.waitSeconds = waitSeconds;
    this.waitNanos = TimeUnit.SECONDS.toNanos(waitSeconds);
    this.waitingMax = places * WAITING_PER_PLACE;
    this.waiting = new Shares(waitingMax);
    this.clockNanos = clockNanos;
    this.turnNanos = clockNanos.getAsLong();
  }

  /** Places taken now. */
  public synchronized int taken() {
    return taken;
  }

  /** Readers in the queue now. */
  public int waiting() {
    return (int) waiting.taken();
  }

  /**
   * How long a caller who came now would wait for a place, as far as the last turns tell; 0 for one
   * who has few waiting, and may ask for what needs none.
   */
  synchronized long expectedNanos(String caller) {
    Deque<Waiter> own = queues.get(caller);
    if (own == null || own.size() < FEW) {
      return 0;
    }
    long before = 0;
    for (Deque<Waiter> queue : queues.values()) {
      before += Math.min(queue.size(), own.size() + 1);
    }
    return before * paceNanos;
  }

  /**
   * Completes with a place taken, to be given back by {@link #leave}, on the caller's context when
   * it has one. Fails as OVERLOADED when the queue is full or no place came free in time, as
   * UNAVAILABLE when it was not wanted any more.
   */
  public Future<Void> enter(Caller caller, BooleanSupplier wanted) {
    return enter(caller, 1, wanted);
  }

  /**
   * Takes several slots as soon as one is free, so that light requests cannot starve a heavy one.
   */
  synchronized Future<Void> enter(Caller caller, int weight, BooleanSupplier wanted) {
    String name = caller.name();
    if (!queues.containsKey(name) && mayStart(name)) {
      start(name, weight);
      return Future.succeededFuture();
    }
    if (!waiting.tryTake(name, 1)) {
      return Future.failedFuture(
          overloaded(
              "and %d more are queued (the queue limit is %d, lower for a single client)"
                  .formatted(waiting.taken(), waitingMax)));
    }
    Promise<Void> turn =
        Vertx.currentContext() instanceof ContextInternal own ? own.promise() : Promise.promise();
    long now = clockNanos.getAsLong();
    long patience =
        caller.deadlineNanos() == Long.MAX_VALUE
            ? waitNanos
            : Math.min(waitNanos, caller.deadlineNanos() - now);
    queues
        .computeIfAbsent(name, first -> new ArrayDeque<>())
        .add(new Waiter(name, weight, now, patience, wanted, turn));
    if (!looking) {
      looking = true;
      LOOK.execute(this::look);
    }
    return turn.future();
  }

  private boolean mayStart(String name) {
    return taken < places - places / RESERVE_PART || (taken < places && !running.containsKey(name));
  }

  private void start(String name, int weight) {
    taken += weight;
    running.merge(name, 1, Integer::sum);
  }

  /** Gives a place back. */
  public void leave(Caller caller) {
    leave(caller, 1);
  }

  void leave(Caller caller, int weight) {
    List<Waiter> gone = new ArrayList<>();
    List<Waiter> admitted = new ArrayList<>();
    synchronized (this) {
      taken -= weight;
      running.computeIfPresent(caller.name(), (name, count) -> count == 1 ? null : count - 1);
      long now = clockNanos.getAsLong();
      while (admitted.size() < weight) {
        Waiter next = next(now, gone);
        if (next == null) {
          break;
        }
        admitted.add(next);
        long took = Math.min(waitNanos, now - Math.max(turnNanos, next.sinceNanos));
        paceNanos += (took - paceNanos) / PACE_TURNS;
        turnNanos = now;
      }
      if (admitted.isEmpty() && queues.isEmpty()) {
        paceNanos -= paceNanos / PACE_TURNS;
      }
    }
    admitted.forEach(next -> next.turn.complete());
    gone.forEach(Turns::forget);
  }

  private @Nullable Waiter next(long nowNanos, List<Waiter> gone) {
    for (String name : List.copyOf(queues.keySet())) {
      if (!mayStart(name)) {
        continue;
      }
      Deque<Waiter> queue = queues.remove(name);
      Waiter next = queue == null ? null : next(queue, nowNanos, gone);
      if (queue != null && !queue.isEmpty()) {
        queues.put(name, queue); // behind all others
      }
      if (next != null) {
        start(name, next.weight);
        return next;
      }
    }
    return null;
  }

  private @Nullable Waiter next(Deque<Waiter> queue, long nowNanos, List<Waiter> gone) {
    while (!queue.isEmpty()) {
      Waiter oldest = queue.getFirst();
      boolean late = nowNanos - oldest.sinceNanos > oldest.patienceNanos / 2;
      Waiter next = late ? queue.removeLast() : queue.removeFirst();
      waiting.give(next.name, 1);
      if (next.wanted.getAsBoolean()) {
        return next;
      }
      gone.add(next);
    }
    return null;
  }

  private static void forget(Waiter waiter) {
    waiter.turn.fail(ApiException.unavailable("the request was cancelled"));
  }

  /** Turns away who has waited too long. */
  private void look() {
    turnAway(clockNanos.getAsLong());
  }

  void turnAway(long nowNanos) {
    List<Waiter> late = new ArrayList<>();
    List<Waiter> gone = new ArrayList<>();
    synchronized (this) {
      for (Iterator<Deque<Waiter>> all = queues.values().iterator(); all.hasNext(); ) {
        Deque<Waiter> queue = all.next();
        queue.removeIf(waiter -> {
          boolean tooLate = nowNanos - waiter.sinceNanos >= waitNanos;
          boolean leaves = tooLate || !waiter.wanted.getAsBoolean();
          if (leaves) {
            (tooLate ? late : gone).add(waiter);
            waiting.give(waiter.name, 1);
          }
          return leaves;
        });
        if (queue.isEmpty()) {
          all.remove();
        }
      }
      looking = !queues.isEmpty();
      if (looking) {
        LOOK.execute(this::look);
      }
    }
    late.forEach(
        waiter -> waiter.turn.fail(overloaded("and none has finished in " + waitSeconds + " s")));
    gone.forEach(Turns::forget);
  }

  private ApiException overloaded(String why) {
    return ApiException.overloaded(
        places + " " + what + " " + why + "; try again when one has finished");
  }
}
