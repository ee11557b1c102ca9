package org.mesohub.ingest.session;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.ingest.Committer;
import org.mesohub.ingest.buffer.PutRows;
import org.mesohub.ingest.commit.PreparedCommit;
import org.mesohub.ingest.commit.PutGroupCommit;
import org.mesohub.ingest.commit.PutInfo;
import org.mesohub.ingest.commit.PutJob;
import org.mesohub.ingest.commit.WriteConflictException;
import org.mesohub.retrieval.IdleThreads;

/**
 * Queues fully received puts for their commit. Small ones go straight to the {@code Committer};
 * others are first prepared on other threads, so that they do not block small ones. Callers share
 * those threads fairly.
 */
public final class PutQueue implements AutoCloseable {
  /** Times a put is drafted here; after that the committer does it, and nothing comes between. */
  private static final int DRAFTS_MAX = 3;

  /** The same where another draft reads little, and costs less than holding up all other puts. */
  private static final int CHEAP_DRAFTS_MAX = 10;

  private static final int CORES = Runtime.getRuntime().availableProcessors();

  /**
   * For puts in memory: few at a time, as each reads what is stored of its days; two at least, as
   * each waits for replicas.
   */
  private static final int DRAFT_SLOTS = Math.max(2, CORES / 2);

  /** Threads that drafts of puts on disk may occupy; a lone caller gets half of them. */
  public static final int LONG_DRAFT_THREADS = 4 * CORES;

  private final Committer committer;
  private final BiFunction<PutInfo, PutRows, @Nullable PreparedCommit> drafter;

  private final ExecutorService draftThreads = IdleThreads.pool(2 * DRAFT_SLOTS, "mesohub-draft");
  private final FairScheduler drafts = new FairScheduler(DRAFT_SLOTS, draftThreads);

  private final int waitingMax;
  private final AtomicInteger waiting = new AtomicInteger();

  /** By token the put that came last of those that are not answered yet. */
  private final Map<PutOptions.Token, CompletableFuture<?>> underWay = new ConcurrentHashMap<>();

  /** For puts on disk, which may take minutes and hold up no others. */
  private final FairScheduler longDrafts;

  /**
   * @param drafter makes a draft of rows; gives null when the committer is to see to them
   * @param longDrafts threads for puts on disk
   * @param waitingMax puts that may be drafted and wait for it at once
   */
  public PutQueue(
      Committer committer,
      BiFunction<PutInfo, PutRows, @Nullable PreparedCommit> drafter,
      Executor longDrafts,
      int waitingMax) {
    this.committer = committer;
    this.drafter = drafter;
    this.longDrafts = new FairScheduler(LONG_DRAFT_THREADS / 2, longDrafts);
    this.waitingMax = waitingMax;
  }

  /** Commits a put; the future completes when it is visible, or has failed. Closes the rows. */
  public CompletableFuture<PutOutcome> put(PutInfo info, PutRows rows) {
    if (PutGroupCommit.isSmall(info, rows)) {
      return committer.put(info, rows, null);
    }
    var done = new CompletableFuture<PutOutcome>();
    if (replay(info, rows, done)) {
      return done;
    }
    if (waiting.incrementAndGet() > waitingMax) {
      waiting.decrementAndGet();
      rows.close();
      return CompletableFuture.failedFuture(Committer.tooMany());
    }
    inTurn(info, rows, done);
    return done.whenComplete((outcome, failure) -> waiting.decrementAndGet());
  }

  /** Drafts files of one caller together, in that caller's turn. */
  public <T> CompletableFuture<T> draft(List<PutJob> files, Supplier<T> draft) {
    return drafts.submit(
        FairScheduler.callerOf(files.get(0).info().options()), yielding -> draft.get());
  }

  /** Number of puts that are drafted or wait for it or for their commit after it. */
  public int waiting() {
    return waiting.get();
  }

  /**
   * Drafts a put once those with its token are over. Clients repeat what takes long: if each try
   * was drafted, it would take longer with each.
   */
  private void inTurn(PutInfo info, PutRows rows, CompletableFuture<PutOutcome> done) {
    PutOptions.Token token = info.options().token();
    CompletableFuture<?> before = null;
    if (token != null) {
      before = underWay.put(token, done);
      done.whenComplete((outcome, failure) -> underWay.remove(token, done));
    }
    if (before == null) {
      draft(info, rows, 0, done);
      return;
    }
    // On another thread: thousands that are turned away one by the other would fill a stack.
    before.whenCompleteAsync(
        (outcome, failure) -> {
          if (!replay(info, rows, done)) {
            draft(info, rows, 0, done);
          }
        });
  }

  /**
   * Answers a put that is committed already, and tells so. Not in the committer's turn: clients
   * repeat when that is long, and each would part the small puts before it from those behind.
   */
  private boolean replay(PutInfo info, PutRows rows, CompletableFuture<PutOutcome> done) {
    PutOutcome before = committer.answerOf(info);
    // Rows on disk are left to threads that may delete files.
    if (before == null || rows instanceof PutRows.Spilled) {
      return false;
    }
    rows.close();
    done.complete(before);
    return true;
  }

  private void draft(PutInfo info, PutRows rows, int drafted, CompletableFuture<PutOutcome> done) {
    (rows instanceof PutRows.Spilled ? longDrafts : drafts)
        .submit(
            FairScheduler.callerOf(info.options()),
            yielding -> {
              PreparedCommit draft = drafted >= draftsMax(rows) ? null : drafter.apply(info, rows);
              commit(info, rows, draft, drafted, done);
              return done;
            })
        .whenComplete(
            (queued, failure) -> {
              if (failure != null) {
                rows.close();
                done.completeExceptionally(failure);
              }
            });
  }

  private static int draftsMax(PutRows rows) {
    return rows instanceof PutRows.Sorted sorted && sorted.found().isKnown()
        ? CHEAP_DRAFTS_MAX
        : DRAFTS_MAX;
  }

  private void commit(
      PutInfo info,
      PutRows rows,
      @Nullable PreparedCommit draft,
      int drafted,
      CompletableFuture<PutOutcome> done) {
    CompletableFuture<PutOutcome> committed = committer.put(info, rows.lend(), draft);
    committed.whenComplete(
        (outcome, failure) -> {
          if (failure instanceof WriteConflictException) {
            draft(info, rows, drafted + 1, done);
            return;
          }
          rows.close();
          if (failure == null) {
            done.complete(outcome);
          } else {
            done.completeExceptionally(failure);
          }
        });
  }

  /** Lets drafts end that were begun; the committer turns them away once it is closed. */
  @Override
  public void close() {
    draftThreads.shutdown();
  }
}
