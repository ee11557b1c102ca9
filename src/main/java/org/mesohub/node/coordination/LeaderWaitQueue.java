package org.mesohub.node.coordination;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Holds calls until a leader is known. One timer polls for all of them, so that a thousand calls do
 * not take the CPU from the election that they wait for. Thread-safe.
 */
final class LeaderWaitQueue {
  /** Pause between two looks for a leader, milliseconds. */
  private static final long LOOK_MS = 10;

  private record Call(Promise<Void> known, long deadlineNanos) {}

  private final Vertx vertx;
  private final BooleanSupplier known;

  /** Guarded by itself; a timer runs while it is not empty. */
  private final List<Call> calls = new ArrayList<>();

  /**
   * @param known whether there is a leader now
   */
  LeaderWaitQueue(Vertx vertx, BooleanSupplier known) {
    this.vertx = vertx;
    this.known = known;
  }

  /** Succeeds as soon as there is a leader; fails when that takes longer than the patience. */
  Future<Void> join(Duration patience) {
    var call = new Call(Promise.promise(), System.nanoTime() + patience.toNanos());
    synchronized (calls) {
      calls.add(call);
      if (calls.size() == 1) {
        vertx.setTimer(LOOK_MS, timer -> look());
      }
    }
    return call.known.future();
  }

  private void look() {
    boolean found = known.getAsBoolean();
    long now = System.nanoTime();
    List<Call> over = new ArrayList<>();
    synchronized (calls) {
      calls.removeIf(call -> (found || now - call.deadlineNanos > 0) && over.add(call));
      if (!calls.isEmpty()) {
        vertx.setTimer(LOOK_MS, timer -> look());
      }
    }
    for (Call call : over) {
      if (found) {
        call.known.tryComplete();
      } else {
        call.known.tryFail("no leader was found in time");
      }
    }
  }
}
