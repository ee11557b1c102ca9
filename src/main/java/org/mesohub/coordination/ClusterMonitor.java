package org.mesohub.coordination;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ClusterApi;
import org.mesohub.catalog.NameRegisters;
import org.mesohub.catalog.Snapshots;
import org.mesohub.cluster.CatalogueMachine;
import org.mesohub.cluster.RatisLog;
import org.mesohub.cluster.ReplicatedLog;
import org.mesohub.grpc.NodePeers;
import org.mesohub.grpc.PeerNode;
import org.mesohub.host.DiskSpaceMonitor;
import org.mesohub.host.NodeIdentity;
import org.mesohub.host.SystemClock;
import org.mesohub.placement.Member;
import org.mesohub.placement.Members;
import org.mesohub.placement.Membership;
import org.mesohub.placement.Room;
import org.mesohub.retrieval.ApiErrors;
import org.mesohub.retrieval.Blocking;
import org.mesohub.retrieval.Pins;
import org.mesohub.store.ChunkStore;
import org.mesohub.store.RejectStore;
import org.mesohub.store.RejectStore.Rejected;

/**
 * Reports the status of this node and of the other members, which it polls once a second.
 * Thread-safe.
 */
public final class ClusterMonitor implements ClusterApi, PeerNode, AutoCloseable {
  private static final long PERIOD_MS = 1_000;

  /** Longest wait for another node's answer, milliseconds. */
  public static final long ANSWER_MS = 1_000;

  /** A member that has not answered for this long counts as not reachable, milliseconds. */
  static final long SILENCE_MS_MAX = 3_000;

  /**
   * A member that has not answered for this long holds back no collection: what it still reads may
   * fail, milliseconds.
   */
  private static final long GIVEN_UP_MS = 60_000;

  /** A member that has not answered for this long holds back no new feature, milliseconds. */
  private static final long DEAD_MS = 600_000;

  /** After so long a node has compiled the code that it uses most, seconds. */
  private static final long WARM_S = 60;

  /** One that has run for so much longer than another did not start together with it, seconds. */
  public static final long EARLIER_S = 15;

  private record Answer(Info info, long nanos) {
    long ageMs() {
      return (System.nanoTime() - nanos) / 1_000_000;
    }
  }

  private final Vertx vertx;
  private final NodeIdentity identity;
  private final String version;
  private final Membership membership;
  private final RatisLog log;
  private final LeaderTracker leadership;
  private final CatalogueMachine machine;
  private final Pins pins;
  private final DiskSpaceMonitor room;
  private final NodePeers peers;
  private final ChunkStore own;
  private final RejectStore rejects;
  private volatile long chunks = ClusterApi.UNKNOWN;
  private final LongSupplier underReplicated;
  private final MembershipReconciler keeper;
  private final LongSupplier clockMicros;
  private volatile Supplier<Future<Void>> preparing = Future::succeededFuture;
  private final MemberClockSkew clocks = new MemberClockSkew();
  private final TransferTargets successors = new TransferTargets();
  private final Map<String, Answer> answers = new ConcurrentHashMap<>();
  private final long startedNanos = System.nanoTime();
  private final long timer;

  /**
   * @param own the database of this node
   * @param rejects those that this node keeps
   * @param underReplicated chunks with fewer copies than are wanted; {@link ClusterApi#UNKNOWN}
   * @param clockMicros wall clock, microseconds since 1970
   */
  public ClusterMonitor(
      Vertx vertx,
      NodeIdentity identity,
      String version,
      Membership membership,
      RatisLog log,
      LeaderTracker leadership,
      CatalogueMachine machine,
      Pins pins,
      DiskSpaceMonitor room,
      NodePeers peers,
      ChunkStore own,
      RejectStore rejects,
      MembershipReconciler keeper,
      LongSupplier underReplicated,
      LongSupplier clockMicros) {
    this.vertx = vertx;
    this.identity = identity;
    this.version = version;
    this.membership = membership;
    this.log = log;
    this.leadership = leadership;
    this.machine = machine;
    this.pins = pins;
    this.room = room;
    this.peers = peers;
    this.own = own;
    this.rejects = rejects;
    this.keeper = keeper;
    this.underReplicated = underReplicated;
    this.clockMicros = clockMicros;
    this.timer = vertx.setPeriodic(0, PERIOD_MS, turn -> look());
  }

  private void look() {
    peers.all().forEach(this::ask);
    own.count().onSuccess(count -> chunks = count);
  }

