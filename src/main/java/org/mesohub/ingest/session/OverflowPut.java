package org.mesohub.ingest.session;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Overflow;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.catalog.TokenWindow;
import org.mesohub.cluster.CatalogueLog;
import org.mesohub.cluster.LogException;
import org.mesohub.concurrent.WorkerPools;
import org.mesohub.ingest.buffer.PutRows;
import org.mesohub.ingest.commit.PutInfo;
import org.mesohub.ingest.commit.PutOutcomes;
import org.mesohub.ingest.commit.PutTally;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.retrieval.Blocking;
import org.mesohub.segment.Origin;
import org.mesohub.store.RejectStore;
import org.mesohub.store.StoreException;

/**
 * Redirects puts to other clusters when this one is full, and records their outcomes under the
 * puts' idempotency keys: the log has space for that when the store has none. Thread-safe.
 */
public final class OverflowPut {
  /** Longest wait for the store to keep rejects, milliseconds. */
  private static final long REJECTS_TIMEOUT_MS = 30_000;

  /** Puts that other clusters take at once; more of them wait. */
  private static final int PASSING_MAX = 16;

  /** A long put may take so long until another cluster has it; Vert.x warns after that. */
  private static final long PASSING_WARN_MINUTES = 30;

  private final WorkerExecutor workers;
  private final int pendingMax;
  private final AtomicInteger pending = new AtomicInteger();
  private final CatalogueLog catalogue;
  private final RejectStore rejects;
  private volatile Overflow others = Overflow.NONE;

  public OverflowPut(Vertx vertx, CatalogueLog catalogue, RejectStore rejects, int pendingMax) {
    this.workers =
        WorkerPools.closedWith(
            vertx,
            vertx.createSharedWorkerExecutor(
                "mesohub-overflow", PASSING_MAX, PASSING_WARN_MINUTES, TimeUnit.MINUTES));
    this.pendingMax = pendingMax;
    this.catalogue = catalogue;
    this.rejects = rejects;
  }

  public void to(Overflow clusters) {
    others = clusters;
  }

  /** Whether a put may go elsewhere if there is no room here. */
  public boolean mayTake(PutOptions options) {
    return !options.dryRun() && !options.passedOn() && others.isOpen();
  }

  /** Whether a put failed for lack of room, and for nothing else. */
  static boolean isShortage(@Nullable Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof StoreException store) {
        return store.reason() == StoreException.Reason.FULL;
      }
    }
    return false;
  }

  /**
   * Has another cluster store a put.
   *
   * @param shortage why it is not stored here
   */
  Future<PutOutcome> pass(PutInfo info, PutRows rows, Throwable shortage) {
    if (pending.incrementAndGet() > pendingMax) {
      pending.decrementAndGet();
      return Future.failedFuture(
          new ApiException(
              ApiException.Reason.OVERLOADED,
              "this cluster is full, and too many overflow puts are waiting for another cluster;"
                  + " nothing was stored, try again later"));
    }
    return workers
        .executeBlocking(() -> send(info, rows, shortage), false)
        .onComplete(done -> pending.decrementAndGet());
  }

  private PutOutcome send(PutInfo info, PutRows rows, Throwable shortage) {
    PutOutcome there;
    try {
      there =
          others.put(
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
    keepRejects(info);
    var tally = new PutTally(there.stored(), there.unchanged(), there.corrected(), there.future());
    PutOutcome done = PutOutcomes.taken(info, tally, there);
    PutOptions.Token token = info.options().token();
    return token == null ? done : remembered(info, token, tally, done);
  }

  /** They are few, and whoever puts is told the first of them anyway. */
  private void keepRejects(PutInfo info) {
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
   * A repetition finds the answer here, whether there is room again or not. If that cannot be
   * noted, it finds it at the cluster that has the rows. Was the put repeated meanwhile, and that
   * one answered first, then its answer counts.
   */
  private PutOutcome remembered(
      PutInfo info, PutOptions.Token token, PutTally tally, PutOutcome done) {
    var put = PutOutcomes.put(info, tally).toBuilder();
    put.getOutcomeBuilder().setTakenBy(done.takenBy());
    Applied applied;
    try {
      applied =
          catalogue.propose(Entry.newBuilder().setCommitRows(CommitRows.newBuilder().addPuts(put)));
    } catch (LogException e) {
      throw notNoted(done, e);
    }
    if (applied.hasDone()) {
      return done;
    }
    TokenWindow.Verdict known =
        catalogue
            .state()
            .tokens()
            .check(token.client(), token.sequence(), Objects.requireNonNull(info.content()));
    if (known instanceof TokenWindow.Verdict.Replay replay) {
      return PutOutcomes.replayed(replay.record());
    }
    throw notNoted(done, PutOutcomes.refusal(known, token));
  }

  private static ApiException notNoted(PutOutcome done, @Nullable Throwable why) {
    return new ApiException(
        ApiException.Reason.INDETERMINATE,
        done.takenBy()
            + " stored the rows, but this cluster could not record that: repeat with the same token",
        why);
  }
}
