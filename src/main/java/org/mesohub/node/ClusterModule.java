package org.mesohub.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.grpc.server.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.settings.ConfigurationLog;
import org.mesohub.cluster.bus.BusWatchdog;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.cluster.raft.CatalogueMachine;
import org.mesohub.cluster.raft.LeaderChange;
import org.mesohub.cluster.raft.RatisLog;
import org.mesohub.cluster.replication.ChunkPeers;
import org.mesohub.cluster.replication.ChunkService;
import org.mesohub.cluster.replication.LocalChunks;
import org.mesohub.cluster.replication.MemberStats;
import org.mesohub.cluster.replication.Repair;
import org.mesohub.cluster.replication.ReplicaStat;
import org.mesohub.cluster.replication.ReplicatedChunkStore;
import org.mesohub.cluster.replication.ReplicationLimits;
import org.mesohub.cluster.replication.Scrub;
import org.mesohub.cluster.replication.Surplus;
import org.mesohub.grpc.GrpcMetrics;
import org.mesohub.grpc.NodePeers;
import org.mesohub.grpc.NodeService;
import org.mesohub.grpc.PeerNode;
import org.mesohub.input.ingest.Ingest;
import org.mesohub.input.ingest.Leases;
import org.mesohub.node.coordination.ClusterMonitor;
import org.mesohub.node.coordination.ClusterRejects;
import org.mesohub.node.coordination.FollowerReads;
import org.mesohub.node.coordination.LeaderTracker;
import org.mesohub.node.coordination.MembershipReconciler;
import org.mesohub.node.coordination.RepairScheduler;
import org.mesohub.node.host.DiskSpaceMonitor;
import org.mesohub.node.host.NodeIdentity;
import org.mesohub.node.service.LocalNode;
import org.mesohub.node.upkeep.ClusterView;
import org.mesohub.node.upkeep.damage.DamageMonitor;
import org.mesohub.proto.internal.v1.ConfigurationProposal;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Init;
import org.mesohub.proto.internal.v1.ProposalOutcome;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.query.local.Blocking;
import org.mesohub.query.local.Pins;
import org.mesohub.query.local.Retrieval;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Membership;
import org.mesohub.storage.placement.Room;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.RejectStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The components that only a multi-node cluster has: chunk replication, leadership tracking and the
 * leader's background work.
 */
