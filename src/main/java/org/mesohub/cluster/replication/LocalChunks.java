package org.mesohub.cluster.replication;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The local replica store, for this node and other members. The local catalogue orders puts against
 * garbage collection:
 *
 * <ul>
 *   <li>A put waits until the catalogue has reached the sender's garbage collection epoch, and none
 *       of its chunks is marked as garbage or being removed. No earlier removal can then delete
 *       what it stores.
 *   <li>A delete removes only chunks that are marked as garbage when it runs, regardless of its
 *       sender or delay.
 * </ul>
 */
public final class LocalChunks implements Replica {
  private static final Logger LOG = LoggerFactory.getLogger(LocalChunks.class);
  private static final long POLL_MS = 5;

  /** Delay from the last removal to reclaiming disk space: one sweep makes many removals. */
  private static final long SHRINK_DELAY_MS = 5_000;

  interface Scheduler {
    void run(long afterMs, Runnable action);
  }

  private final Scheduler scheduler;
  private final LongSupplier clockNanos;
  private final Member self;
  private final ChunkStore store;
  private final Supplier<CatalogueState> catalogue;
  private final Supplier<Future<ReplicaStat>> stat;
  private final long catalogueMs;
  private final PendingRemovals removals = new PendingRemovals();
  private final AtomicLong removed = new AtomicLong();

  /**
   * @param store the database of this node
   * @param catalogue supplies the state that this node has applied
   * @param stat supplies the store's capacity and usage; must not block
   */
  public LocalChunks(
      Vertx vertx,
      Member self,
      ChunkStore store,
      Supplier<CatalogueState> catalogue,
      Supplier<Future<ReplicaStat>> stat,
      ReplicationLimits limits) {
    this(
        (afterMs, action) -> vertx.setTimer(afterMs, timer -> action.run()),
        System::nanoTime,
        self,
        store,
        catalogue,
        stat,
        limits);
  }

  LocalChunks(
      Scheduler scheduler,
      LongSupplier clockNanos,
      Member self,
      ChunkStore store,
      Supplier<CatalogueState> catalogue,
      Supplier<Future<ReplicaStat>> stat,
      ReplicationLimits limits) {
    this.scheduler = scheduler;
    this.clockNanos = clockNanos;
    this.self = self;
    this.store = store;
    this.catalogue = catalogue;
    this.stat = stat;
    this.catalogueMs = limits.catalogueMs();
  }

  @Override
  public Member member() {
    return self;
  }

  /** The underlying store, without the checks against garbage collection. */
  ChunkStore store() {
    return store;
  }

  long condemnEpoch() {
    return catalogue.get().condemnEpoch();
  }

  @Override
  public Future<Void> put(long condemnEpoch, List<Blob> chunks) {
    return awaitUnblocked(() -> putBlocker(condemnEpoch, chunks))
        .compose(unblocked -> write(chunks));
  }

  @Override
  public Future<Void> replace(long condemnEpoch, Blob chunk) {
    return awaitUnblocked(() -> putBlocker(condemnEpoch, List.of(chunk)))
        .compose(unblocked -> replace(chunk));
  }

  private Future<Void> write(List<Blob> chunks) {
    List<Blob> plain = new ArrayList<>();
    Future<Void> done = Future.succeededFuture();
    for (Blob chunk : chunks) {
      if (removals.isIndeterminate(chunk.id())) {
        done = done.compose(before -> replace(chunk));
      } else {
        plain.add(chunk);
      }
    }
    return done.compose(before -> store.put(plain));
  }

  private Future<Void> replace(Blob chunk) {
    return store.replace(chunk).onSuccess(done -> removals.replaced(chunk.id()));
  }

  /** Whether a chunk is marked as garbage or is being removed locally. */
  boolean isPendingRemoval(ChunkId id) {
    return catalogue.get().condemned().contains(id) || removals.isRunning(id);
  }

  /**
   * Restores a lost replica unless its removal is pending; returns whether it was stored.
   *
   * @param corrupt whether a corrupt replica has to be overwritten
   */
  Future<Boolean> restore(Blob chunk, boolean corrupt) {
    if (isPendingRemoval(chunk.id())) {
      return Future.succeededFuture(false);
    }
    return (corrupt ? replace(chunk) : write(List.of(chunk))).map(true);
  }

  @Override
  public Future<byte[]> get(ChunkId id, boolean healing) {
    return store.get(id);
  }

  /** Omits chunks that a removal may still delete, because other members rely on the result. */
  @Override
  public Future<Set<ChunkId>> present(Collection<ChunkId> ids) {
    return store.present(ids.stream().filter(id -> !removals.mayBeRemoved(id)).toList());
  }

