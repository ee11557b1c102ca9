package org.mesohub.input.ingest.commit;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@code FollowerCacheWarmer} periodically, as a leader can fail without warning: every
 * few seconds while commits arrive, with a duty cycle of at most 5 %.
 */
public final class CacheWarmerSchedule implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CacheWarmerSchedule.class);

  /** Interval between checks; much shorter than the time after which unused chunks are closed. */
  private static final long PAUSE_SECONDS = 5;

  /** Length of the pause after a round, as a multiple of the round's duration. */
  private static final int PAUSE_FACTOR = 19;

  private final Runnable round;
  private final LongSupplier commit;
  private final LongSupplier nanoTime;
  private final ScheduledExecutorService scheduler = Threads.scheduler("mesohub-standby");

  private long warmedCommit;
  private long nextStartNanos;

  /**
   * @param round warms the caches; blocks
   * @param commit the newest commit that this node has applied
   */
  public CacheWarmerSchedule(Runnable round, LongSupplier commit, LongSupplier nanoTime) {
    this.round = round;
    this.commit = commit;
    this.nanoTime = nanoTime;
    this.nextStartNanos = nanoTime.getAsLong();
  }

  /** Starts the schedule; rounds are skipped while this node is not a follower. */
  public void start(BooleanSupplier isFollower) {
    scheduler.scheduleWithFixedDelay(
        () -> {
          try {
            runIfDue(isFollower.getAsBoolean());
          } catch (Throwable e) { // a task that throws is never run again
            LOG.warn("follower cache warming failed and will be retried: {}", e.toString());
          }
        },
        PAUSE_SECONDS,
        PAUSE_SECONDS,
        TimeUnit.SECONDS);
  }

  /** Runs a round if one is due. Not thread-safe. */
  void runIfDue(boolean isFollower) {
    long begin = nanoTime.getAsLong();
    long newest = commit.getAsLong();
    if (!isFollower || newest == warmedCommit || begin - nextStartNanos < 0) {
      return;
    }
    warmedCommit = newest;
    try {
      round.run();
    } catch (RuntimeException e) { // real requests will report the same failure
      LOG.debug("follower caches were not warmed: {}", e.toString());
    }
    long end = nanoTime.getAsLong();
    nextStartNanos = end + PAUSE_FACTOR * (end - begin);
  }

  @Override
  public void close() {
    scheduler.shutdown();
  }
}
