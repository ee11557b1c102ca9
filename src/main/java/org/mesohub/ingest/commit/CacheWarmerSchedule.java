package org.mesohub.ingest.commit;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.mesohub.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@code FollowerCacheWarmer} periodically, as a leader can fail without warning: every
 * few seconds while commits arrive, with a duty cycle of at most 5 %.
 */
public final class CacheWarmerSchedule implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CacheWarmerSchedule.class);

  /** Pause between two looks, seconds: far less than chunks stay open without use. */
  private static final long PAUSE_SECONDS = 5;

  /** How much longer than the round before it a rest is. */
  private static final int REST_TIMES = 19;

  private final Runnable round;
  private final LongSupplier commit;
  private final LongSupplier nanoTime;
  private final ScheduledExecutorService thread = Threads.scheduler("mesohub-standby");

  private long playedCommit;
  private long restedNanos;

  /**
   * @param round blocks
   * @param commit the newest that this node has applied
   */
  public CacheWarmerSchedule(Runnable round, LongSupplier commit, LongSupplier nanoTime) {
    this.round = round;
    this.commit = commit;
    this.nanoTime = nanoTime;
    this.restedNanos = nanoTime.getAsLong();
  }

  /**
   * @param follows whether another node leads now
   */
  public void start(BooleanSupplier follows) {
    thread.scheduleWithFixedDelay(
        () -> {
          try {
            look(follows.getAsBoolean());
          } catch (Throwable e) { // a task that throws is never run again
            LOG.warn("follower cache warming failed and will be retried: {}", e.toString());
          }
        },
        PAUSE_SECONDS,
        PAUSE_SECONDS,
        TimeUnit.SECONDS);
  }

  /** Plays a round if one is due; for one thread. */
  void look(boolean follows) {
    long begin = nanoTime.getAsLong();
    long newest = commit.getAsLong();
    if (!follows || newest == playedCommit || begin - restedNanos < 0) {
      return;
    }
    playedCommit = newest;
    try {
      round.run();
    } catch (RuntimeException e) { // who needs these chunks or the committer will tell of it
      LOG.debug("follower caches were not warmed: {}", e.toString());
    }
    long end = nanoTime.getAsLong();
    restedNanos = end + REST_TIMES * (end - begin);
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
