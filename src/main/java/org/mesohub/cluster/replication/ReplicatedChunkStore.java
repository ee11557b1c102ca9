package org.mesohub.cluster.replication;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.storage.placement.Placement;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.storage.store.StoreException;
import org.mesohub.storage.store.StoreException.Reason;
import org.mesohub.support.concurrent.Batching;
import org.mesohub.support.concurrent.Futures;

/**
 * The cluster's chunk store, which replicates each chunk to the members chosen by {@link
 * Placement}.
 *
 * <ul>
 *   <li>A put succeeds when a majority of each chunk's replicas is durable. The rest are written in
 *       the background or by repair. If too few of a chunk's members respond, the next in its
 *       ranking substitute.
 *   <li>A read returns a verified replica, preferably the local one, and restores a missing or
 *       corrupt local replica (read repair).
 *   <li>A delete reaches the responsive members; garbage left on others is found again later.
 *   <li>{@link #count}, {@link #compact} and {@link #probe} apply to this node only.
 * </ul>
 */
public final class ReplicatedChunkStore implements ChunkStore {

  /** Maximum concurrent read repairs; further ones are left to background repair. */
  private static final int RESTORES_MAX = 4;

  private final Vertx vertx;
  private final LocalChunks local;
  private final ReplicaChannels channels;
  private final Holders holders;
  private final ReplicationLimits limits;
  private final ReplicationCounters counters;
  private final ReplicaRestorer restorer;
  private final Semaphore restores = new Semaphore(RESTORES_MAX);
  private final InFlightOperations puts;

  /**
   * @param holders the members that should hold replicas
   */
  public ReplicatedChunkStore(
      Vertx vertx,
      Membership membership,
      LocalChunks local,
      ChunkPeers peers,
      Holders holders,
      ReplicationLimits limits) {
    this(
        vertx,
        local,
        new ReplicaChannels(membership, local, peers::all, limits),
        holders,
        limits,
        new ReplicationCounters(),
        new InFlightOperations());
  }

  private ReplicatedChunkStore(
      Vertx vertx,
      LocalChunks local,
      ReplicaChannels channels,
      Holders holders,
      ReplicationLimits limits,
      ReplicationCounters counters,
      InFlightOperations puts) {
    this.vertx = vertx;
    this.local = local;
    this.restorer = new ReplicaRestorer(local, counters);
    this.channels = channels;
    this.holders = holders;
    this.limits = limits;
    this.counters = counters;
    this.puts = puts;
  }

  /** A view that may use reserved disk space, for work that must write before it frees space. */
  public ChunkStore inReserve() {
    return new ReplicatedChunkStore(
        vertx, local, channels, new Reserve(holders, limits), limits, counters, puts);
  }

  public ReplicationCounters counters() {
    return counters;
  }

  ReplicationLimits limits() {
    return limits;
  }

  /** This node's current view of the membership. */
  Members members() {
    return channels.members();
  }

  /** Members that hold chunks, full ones included. */
  Collection<Member> holders() {
    return holders.all();
  }

  Collection<Member> writableMembers() {
    return holders.taking();
  }

  /** The stores of all members, the local one first. */
  List<Replica> replicas() {
    return channels.all().stream().map(ReplicaChannel::replica).toList();
  }

  /** Writes chunks to a single member, without a quorum. */
  Future<Void> copy(Member to, List<Blob> chunks) {
    return channels.to(to).replica().put(local.condemnEpoch(), chunks);
  }

  /** Completes when all puts now in flight have succeeded or failed. */
  Future<Void> settled() {
    return puts.settled();
  }

  long freePutBytes(String member) {
    ReplicaChannel channel = channels.find(member);
    return channel == null ? 0 : channel.puts().free();
  }

  @Override
  public Future<Void> put(List<Blob> chunks) {
    long epoch = local.condemnEpoch();
    return puts.track(() -> send(chunks, (replica, batch) -> replica.put(epoch, batch)));
  }

  @Override
  public Future<Void> replace(Blob chunk) {
    long epoch = local.condemnEpoch();
    return puts.track(
        () -> send(List.of(chunk), (replica, one) -> replica.replace(epoch, one.get(0))));
  }

