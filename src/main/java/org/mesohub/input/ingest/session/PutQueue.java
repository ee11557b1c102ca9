package org.mesohub.input.ingest.session;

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
import org.mesohub.input.ingest.Committer;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.commit.PreparedCommit;
import org.mesohub.input.ingest.commit.PutGroupCommit;
import org.mesohub.input.ingest.commit.PutInfo;
import org.mesohub.input.ingest.commit.PutJob;
import org.mesohub.input.ingest.commit.WriteConflictException;
import org.mesohub.query.local.IdleThreads;

/**
 * Queues fully received puts for their commit. Small ones go straight to the {@code Committer};
 * others are first prepared on other threads, so that they do not block small ones. Callers share
 * those threads fairly.
 */
public final class PutQueue implements AutoCloseable {
  /**
   * Most optimistic attempts; after them the committer prepares the put, which excludes conflicts.
   */
  private static final int ATTEMPTS_MAX = 3;

  /**
   * Most optimistic attempts if the read set is retained, so that a retry costs less than blocking
   * all other puts.
   */
  private static final int CHEAP_ATTEMPTS_MAX = 10;

  private static final int CORES = Runtime.getRuntime().availableProcessors();

  /**
   * Concurrent preparations of in-memory puts: few, since each reads the stored rows of its days,
   * but at least two, since each waits for replicas.
   */
  private static final int IN_MEMORY_SLOTS = Math.max(2, CORES / 2);

  /** Most threads that prepare spilled puts; a lone caller gets half of them. */
  public static final int SPILLED_THREADS = 4 * CORES;

  private final Committer committer;
  private final BiFunction<PutInfo, PutRows, @Nullable PreparedCommit> preparer;

  private final ExecutorService inMemoryThreads =
      IdleThreads.pool(2 * IN_MEMORY_SLOTS, "mesohub-draft");
  private final FairScheduler inMemoryPreparers =
      new FairScheduler(IN_MEMORY_SLOTS, inMemoryThreads);

  private final int waitingMax;
  private final AtomicInteger waiting = new AtomicInteger();

  /** By token, the outcome of the latest unfinished put. */
  private final Map<PutOptions.Token, CompletableFuture<?>> inFlight = new ConcurrentHashMap<>();

  /**
   * Schedules spilled puts separately, since they may take minutes and must not delay other puts.
   */
  private final FairScheduler spilledPreparers;

  /**
   * @param preparer prepares a commit, or returns null to leave the put to the committer
   * @param spilledPreparers threads that prepare spilled puts
   * @param waitingMax most puts, other than small ones, that are queued, being prepared or awaiting
   *     their commit
   */
  public PutQueue(
      Committer committer,
      BiFunction<PutInfo, PutRows, @Nullable PreparedCommit> preparer,
      Executor spilledPreparers,
      int waitingMax) {
    this.committer = committer;
    this.preparer = preparer;
    this.spilledPreparers = new FairScheduler(SPILLED_THREADS / 2, spilledPreparers);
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
    prepareAfterDuplicates(info, rows, done);
    return done.whenComplete((outcome, failure) -> waiting.decrementAndGet());
  }

  /** Runs the preparation of one caller's group of files in that caller's fair share. */
  public <T> CompletableFuture<T> prepare(List<PutJob> files, Supplier<T> task) {
    return inMemoryPreparers.submit(
        FairScheduler.callerOf(files.get(0).info().options()), yielding -> task.get());
  }

  /**
   * Returns the number of puts, other than small ones, that are queued, being prepared or awaiting
   * their commit.
   */
  public int waiting() {
    return waiting.get();
  }

  /**
   * Prepares a put after earlier puts with its token have ended. Clients retry slow puts, and
   * preparing each retry would slow them further.
   */
  private void prepareAfterDuplicates(
      PutInfo info, PutRows rows, CompletableFuture<PutOutcome> done) {
    PutOptions.Token token = info.options().token();
    CompletableFuture<?> earlier = null;
    if (token != null) {
      earlier = inFlight.put(token, done);
      done.whenComplete((outcome, failure) -> inFlight.remove(token, done));
    }
    if (earlier == null) {
      prepare(info, rows, 0, done);
      return;
    }
    // Asynchronous, because a chain of thousands of rejections would overflow the stack.
    earlier.whenCompleteAsync((outcome, failure) -> {
      if (!replay(info, rows, done)) {
        prepare(info, rows, 0, done);
      }
    });
  }

  /**
   * Replays the outcome of a put that is already committed; returns whether it did. This bypasses
   * the commit queue: clients retry when it is long, and each retry in it would split a group of
   * small puts.
   */
  private boolean replay(PutInfo info, PutRows rows, CompletableFuture<PutOutcome> done) {
    PutOutcome earlier = committer.answerOf(info);
    // Closing spilled rows deletes a file, and this thread must not block.
    if (earlier == null || rows instanceof PutRows.Spilled) {
      return false;
    }
    rows.close();
    done.complete(earlier);
    return true;
  }

  private void prepare(
      PutInfo info, PutRows rows, int attempts, CompletableFuture<PutOutcome> done) {
    (rows instanceof PutRows.Spilled ? spilledPreparers : inMemoryPreparers)
        .submit(
            FairScheduler.callerOf(info.options()),
            yielding -> {
              PreparedCommit prepared =
                  attempts >= attemptsMax(rows) ? null : preparer.apply(info, rows);
              commit(info, rows, prepared, attempts, done);
              return done;
            })
        .whenComplete((queued, failure) -> {
          if (failure != null) {
            rows.close();
            done.completeExceptionally(failure);
          }
        });
  }

  private static int attemptsMax(PutRows rows) {
    return rows instanceof PutRows.Sorted sorted && sorted.found().isKnown()
        ? CHEAP_ATTEMPTS_MAX
        : ATTEMPTS_MAX;
  }

  private void commit(
      PutInfo info,
      PutRows rows,
      @Nullable PreparedCommit prepared,
      int attempts,
      CompletableFuture<PutOutcome> done) {
    CompletableFuture<PutOutcome> committed = committer.put(info, rows.borrow(), prepared);
    committed.whenComplete((outcome, failure) -> {
      if (failure instanceof WriteConflictException) {
        prepare(info, rows, attempts + 1, done);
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

  /** Lets running preparations finish; a closed committer rejects their results. */
  @Override
  public void close() {
    inMemoryThreads.shutdown();
  }
}