  private void ask(String id, PeerNode peer) {
    long asked = clockMicros.getAsLong();
    peer.info()
        .onSuccess(
            info -> {
              answers.put(id, new Answer(info, System.nanoTime()));
              successors.answered(id, System.nanoTime());
              membership.levels().told(id, info.featureLevel());
              clocks.answered(id, asked, clockMicros.getAsLong(), info.timeMicros());
            });
  }

  @Override
  public Future<Info> info() {
    return vertx.executeBlocking(this::own, false);
  }

  private Info own() {
    ReplicatedLog.LogStatus status = log.status();
    Room now = room.now();
    long capacity =
        now.capacityBytes() == Long.MAX_VALUE ? ClusterApi.UNKNOWN : now.capacityBytes();
    return new Info(
        identity.nodeId(),
        identity.clusterId(),
        status.role(),
        status.term(),
        status.leaderId(),
        status.commitIndex(),
        status.appliedIndex(),
        chunks,
        room.usedBytes(),
        room.freeBytes(),
        capacity,
        version,
        uptimeSeconds(),
        clockMicros.getAsLong(),
        Snapshots.FEATURE_LEVEL,
        underReplicated.getAsLong());
  }

  /**
   * Lowest feature level of some nodes; 0 while one has not told its own. One that has been silent
   * for long counts no more: should it come back with an older release, it says what it needs.
   */
  public int featureLevel(List<String> nodes) {
    List<String> others =
        nodes.stream()
            .filter(id -> !id.equals(identity.nodeId()) && silentMs(id) < DEAD_MS)
            .toList();
    return membership.levels().lowest(Snapshots.FEATURE_LEVEL, others);
  }

  /** Id of the leader that other members know; empty when none does. */
  public String leaderOfOthers() {
    return answers.values().stream()
        .filter(answer -> answer.ageMs() < SILENCE_MS_MAX && !answer.info.leaderId().isEmpty())
        .max(Comparator.comparingLong(answer -> answer.info.term()))
        .map(answer -> answer.info.leaderId())
        .orElse("");
  }

  /** Whether a member ran and may have had clients when this node started. */
  public boolean ranBefore(Info member) {
    return member.uptimeSeconds() >= uptimeSeconds() + EARLIER_S;
  }

  private long uptimeSeconds() {
    return (System.nanoTime() - startedNanos) / 1_000_000_000;
  }

  /** See {@link TransferTargets#passedOver}. */
  public List<Set<String>> passedOver(Set<String> incomplete) {
    return successors.passedOver(justStarted(), incomplete, System.nanoTime());
  }

