package org.mesohub.input.ingest.session;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;
import org.mesohub.api.admission.Shares;

/**
 * Limits the concurrency of large puts, those longer than one piece of input. A lone caller gets
 * the configured number of slots, and a quarter more remain for other callers. Thread-safe.
 */
public final class LargePutLimiter {
  private final int slotsMax;
  private final Shares slots;

  /**
   * Limits the retries that wait for an earlier attempt, since each holds an unread message. That
   * can be 1 MiB of its connection's 4 MiB window, so clients should cancel the previous attempt.
   */
  private final Shares waitingRetries;

  /** By token, the release of the slot of the latest put whose input is fully received. */
  private final Map<PutOptions.Token, CompletableFuture<Void>> committing =
      new ConcurrentHashMap<>();

  private final RetryReservations reservations = new RetryReservations(System::nanoTime);

  public LargePutLimiter(int slotsMax) {
    this.slotsMax = slotsMax;
    this.slots = Shares.allowingOne(slotsMax);
    this.waitingRetries = Shares.allowingOne(slotsMax);
  }

  /** Counts the large puts in progress, and the retries that wait for them. */
  public long inUse() {
    return slots.taken() + waitingRetries.taken();
  }

  public boolean isEmpty() {
    return slots.taken() == 0;
  }

  /** Returns a put's handle to a slot, not yet acquired. */
  public Slot newSlot(String caller, PutOptions.@Nullable Token token) {
    return new Slot(caller, token);
  }

  /**
   * Tries to acquire a slot. A put without a token cannot be recognized when it is retried, and
   * takes any free slot. The reservations of a caller that holds more slots do not count, or its
   * retries would take them all.
   */
  private synchronized boolean tryAcquire(String caller, PutOptions.@Nullable Token token) {
    long held = slots.heldBy(caller);
    return (token == null
            || reservations.admits(
                token,
                caller,
                slots.availableTo(caller),
                other -> other.equals(caller) || slots.heldBy(other) <= held))
        && slots.tryTake(caller, 1);
  }

  /** One put's claim to a slot. Not thread-safe. */
  public final class Slot {
    private final String caller;
    private final PutOptions.@Nullable Token token;
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private boolean acquired;

    private Slot(String caller, PutOptions.@Nullable Token token) {
      this.caller = caller;
      this.token = token;
    }

    boolean isHeld() {
      return acquired;
    }

    /**
     * Acquires a slot, unless this put holds one.
     *
     * @throws ApiException OVERLOADED if none is available
     */
    public void acquire() {
      if (released.isDone()) {
        throw StreamingPutSession.ended();
      }
      if (!acquired && !tryAcquire(caller, token)) {
        throw ApiException.overloaded(
            ("%d large puts are in progress or queued, %d of them from this client"
                    + " (limits.putsMax is %d); nothing was stored, try again when one has finished")
                .formatted(slots.taken(), slots.heldBy(caller), slotsMax));
      }
      acquired = true;
    }

    /**
     * Completes when an earlier attempt with the same token, or this one, has ended; immediately if
     * too many retries wait. Clients retry slow puts and abandon most retries, which would
     * otherwise use slots and heap just when both are scarce.
     */
    Future<Void> awaitEarlierAttempt(Context context) {
      CompletableFuture<Void> earlier = token == null || acquired ? null : committing.get(token);
      if (earlier == null || !waitingRetries.tryTake(caller, 1)) {
        return Future.succeededFuture();
      }
      return Future.fromCompletionStage(
          CompletableFuture.anyOf(earlier, released).thenRun(() -> waitingRetries.give(caller, 1)),
          context);
    }

    /**
     * Marks the input as complete, so that retries wait for this put. Before that, it may be
     * stalled on a dead connection.
     */
    void received() {
      if (acquired && token != null) {
        committing.put(token, released);
      }
    }

    /** Releases the slot permanently; idempotent. */
    public void release() {
      if (acquired) {
        acquired = false;
        slots.give(caller, 1);
        if (token != null) {
          committing.remove(token, released);
        }
      }
      released.complete(null);
    }
  }
}
