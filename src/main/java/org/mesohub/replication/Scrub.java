package org.mesohub.replication;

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
import org.mesohub.concurrent.Futures;
import org.mesohub.concurrent.Threads;
import org.mesohub.placement.Throttle;
import org.mesohub.segment.ChunkId;
import org.mesohub.store.ChunkStore;
import org.mesohub.store.StoreException;
import org.mesohub.store.StoreException.Reason;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads every chunk of this node again and again, hashes it, and has what is corrupt, or named
 * without being there, fetched from another member. A corrupt chunk that nobody else has stays, to
 * be told from one that never was. After a round, copies go that other members keep.
 */
public final class Scrub implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Scrub.class);

  /** Pause between two rounds. */
  private static final Duration PAUSE = Duration.ofDays(1);

  /** Pause before the first one: a node that has just started has other things to do. */
  private static final Duration FIRST_PAUSE = Duration.ofMinutes(10);

  /** So many chunks in a row that cannot be read are no damage: the database does not answer. */
  private static final int UNREAD_MAX = 8;

  /** Rate at which chunks are read, bytes a second. */
  private static final long BYTES_PER_SECOND = 16L << 20;

  /** Chunks that are being fetched at once: each waits for another node, and for a sync. */
  private static final int HEALING_MAX = 8;

  private static final int PAGE = 256;
  private static final long TIMEOUT_MS = 60_000;

  /** What a chunk costs beside its bytes, so that small ones are throttled as well. */
  private static final int CHUNK_BYTES = 1_024;

  private final ChunkStore local;
  private final Function<ChunkId, Future<Boolean>> heal;
  private final Runnable afterRound;
  private final Throttle throttle;
  private final ScheduledExecutorService thread = Threads.lowPriorityScheduler("mesohub-scrub");
  private volatile Outcome outcome = new Outcome(0, 0, 0, 0);
  private Outcome total = outcome;
  private final Deque<Future<Boolean>> healing = new ArrayDeque<>();
  private int unread;
  private int unreadInRow;
  private volatile Rounds rounds = new Rounds(0, false, "");

  /**
   * How far a round is or was.
   *
   * @param chunks chunks read
   * @param bytes their bytes, of those that were whole
   * @param corrupt chunks that were not
   * @param healed those of them that are again
   */
  public record Outcome(long chunks, long bytes, long corrupt, long healed) {
    private Outcome plus(Outcome more) {
      return new Outcome(
          chunks + more.chunks, bytes + more.bytes, corrupt + more.corrupt, healed + more.healed);
    }
  }

  /**
   * The rounds so far.
   *
   * @param begun their number, the one that runs included
   * @param failure why the last one ended early or what it could not read; empty when it read all
   */
  public record Rounds(long begun, boolean running, String failure) {}

  /**
   * @param local the database of this node
   * @param heal fetches a chunk that is corrupt here; {@link ReplicatedChunkStore#heal} in a
   *     cluster
   * @param afterRound what follows a round that came to its end; {@link Surplus#remove} in a
   *     cluster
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

  /** Scrubs by itself from now on, once a day. */
  public void start() {
    thread.scheduleWithFixedDelay(
        () -> {
          if (begun()) {
            read();
          }
        },
        FIRST_PAUSE.toSeconds(),
        PAUSE.toSeconds(),
        TimeUnit.SECONDS);
  }

  private synchronized boolean begun() {
    boolean mine = !rounds.running;
    if (mine) {
      outcome = new Outcome(0, 0, 0, 0);
      rounds = new Rounds(rounds.begun + 1, true, "");
    }
    return mine;
  }

  /** Begins a round unless one is under way; gives the rounds as they are then. */
  public synchronized Rounds begin() {
    if (begun()) {
      try {
        thread.execute(this::read);
      } catch (RejectedExecutionException e) {
        rounds = new Rounds(rounds.begun, false, "the node is shutting down");
      }
    }
    return rounds;
  }

  /** The rounds so far. */
  public Rounds rounds() {
    return rounds;
  }

  /** All rounds together. */
  public synchronized Outcome total() {
    return rounds.running ? total.plus(outcome) : total;
  }

  /** The round under way, or the last one. */
  public Outcome outcome() {
    return outcome;
  }

  private void read() {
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
   * Begins anywhere and comes round to there: a node that is often started anew would never read
   * the last chunks. Gives what could not be read.
   */
  private String readAll() {
    unread = 0;
    unreadInRow = 0;
    healing.clear();
    byte[] hash = new byte[ChunkId.BYTES];
    ThreadLocalRandom.current().nextBytes(hash);
    ChunkId first = ChunkId.ofHash(hash);
    readBetween(first, null);
    readBetween(null, first);
    awaitHealing(0);
    return unread == 0 ? "" : unread + " chunks could not be read: see the log, check the disk";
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
      after = page.get(page.size() - 1);
    }
  }

  private void check(ChunkId id) {
    Outcome before = outcome;
    try {
      byte[] bytes = StoreFutures.await(local.get(id), TIMEOUT_MS);
      unreadInRow = 0;
      outcome =
          new Outcome(
              before.chunks + 1, before.bytes + bytes.length, before.corrupt, before.healed);
      throttle.done(CHUNK_BYTES + bytes.length);
    } catch (StoreException e) {
      if (e.reason() == Reason.CORRUPT) {
        LOG.warn("{}", e.getMessage());
        outcome = before.plus(new Outcome(1, 0, 1, 0));
        healing.add(Futures.attempt(() -> heal.apply(id)));
        awaitHealing(HEALING_MAX - 1);
      } else if (e.reason() != Reason.NOT_FOUND) {
        passBy(id, e);
      } else if (isHealed(() -> restored(id))) {
        outcome =
            new Outcome(before.chunks + 1, before.bytes, before.corrupt + 1, before.healed + 1);
      }
    }
  }

  /** Waits until so many chunks at most are being healed, and counts those that are. */
  private void awaitHealing(int left) {
    while (healing.size() > left) {
      if (isHealed(healing::remove)) {
        outcome = outcome.plus(new Outcome(0, 0, 0, 1));
      }
    }
  }

  private void passBy(ChunkId id, StoreException failure) {
    unread++;
    unreadInRow++;
    if (Thread.currentThread().isInterrupted() || unreadInRow == UNREAD_MAX) {
      throw failure;
    }
    LOG.warn("chunk {} cannot be read: {}", id, failure.getMessage());
  }

  /**
   * Fetches a chunk that is named here and not there, for others count on it; one that was removed
   * meanwhile is named no more.
   */
  private Future<Boolean> restored(ChunkId id) {
    return local
        .present(List.of(id))
        .compose(named -> named.contains(id) ? heal.apply(id) : Future.succeededFuture(false));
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
