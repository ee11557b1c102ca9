package org.mesohub.query.local;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.TileStore;
import org.mesohub.support.concurrent.Backoff;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the tile files of a node, and evicts those that are obsolete or exceed the disk budget.
 * Thread-safe.
 */
public final class TileCache implements TileStore, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TileCache.class);
  private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(5);
  private static final Duration OBSOLETE_GRACE = Duration.ofSeconds(10);
  private static final int CLOSE_SECONDS = 20;

  /** Tiles take at most one part in this many of the space that would be free without them. */
  private static final int FREE_SHARE = 4;

  /** Files that no query has requested may fill this share of the budget. */
  private static final double PREPARED_SHARE = 0.75;

  /** A build fails at this multiple of the budget, because only the next sweep evicts. */
  private static final double OVERRUN_MAX = 1.5;

  /**
   * After an eviction only requested files are built for so long. The pause doubles when another
   * eviction follows it, so that periods do not keep evicting each other.
   */
  private static final Duration EVICTION_PAUSE = Duration.ofMinutes(10);

  private static final Duration EVICTION_PAUSE_MAX = Duration.ofDays(1);

  private final TileFolder folder;
  private final long bytesMax;
  private final LongSupplier freeBytes;
  private final Supplier<Pins.Pinned> snapshots;
  private final LongSupplier nanos;
  private final TileSchedule schedule;
  private final TileSchedule summaries;
  private final LongAdder built = new LongAdder();
  private final ScheduledExecutorService thread = Threads.scheduler("mesohub-tiles");

  /** The length of the last pause; 0 before the first. */
  private long pauseNanos;

  private final Backoff backoffNanos =
      new Backoff(EVICTION_PAUSE.toNanos(), EVICTION_PAUSE_MAX.toNanos());

  private volatile long pauseEndNanos;

  /**
   * @param freeBytes what the node may still store: 0 if it is full, negative if unknown
   * @param snapshots pins the current state
   */
  public TileCache(
      Path folder,
      long bytesMax,
      LongSupplier freeBytes,
      Supplier<Pins.Pinned> snapshots,
      LongSupplier nanos) {
    this.folder = new TileFolder(folder, nanos);
    this.bytesMax = bytesMax;
    this.freeBytes = freeBytes;
    this.snapshots = snapshots;
    this.nanos = nanos;
    this.schedule = new TileSchedule(this::room, thread, nanos);
    this.summaries = new TileSchedule(this::room, thread, nanos);
    this.pauseEndNanos = nanos.getAsLong();
  }

  /**
   * @param periods as {@code QueryEngine.tilePeriods}
   */
  @SuppressWarnings("FutureReturnValueIgnored") // the task handles its failures
  public void start(Function<CatalogueState, Set<String>> periods) {
    thread.execute(this::load);
    long seconds = SWEEP_INTERVAL.toSeconds();
    thread.scheduleWithFixedDelay(() -> sweep(periods), seconds, seconds, TimeUnit.SECONDS);
  }

  private void load() {
    try {
      folder.load();
    } catch (IOException e) {
      LOG.warn("cannot list the tile files ({}); they will be rebuilt", e.toString());
    }
  }

  /** The step that builds the files. */
  public Preparer.Step preparation() {
    return schedule;
  }

  @Override
  public void maintainWith(Maintainer maintainer) {
    if (bytesMax > 0) {
      schedule.attach(maintainer, this::load);
    }
  }

  /** The step that builds the daily summaries, whose patches must not delay those of tiles. */
  public Preparer.Step summarization() {
    return summaries;
  }

  /** As {@link #maintainWith}, for the daily summaries. */
  public void summarizeWith(Maintainer maintainer) {
    if (bytesMax > 0) {
      summaries.attach(maintainer, this::load);
    }
  }

  void sweep(Function<CatalogueState, Set<String>> periods) {
    if (folder.bytes() == 0) {
      return;
    }
    try (Pins.Pinned pinned = snapshots.get()) {
      Set<String> current = periods.apply(pinned.state());
      folder.retain(current, folder.bytes() > budget() ? Duration.ZERO : OBSOLETE_GRACE);
      if (folder.shrinkTo(budget())) {
        pause();
      }
    } catch (RuntimeException e) {
      LOG.debug("cannot evict tile files now", e);
    }
  }

  private synchronized void pause() {
    long now = nanos.getAsLong();
    long resumedNanos = now - pauseEndNanos;
    if (resumedNanos >= pauseNanos) {
      backoffNanos.reset();
    }
    if (resumedNanos >= 0) {
      pauseNanos = backoffNanos.next();
    }
    pauseEndNanos = now + pauseNanos;
  }

  private long budget() {
    long free = freeBytes.getAsLong();
    if (free <= 0) {
      return free == 0 ? 0 : bytesMax;
    }
    return Math.min(bytesMax, free / FREE_SHARE + folder.bytes() / FREE_SHARE);
  }

  private TileSchedule.Room room() {
    long bytes = folder.bytes();
    long budget = budget();
    if (bytes >= budget) {
      return TileSchedule.Room.NONE;
    }
    return bytes < PREPARED_SHARE * budget && nanos.getAsLong() - pauseEndNanos >= 0
        ? TileSchedule.Room.AMPLE
        : TileSchedule.Room.SCARCE;
  }

  @Override
  public long size(String file) {
    return bytesMax == 0 ? -1 : folder.size(file);
  }

  @Override
  public Set<String> files() {
    return folder.names();
  }

  @Override
  public byte[] read(String file, long position, int length) throws IOException {
    return folder.read(file, position, length);
  }

  @Override
  public void write(String file, Content content) throws IOException {
    if (!files().contains(file) && folder.bytes() >= OVERRUN_MAX * budget()) {
      pause();
      throw new IOException("they exceed cache.tiles or a quarter of the free space");
    }
    folder.write(file, content);
    built.increment();
  }

  @Override
  public void discard(String file, IOException cause) {
    if (folder.remove(file)) {
      LOG.warn(
          "tile file {} is unreadable ({}) and will be rebuilt; no rows are lost, but check the disk if this recurs",
          file,
          cause.getMessage());
    }
  }

  /** Disk space of all files. */
  public long bytes() {
    return folder.bytes();
  }

  /** Periods that wait for a build or are being built. */
  public int pending() {
    try (Pins.Pinned pinned = snapshots.get()) {
      return schedule.due(pinned.state()).size();
    }
  }

  /** Files built since the start. */
  public long built() {
    return built.sum();
  }

  @Override
  public void close() {
    thread.shutdown();
    try {
      if (!thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("a tile build did not stop; its partial file is removed at the next start");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
