package org.mesohub.node.coordination;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ClusterApi;
import org.mesohub.cluster.raft.CatalogueMachine;
import org.mesohub.cluster.raft.RatisLog;
import org.mesohub.cluster.raft.ReplicatedLog;
import org.mesohub.grpc.NodePeers;
import org.mesohub.grpc.NodeService;
import org.mesohub.grpc.PeerNode;
import org.mesohub.node.host.DiskSpaceMonitor;
import org.mesohub.node.host.NodeIdentity;
import org.mesohub.node.host.SystemClock;
import org.mesohub.proto.internal.v1.NodeInfoResponse;
import org.mesohub.proto.internal.v1.ProbeResponse;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.query.local.Blocking;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.catalog.Snapshots;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.storage.placement.Room;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.RejectStore;
import org.mesohub.storage.store.RejectStore.Rejected;
import org.mesohub.support.tls.TlsDiagnosis;

/**
 * Reports the status of this node and of the other members, which it polls once a second.
 * Thread-safe.
 */
public final class ClusterMonitor implements ClusterApi, PeerNode, AutoCloseable {
  private static final long PERIOD_MS = 1_000;
  private static final String LEADER = "LEADER";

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

  private record Answer(Info info, NodeInfoResponse report, long nanos) {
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
  private final MemberCheck checks;
  private volatile boolean storeFailed;
  volatile @Nullable FollowerReads followerReads;
  private volatile @Nullable Answer ownAnswer;
  private volatile Supplier<List<String>> problems = List::of;
  private volatile Function<Set<String>, OptionalInt> replicasMin = ids -> OptionalInt.empty();

  /** The cause for each member whose latest poll failed. */
  private final Map<String, String> failures = new ConcurrentHashMap<>();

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
    this.checks = new MemberCheck(vertx);
    this.timer = vertx.setPeriodic(0, PERIOD_MS, turn -> look());
    log.admin()
        .admitBy(id -> {
          ProbeResponse found = check(id).result();
          return found != null && found.getObstacle().isEmpty() && keeper.promotes(id);
        });
  }

  private void look() {
    failures.keySet().retainAll(peers.all().keySet());
    peers.all().forEach(this::ask);
    report()
        .onSuccess(own -> ownAnswer = new Answer(NodeService.info(own), own, System.nanoTime()));
    own.count().onSuccess(count -> chunks = count).onComplete(done -> storeFailed = done.failed());
  }

  private void ask(String id, PeerNode peer) {
    long asked = clockMicros.getAsLong();
    peer.report()
        .onFailure(failure -> failures.put(id, TlsDiagnosis.MEMBER.cause(failure)))
        .onSuccess(report -> {
          Info info = NodeService.info(report);
          failures.remove(id);
          answers.put(id, new Answer(info, report, System.nanoTime()));
          successors.answered(id, System.nanoTime());
          membership.levels().told(id, info.featureLevel());
          clocks.answered(id, asked, clockMicros.getAsLong(), info.timeMicros());
        });
  }

  @Override
  public Future<Info> info() {
    return vertx.executeBlocking(this::own, false);
  }

  /** Sets the source of this node's outages, which must not block. */
  public void problemsFrom(Supplier<List<String>> source) {
    problems = source;
  }

  /** Sets the source of {@link RepairScheduler#replicasMin}. */
  public void replicasFrom(Function<Set<String>, OptionalInt> source) {
    replicasMin = source;
  }

  @Override
  public Future<NodeInfoResponse> report() {
    var health =
        NodeInfoResponse.newBuilder().addAllProblems(problems.get()).setStoreFailed(storeFailed);
    replicasMin.apply(availableVoters()).ifPresent(health::setReplicasMin);
    health.setServesReads(followerReads != null && !storeFailed && followerReads.isServing());
    return PeerNode.super.report().map(info -> health.mergeFrom(info).build());
  }

  @Override
  public Future<ProbeResponse> probe(String memberId) {
    return peers.probe(memberId);
  }

  @Override
  public Future<Long> readIndex() {
    return followerReads == null ? PeerNode.super.readIndex() : followerReads.readIndex();
  }

  /** The latest report of a member, unless it has stopped responding. */
  Optional<NodeInfoResponse> current(String id) {
    return Optional.ofNullable(id.equals(identity.nodeId()) ? ownAnswer : answers.get(id))
        .filter(answer -> answer.ageMs() < SILENCE_MS_MAX && !failures.containsKey(id))
        .map(Answer::report);
  }

