package org.mesohub.retrieval;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.TileStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the tile files that queries request, on one background thread, and evicts those that are
 * obsolete or exceed the disk budget. Thread-safe.
 */
public final class TileCache implements TileStore, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TileCache.class);
  private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(10);
  private static final Duration OBSOLETE_GRACE = Duration.ofSeconds(20);
  private static final Duration RETRY_DELAY = Duration.ofMinutes(10);
  private static final int CLOSE_SECONDS = 20;
  private static final int PENDING_MAX = 4_096;

  /** A period that is being written changes within this time, and is then not built. */
  private static final int START_DELAY_MS = 250;

  /**
   * A column is rebuilt only after this many times its last build time, however often it changes.
   */
  private static final int COOL_DOWN = 10;

  /** Tiles take at most one part in this many of the space that would be free without them. */
  private static final int FREE_SHARE = 4;

  /** A column of a period, whatever its content. */
  private record Slot(TimeRange period, String column) {}

  private final TileFolder folder;
  private final long bytesMax;
  private final LongSupplier freeBytes;
  private final Supplier<Pins.Pinned> snapshots;
  private final LongSupplier nanos;
  private final Set<List<String>> pending = ConcurrentHashMap.newKeySet();
  private final Map<Slot, Long> notBeforeNanos = new ConcurrentHashMap<>();
  private final LongAdder built = new LongAdder();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          work -> {
            var daemon = new Thread(work, "mesohub-tiles");
            daemon.setDaemon(true);
            return daemon;
          });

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

  void sweep(Function<CatalogueState, Set<String>> periods) {
    long now = nanos.getAsLong();
    notBeforeNanos.values().removeIf(time -> time - now <= 0);
    if (folder.bytes() == 0) {
      return;
    }
    try (Pins.Pinned pinned = snapshots.get()) {
      folder.retain(periods.apply(pinned.state()), OBSOLETE_GRACE);
      folder.shrinkTo(budget());
    } catch (RuntimeException e) {
      LOG.debug("cannot evict tile files now", e);
    }
  }

  private long budget() {
    long free = freeBytes.getAsLong();
    if (free <= 0) {
      return free == 0 ? 0 : bytesMax;
    }
    return Math.min(bytesMax, (free + folder.bytes()) / FREE_SHARE);
  }

  @Override
  public long size(String file) {
    return bytesMax == 0 ? -1 : folder.size(file);
  }

  @Override
  public byte[] read(String file, long position, int length) throws IOException {
    return folder.read(file, position, length);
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

  @Override
  public void request(List<Build> files) {
    List<String> names = files.stream().map(Build::file).toList();
    if (bytesMax == 0
        || pending.size() >= PENDING_MAX
        || !files.stream().allMatch(this::isDue)
        || !pending.add(names)) {
      return;
    }
    try {
      var unused =
          thread.schedule(
              () -> {
                try {
                  buildAll(files);
                } finally {
                  pending.remove(names);
                }
              },
              START_DELAY_MS,
              TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      pending.remove(names);
    }
  }

  private void buildAll(List<Build> files) {
    for (Build file : files) {
      if (folder.size(file.file()) < 0
          && !(isDue(file) && folder.bytes() < budget() && build(file))) {
        return;
      }
    }
  }

  private boolean isDue(Build build) {
    Long notBefore = notBeforeNanos.get(slot(build));
    return notBefore == null || notBefore - nanos.getAsLong() <= 0;
  }

  private static Slot slot(Build build) {
    return new Slot(build.period(), build.file().substring(build.file().indexOf('.')));
  }

  private boolean build(Build build) {
    long start = nanos.getAsLong();
    long delay = RETRY_DELAY.toNanos();
    try (Pins.Pinned pinned = snapshots.get()) {
      Outcome outcome = folder.write(build, pinned.state());
      if (outcome != Outcome.TOO_LARGE) {
        delay = COOL_DOWN * (nanos.getAsLong() - start);
      }
      built.add(outcome == Outcome.WRITTEN ? 1 : 0);
      return outcome == Outcome.WRITTEN;
    } catch (IOException | RuntimeException e) {
      if (!thread.isShutdown()) {
        LOG.warn(
            "cannot build tiles of {} to {} ({}); queries read chunks, and it is retried in {} minutes",
            build.period().firstDay(),
            build.period().lastDay(),
            e.toString(),
            RETRY_DELAY.toMinutes());
      }
      return false;
    } finally {
      notBeforeNanos.put(slot(build), nanos.getAsLong() + delay);
    }
  }

  /** Disk space of all files. */
  public long bytes() {
    return folder.bytes();
  }

  /** Requests that are queued or being built. */
  public int pending() {
    return pending.size();
  }

  /** Files built since the start. */
  public long built() {
    return built.sum();
  }

  @Override
  public void close() {
    thread.shutdownNow();
    try {
      if (!thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("a tile build did not stop; its partial file is removed at the next start");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