  @Override
  public Future<Void> delete(long condemnEpoch, Collection<ChunkId> ids) {
    return awaitUnblocked(() -> epochLag(condemnEpoch)).compose(known -> remove(ids));
  }

  private Future<Void> remove(Collection<ChunkId> ids) {
    // Register the removal, then read the catalogue; a put checks in the opposite order.
    Set<ChunkId> marked = removals.begin(ids);
    CatalogueState state = catalogue.get();
    Set<ChunkId> toDelete = new HashSet<>(marked);
    toDelete.removeIf(id -> !state.condemned().contains(id));
    marked.removeAll(toDelete);
    removals.cancel(marked);
    return delete(toDelete);
  }

  private Future<Void> delete(Set<ChunkId> toDelete) {
    return store
        .delete(toDelete)
        .onComplete(done -> removals.end(toDelete, done.succeeded()))
        .onSuccess(done -> scheduleShrink(toDelete.size()));
  }

  /** Schedules reclaiming disk space, because a node's usage is measured by its file sizes. */
  private void scheduleShrink(int chunks) {
    if (chunks > 0) {
      long last = removed.addAndGet(chunks);
      scheduler.run(SHRINK_DELAY_MS, () -> shrinkIfIdle(last));
    }
  }

  private void shrinkIfIdle(long last) {
    if (removed.get() == last) {
      store
          .compact()
          .onFailure(
              failure -> LOG.warn("the data file could not be shrunk: {}", failure, failure));
    }
  }

  /**
   * Removes excess replicas. They are first hidden from {@link #present}, and only then are other
   * members checked. So if two members would each rely on the other's replica, at least one finds
   * it absent and retains its own.
   *
   * @param findReplicated returns the subset of its argument that enough other members store
   * @return how many were removed
   */
  Future<Integer> release(
      Collection<ChunkId> ids, Function<Set<ChunkId>, Future<Set<ChunkId>>> findReplicated) {
    Set<ChunkId> marked = removals.begin(ids);
    return findReplicated
        .apply(Set.copyOf(marked))
        .onFailure(failure -> removals.cancel(marked))
        .compose(replicated -> {
          Set<ChunkId> retained = new HashSet<>(marked);
          retained.removeAll(replicated);
          removals.cancel(retained);
          Set<ChunkId> redundant = new HashSet<>(marked);
          redundant.retainAll(replicated);
          if (redundant.isEmpty()) {
            return Future.succeededFuture(0);
          }
          return delete(redundant).map(redundant.size());
        });
  }

  @Override
  public Future<List<ChunkId>> list(@Nullable ChunkId after, int limit) {
    return store.list(after, limit);
  }

  @Override
  public Future<ReplicaStat> stat() {
    return stat.get();
  }

  /** The reason why a put has to wait; null if it can proceed. */
  private @Nullable String putBlocker(long condemnEpoch, List<Blob> chunks) {
    String lag = epochLag(condemnEpoch);
    if (lag != null) {
      return lag;
    }
    CatalogueState state = catalogue.get();
    for (Blob chunk : chunks) {
      if (state.condemned().contains(chunk.id()) || removals.isRunning(chunk.id())) {
        return "chunk " + chunk.id() + " is being removed";
      }
    }
    return null;
  }

  private @Nullable String epochLag(long condemnEpoch) {
    long known = catalogue.get().condemnEpoch();
    return known >= condemnEpoch
        ? null
        : "the catalogue of member "
            + self.id()
            + " is at garbage collection epoch "
            + known
            + ", the sender at "
            + condemnEpoch;
  }

  private Future<Void> awaitUnblocked(Supplier<@Nullable String> blocker) {
    if (blocker.get() == null) {
      return Future.succeededFuture();
    }
    Promise<Void> unblocked = Promise.promise();
    poll(blocker, clockNanos.getAsLong() + catalogueMs * 1_000_000, unblocked);
    return unblocked.future();
  }

  private void poll(
      Supplier<@Nullable String> blocker, long deadlineNanos, Promise<Void> unblocked) {
    String reason = blocker.get();
    if (reason == null) {
      unblocked.complete();
    } else if (clockNanos.getAsLong() - deadlineNanos > 0) {
      unblocked.fail(
          ReplicaErrors.unavailable(reason + "; waited " + catalogueMs + " ms, try again"));
    } else {
      scheduler.run(POLL_MS, () -> poll(blocker, deadlineNanos, unblocked));
    }
  }
}
