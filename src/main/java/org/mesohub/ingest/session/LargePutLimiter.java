package org.mesohub.ingest.session;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;

/** Limits the concurrency of large puts, those longer than one piece of input. Thread-safe. */
public final class LargePutLimiter {
  private final int placesMax;
  private final Semaphore places;

  /** As many more may wait for an earlier try of theirs, each with a message that is not read. */
  private final Semaphore repeats;

  /** By token the last put with a place whose input is all there; completes when it has left. */
  private final Map<PutOptions.Token, CompletableFuture<Void>> committing =
      new ConcurrentHashMap<>();

  private final RetryReservations line = new RetryReservations(System::nanoTime);

  public LargePutLimiter(int placesMax) {
    this.placesMax = placesMax;
    this.places = new Semaphore(placesMax);
    this.repeats = new Semaphore(placesMax);
  }

  public boolean isEmpty() {
    return places.availablePermits() == placesMax;
  }

  /** For one put, which has none yet. */
  public Place place(PutOptions.@Nullable Token token) {
    return new Place(token);
  }

  /** Without a token a put is not known again, and takes any place that is free. */
  private synchronized boolean acquire(PutOptions.@Nullable Token token) {
    return (token == null || line.admits(token, places.availablePermits())) && places.tryAcquire();
  }

  /** What one put has of the places. One thread at a time. */
  public final class Place {
    private final PutOptions.@Nullable Token token;
    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private boolean taken;

    private Place(PutOptions.@Nullable Token token) {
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
      if (!taken && !acquire(token)) {
        throw new ApiException(
            ApiException.Reason.OVERLOADED,
            placesMax
                + " large puts are in progress or queued (limits.putsMax); nothing was stored,"
                + " try again when one has finished");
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
      if (earlier == null || !repeats.tryAcquire()) {
        return Future.succeededFuture();
      }
      return Future.fromCompletionStage(
          CompletableFuture.anyOf(earlier, left).thenRun(repeats::release), context);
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
        places.release();
        if (token != null) {
          committing.remove(token, left);
        }
      }
      left.complete(null);
    }
  }
}
