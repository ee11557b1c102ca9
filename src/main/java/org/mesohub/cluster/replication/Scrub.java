package org.mesohub.cluster.replication;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.placement.Throttle;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.StoreException;
import org.mesohub.storage.store.StoreException.Reason;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically verifies the hash of every local chunk, and restores corrupt or listed but missing
 * ones from another member. A corrupt chunk without another replica stays, so that it can be
 * distinguished from one that never existed. Excess replicas are removed after each round.
 */
public final class Scrub implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Scrub.class);

  /** Pause between two rounds. */
  private static final Duration PAUSE = Duration.ofDays(1);

  /** Delay before the first round, so that it does not compete with start-up. */
  private static final Duration FIRST_PAUSE = Duration.ofMinutes(10);

  /** This many consecutive read errors abort a round: they indicate an outage, not damage. */
  private static final int CONSECUTIVE_FAILURES_MAX = 8;

  private static final long BYTES_PER_SECOND = 16L << 20;

  /** Maximum concurrent repairs; each waits for another node and for a sync. */
  private static final int HEALING_MAX = 8;

  private static final int PAGE = 256;
  private static final long TIMEOUT_MS = 60_000;

  /** Fixed throttle cost per chunk, so that small chunks are throttled too. */
  private static final int CHUNK_OVERHEAD_BYTES = 1_024;

  private final ChunkStore local;
  private final Function<ChunkId, Future<Boolean>> heal;
  private final Runnable afterRound;
  private final Throttle throttle;
  private final ScheduledExecutorService thread = Threads.lowPriorityScheduler("mesohub-scrub");
  private volatile Outcome outcome = new Outcome(0, 0, 0, 0);
  private Outcome total = outcome;
  private final Deque<Future<Boolean>> healing = new ArrayDeque<>();
  private int readFailures;
  private int consecutiveFailures;
  private volatile Rounds rounds = new Rounds(0, false, "");

  /**
   * The counters of a running or finished round.
   *
   * @param chunks chunks read
   * @param bytes total size of the intact chunks
   * @param corrupt corrupt chunks found
   * @param healed corrupt chunks repaired
   */
  public record Outcome(long chunks, long bytes, long corrupt, long healed) {
    private Outcome plus(Outcome other) {
      return new Outcome(
          chunks + other.chunks,
          bytes + other.bytes,
          corrupt + other.corrupt,
          healed + other.healed);
    }
  }

  /**
   * The status of the rounds since the node started.
   *
   * @param begun number of rounds started, including a running one
   * @param failure why the last round was aborted or incomplete; empty if it read every chunk
   */
  public record Rounds(long begun, boolean running, String failure) {}

  /**
   * @param local the database of this node
   * @param heal repairs a corrupt local chunk; {@link ReplicatedChunkStore#heal} in a cluster
   * @param afterRound runs after each completed round; {@link Surplus#remove} in a cluster
   */
  public Scrub(ChunkStore local, Function<ChunkId, Future<Boolean>> heal, Runnable afterRound) {
    this(local, heal, afterRound, BYTES_PER_SECOND);
  }

  Scrub(
      ChunkStore local,
      Function<ChunkId, Future<Boolean>> heal,
      Runnable afterRound,
      long bytesPerSecond) {
    this.local = local;
    this.heal = heal;
    this.afterRound = afterRound;
    this.throttle = new Throttle(bytesPerSecond, System::nanoTime, StoreFutures::sleep);
  }

  /** Schedules a daily round. */
  public void start() {
    thread.scheduleWithFixedDelay(
        () -> {
          if (tryBeginRound()) {
            runRound();
          }
        },
        FIRST_PAUSE.toSeconds(),
        PAUSE.toSeconds(),
        TimeUnit.SECONDS);
  }

  private synchronized boolean tryBeginRound() {
    boolean idle = !rounds.running;
    if (idle) {
      outcome = new Outcome(0, 0, 0, 0);
      rounds = new Rounds(rounds.begun + 1, true, "");
    }
    return idle;
  }

  /** Starts a round unless one is running; returns the resulting status. */
  public synchronized Rounds begin() {
    if (tryBeginRound()) {
      try {
        thread.execute(this::runRound);
      } catch (RejectedExecutionException e) {
        rounds = new Rounds(rounds.begun, false, "the node is shutting down");
      }
    }
    return rounds;
  }

  public Rounds rounds() {
    return rounds;
  }

  /** The sum of the counters of all rounds, including a running one. */
  public synchronized Outcome total() {
    return rounds.running ? total.plus(outcome) : total;
  }

  /** The counters of the current round, or of the last one if none is running. */
  public Outcome outcome() {
    return outcome;
  }

  private void runRound() {
    String failure = "";
    try {
      failure = readAll();
      afterRound.run();
    } catch (RuntimeException | Error e) { // a task that throws is never run again
      LOG.warn("scrub was interrupted and will restart later", e);
      failure = String.valueOf(e.getMessage());
    }
    synchronized (this) {
      total = total.plus(outcome);
      rounds = new Rounds(rounds.begun, false, failure);
    }
  }

  /**
   * Scans from a random id and wraps around, so that a node that restarts often still covers all
   * chunks. Returns a message about unreadable chunks; empty if there were none.
   */
  private String readAll() {
    readFailures = 0;
    consecutiveFailures = 0;
    healing.clear();
    byte[] hash = new byte[ChunkId.BYTES];
    ThreadLocalRandom.current().nextBytes(hash);
    ChunkId first = ChunkId.ofHash(hash);
    readBetween(first, null);
    readBetween(null, first);
    awaitHealing(0);
    return readFailures == 0
        ? ""
        : readFailures + " chunks could not be read: see the log, check the disk";
  }

  private void readBetween(@Nullable ChunkId above, @Nullable ChunkId last) {
    @Nullable ChunkId after = above;
    while (true) {
      List<ChunkId> page = StoreFutures.await(local.list(after, PAGE), TIMEOUT_MS);
      for (ChunkId id : page) {
        if (last != null && id.compareTo(last) > 0) {
          return;
        }
        check(id);
      }
      if (page.size() < PAGE) {
        return;
      }
      after = page.getLast();
    }
  }

  private void check(ChunkId id) {
    Outcome before = outcome;
    try {
      byte[] bytes = StoreFutures.await(local.get(id), TIMEOUT_MS);
      consecutiveFailures = 0;
      outcome = before.plus(new Outcome(1, bytes.length, 0, 0));
      throttle.done(CHUNK_OVERHEAD_BYTES + bytes.length);
    } catch (StoreException e) {
      if (e.reason() == Reason.CORRUPT) {
        LOG.warn("{}", e.getMessage());
        outcome = before.plus(new Outcome(1, 0, 1, 0));
        healing.add(Futures.attempt(() -> heal.apply(id)));
        awaitHealing(HEALING_MAX - 1);
      } else if (e.reason() != Reason.NOT_FOUND) {
        skipUnreadable(id, e);
      } else if (isHealed(() -> restoreIfListed(id))) {
        outcome = before.plus(new Outcome(1, 0, 1, 1));
      }
    }
  }

  /** Waits until at most {@code inFlightMax} repairs remain, and counts the successful ones. */
  private void awaitHealing(int inFlightMax) {
    while (healing.size() > inFlightMax) {
      if (isHealed(healing::remove)) {
        outcome = outcome.plus(new Outcome(0, 0, 0, 1));
      }
    }
  }

  private void skipUnreadable(ChunkId id, StoreException failure) {
    readFailures++;
    consecutiveFailures++;
    if (Thread.currentThread().isInterrupted() || consecutiveFailures == CONSECUTIVE_FAILURES_MAX) {
      throw failure;
    }
    LOG.warn("chunk {} cannot be read: {}", id, failure.getMessage());
  }

  /**
   * Restores a chunk that the store lists but cannot find, because other members rely on it. A
   * chunk that was removed concurrently is no longer listed.
   */
  private Future<Boolean> restoreIfListed(ChunkId id) {
    return local
        .present(List.of(id))
        .compose(listed -> listed.contains(id) ? heal.apply(id) : Future.succeededFuture(false));
  }

  private static boolean isHealed(Supplier<Future<Boolean>> healing) {
    try {
      return StoreFutures.await(healing.get(), TIMEOUT_MS);
    } catch (StoreException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      return false;
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