  /** The voters that respond, know a leader and can store chunks. */
  private Set<String> availableVoters() {
    Predicate<NodeInfoResponse> works =
        node -> !node.getLeader().isEmpty() && !node.getStoreFailed() && node.getFreeBytes() != 0;
    return log.status().voters().stream()
        .filter(id -> !membership.now().leaving().contains(id))
        .filter(id -> membership.levels().refusal(id).isEmpty())
        .filter(id -> current(id).filter(works).isPresent())
        .collect(Collectors.toSet());
  }

  @Override
  public Health health() {
    OptionalInt replicas =
        current(leadership.leaderId()).stream()
            .filter(NodeInfoResponse::hasReplicasMin)
            .mapToInt(NodeInfoResponse::getReplicasMin)
            .findAny();
    Set<String> available = availableVoters();
    long contacts =
        membership.now().all().stream()
            .filter(m -> m.contact() && available.contains(m.id()))
            .count();
    var tolerance =
        FailureTolerance.of(log.status().voters().size(), available.size(), replicas)
            .withContacts((int) contacts);
    return new Health(
        tolerance.failures(),
        tolerance.reason(),
        membership.now().all().stream().collect(Collectors.toMap(Member::id, this::problems)));
  }

  private List<String> problems(Member member) {
    Optional<String> refusal = membership.levels().refusal(member.id());
    if (refusal.isPresent()) {
      return List.of(refusal.get());
    }
    String cause = failures.get(member.id());
    return cause == null
        ? current(member.id())
            .<List<String>>map(NodeInfoResponse::getProblemsList)
            .orElse(List.of())
        : List.of(
            "unreachable at %s:%d: %s".formatted(member.host(), member.internalPort(), cause));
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
   * Lowest feature level of some nodes; the minimum while one has not told its own. One that has
   * been silent for long counts no more: should it come back with an older release, it says what it
   * needs.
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

  @Override
  public Future<List<Rejected>> rejectsAfter(String key) {
    return rejects.pages().after(key);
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
    if (!log.admin().hasVoter(id)
        && current(id).filter(node -> node.getAppliedIndex() <= 0).isPresent()) {
      return Future.succeededFuture(true); // it waits to join, and has no catalogue to read
    }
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
        members.all().stream().map(m -> member(m, own, leader, status.voters())).toList(),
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

  private MemberStatus member(Member member, Info own, String leader, List<String> voters) {
    boolean voter = voters.contains(member.id());
    boolean leaving = membership.now().leaving().contains(member.id());
    boolean self = member.id().equals(own.nodeId());
    Answer answer = answers.get(member.id());
    if (answer == null && !self) {
      return unknown(member, voter, leaving);
    }
    Info info = answer == null ? own : answer.info;
    long contactMs = answer == null ? 0 : answer.ageMs();
    // A member's last report may predate an election.
    String role =
        member.id().equals(leader) ? LEADER : info.role().equals(LEADER) ? "" : info.role();
    return new MemberStatus(
        member.id(),
        member.number(),
        member.publicAddress(),
        role,
        contactMs < SILENCE_MS_MAX,
        info.appliedIndex(),
        Math.max(0, own.commitIndex() - info.appliedIndex()),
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
    return ApiErrors.translated(vertx.executeBlocking(() -> keeper.add(node), false))
        .compose(change ->
            check(node.id())
                .map(found -> keeper.explain(node, change, found.getObstacle(), warning(found))));
  }

  /** A public port opens only after the warm-up, so a refusal soon after a start means nothing. */
  private String warning(ProbeResponse found) {
    boolean starting = !justStarted().isEmpty() || !failures.isEmpty();
    return starting && found.getWarning().contains("Connection refused") ? "" : found.getWarning();
  }

  private Future<ProbeResponse> check(String id) {
    Map<String, PeerNode> nodes = peers.all();
    PeerNode member = nodes.getOrDefault(id, this);
    nodes.keySet().removeIf(other -> !log.admin().hasVoter(other) || current(other).isEmpty());
    nodes.put(identity.nodeId(), this);
    nodes.remove(id);
    return checks.of(id, membership.epoch(), member, nodes);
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