  private Future<Void> send(
      List<Blob> chunks, BiFunction<Replica, List<Blob>, Future<Void>> write) {
    Map<ChunkId, Blob> distinct = new LinkedHashMap<>();
    for (Blob chunk : chunks) {
      if (chunk.bytes().length > ReplicationLimits.CHUNK_BYTES_MAX) {
        throw new IllegalArgumentException(
            "chunk %s has %d bytes, at most %d"
                .formatted(chunk.id(), chunk.bytes().length, ReplicationLimits.CHUNK_BYTES_MAX));
      }
      distinct.put(chunk.id(), chunk);
    }
    int quorum = limits.quorum(holders.all());
    Collection<Member> writable = holders.taking();
    Optional<String> shortage = holders.shortage(quorum);
    if (shortage.isPresent() || writable.size() < quorum) {
      String message =
          shortage.orElse("too few members accept chunks") + ": free space or add a node";
      return Future.failedFuture(new StoreException(Reason.FULL, message, null));
    }
    Map<ChunkId, Integer> replicas = new HashMap<>();
    Map<ReplicaChannel, List<Blob>> chunksByChannel = new LinkedHashMap<>();
    for (Blob chunk : distinct.values()) {
      List<Member> chosen =
          Placement.targets(chunk.id(), writable, limits.factor(), quorum, holders::answers);
      replicas.put(chunk.id(), chosen.size());
      chosen.forEach(member ->
          chunksByChannel.computeIfAbsent(channels.to(member), l -> new ArrayList<>()).add(chunk));
    }
    return onCallerContext(
        new ReplicatedPut(new WriteQuorumTracker(quorum, replicas), write, counters)
            .start(vertx, chunksByChannel, limits.putMs()));
  }

  @Override
  public Future<byte[]> get(ChunkId id) {
    List<ReplicaChannel> order = new ArrayList<>();
    order.add(channels.to(channels.members().self()));
    order.addAll(others(id));
    return onCallerContext(
        new HedgedChunkRead(vertx, id, order, false, limits.hedgeMs(), counters)
            .start()
            .map(found -> {
              repairAfterRead(id, found);
              return found.bytes();
            }));
  }

  private void repairAfterRead(ChunkId id, HedgedChunkRead.Found found) {
    if (found.from().equals(channels.members().selfId())) {
      return;
    }
    counters.remoteReads().increment();
    StoreException localFailure = found.failures().get(channels.members().selfId());
    if (localFailure != null
        && (localFailure.reason() == Reason.CORRUPT
            || (localFailure.reason() == Reason.NOT_FOUND && belongsHere(id)))
        && restores.tryAcquire()) {
      restorer
          .restore(new Blob(id, found.bytes()), localFailure.reason() == Reason.CORRUPT)
          .onComplete(done -> restores.release());
    }
  }

  private boolean belongsHere(ChunkId id) {
    return Placement.replicas(id, holders.taking(), limits.factor())
        .contains(channels.members().self());
  }

  /**
   * Replaces a corrupt local replica with another member's. Returns true once it is restored, or if
   * its removal is pending. Fails, changing nothing, if no other member can supply the chunk.
   */
  public Future<Boolean> heal(ChunkId id) {
    return restorer.heal(
        id,
        () -> new HedgedChunkRead(vertx, id, others(id), true, limits.hedgeMs(), counters).start());
  }

  /** The given ids that are known to be durable on a quorum of members. */
  @Override
  public Future<Set<ChunkId>> present(Collection<ChunkId> ids) {
    Set<String> holderIds = holders.all().stream().map(Member::id).collect(Collectors.toSet());
    return present(ids, holderIds::contains, limits.quorum(holderIds));
  }

  /** The given ids that at least one responsive member stores. */
  public Future<Set<ChunkId>> presentAnywhere(Collection<ChunkId> ids) {
    return present(ids, member -> true, 1);
  }