  /** Members that have not run for a minute yet. */
  private Set<String> justStarted() {
    return answers.entrySet().stream()
        .filter(answer -> answer.getValue().info.uptimeSeconds() < WARM_S)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  public MemberClockSkew clocks() {
    return clocks;
  }

  /** Later readers take a state that is at least as new as the one that is looked at here. */
  @Override
  public Future<Boolean> clearBefore(long runsEpoch) {
    return Future.succeededFuture(
        machine.state().runsEpoch() >= runsEpoch && !pins.anyBefore(runsEpoch));
  }

  @Override
  public Future<List<Rejected>> rejects(@Nullable String putId, int limit) {
    return rejects.find(putId, limit);
  }

  /** Names what prepares this node for leading. */
  public void prepareBy(Supplier<Future<Void>> work) {
    preparing = work;
  }

  @Override
  public Future<Void> prepare() {
    return preparing.get();
  }

  /** Whether a reader of any node may see a state from before an epoch; blocks for a second. */
  public boolean readBefore(long runsEpoch) {
    if (pins.anyBefore(runsEpoch)) {
      return true;
    }
    List<Future<Boolean>> asked = new ArrayList<>();
    peers.all().forEach((id, peer) -> asked.add(clear(id, peer, runsEpoch)));
    try {
      Blocking.await(Future.join(asked), 3 * ANSWER_MS, "the other members");
    } catch (RuntimeException e) {
      return true;
    }
    return !asked.stream().allMatch(Future::result);
  }

  private Future<Boolean> clear(String id, PeerNode peer, long runsEpoch) {
    return peer.clearBefore(runsEpoch).otherwise(failure -> silentMs(id) > GIVEN_UP_MS);
  }

  private long silentMs(String id) {
    Answer answer = answers.get(id);
    return answer == null ? (System.nanoTime() - startedNanos) / 1_000_000 : answer.ageMs();
  }

  @Override
  public Future<ClusterStatus> clusterStatus() {
    return vertx.executeBlocking(this::status, false);
  }

  private ClusterStatus status() {
    ReplicatedLog.LogStatus status = log.status();
    List<Reign> leaders = new ArrayList<>();
    leadership.history().forEach(t -> leaders.add(new Reign(t.term(), t.nodeId(), t.micros())));
    Collections.reverse(leaders);
    Info own = own();
    Members members = membership.now();
    String leader = leadership.leaderId();
    return new ClusterStatus(
        NameRegisters.cluster(machine.state().registers(), identity.clusterId()),
        identity.nodeId(),
        status.term(),
        leader,
        status.commitIndex(),
        status.appliedIndex(),
        members.all().stream().map(m -> member(m, own, members, status.voters())).toList(),
        leaders.subList(0, Math.min(leaders.size(), ClusterApi.LEADERS_MAX)),
        underReplicated(leader));
  }

  /** Only who leads knows. */
  private long underReplicated(String leaderId) {
    Answer leader = answers.get(leaderId);
    return leader == null || leader.ageMs() > SILENCE_MS_MAX
        ? underReplicated.getAsLong()
        : leader.info.underReplicated();
  }

  private MemberStatus member(Member member, Info own, Members members, List<String> voters) {
    boolean voter = voters.contains(member.id());
    boolean leaving = members.leaving().contains(member.id());
    if (member.id().equals(members.selfId())) {
      return reported(member, own, true, 0, own.commitIndex(), voter, leaving);
    }
    Answer answer = answers.get(member.id());
    return answer == null
        ? unknown(member, voter, leaving)
        : reported(
            member,
            answer.info,
            answer.ageMs() < SILENCE_MS_MAX,
            answer.ageMs(),
            own.commitIndex(),
            voter,
            leaving);
  }

  @Override
  public Future<Reign> transferLeadership(String nodeId) {
    Members members = membership.now();
    if (!nodeId.isEmpty() && members.member(nodeId).isEmpty()) {
      return Future.failedFuture(
          ApiException.invalid(
              "there is no member "
                  + nodeId
                  + "; members are "
                  + members.all().stream().map(Member::id).toList()));
    }
    if (nodeId.equals(members.selfId()) && leadership.isSelf()) {
      return Future.succeededFuture(reign());
    }
    return Future.fromCompletionStage(log.admin().transfer(nodeId))
        .compose(done -> leadership.awaitKnown(java.time.Duration.ofSeconds(2)))
        .map(known -> reign())
        .recover(failure -> Future.failedFuture(notTaken(failure)));
  }

  @Override
  public Future<Change> addNode(Member node) {
    return ApiErrors.translated(vertx.executeBlocking(() -> keeper.add(node), false));
  }

  @Override
  public Future<Change> removeNode(String nodeId, boolean force) {
    return ApiErrors.translated(vertx.executeBlocking(() -> keeper.remove(nodeId, force), false));
  }

  private Reign reign() {
    ReplicatedLog.LogStatus status = log.status();
    return new Reign(status.term(), status.leaderId(), SystemClock.micros());
  }

  private static ApiException notTaken(@Nullable Throwable failure) {
    String why = failure == null ? "" : String.valueOf(failure.getMessage());
    return new ApiException(
        ApiException.Reason.UNAVAILABLE,
        "the leadership transfer failed (" + why + "); see status, then try again",
        failure);
  }

  @Override
  public void close() {
    vertx.cancelTimer(timer);
    peers.close();
  }

  /**
   * What a member reported of itself.
   *
   * @param contactMs how long ago that was
   */
  private static MemberStatus reported(
      Member member,
      Info info,
      boolean reachable,
      long contactMs,
      long commitIndex,
      boolean voter,
      boolean leaving) {
    return new MemberStatus(
        member.id(),
        member.number(),
        member.publicAddress(),
        info.role(),
        reachable,
        info.appliedIndex(),
        Math.max(0, commitIndex - info.appliedIndex()),
        contactMs,
        info.chunks(),
        info.chunkBytes(),
        info.freeBytes(),
        info.capacityBytes(),
        info.version(),
        member.contact(),
        info.uptimeSeconds(),
        voter,
        leaving);
  }

  /** A member that has reported nothing since this node started. */
  private static MemberStatus unknown(Member member, boolean voter, boolean leaving) {
    return new MemberStatus(
        member.id(),
        member.number(),
        member.publicAddress(),
        "",
        false,
        ClusterApi.UNKNOWN,
        ClusterApi.UNKNOWN,
        ClusterApi.UNKNOWN,
        ClusterApi.UNKNOWN,
        ClusterApi.UNKNOWN,
        ClusterApi.UNKNOWN,
        ClusterApi.UNKNOWN,
        "",
        member.contact(),
        ClusterApi.UNKNOWN,
        voter,
        leaving);
  }
}
