package org.mesohub.ingest.session;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.admission.Shares;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;

/**
 * Limits the concurrency of large puts, those longer than one piece of input. A lone caller gets
 * the configured number of slots, and a quarter more remain for other callers. Thread-safe.
 */
public final class LargePutLimiter {
  private final int placesMax;
  private final Shares places;

  /** As many more may wait for an earlier try of theirs, each with a message that is not read. */
  private final Shares repeats;

  /** By token the last put with a place whose input is all there; completes when it has left. */
  private final Map<PutOptions.Token, CompletableFuture<Void>> committing =
      new ConcurrentHashMap<>();

  private final RetryReservations line = new RetryReservations(System::nanoTime);

  public LargePutLimiter(int placesMax) {
    this.placesMax = placesMax;
    this.places = Shares.allowingOne(placesMax);
    this.repeats = Shares.allowingOne(placesMax);
  }

  /** The large puts in progress, and the retries that wait for them. */
  public long taken() {
    return places.taken() + repeats.taken();
  }

  public boolean isEmpty() {
    return places.taken() == 0;
  }

  /** For one put, which has none yet. */
  public Place place(String caller, PutOptions.@Nullable Token token) {
    return new Place(caller, token);
  }

  /**
   * A put without a token cannot be recognized when it is retried, and takes any free slot. The
   * reservations of a caller that holds more slots do not count, or its retries would take them
   * all.
   */
  private synchronized boolean acquire(String caller, PutOptions.@Nullable Token token) {
    long held = places.heldBy(caller);
    return (token == null
            || line.admits(
                token,
                caller,
                places.availableTo(caller),
                other -> other.equals(caller) || places.heldBy(other) <= held))
        && places.tryTake(caller, 1);
  }

  /** What one put has of the places. One thread at a time. */
  public final class Place {
    private final String caller;
    private final PutOptions.@Nullable Token token;
    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private boolean taken;

    private Place(String caller, PutOptions.@Nullable Token token) {
      this.caller = caller;
      this.token = token;
    }

    boolean isTaken() {
      return taken;
    }

    /**
     * Takes a place, unless it has one.
     *
     * @throws ApiException OVERLOADED when there is none
     */
    public void take() {
      if (left.isDone()) {
        throw StreamingPutSession.ended();
      }
      if (!taken && !acquire(caller, token)) {
        throw new ApiException(
            ApiException.Reason.OVERLOADED,
            ("%d large puts are in progress or queued, %d of them from this client"
                    + " (limits.putsMax is %d); nothing was stored, try again when one has finished")
                .formatted(places.taken(), places.heldBy(caller), placesMax));
      }
      taken = true;
    }

    /**
     * Completes when a place is worth taking: once an earlier try of the put is over, or this one.
     * Clients repeat what takes long, and give up most repetitions: read at once, these would fill
     * places and heap just when both are short.
     */
    Future<Void> turn(Context context) {
      CompletableFuture<Void> earlier = token == null || taken ? null : committing.get(token);
      if (earlier == null || !repeats.tryTake(caller, 1)) {
        return Future.succeededFuture();
      }
      return Future.fromCompletionStage(
          CompletableFuture.anyOf(earlier, left).thenRun(() -> repeats.give(caller, 1)), context);
    }

    /** Has repetitions wait from now on: until then the put may hang on a dead connection. */
    void received() {
      if (taken && token != null) {
        committing.put(token, left);
      }
    }

    /** For good; idempotent. */
    public void leave() {
      if (taken) {
        taken = false;
        places.give(caller, 1);
        if (token != null) {
          committing.remove(token, left);
        }
      }
      left.complete(null);
    }
  }
}
