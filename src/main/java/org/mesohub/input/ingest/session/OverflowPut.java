package org.mesohub.input.ingest.session;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Overflow;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.commit.PutInfo;
import org.mesohub.input.ingest.commit.PutOutcomes;
import org.mesohub.input.ingest.commit.PutTally;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.catalog.TokenWindow;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.store.RejectStore;
import org.mesohub.storage.store.StoreException;

/**
 * Redirects puts to other clusters when this one is full, and records their outcomes under the
 * puts' idempotency keys: the log has space for that when the store has none. Thread-safe.
 */
public final class OverflowPut {

  private static final long REJECTS_TIMEOUT_MS = 30_000;

  /** Most overflow puts in flight; further ones are queued. */
  private static final int IN_FLIGHT_MAX = 16;

  /** Duration of an overflow put after which Vert.x warns of a blocked worker. */
  private static final long BLOCKED_WARNING_MINUTES = 30;

  private final WorkerExecutor workers;
  private final int pendingMax;
  private final AtomicInteger pending = new AtomicInteger();
  private final CatalogueLog catalogue;
  private final RejectStore rejects;
  private volatile Overflow targets = Overflow.NONE;

  public OverflowPut(Vertx vertx, CatalogueLog catalogue, RejectStore rejects, int pendingMax) {
    this.workers =
        vertx.createSharedWorkerExecutor(
            "mesohub-overflow", IN_FLIGHT_MAX, BLOCKED_WARNING_MINUTES, TimeUnit.MINUTES);
    this.pendingMax = pendingMax;
    this.catalogue = catalogue;
    this.rejects = rejects;
  }

  public void setTargets(Overflow clusters) {
    targets = clusters;
  }

  /** Whether a put may be redirected to another cluster if this one is full. */
  public boolean canRedirect(PutOptions options) {
    return !options.dryRun() && !options.passedOn() && targets.isOpen();
  }

  /** Whether a put failed because storage is full. */
  static boolean isShortage(@Nullable Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof StoreException store) {
        return store.reason() == StoreException.Reason.FULL;
      }
    }
    return false;
  }

  /**
   * Sends a put to another cluster.
   *
   * @param shortage the failure of the local attempt
   */
  Future<PutOutcome> redirect(PutInfo info, PutRows rows, Throwable shortage) {
    if (pending.incrementAndGet() > pendingMax) {
      pending.decrementAndGet();
      return Future.failedFuture(
          ApiException.overloaded(
              "this cluster is full, and too many overflow puts are waiting for another cluster;"
                  + " nothing was stored, try again later"));
    }
    return workers
        .executeBlocking(() -> send(info, rows, shortage), false)
        .onComplete(done -> pending.decrementAndGet());
  }

  private PutOutcome send(PutInfo info, PutRows rows, Throwable shortage) {
    PutOutcome remote;
    try {
      remote =
          targets.put(
              new Overflow.Surplus(
                  info.options(),
                  new TreeSet<>(rows.networks()),
                  rows.columns().stream().sorted().toList(),
                  () -> rows.windows(Origin.local("", ""))));
    } catch (ApiException e) {
      throw e.reason() == ApiException.Reason.OVERLOADED
          ? new ApiException(e.reason(), shortage.getMessage() + "; " + e.getMessage(), shortage)
          : e;
    }
    storeRejects(info);
    var tally =
        new PutTally(remote.stored(), remote.unchanged(), remote.corrected(), remote.future());
    PutOutcome done = PutOutcomes.overflowed(info, tally, remote);
    PutOptions.Token token = info.options().token();
    return token == null ? done : recordOutcome(info, token, tally, done);
  }

  /** Stores the rejects unless the store is full; the response includes the first ones anyway. */
  private void storeRejects(PutInfo info) {
    if (!info.firstRejects().isEmpty()) {
      try {
        Blocking.await(rejects.add(info.firstRejects()), REJECTS_TIMEOUT_MS, "the store");
      } catch (StoreException e) {
        if (e.reason() != StoreException.Reason.FULL) {
          throw e;
        }
      }
    }
  }

  /**
   * Records the outcome under the put's token, so that a retry replays it even if this cluster has
   * capacity again. If recording fails, a retry finds it at the cluster that stored the rows. If a
   * concurrent retry was recorded first, returns that outcome.
   */
  private PutOutcome recordOutcome(
      PutInfo info, PutOptions.Token token, PutTally tally, PutOutcome done) {
    var put = PutOutcomes.put(info, tally).toBuilder();
    put.getOutcomeBuilder().setTakenBy(done.takenBy());
    Applied applied;
    try {
      applied =
          catalogue.propose(Entry.newBuilder().setCommitRows(CommitRows.newBuilder().addPuts(put)));
    } catch (LogException e) {
      throw notRecorded(done, e);
    }
    if (applied.hasDone()) {
      return done;
    }
    TokenWindow.Verdict verdict = PutOutcomes.verdict(catalogue.state(), info, token);
    if (verdict instanceof TokenWindow.Verdict.Replay replay) {
      return PutOutcomes.replayed(replay.record());
    }
    throw notRecorded(done, PutOutcomes.refusal(verdict, token));
  }

  private static ApiException notRecorded(PutOutcome done, @Nullable Throwable cause) {
    return new ApiException(
        ApiException.Reason.INDETERMINATE,
        done.takenBy()
            + " stored the rows, but this cluster could not record that: repeat with the same token",
        cause);
  }
}
