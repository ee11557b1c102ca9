package org.mesohub.replication;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.concurrent.Batching;
import org.mesohub.concurrent.Futures;
import org.mesohub.placement.Member;
import org.mesohub.placement.Members;
import org.mesohub.placement.Membership;
import org.mesohub.placement.Placement;
import org.mesohub.segment.ChunkId;
import org.mesohub.store.ChunkStore;
import org.mesohub.store.ChunkStore.Blob;
import org.mesohub.store.StoreException;
import org.mesohub.store.StoreException.Reason;

/**
 * Chunks of a cluster: each on several members, chosen by {@link Placement}.
 *
 * <ul>
 *   <li>A put succeeds when a majority of the replicas of each chunk are durable. The others get
 *       theirs in the background, or from repair. Where too few of its members answer, the next
 *       ones take it.
 *   <li>A read takes this node's own replica or that of any other member, verified, and stores here
 *       again what was missing or corrupt.
 *   <li>A removal reaches the members that answer; what others keep is found again later.
 *   <li>{@link #count}, {@link #compact} and {@link #probe} are about this node.
 * </ul>
 */
public final class ReplicatedChunkStore implements ChunkStore {

  /** Chunks being stored here again at once; a read that finds more leaves them to repair. */
  private static final int RESTORES_MAX = 4;

  private final Vertx vertx;
  private final LocalChunks local;
  private final ReplicaChannels lanes;
  private final Holders holders;
  private final ReplicationLimits limits;
  private final ReplicationCounters counters;
  private final ReplicaRestorer healing;
  private final Semaphore restores = new Semaphore(RESTORES_MAX);
  private final InFlightOperations puts;

  /**
   * @param holders members that are to hold chunks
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
      ReplicaChannels lanes,
      Holders holders,
      ReplicationLimits limits,
      ReplicationCounters counters,
      InFlightOperations puts) {
    this.vertx = vertx;
    this.local = local;
    this.healing = new ReplicaRestorer(local, counters);
    this.lanes = lanes;
    this.holders = holders;
    this.limits = limits;
    this.counters = counters;
    this.puts = puts;
  }

  /** The same chunks, for work that has to write before it can free space: see {@link Reserve}. */
  public ChunkStore inReserve() {
    return new ReplicatedChunkStore(
        vertx, local, lanes, new Reserve(holders, limits), limits, counters, puts);
  }

  /** What was done so far. */
  public ReplicationCounters counters() {
    return counters;
  }

  ReplicationLimits limits() {
    return limits;
  }

  /** Members as this node knows them now. */
  Members members() {
    return lanes.members();
  }

  /** Members that hold chunks, full ones included. */
  Collection<Member> holding() {
    return holders.all();
  }

  /** Members that take new chunks. */
  Collection<Member> takers() {
    return holders.taking();
  }

  /** What each member stores, this one first. */
  List<Replica> replicas() {
    return lanes.all().stream().map(ReplicaChannel::replica).toList();
  }

  /** Gives chunks to one member that lacks them. */
  Future<Void> copy(Member to, List<Blob> chunks) {
    return lanes.to(to).replica().put(local.condemnEpoch(), chunks);
  }

  /** Completes when all puts that are under way now have succeeded or failed. */
  Future<Void> settled() {
    return puts.settled();
  }

