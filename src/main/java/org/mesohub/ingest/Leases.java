package org.mesohub.ingest;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.mesohub.Internal;
import org.mesohub.segment.ChunkId;

/**
 * The pending chunks of puts and compactions in progress: stored, but not yet referenced by the
 * catalogue. Garbage collection marks none of them, and a lease never expires. Thread-safe.
 */
public final class Leases {
  private final Map<ChunkId, Integer> held = new HashMap<>();
  private Watch watch = new Watch();

  /** Condemnations after the first epoch, up to the second, have spared what was held here. */
  private long keptFrom;

  private long keptTo;

  /** Some chunks of which it is noted whether somebody takes them; until others are watched. */
  public final class Watch {
    private final Set<ChunkId> untouched = new HashSet<>();

    private Watch() {}

    /** Watches some of them no more. */
    public void forget(Predicate<ChunkId> which) {
      synchronized (Leases.this) {
        untouched.removeIf(which);
      }
    }

    /**
     * Those that nobody has held since: nothing can have come to refer to them. None once others
     * are watched.
     */
    public Set<ChunkId> untouched() {
      synchronized (Leases.this) {
        return watch == this ? Set.copyOf(untouched) : Set.of();
      }
    }
  }

  /** Holds a chunk until {@link #release}; holds nest. */
  public synchronized void hold(ChunkId id) {
    held.merge(id, 1, Integer::sum);
    watch.untouched.remove(id);
  }

  public synchronized void release(Collection<ChunkId> ids) {
    ids.forEach(id -> held.computeIfPresent(id, (i, count) -> count == 1 ? null : count - 1));
  }

  /** The number of leased chunks. */
  @Internal(shared = true)
  public synchronized int count() {
    return held.size();
  }

  /** What is held now. */
  public synchronized Set<ChunkId> held() {
    return Set.copyOf(held.keySet());
  }

  /** From now on notes whether somebody takes one of the ids; those held now are taken. */
  public synchronized Watch watch(Collection<ChunkId> ids) {
    watch = new Watch();
    ids.stream().filter(id -> !held.containsKey(id)).forEach(watch.untouched::add);
    return watch;
  }

  /** Notes a condemnation, unless one of its chunks was taken while it was on its way. */
  public synchronized void condemned(Set<ChunkId> ids, long condemnEpoch) {
    if (ids.stream().noneMatch(held::containsKey)) {
      if (condemnEpoch != keptTo + 1) {
        keptFrom = condemnEpoch - 1;
      }
      keptTo = condemnEpoch;
    }
  }

  /** Whether what was held here all the time between two epochs is sure not to be condemned. */
  @Internal
  public synchronized boolean keptBetween(long from, long to) {
    return from == to || (from >= keptFrom && to <= keptTo);
  }
}
