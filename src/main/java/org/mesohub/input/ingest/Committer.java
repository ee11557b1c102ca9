package org.mesohub.input.ingest;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOutcome;
import org.mesohub.format.SensorRecords;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.commit.PreparedCommit;
import org.mesohub.input.ingest.commit.PutGroup;
import org.mesohub.input.ingest.commit.PutGroupCommit;
import org.mesohub.input.ingest.commit.PutInfo;
import org.mesohub.input.ingest.commit.PutJob;
import org.mesohub.storage.catalog.Snapshots;
import org.mesohub.storage.segment.DecimalCoding;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The single writer thread, which diffs, stores and proposes one commit at a time. Queued small
 * puts share a group commit. Work that must exclude commits, such as deletion and garbage
 * collection, also runs here.
 */
public final class Committer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Committer.class);

  /** Longest wait for the running commit when closing, milliseconds. */
  private static final long CLOSE_TIMEOUT_MS = 20_000;

  /** An item of the commit queue. */
  private sealed interface Job {
    /** Fails a job that will never run. */
    void reject(RuntimeException failure);
  }

  private record Put(PutJob job) implements Job {
    @Override
    public void reject(RuntimeException failure) {
      job.reject(failure);
    }
  }

  /**
   * Work that runs between two commits.
   *
   * @param skipped releases the work's resources if it is rejected
   */
  private record Exclusive<T>(Callable<T> work, CompletableFuture<T> done, Runnable skipped)
      implements Job {
    void run() {
      try {
        done.complete(work.call());
      } catch (Throwable e) { // every failure must reach the waiting caller
        done.completeExceptionally(e);
      }
    }

    @Override
    public void reject(RuntimeException failure) {
      skipped.run();
      done.completeExceptionally(failure);
    }
  }

  private record Stop() implements Job {
    @Override
    public void reject(RuntimeException failure) {}
  }

  private final BlockingQueue<Job> queue;
  private final PutGroupCommit commit;
  private final Thread thread;
  private volatile LongSupplier queryDelayNanos = () -> 0;
  private volatile IntSupplier featureLevel = () -> Snapshots.FEATURE_LEVEL;
  private volatile boolean closed;

  Committer(PutGroupCommit commit, int waitingMax) {
    this.commit = commit;
    this.queue = new LinkedBlockingQueue<>(waitingMax);
    this.thread = Threads.daemon("mesohub-commit", this::run);
    this.thread.start();
  }

  /** Paces group commits by how long queries wait for CPU. */
  public void yieldTo(LongSupplier queueDelayNanos) {
    queryDelayNanos = queueDelayNanos;
  }

  /** Sets the source of the lowest feature level of the voters. */
  public void limitTo(IntSupplier votersFeatureLevel) {
    featureLevel = votersFeatureLevel;
  }

  /** Sets the sensor records that puts are validated against. */
  void validateWith(SensorRecords records) {
    commit.validateWith(records);
  }

  /** The gate of new stored formats: whether every voter is known to read a feature level. */
  public boolean mayWrite(int level) {
    return featureLevel.getAsInt() >= level;
  }

  /** The best coding of chunks that every voter is known to read. */
  public DecimalCoding decimalCoding() {
    return mayWrite(Snapshots.WITH_COMPACT_DECIMALS)
        ? DecimalCoding.COMPACT
        : DecimalCoding.AS_WRITTEN;
  }

  /** Whether queries are currently waiting for CPU time. */
  public boolean queriesWait() {
    return queryDelayNanos.getAsLong() > 0;
  }

  /** Queues a put; the future completes when it is visible, or has failed. */
  @Internal
  public CompletableFuture<PutOutcome> put(
      PutInfo info, PutRows rows, @Nullable PreparedCommit early) {
    var done = new CompletableFuture<PutOutcome>();
    offer(new Put(new PutJob(info, rows, early, done)));
    return done;
  }

  /** Queues files that were prepared together; see {@link PutGroupCommit#commitPrepared}. */
  CompletableFuture<Boolean> putTogether(List<PutJob> jobs, PreparedCommit prepared) {
    var done = new CompletableFuture<Boolean>();
    offer(new Exclusive<>(() -> commit.commitPrepared(jobs, prepared), done, prepared::release));
    return done;
  }

  /**
   * Returns the outcome recorded under a put's idempotency token for the same content, or null.
   * Does not block.
   */
  @Internal
  public @Nullable PutOutcome answerOf(PutInfo info) {
    return commit.recordedOutcome(info);
  }

  /** Runs a task between two commits, on the committer's thread; it may block. */
  public <T> CompletableFuture<T> exclusively(Callable<T> work) {
    var done = new CompletableFuture<T>();
    offer(new Exclusive<>(work, done, () -> {}));
    return done;
  }

  public int waiting() {
    return queue.size();
  }

  private void offer(Job job) {
    if (closed) {
      job.reject(shuttingDown());
    } else if (!queue.offer(job)) {
      job.reject(tooMany());
    } else if (closed && queue.remove(job)) {
      job.reject(shuttingDown());
    }
  }

  @Internal
  public static ApiException tooMany() {
    return ApiException.overloaded("too many puts are waiting to commit; try again in a second");
  }

  @Internal
  public static ApiException shuttingDown() {
    return ApiException.unavailable(
        "the node is shutting down; nothing was stored, try another node");
  }

  private void run() {
    while (true) {
      try {
        Job job = queue.take();
        if (job instanceof Put put) {
          commitWith(put.job);
        } else if (job instanceof Exclusive<?> exclusive) {
          exclusive.run();
        } else {
          return;
        }
      } catch (InterruptedException e) {
        return;
      } catch (Throwable e) { // the only commit thread must survive
        LOG.error("commit failed unexpectedly", e);
      }
    }
  }

  /**
   * Commits a put with the queued puts that can share its commit. Each gets a response, whatever
   * fails.
   */
  private void commitWith(PutJob first) throws InterruptedException {
    List<PutJob> jobs = List.of(first);
    boolean leftOver;
    try {
      var group = new PutGroup(first, IngestLimits.GROUP_ROWS_MAX);
      jobs = group.jobs();
      fill(group);
      leftOver = group.hasDeferred() || queue.peek() instanceof Exclusive;
      commit.commit(jobs);
    } catch (RuntimeException | Error e) {
      var failure = new IllegalStateException("the commit failed: " + e, e);
      jobs.forEach(job -> job.done().completeExceptionally(failure));
      throw e;
    }
    TimeUnit.NANOSECONDS.sleep(
        CommitPacing.pauseNanos(jobs.size(), queue.size(), leftOver, queryDelayNanos.getAsLong()));
  }

  /** Moves the puts that a group admits from the queue into it. */
  private void fill(PutGroup group) {
    for (Job next : queue) {
      if (!group.isOpen()
          || group.jobs().size() == IngestLimits.GROUP_PUTS_MAX
          || !(next instanceof Put put)) {
        break;
      }
      // The removal fails if the put was rejected by a concurrent shutdown.
      if (group.admits(put.job) && queue.remove(put)) {
        group.add(put.job);
      }
    }
  }

  /** Finishes the queued jobs, then stops; later jobs fail with UNAVAILABLE. */
  @Override
  public void close() {
    closed = true;
    try {
      if (!queue.offer(new Stop(), CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
        LOG.warn("abandoning commits that are still pending after {} ms", CLOSE_TIMEOUT_MS);
        thread.interrupt();
      }
      thread.join(CLOSE_TIMEOUT_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    List<Job> remaining = new ArrayList<>();
    queue.drainTo(remaining);
    remaining.forEach(job -> job.reject(shuttingDown()));
  }
}
