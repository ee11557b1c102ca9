package org.mesohub.query.local;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.TileSettings;
import org.mesohub.storage.scan.TileStore.Job;
import org.mesohub.storage.scan.TileStore.Maintainer;
import org.mesohub.support.concurrent.Backoff;
import org.mesohub.support.heap.Deferral;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which period of tiles is built next: stale ones, then requested ones, then the newest.
 */
final class TileSchedule implements Preparer.Step {
  /** What the disk budget allows. */
  enum Room {
    NONE,
    /** Only files that exist or were requested. */
    SCARCE,
    AMPLE
  }

  private static final Logger LOG = LoggerFactory.getLogger(TileSchedule.class);

  /** No further build starts in a turn that has taken this long. */
  private static final Duration TURN = Duration.ofMillis(200);

  /** Doubled with each further failure of a period. */
  static final Duration RETRY_DELAY = Duration.ofSeconds(30);

  private static final Duration RETRY_DELAY_MAX = Duration.ofHours(1);

  /** Files that stay stale for longer are dropped, as they may hold deleted rows. */
  static final Duration STALE_MAX = Duration.ofMinutes(2);

  /** Patches take one part in this many of the time, on average over {@link #PATCH_WINDOW}. */
  static final int PATCH_SHARE = 5;

  static final Duration PATCH_WINDOW = Duration.ofSeconds(30);

  private record Failure(long nanos, long delayNanos, Backoff backoff) {}

  private final Supplier<Room> room;
  private final Executor helper;
  private final LongSupplier nanos;
  private final Map<Object, Failure> failures = new ConcurrentHashMap<>();
  private final Deferral deferral = new Deferral(HeapPool.PROCESS);
  private volatile @Nullable Maintainer maintainer;
  private volatile Runnable listFiles = () -> {};

  /** Since when the files of each {@link Job#key} have been stale. */
  private Map<Object, Long> staleNanos = new HashMap<>();

  /** No patch starts before this time. */
  private long patchNanos;

  TileSchedule(Supplier<Room> room, Executor helper, LongSupplier nanos) {
    this.room = room;
    this.helper = helper;
    this.nanos = nanos;
    this.patchNanos = nanos.getAsLong() - PATCH_WINDOW.toNanos();
  }

  /**
   * @param lister returns when the store knows the files of an earlier process
   */
  void attach(Maintainer source, Runnable lister) {
    listFiles = lister;
    maintainer = source;
  }

  /** The jobs that may run, now or soon, in order. */
  List<Job> due(CatalogueState at) {
    Maintainer source = maintainer;
    List<Job> jobs = source == null ? List.of() : source.jobs(at);
    Room left = jobs.isEmpty() ? Room.NONE : room.get();
    return jobs.stream()
        .filter(job -> left != Room.NONE && !hasFailed(job))
        .filter(job -> left == Room.AMPLE || job.isStale() || job.isRequested())
        .sorted(Comparator.comparingInt(job -> job.isStale() ? 0 : job.isRequested() ? 1 : 2))
        .toList();
  }

  private boolean hasFailed(Job job) {
    Failure failure = failures.get(job.key());
    return failure != null && nanos.getAsLong() - failure.nanos < failure.delayNanos;
  }

  @Override
  public boolean isDue(CatalogueState at) {
    return !due(at).isEmpty();
  }

  @Override
  public void observe(CatalogueState at) throws IOException {
    Maintainer source = maintainer;
    if (source == null) {
      return;
    }
    listFiles.run();
    source.observe(at);
    long now = nanos.getAsLong();
    var stale = new HashMap<Object, Long>();
    for (Job job : source.jobs(at)) {
      long since = staleNanos.getOrDefault(job.key(), now);
      if (job.isStale() && now - since >= STALE_MAX.toNanos()) {
        job.abandon();
      } else if (job.isStale()) {
        stale.put(job.key(), since);
      }
    }
    staleNanos = stale;
    failures.values().removeIf(failure -> now - failure.nanos > 2 * RETRY_DELAY_MAX.toNanos());
  }

  @Override
  public void advance(CatalogueState at, Runnable checkpoint) {
    long start = nanos.getAsLong();
    for (Job job : due(at)) {
      long now = nanos.getAsLong();
      if (now - start > TURN.toNanos() || room.get() == Room.NONE) {
        return;
      }
      if (!job.isPatch()) {
        long bytes = TileSettings.HEAP_BYTES_PER_ROW * at.rowsOfDays(job.period());
        if (!deferral.admits(Math.min(bytes, HeapPlan.TILE_BUILD.bytes()), now)) {
          return;
        }
        HeapPool.PROCESS.run(
            HeapPlan.TILE_BUILD,
            bytes,
            () -> {
              run(job, checkpoint);
              return job;
            });
      } else if (now - patchNanos >= 0) {
        run(job, checkpoint);
        long credit = Math.min(now - patchNanos, PATCH_WINDOW.toNanos());
        patchNanos = now - credit + PATCH_SHARE * (nanos.getAsLong() - now);
      }
    }
  }

  private void run(Job job, Runnable checkpoint) {
    TimeRange period = job.period();
    try {
      job.run(room.get() == Room.AMPLE, helper, checkpoint);
      failures.remove(job.key());
      staleNanos.remove(job.key());
    } catch (CancellationException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      checkpoint.run(); // a shutdown or a load may have caused the failure
      Failure last = failures.get(job.key());
      Backoff backoff =
          last == null
              ? new Backoff(RETRY_DELAY.toNanos(), RETRY_DELAY_MAX.toNanos())
              : last.backoff;
      long delay = backoff.next();
      failures.put(job.key(), new Failure(nanos.getAsLong(), delay, backoff));
      LOG.warn(
          "cannot build tiles of {} to {} ({}); queries read chunks, and it is retried in {} s",
          period.firstDay(),
          period.lastDay(),
          e.getMessage(),
          Duration.ofNanos(delay).toSeconds());
    }
  }
}
