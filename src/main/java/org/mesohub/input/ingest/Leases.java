package org.mesohub.input.ingest;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.storage.segment.ChunkId;

/**
 * The pending chunks of puts and compactions in progress: stored, but not yet referenced by the
 * catalogue. Garbage collection marks none of them, and a lease never expires. Thread-safe.
 */
public final class Leases {
  private final Map<ChunkId, Integer> held = new HashMap<>();
  private Watch watch = new Watch();

  /**
   * The GC marks of the epochs in {@code (safeFromEpoch, safeToEpoch]} included no leased chunk.
   */
  private long safeFromEpoch;

  private long safeToEpoch;

  /**
   * Tracks whether candidates for garbage collection are leased. Valid until the next watch starts.
   */
  public final class Watch {
    private final Set<ChunkId> untouched = new HashSet<>();

    private Watch() {}

    /** Stops watching the matching chunks. */
    public void forget(Predicate<ChunkId> filter) {
      synchronized (Leases.this) {
        untouched.removeIf(filter);
      }
    }

    /**
     * Returns the watched chunks that were never leased since the watch began, and so cannot have
     * gained a reference. Empty once a newer watch has started.
     */
    public Set<ChunkId> untouched() {
      synchronized (Leases.this) {
        return watch == this ? Set.copyOf(untouched) : Set.of();
      }
    }
  }

  /** Leases a chunk until {@link #release}; leases are reference-counted. */
  public synchronized void hold(ChunkId id) {
    held.merge(id, 1, Integer::sum);
    watch.untouched.remove(id);
  }

  public synchronized void release(Collection<ChunkId> ids) {
    ids.forEach(id -> held.computeIfPresent(id, (i, count) -> count == 1 ? null : count - 1));
  }

  /** The number of leased chunks. */
  public synchronized int count() {
    return held.size();
  }

  public synchronized Set<ChunkId> held() {
    return Set.copyOf(held.keySet());
  }

  /**
   * Starts watching chunks for leases, replacing the previous watch. Chunks leased now count as
   * touched.
   */
  public synchronized Watch watch(Collection<ChunkId> ids) {
    watch = new Watch();
    ids.stream().filter(id -> !held.containsKey(id)).forEach(watch.untouched::add);
    return watch;
  }

  /**
   * Records a GC mark's epoch as safe, unless one of its chunks was leased while the mark was in
   * flight.
   */
  public synchronized void condemned(Set<ChunkId> ids, long condemnEpoch) {
    if (ids.stream().noneMatch(held::containsKey)) {
      if (condemnEpoch != safeToEpoch + 1) {
        safeFromEpoch = condemnEpoch - 1;
      }
      safeToEpoch = condemnEpoch;
    }
  }

  /**
   * Whether the chunks that were leased continuously from one epoch to another are certain not to
   * have been marked for GC.
   */
  @Internal
  public synchronized boolean keptBetween(long from, long to) {
    return from == to || (from >= safeFromEpoch && to <= safeToEpoch);
  }

  /**
   * Runs work that proposes log entries, and then releases the leases on their chunks. If an entry
   * may still be applied, they stay leased until the node restarts and knows.
   */
  public static <T extends @Nullable Object> T releaseAfter(Supplier<T> work, Runnable release) {
    boolean outcomeKnown = true;
    try {
      return work.get();
    } catch (LogException e) {
      outcomeKnown = e.reason() != LogException.Reason.INDETERMINATE;
      throw e;
    } finally {
      if (outcomeKnown) {
        release.run();
      }
    }
  }
}
