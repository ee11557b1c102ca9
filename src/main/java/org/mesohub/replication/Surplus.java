package org.mesohub.replication;

import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.concurrent.Futures;
import org.mesohub.placement.Member;
import org.mesohub.placement.Placement;
import org.mesohub.segment.ChunkId;
import org.mesohub.store.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes excess replicas: copies that this node stored in place of another that was down, full or
 * not yet a member, once every member that should hold the chunk has it. Each node cleans up its
 * own.
 *
 * <p>No copy too many is removed, whatever members believe of each other: whoever removes one tells
 * nobody any more that it has it, and asks the others then. Of all that remove a chunk, the one
 * that began last was told of as many copies as are wanted, and nobody who told it so has removed
 * his.
 *
 * <p>Nor is one removed that is needed because others leave: after it tells nobody any more, this
 * node finds out who the members are now. Of whoever is to leave later, repair looks for copies
 * only then, and does not count this one.
 *
 * <p>Whether a member is full does not count here: what belongs to it would go back and forth.
 */
public final class Surplus {
  private static final Logger LOG = LoggerFactory.getLogger(Surplus.class);
  private static final int PAGE = 1_024;

  /** With fewer copies wanted, a member that goes for good could take the last one with it. */
  private static final int FACTOR_MIN = 2;

  private final ReplicatedChunkStore store;
  private final LocalChunks local;
  private final Supplier<Future<?>> upToDate;
  private final LongAdder removed = new LongAdder();

  /**
   * @param upToDate completes when this node knows who the members were when it was called, or are
   *     since
   */
  public Surplus(ReplicatedChunkStore store, LocalChunks local, Supplier<Future<?>> upToDate) {
    this.store = store;
    this.local = local;
    this.upToDate = upToDate;
  }

  /** Copies removed since the node started. */
  public long removed() {
    return removed.sum();
  }

  /** Looks at every chunk of this node once. Blocks; for one thread. */
  public void remove() {
    long before = removed.sum();
    @Nullable ChunkId after = null;
    List<ChunkId> page;
    do {
      page = StoreFutures.await(local.list(after, PAGE), timeoutMs());
      if (!page.isEmpty()) {
        after = page.get(page.size() - 1);
        remove(page);
      }
    } while (page.size() == PAGE);
    if (removed.sum() > before) {
      LOG.info("removed {} excess replicas from this node", removed.sum() - before);
    }
  }

  private void remove(List<ChunkId> page) {
    Set<ChunkId> elsewhere = elsewhere(page).keySet();
    if (elsewhere.isEmpty()) {
      return;
    }
    try {
      removed.add(StoreFutures.await(local.release(elsewhere, this::kept), 2 * timeoutMs()));
    } catch (StoreException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      LOG.debug("removal of excess replicas is postponed: {}", e.getMessage());
    }
  }

  /** Those that do not belong here, with the members to which they do. */
  private Map<ChunkId, List<Member>> elsewhere(Collection<ChunkId> ids) {
    int factor = store.limits().factor();
    List<Member> staying = store.members().staying();
    Map<ChunkId, List<Member>> elsewhere = new HashMap<>();
    if (factor < FACTOR_MIN || staying.size() <= factor) {
      return elsewhere;
    }
    for (ChunkId id : ids) {
      List<Member> holders = Placement.replicas(id, staying, factor);
      if (holders.stream().noneMatch(member -> member.id().equals(local.member().id()))) {
        elsewhere.put(id, holders);
      }
    }
    return elsewhere;
  }

  /** The ids that belong elsewhere by the latest that is agreed on, and are there. */
  private Future<Set<ChunkId>> kept(Set<ChunkId> ids) {
    return Futures.attempt(() -> upToDate.get().<Void>mapEmpty())
        .compose(
            known -> {
              Map<ChunkId, List<Member>> now = elsewhere(ids);
              return kept(now.keySet(), now);
            });
  }

  /** The ids that each of their members has; one that does not answer has nothing. */
  private Future<Set<ChunkId>> kept(Set<ChunkId> ids, Map<ChunkId, List<Member>> holders) {
    Map<String, Set<ChunkId>> wanted = new HashMap<>();
    for (ChunkId id : ids) {
      for (Member member : holders.getOrDefault(id, List.of())) {
        wanted.computeIfAbsent(member.id(), added -> new HashSet<>()).add(id);
      }
    }
    Map<String, Set<ChunkId>> present = new ConcurrentHashMap<>();
    List<Future<?>> answers =
        store.replicas().stream()
            .filter(replica -> wanted.containsKey(replica.member().id()))
            .<Future<?>>map(
                replica -> {
                  String id = replica.member().id();
                  Set<ChunkId> asked = wanted.getOrDefault(id, Set.of());
                  return Futures.attempt(() -> replica.present(asked))
                      .map(has -> present.put(id, has));
                })
            .toList();
    return Future.join(answers)
        .transform(
            ended -> {
              Set<ChunkId> kept = new HashSet<>();
              for (ChunkId id : ids) {
                List<Member> all = holders.getOrDefault(id, List.of());
                if (!all.isEmpty()
                    && all.stream()
                        .allMatch(m -> present.getOrDefault(m.id(), Set.of()).contains(id))) {
                  kept.add(id);
                }
              }
              return Future.succeededFuture(kept);
            });
  }

  private long timeoutMs() {
    return 2 * store.limits().putMs();
  }
}