  /** Bytes of puts that can be under way to a member beside those that are. */
  long freeTo(String member) {
    ReplicaChannel lane = lanes.find(member);
    return lane == null ? 0 : lane.puts().free();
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

  private Future<Void> send(List<Blob> chunks, BiFunction<Replica, List<Blob>, Future<Void>> way) {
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
    Collection<Member> taking = holders.taking();
    Optional<String> shortage = holders.shortage(quorum);
    if (shortage.isPresent() || taking.size() < quorum) {
      String why = shortage.orElse("too few members accept chunks") + ": free space or add a node";
      return Future.failedFuture(new StoreException(Reason.FULL, why, null));
    }
    Map<ChunkId, Integer> replicas = new HashMap<>();
    Map<ReplicaChannel, List<Blob>> wanted = new LinkedHashMap<>();
    for (Blob chunk : distinct.values()) {
      List<Member> chosen =
          Placement.targets(chunk.id(), taking, limits.factor(), quorum, holders::answers);
      replicas.put(chunk.id(), chosen.size());
      chosen.forEach(
          member -> wanted.computeIfAbsent(lanes.to(member), l -> new ArrayList<>()).add(chunk));
    }
    return onCaller(
        new ReplicatedPut(new WriteQuorumTracker(quorum, replicas), way, counters)
            .start(vertx, wanted, limits.putMs()));
  }

  @Override
  public Future<byte[]> get(ChunkId id) {
    List<ReplicaChannel> order = new ArrayList<>();
    order.add(lanes.to(lanes.members().self()));
    order.addAll(others(id));
    return onCaller(
        new HedgedChunkRead(vertx, id, order, false, limits.hedgeMs(), counters)
            .start()
            .map(
                found -> {
                  noteRead(id, found);
                  return found.bytes();
                }));
  }

  private void noteRead(ChunkId id, HedgedChunkRead.Found found) {
    if (found.from().equals(lanes.members().selfId())) {
      return;
    }
    counters.remoteReads().increment();
    StoreException own = found.failures().get(lanes.members().selfId());
    if (own != null
        && (own.reason() == Reason.CORRUPT || (own.reason() == Reason.NOT_FOUND && belongsHere(id)))
        && restores.tryAcquire()) {
      healing
          .restore(new Blob(id, found.bytes()), own.reason() == Reason.CORRUPT)
          .onComplete(done -> restores.release());
    }
  }

  private boolean belongsHere(ChunkId id) {
    return Placement.replicas(id, holders.taking(), limits.factor())
        .contains(lanes.members().self());
  }

  /**
   * Fetches a chunk that is corrupt here from another member; gives whether the damage is over: it
   * is whole again, or is to go anyway. Fails for a chunk that no other member has, which stays as
   * it is.
   */
  public Future<Boolean> heal(ChunkId id) {
    return healing.heal(
        id,
        () -> new HedgedChunkRead(vertx, id, others(id), true, limits.hedgeMs(), counters).start());
  }

  /** Those of the ids that are known to be durable: a quorum of members has them. */
  @Override
  public Future<Set<ChunkId>> present(Collection<ChunkId> ids) {
    Set<String> holding = holders.all().stream().map(Member::id).collect(Collectors.toSet());
    return present(ids, holding::contains, limits.quorum(holding));
  }

  /** Those of the ids that some member has which answers. */
  public Future<Set<ChunkId>> presentAnywhere(Collection<ChunkId> ids) {
    return present(ids, member -> true, 1);
  }

  private Future<Set<ChunkId>> present(
      Collection<ChunkId> ids, Predicate<String> asked, int quorum) {
    Map<ChunkId, Integer> counts = new HashMap<>();
    return onCaller(
        askAll(
                lane ->
                    Futures.oneByOne(
                        asked.test(lane.id()) ? messages(ids) : List.of(),
                        part ->
                            lane.replica()
                                .present(part)
                                .map(
                                    here -> {
                                      synchronized (counts) {
                                        here.forEach(id -> counts.merge(id, 1, Integer::sum));
                                      }
                                      return null;
                                    })))
            .map(
                answered ->
                    counts.entrySet().stream()
                        .filter(entry -> entry.getValue() >= quorum)
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet())));
  }

  /** Removes what is condemned on every member that answers; this one has to. */
  @Override
  public Future<Void> delete(Collection<ChunkId> ids) {
    long epoch = local.condemnEpoch();
    return onCaller(
        askAll(lane -> Futures.oneByOne(messages(ids), part -> lane.replica().delete(epoch, part)))
            .compose(
                failures -> {
                  StoreException own = failures.get(lanes.members().selfId());
                  return own == null ? Future.succeededFuture() : Future.failedFuture(own);
                }));
  }

  /** The ids that members have which answer; fails when none does. */
  @Override
  public Future<List<ChunkId>> list(@Nullable ChunkId after, int limit) {
    if (limit < 1 || limit > ReplicationLimits.IDS_MAX) {
      throw new IllegalArgumentException(
          "limit " + limit + " is not in 1.." + ReplicationLimits.IDS_MAX);
    }
    TreeSet<ChunkId> union = new TreeSet<>();
    return onCaller(
        askAll(
                lane ->
                    lane.replica()
                        .list(after, limit)
                        .map(
                            ids -> {
                              synchronized (union) {
                                union.addAll(ids);
                              }
                              return null;
                            }))
            .compose(
                failures -> {
                  StoreException own = failures.get(lanes.members().selfId());
                  return own != null && failures.size() >= lanes.all().size()
                      ? Future.failedFuture(own)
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

  /** Asks every member at once; gives the failures of those that failed. */
  private Future<Map<String, StoreException>> askAll(
      Function<ReplicaChannel, Future<Void>> question) {
    Map<String, StoreException> failures = new ConcurrentHashMap<>();
    List<ReplicaChannel> asked = lanes.all();
    List<Future<Void>> answers =
        asked.stream()
            .map(
                lane ->
                    Futures.attempt(() -> question.apply(lane))
                        .otherwise(
                            cause -> {
                              counters.failed(lane.id());
                              failures.put(lane.id(), ReplicaErrors.of(cause));
                              return null;
                            }))
            .toList();
    return Future.all(answers).map(failures);
  }

  private List<ReplicaChannel> others(ChunkId id) {
    return Placement.ranked(id, lanes.members().others()).stream().map(lanes::to).toList();
  }

  /** Completes on the Vert.x context of the caller when it has one. */
  private static <T extends @Nullable Object> Future<T> onCaller(Future<T> future) {
    Context caller = Vertx.currentContext();
    if (caller == null) {
      return future;
    }
    Promise<T> promise = Promise.promise();
    future.onComplete(
        done -> {
          if (caller == Vertx.currentContext()) {
            promise.handle(done);
          } else {
            caller.runOnContext(turn -> promise.handle(done));
          }
        });
    return promise.future();
  }

  /**
   * Members for work that has to write before it can free space. While too few have room for
   * clients, all take its chunks: they go into what full members keep back.
   */
  private record Reserve(Holders holders, ReplicationLimits limits) implements Holders {
    @Override
    public Collection<Member> all() {
      return holders.all();
    }

    @Override
    public Collection<Member> taking() {
      Collection<Member> all = holders.all();
      Collection<Member> taking = holders.taking();
      int quorum = limits.quorum(all);
      return taking.size() < quorum || holders.shortage(quorum).isPresent() ? all : taking;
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