final class ClusterModule implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterModule.class);

  /** Time limit for warming this node's caches before it takes over as leader. */
  private static final long PREPARE_MS = 3_000;

  /** Time limit for a member to name its shared keys. */
  private static final long SHARED_MS = 5_000;

  private final Membership membership;
  private final RatisLog log;
  private final LeaderTracker leadership;
  private final LocalChunks local;
  private final ChunkPeers peers;
  private final MemberStats stats;
  private final ReplicatedChunkStore store;
  private final ReplicationLimits limits;
  private final Repair repair;
  private final RepairScheduler repairs;
  private final Surplus surplus;
  private final NodePeers nodes;
  private final MembershipReconciler reconciler;
  private final ClusterMonitor monitor;
  private final Vertx vertx;
  private final boolean hasTls;
  final FollowerReads reads;

  final ConfigurationLog configuration;

  /**
   * The shared keys that this member runs with, for a caller that has others; empty while it
   * starts.
   */
  volatile UnaryOperator<SharedConfiguration> shared =
      known -> SharedConfiguration.getDefaultInstance();

  /** Why this member's shared keys are not those of the cluster; supplies "" if they are. */
  volatile Supplier<String> sharedProblem = () -> "";

  /**
   * @param localStore this node's own chunk store
   * @param machine the catalogue as this node has applied it
   */
  ClusterModule(
      Vertx vertx,
      NodeConfig.Cluster config,
      Membership membership,
      RatisLog log,
      CatalogueLog catalogue,
      ChunkStore localStore,
      RejectStore rejects,
      CatalogueMachine machine,
      NodeIdentity identity,
      Pins pins,
      DiskSpaceMonitor disk,
      LongSupplier clockMicros) {
    this.vertx = vertx;
    this.hasTls = config.tls() != null;
    this.membership = membership;
    this.log = log;
    this.leadership = new LeaderTracker(vertx, membership, log);
    this.limits = limits(config);
    this.local =
        new LocalChunks(
            vertx,
            membership.now().self(),
            localStore,
            machine::state,
            () -> vertx.executeBlocking(() -> stat(disk)),
            limits);
    this.peers = new ChunkPeers(vertx, membership, config.tls(), limits);
    this.stats = new MemberStats(vertx, this::holders, local, peers);
    this.store = new ReplicatedChunkStore(vertx, membership, local, peers, stats, limits);
    this.repair =
        new Repair(store, new Repair.Settings(config.deadAfter(), config.repairBytesPerSecond()));
    this.repairs = new RepairScheduler(repair, membership, log, stats, store.counters());
    this.surplus =
        new Surplus(
            store,
            local,
            () -> leadership.isSelf() ? catalogue.linearizable() : leadership.caughtUp());
    this.nodes = new NodePeers(vertx, membership, config.tls(), ClusterMonitor.ANSWER_MS);
    this.reconciler =
        new MembershipReconciler(
            membership, log, catalogue, this::removalBlocker, config.tls() == null);
    this.monitor =
        new ClusterMonitor(
            vertx,
            identity,
            Version.TEXT,
            membership,
            log,
            leadership,
            machine,
            pins,
            disk,
            nodes,
            localStore,
            rejects,
            reconciler,
            repairs::lacking,
            clockMicros);
    this.reads = new FollowerReads(log, catalogue, leadership, nodes, monitor, repair);
    this.configuration = new ConfigurationLog(catalogue);
    leadership.askOthers(monitor::leaderOfOthers);
    monitor.replicasFrom(available -> repairs.replicasMin(available, limits));
  }

  /**
   * The members that hold chunks: the voters that are not leaving, so that a member that is still
   * joining delays no write. If there are none, the leaving voters, or else all that stay.
   */
  private List<Member> holders() {
    List<Member> staying = membership.now().staying();
    List<String> voters = log.status().voters();
    List<Member> voting = staying.stream().filter(member -> voters.contains(member.id())).toList();
    if (!voting.isEmpty()) {
      return voting;
    }
    List<Member> leaving =
        membership.now().all().stream().filter(member -> voters.contains(member.id())).toList();
    return leaving.isEmpty() ? staying : leaving;
  }

  /** The highest feature level that all voters are known to support. */
  int featureLevel() {
    return monitor.featureLevel(log.status().voters());
  }

  /** Why leaving members cannot be removed yet; empty once the others hold all their chunks. */
  private Optional<String> removalBlocker() {
    int required = Math.min(limits.factor(), membership.now().staying().size());
    int available = stats.taking().size();
    boolean voterLeaves = membership.now().leaving().stream().anyMatch(log.admin()::hasVoter);
    if (voterLeaves && available < required) {
      return Optional.of(
          "only %d remaining members have capacity for its chunks, %d are required"
              .formatted(available, required));
    }
    return repairs.lackingToLeave();
  }

  private static ReplicationLimits limits(NodeConfig.Cluster config) {
    ReplicationLimits defaults = ReplicationLimits.USUAL;
    return new ReplicationLimits(
        config.replication(),
        defaults.callMs(),
        defaults.putMs(),
        defaults.connectMs(),
        defaults.catalogueMs(),
        defaults.hedgeMs(),
        defaults.inFlightBytes());
  }

  private static ReplicaStat stat(DiskSpaceMonitor disk) {
    Room space = disk.now();
    return new ReplicaStat(
        disk.diskFreeBytes(),
        space.capacityBytes() == Long.MAX_VALUE ? -1 : space.capacityBytes(),
        disk.usedBytes(),
        !space.full(),
        space.why());
  }

  /** Has the leader record the cluster id in a catalogue that has none. A refusal is logged. */
  void initClusterId(CatalogueLog catalogue, String clusterId) {
    log.onLeader(change -> proposeClusterId(catalogue, clusterId, change));
  }

  private static void proposeClusterId(
      CatalogueLog catalogue, String clusterId, LeaderChange change) {
    if (change.ready() && catalogue.state().clusterId().isEmpty()) {
      catalogue
          .submit(Entry.newBuilder().setInit(Init.newBuilder().setCluster(clusterId)))
          .onSuccess(applied -> {
            if (applied.hasRefused()) {
              LOG.error("{}", applied.getRefused().getMessage());
            }
          })
          .onFailure(
              failure -> LOG.warn("the catalogue has no cluster id yet: {}", failure.toString()));
    }
  }

  /**
   * Starts the background work on membership, replica repair and leadership transfer.
   *
   * @param leases chunks that puts in progress on this node rely on
   */
  void startBackground(
      Supplier<CatalogueState> state,
      ChunkSource chunks,
      Leases leases,
      Ingest ingest,
      Retrieval retrieval) {
    repair.yieldTo(() -> ingest.isBusy() || retrieval.running() > 0);
    log.admin().settleBy(ingest::settled);
    log.admin().prepareBy(this::prepare);
    monitor.prepareBy(() -> ingest.prepare(PREPARE_MS));
    ingest.standBy(leadership::keepsUp);
    reconciler.start();
    repairs.start(state, chunks, leases);
  }

  /** Requests that a member warm its caches for leadership. */
  private CompletableFuture<?> prepare(String nodeId) {
    PeerNode peer = nodes.all().get(nodeId);
    return peer == null
        ? CompletableFuture.completedFuture(null)
        : peer.prepare().toCompletionStage().toCompletableFuture();
  }

  /** The chunk store for work that frees space: see {@link ReplicatedChunkStore#inReserve}. */
  ChunkStore chunksInReserve() {
    return store.inReserve();
  }

  /** Makes the damage check look for a chunk on every member. */
  DamageMonitor.Scope damageScope(CatalogueLog catalogue) {
    return new DamageMonitor.Scope(
        store,
        store::presentAnywhere,
        () -> leadership.isSelf() ? catalogue.linearizable() : leadership.caughtUp(),
        () -> membership.now().others().isEmpty());
  }

  /** A view of the rejected rows of all members. */
  RejectStore rejects(RejectStore localStore) {
    return new ClusterRejects(localStore, nodes);
  }

  /** Replaces a corrupt local replica with another member's: see {@link Scrub}. */
  Future<Boolean> heal(ChunkId id) {
    return store.heal(id);
  }

  /** Removes excess replicas from this node: see {@link Scrub}. */
  void removeSurplus() {
    surplus.remove();
  }

  /** The earliest of the other members' clocks; 0 if none is known, empty if there is no other. */
  OptionalLong earliestMemberMicros() {
    return membership.now().others().isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(monitor.clocks().earliestMicros().orElse(0));
  }

  void registerMetrics(NodeMetrics metrics, BusWatchdog bus) {
    metrics.bus(membership, bus);
    metrics.repair(repair, surplus, repairs);
    metrics.replication(store.counters());
    metrics.members(membership, log, store.counters());
    metrics.clocks(membership, monitor.clocks());
  }

  LeaderTracker leadership() {
    return leadership;
  }

  Membership membership() {
    return membership;
  }

  ClusterMonitor monitor() {
    return monitor;
  }

  /** The gRPC services that this node offers other members on the internal port. */
  List<Service> services(GrpcMetrics metrics) {
    return List.of(
        ChunkService.of(vertx, local, store::heal),
        NodeService.configuration(vertx, metrics, known -> shared.apply(known), this::store),
        NodeService.of(vertx, metrics, monitor));
  }

  /** The shared keys that another member runs with; empty if it does not respond. Blocks. */
  SharedConfiguration sharedOf(Member member, SharedConfiguration known) {
    return Blocking.await(
        nodes
            .configuration(member, known.toBuilder().clearFiles().build())
            .timeout(SHARED_MS, TimeUnit.MILLISECONDS)
            .otherwise(SharedConfiguration.getDefaultInstance()),
        member.id());
  }

  /** Has the leader store a shared configuration. */
  Future<ProposalOutcome> propose(ConfigurationProposal proposal) {
    return leadership.isSelf()
        ? store(proposal)
        : leadership
            .leader()
            .map(leader -> nodes.propose(leader, proposal))
            .orElseGet(() -> Future.failedFuture("no leader is known"));
  }

  private Future<ProposalOutcome> store(ConfigurationProposal proposal) {
    boolean isMember =
        membership.now().staying().stream().anyMatch(one -> one.id().equals(proposal.getNode()));
    return isMember && hasTls
        ? vertx.executeBlocking(() -> configuration.propose(proposal), false)
        : Future.succeededFuture(
            ProposalOutcome.newBuilder()
                .setRefusal("it is not a member of a cluster with TLS: see mesohub node add")
                .build());
  }

  /** Why too few members have capacity for a write quorum; empty while enough do. */
  Optional<String> shortage() {
    return stats.shortage(limits.quorum(holders()));
  }

  /** The state of the cluster that background maintenance depends on. */
  ClusterView view() {
    return new ClusterView() {
      @Override
      public long reign() {
        return log.reign();
      }

      @Override
      public boolean readBefore(long runsEpoch) {
        return monitor.readBefore(runsEpoch);
      }

      @Override
      public boolean isFull() {
        return shortage().isPresent();
      }
    };
  }

  /** Whether this node may replicate to peers: it leads. */
  boolean mayReplicate() {
    return log.reign() > 0;
  }

  /** This node's role in the cluster. */
  LocalNode.Place place() {
    return new LocalNode.Place() {
      @Override
      public int number(String nodeId) {
        return membership.now().member(nodeId).map(Member::number).orElse(0);
      }

      @Override
      public boolean leads() {
        return leadership.isSelf();
      }

      @Override
      public boolean follows(Duration age) {
        return !leadership.isSelf() && leadership.within(age);
      }

      @Override
      public Optional<String> trouble() {
        return log.trouble();
      }
    };
  }

  /** Whether another member leads and started before this one; true if it does not respond. */
  Future<Boolean> hasEstablishedLeader() {
    PeerNode leader = leadership.leader().map(member -> nodes.all().get(member.id())).orElse(null);
    return leader == null
        ? Future.succeededFuture(false)
        : leader.info().map(monitor::ranBefore).otherwise(true);
  }

  /** Transfers leadership if this node leads. Completes within seconds, even if that fails. */
  Future<@Nullable Void> handOver() {
    List<Set<String>> excluded = new ArrayList<>(monitor.passedOver(repair.incomplete()));
    excluded.add(Set.of());
    return Future.fromCompletionStage(log.admin().handOver(excluded));
  }

  @Override
  public void close() {
    reconciler.close();
    repairs.close();
    monitor.close();
    leadership.close();
    stats.close();
    peers.close();
  }
}
