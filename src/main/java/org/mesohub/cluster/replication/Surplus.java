package org.mesohub.cluster.replication;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Placement;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.concurrent.Futures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes excess replicas: copies that this node stored in place of another that was down, full or
 * not yet a member, once every member that should hold the chunk has it. Each node cleans up its
 * own.
 *
 * <p>Concurrent removals are safe even if members' views differ: a node first stops reporting its
 * replica, and then checks the others. Of all nodes that remove a chunk, the last to begin has
 * therefore seen a full set of replicas, none of which was being removed.
 *
 * <p>Membership changes are safe too: the node reads the current membership after it stops
 * reporting the replica. The repair for a member that leaves later does not count that replica.
 *
 * <p>Placement here ignores whether a member is full, or its chunks would move back and forth.
 */
public final class Surplus {
  private static final Logger LOG = LoggerFactory.getLogger(Surplus.class);
  private static final int PAGE = 1_024;

  /** Below this replication factor, the loss of one member could destroy the last replica. */
  private static final int FACTOR_MIN = 2;

  private final ReplicatedChunkStore store;
  private final LocalChunks local;
  private final Supplier<Future<?>> membershipBarrier;
  private final LongAdder removed = new LongAdder();

  /**
   * @param membershipBarrier completes when this node's membership is at least as recent as the
   *     call
   */
  public Surplus(
      ReplicatedChunkStore store, LocalChunks local, Supplier<Future<?>> membershipBarrier) {
    this.store = store;
    this.local = local;
    this.membershipBarrier = membershipBarrier;
  }

  /** Copies removed since the node started. */
  public long removed() {
    return removed.sum();
  }

  /** Scans all local chunks once and removes the excess replicas. Blocks; not thread-safe. */
  public void remove() {
    long before = removed.sum();
    @Nullable ChunkId after = null;
    List<ChunkId> page;
    do {
      page = StoreFutures.await(local.list(after, PAGE), timeoutMs());
      if (!page.isEmpty()) {
        after = page.getLast();
        remove(page);
      }
    } while (page.size() == PAGE);
    if (removed.sum() > before) {
      LOG.info("removed {} excess replicas from this node", removed.sum() - before);
    }
  }

  private void remove(List<ChunkId> page) {
    Set<ChunkId> misplaced = misplaced(page).keySet();
    if (misplaced.isEmpty()) {
      return;
    }
    try {
      removed.add(
          StoreFutures.await(local.release(misplaced, this::fullyReplicated), 2 * timeoutMs()));
    } catch (StoreException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      LOG.debug("removal of excess replicas is postponed: {}", e.getMessage());
    }
  }

  /** The given chunks that are not assigned to this node, each with its assigned members. */
  private Map<ChunkId, List<Member>> misplaced(Collection<ChunkId> ids) {
    int factor = store.limits().factor();
    List<Member> staying = store.members().staying();
    Map<ChunkId, List<Member>> misplaced = new HashMap<>();
    if (factor < FACTOR_MIN || staying.size() <= factor) {
      return misplaced;
    }
    for (ChunkId id : ids) {
      List<Member> holders = Placement.replicas(id, staying, factor);
      if (holders.stream().noneMatch(member -> member.id().equals(local.member().id()))) {
        misplaced.put(id, holders);
      }
    }
    return misplaced;
  }

  /** The ids that the latest committed membership assigns to other members, which all have them. */
  private Future<Set<ChunkId>> fullyReplicated(Set<ChunkId> ids) {
    return Futures.attempt(() -> membershipBarrier.get().<Void>mapEmpty())
        .compose(passed -> presentOnAll(misplaced(ids)));
  }

  /** The ids that all their assigned members store; an unresponsive member counts as empty. */
  private Future<Set<ChunkId>> presentOnAll(Map<ChunkId, List<Member>> holders) {
    Map<String, Set<ChunkId>> idsByMember = new HashMap<>();
    for (ChunkId id : holders.keySet()) {
      for (Member member : holders.getOrDefault(id, List.of())) {
        idsByMember.computeIfAbsent(member.id(), added -> new HashSet<>()).add(id);
      }
    }
    Map<String, Set<ChunkId>> present = new ConcurrentHashMap<>();
    List<Future<?>> responses = new ArrayList<>();
    for (Replica replica : store.replicas()) {
      String id = replica.member().id();
      Set<ChunkId> expected = idsByMember.get(id);
      if (expected != null) {
        responses.add(
            Futures.attempt(() -> replica.present(expected)).map(ids -> present.put(id, ids)));
      }
    }
    Predicate<ChunkId> isOnAll =
        id -> {
          List<Member> all = holders.getOrDefault(id, List.of());
          return !all.isEmpty()
              && all.stream().allMatch(m -> present.getOrDefault(m.id(), Set.of()).contains(id));
        };
    return Future.join(responses)
        .otherwiseEmpty()
        .map(ended -> holders.keySet().stream().filter(isOnAll).collect(Collectors.toSet()));
  }

  private long timeoutMs() {
    return 2 * store.limits().putMs();
  }
}