  private Future<Set<ChunkId>> present(
      Collection<ChunkId> ids, Predicate<String> isTarget, int quorum) {
    Map<ChunkId, Integer> counts = new HashMap<>();
    return onCallerContext(
        broadcast(channel ->
                Futures.oneByOne(
                    isTarget.test(channel.id()) ? messages(ids) : List.of(),
                    part ->
                        channel
                            .replica()
                            .present(part)
                            .map(stored -> {
                              synchronized (counts) {
                                stored.forEach(id -> counts.merge(id, 1, Integer::sum));
                              }
                              return null;
                            })))
            .map(failures ->
                counts.entrySet().stream()
                    .filter(entry -> entry.getValue() >= quorum)
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet())));
  }

  /** Removes marked garbage on every responsive member; fails only if the local delete fails. */
  @Override
  public Future<Void> delete(Collection<ChunkId> ids) {
    long epoch = local.condemnEpoch();
    return onCallerContext(
        broadcast(channel ->
                Futures.oneByOne(messages(ids), part -> channel.replica().delete(epoch, part)))
            .compose(failures -> {
              StoreException localFailure = failures.get(channels.members().selfId());
              return localFailure == null
                  ? Future.succeededFuture()
                  : Future.failedFuture(localFailure);
            }));
  }

  /** Lists the union of the ids on responsive members; fails if every member fails. */
  @Override
  public Future<List<ChunkId>> list(@Nullable ChunkId after, int limit) {
    if (limit < 1 || limit > ReplicationLimits.IDS_MAX) {
      throw new IllegalArgumentException(
          "limit " + limit + " is not in 1.." + ReplicationLimits.IDS_MAX);
    }
    SortedSet<ChunkId> union = Collections.synchronizedSortedSet(new TreeSet<>());
    return onCallerContext(
        broadcast(channel -> channel.replica().list(after, limit).map(union::addAll).mapEmpty())
            .compose(failures -> {
              StoreException localFailure = failures.get(channels.members().selfId());
              return localFailure != null && failures.size() >= channels.all().size()
                  ? Future.failedFuture(localFailure)
                  : Future.succeededFuture(union.stream().limit(limit).toList());
            }));
  }

  @Override
  public Future<Long> count() {
    return local.store().count();
  }

  @Override
  public Future<Void> compact() {
    return local.store().compact();
  }

  @Override
  public Future<Void> probe() {
    return local.store().probe();
  }

  /** Sends a request to all members in parallel; returns the failures by member id. */
  private Future<Map<String, StoreException>> broadcast(
      Function<ReplicaChannel, Future<Void>> request) {
    Map<String, StoreException> failures = new ConcurrentHashMap<>();
    List<Future<Void>> responses =
        channels.all().stream()
            .map(channel ->
                Futures.attempt(() -> request.apply(channel))
                    .otherwise(cause -> {
                      counters.failed(channel.id());
                      failures.put(channel.id(), ReplicaErrors.of(cause));
                      return null;
                    }))
            .toList();
    return Future.all(responses).map(failures);
  }

  private List<ReplicaChannel> others(ChunkId id) {
    return Placement.ranked(id, channels.members().others()).stream().map(channels::to).toList();
  }

  /** Completes on the Vert.x context of the caller when it has one. */
  private static <T extends @Nullable Object> Future<T> onCallerContext(Future<T> future) {
    Context caller = Vertx.currentContext();
    if (caller == null) {
      return future;
    }
    Promise<T> promise = Promise.promise();
    future.onComplete(done -> {
      if (caller == Vertx.currentContext()) {
        promise.handle(done);
      } else {
        caller.runOnContext(v -> promise.handle(done));
      }
    });
    return promise.future();
  }

  /**
   * The holders for work that must write before it can free space. While too few members have space
   * for clients, all are writable, and full ones use their reserved space.
   */
  private record Reserve(Holders holders, ReplicationLimits limits) implements Holders {
    @Override
    public Collection<Member> all() {
      return holders.all();
    }

    @Override
    public Collection<Member> taking() {
      Collection<Member> all = holders.all();
      Collection<Member> writable = holders.taking();
      int quorum = limits.quorum(all);
      return writable.size() < quorum || holders.shortage(quorum).isPresent() ? all : writable;
    }

    @Override
    public boolean answers(Member member) {
      return holders.answers(member);
    }
  }

  /** Distinct ids in batches that fit in one message. */
  private static List<List<ChunkId>> messages(Collection<ChunkId> ids) {
    return Batching.of(ids.stream().distinct().toList(), ReplicationLimits.IDS_MAX);
  }
}
