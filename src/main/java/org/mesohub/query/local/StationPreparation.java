package org.mesohub.query.local;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.heap.HeapPlan;

/**
 * Keeps the {@link StationDirectory} and the manifests of an archive ready for the next request,
 * and the saved summaries in step with the catalogue.
 */
public final class StationPreparation implements Preparer.Step {
  /** Fewer rows are read quickly enough on demand. */
  static final long ROWS_MIN = 100_000;

  /** Bounds how long purged stations stay on disk. Shorter than the idle time of manifests. */
  static final Duration SAVE_INTERVAL = Duration.ofSeconds(10);

  /** A request for stations waits for the running slice, so the rests lie between slices. */
  private static final Duration SLICE = Duration.ofMillis(250);

  /** Under a live feed, updates are this far apart, and take at most a twentieth of the time. */
  static final Duration PAUSE_MIN = Duration.ofSeconds(HeapPlan.IS_SMALL ? 60 : 1);

  private static final int PAUSE_FACTOR = 20;

  /** Every update asks the members for a lost chunk again. */
  static final Duration PAUSE_AFTER_DAMAGE = Duration.ofMinutes(1);

  private final StationDirectory directory;
  private final CachedChunks chunks;
  private final LongSupplier nanos;
  private volatile StationDirectory.@Nullable Origin done;
  private volatile long notBeforeNanos;
  private volatile boolean hasTooManyStations;
  private volatile boolean isListed;
  private long savedNanos;

  public StationPreparation(StationDirectory directory, CachedChunks chunks, LongSupplier nanos) {
    this.directory = directory;
    this.chunks = chunks;
    this.nanos = nanos;
    this.savedNanos = nanos.getAsLong();
    this.notBeforeNanos = savedNanos;
  }

  @Override
  public boolean isDue(CatalogueState at) {
    return !hasTooManyStations
        && nanos.getAsLong() - notBeforeNanos >= 0
        && !directory.origin(at).equals(done)
        && at.rows() >= ROWS_MIN;
  }

  /** Whether the list of all stations is known to be cheap enough to request without need. */
  public boolean isAffordable(CatalogueState at) {
    return isListed || (at.rows() < ROWS_MIN && hasShortLists(at));
  }

  private static boolean hasShortLists(CatalogueState at) {
    return StationRegister.entriesMax(at) <= StationDirectory.STATIONS_MAX;
  }

  @Override
  public void observe(CatalogueState at) {
    if (nanos.getAsLong() - savedNanos >= SAVE_INTERVAL.toNanos()) {
      savedNanos = nanos.getAsLong();
      chunks.keepManifests(at);
      directory.save(at);
    }
  }

  @Override
  public void advance(CatalogueState at, Runnable checkpoint) {
    checkpoint.run();
    long start = nanos.getAsLong();
    Duration pause = PAUSE_MIN;
    try {
      hasTooManyStations =
          !directory.stored().prepare(at, () -> nanos.getAsLong() - start >= SLICE.toNanos());
      // Station lists may describe far more stations than have rows.
      boolean fits = !hasTooManyStations && hasShortLists(at);
      if (fits) {
        directory.refresh(at);
      }
      isListed = fits;
    } catch (CancellationException sliceEnded) {
      checkpoint.run();
      return;
    } catch (RuntimeException e) {
      if (!StoreException.isDamage(e)) {
        throw e;
      }
      // Reported by the store, and by the requests that need the lost chunk.
      pause = PAUSE_AFTER_DAMAGE;
    }
    long end = nanos.getAsLong();
    notBeforeNanos = end + Math.max(pause.toNanos(), PAUSE_FACTOR * (end - start));
    done = directory.origin(at);
  }
}
