package org.mesohub.cluster.raft;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.cluster.raft.LogException.Reason;
import org.mesohub.cluster.raft.election.FastFailover;
import org.mesohub.cluster.raft.election.RatisElectionTrigger;
import org.mesohub.cluster.raft.folder.RaftFolder;
import org.mesohub.cluster.raft.ratis.IdleSnapshotSchedule;
import org.mesohub.cluster.raft.ratis.LeaderChangeNotifier;
import org.mesohub.cluster.raft.ratis.LogHealth;
import org.mesohub.cluster.raft.ratis.ProposalBatcher;
import org.mesohub.cluster.raft.ratis.RatisProposer;
import org.mesohub.cluster.raft.ratis.RatisSettings;
import org.mesohub.cluster.raft.ratis.ReadBarrier;
import org.mesohub.cluster.raft.ratis.StateMachineAdapter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicated log on Apache Ratis, one Raft entry in flight. Acknowledged means synced to disk
 * on a quorum and applied here. Threading: see {@link ReplicatedLog}; {@link #open} and {@link
 * #close} block.
 */
public final class RatisLog implements ReplicatedLog, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RatisLog.class);

  /** How long the files of a failed group may take to close. */
  private static final Duration CLOSE_WAIT = Duration.ofSeconds(3);

  /** Role reported once the log has failed. */
  private static final String STOPPED = "STOPPED";

  private static final Duration CLOSE_POLL = Duration.ofMillis(10);

  private final RaftConfig config;
  private final LogHealth health = new LogHealth();
  private final StateMachineAdapter adapter;
  private final LogStateMachine machine;
  private final RaftFolder folder;
  private final ProposalBatcher batcher;
  private final RaftServer server;
  private final RaftServer.Division division;
  private final RaftAdmin admin;
  private final IdleSnapshotSchedule idleSnapshots = new IdleSnapshotSchedule();

  /** Null on a standalone node, which needs no quorum to read. */
  private final @Nullable ReadBarrier readBarrier;

  private final @Nullable FastFailover failover;

  private final LeaderChangeNotifier leaderChanges;
  private final CompletableFuture<Void> leaderKnown = new CompletableFuture<>();

  /**
   * Completes at the end of the constructor: entries can be applied, and fail, before there is a
   * server to close.
   */
  private final CompletableFuture<Void> constructed = new CompletableFuture<>();

  private final AtomicBoolean closing = new AtomicBoolean();
  private final RatisProposer proposer;
  private final RaftGroupId groupId;
  private final RaftPeerId self;
  private volatile boolean followersRead;

  /**
   * Opens the folder, restores the latest snapshot and starts Ratis; does not wait for a leader.
   *
   * @param joins whether to start with an empty Raft configuration and wait for the leader to add
   *     this node
   */
  static RatisLog open(
      RaftConfig config,
      boolean joins,
      LogStateMachine machine,
      LogWitness witness,
      LongSupplier clockMicros)
      throws IOException {
    RaftFolder folder = RaftFolder.open(config, witness, clockMicros.getAsLong());
    try {
      return new RatisLog(config, joins, machine, clockMicros, folder);
    } catch (IOException | RuntimeException e) {
      folder.close();
      throw e;
    }
  }

  private RatisLog(
      RaftConfig config,
      boolean joins,
      LogStateMachine machine,
      LongSupplier clockMicros,
      RaftFolder folder)
      throws IOException {
    this.config = config;
    this.machine = machine;
    this.folder = folder;
    this.self = RaftPeerId.valueOf(config.nodeId());
    this.groupId = RaftGroupId.valueOf(config.groupId());
    this.leaderChanges = new LeaderChangeNotifier(config.nodeId());
    this.adapter =
        new StateMachineAdapter(machine, config.snapshots(), health, new StateMachineEvents());
    this.batcher =
        new ProposalBatcher(
            "raft-commit-" + config.nodeId(),
            config.queue(),
            config.submitTimeout(),
            System::nanoTime,
            this::propose);
    try {
      this.server = start(joins);
      this.division = server.getDivision(groupId);
      // Ratis does not persist the commit index: without a leader it would apply nothing after its
      // snapshot.
      division.getRaftLog().updateCommitIndex(folder.committedIndex(), 0, false);
      this.proposer = new RatisProposer(server, groupId, adapter, clockMicros, this::notLeader);
      this.admin = new RaftAdmin(server, division);
      RaftConfig.Peers peers = config.rpc().peers();
      this.readBarrier =
          peers == null
              ? null
              : new ReadBarrier(peers.calls(), config, division, admin, batcher, this::reign);
      this.failover = RatisElectionTrigger.startFailover(config, server, admin, division);
    } catch (IOException | RuntimeException e) {
      batcher.close();
      leaderChanges.close();
      throw e;
    }
    constructed.complete(null);
  }

  private RaftServer start(boolean joins) throws IOException {
    // With an empty configuration, Ratis waits for a leader to add this node.
    List<RaftPeer> peers =
        joins ? List.of() : config.voters().stream().map(RaftAdmin::peer).toList();
    RaftServer built =
        RaftServer.newBuilder()
            .setServerId(self)
            .setGroup(RaftGroup.valueOf(groupId, peers))
            .setStateMachine(adapter)
            .setProperties(RatisSettings.of(config))
            .setParameters(config.rpc().parameters())
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
    try {
      built.start();
      return built;
    } catch (IOException | RuntimeException e) {
      closing.set(true);
      built.close();
      throw RaftFolder.startFailure(e);
    }
  }

  /**
   * Completes when a leader is known and, should it be this node, everything acknowledged is
   * applied.
   */
  CompletableFuture<Void> leaderKnown() {
    return leaderKnown;
  }

  /** Records the folder's owner; must be called before the first entry is acknowledged. */
  void claimFolder() throws IOException {
    folder.claim(config);
  }

  @Override
  public Future<byte[]> submit(byte[] entry) {
    if (entry.length > ENTRY_BYTES_MAX) {
      return Future.failedFuture(
          new IllegalArgumentException(
              "an entry of %d bytes exceeds %d: store its content as a chunk and submit its name"
                  .formatted(entry.length, ENTRY_BYTES_MAX)));
    }
    return onCallersContext(batcher.submit(entry));
  }

  @Override
  public Future<Void> barrier() {
    Optional<String> failure = health.failure();
    if (failure.isPresent() || closing.get()) {
      return Future.failedFuture(
          new LogException(Reason.CLOSED, failure.orElse("the log is closed"), null));
    }
    if (readBarrier != null) {
      Future<Void> passed = onCallersContext(readBarrier.pass());
      return followersRead
          ? passed.compose(leads -> applied(division.getRaftLog().getLastCommittedIndex()))
          : passed;
    }
    // A sole voter acknowledges after applying, and is ready only once all earlier entries are
    // applied.
    return division.getInfo().isLeaderReady()
        ? Future.succeededFuture()
        : Future.failedFuture(notLeader(null));
  }

  /**
   * Completes when a majority of the voters confirms, after this call, that it is in the given
   * term. That proves that no leader of a later term was elected before the call. Works on any
   * member.
   */
  public CompletableFuture<Void> confirmTerm(long term) {
    return readBarrier == null
        ? CompletableFuture.completedFuture(null)
        : readBarrier.confirm(term);
  }

  /**
   * Makes {@link #barrier} also wait until all committed entries are applied here: a follower may
   * have applied one first, and shown it to a reader.
   */
  public void allowFollowerReads() {
    followersRead = true;
  }

  /** Completes when this node has applied an index; fails after the timeout of a submit. */
  public Future<Void> applied(long index) {
    return onCallersContext(adapter.applied.await(index, config.submitTimeout()));
  }

  /** Commits a barrier entry, which concurrent callers share. */
  Future<Void> barrierEntry() {
    return onCallersContext(batcher.barrier()).mapEmpty();
  }

  private <T> Future<T> onCallersContext(CompletableFuture<T> result) {
    Context context = Vertx.currentContext();
    // A caller without a context needs no hop through an event loop.
    return context == null
        ? Future.fromCompletionStage(result)
        : Future.fromCompletionStage(result, context);
  }

  private CompletableFuture<List<byte[]>> propose(List<byte[]> entries) {
    return proposer.propose(entries);
  }

  private LogException notLeader(@Nullable Throwable cause) {
    String leader = status().leaderId();
    String hint = leader.isEmpty() ? "no leader is known now" : "node " + leader + " is the leader";
    return new LogException(
        Reason.NOT_LEADER, hint + "; nothing was appended, try again there", cause);
  }

  @Override
  public LogStatus status() {
    boolean stopped = health.stopped().isDone(); // Ratis still reports its last role
    RaftPeerId leader = stopped ? null : division.getInfo().getLeaderId();
    return new LogStatus(
        config.nodeId(),
        leader == null ? "" : leader.toString(),
        stopped ? STOPPED : division.getInfo().getCurrentRole().name(),
        division.getInfo().getCurrentTerm(),
        division.getRaftLog().getLastCommittedIndex(),
        division.getInfo().getLastAppliedIndex(),
        division.getRaftConf().getCurrentPeers().stream().map(p -> p.getId().toString()).toList());
  }

  /**
   * Returns the term in which this node is the leader and has applied all acknowledged entries;
   * otherwise 0.
   */
  public long reign() {
    long term = division.getInfo().getCurrentTerm();
    boolean leads =
        division.getInfo().isLeaderReady()
            && division.getInfo().getCurrentTerm() == term
            && !health.stopped().isDone();
    return leads ? term : 0;
  }

  /** Completes when the log has failed, after all pending submits have been failed. */
  public CompletableFuture<LogStop> stopped() {
    return health.stopped();
  }

  /**
   * Stops the log for the given reason: it accepts no more entries and no longer participates in
   * Raft.
   */
  public void fail(String reason) {
    new StateMachineEvents().failed(LogStop.of(reason, null), null);
  }

  /** Stops the log so that the node restarts. */
  @Internal
  public void restart(String reason) {
    new StateMachineEvents().failed(new LogStop(LogStop.Kind.SHUT_DOWN, reason), null);
  }

  /** The entries applied here. */
  @Internal
  public LogHistory history() {
    return machine.history();
  }

  /** Returns the replication progress that this node knows of. */
  public Progress progress() {
    return Progress.of(division);
  }

  /**
   * Adds a listener that receives the current leader and every change. Calls are serialized on a
   * dedicated thread, and may block briefly.
   */
  public void onLeader(Consumer<LeaderChange> listener) {
    leaderChanges.add(listener);
  }

  /**
   * Returns the operations for membership changes and leadership transfer, which work only on the
   * leader.
   */
  public RaftAdmin admin() {
    return admin;
  }

  /**
   * Describes why the log is unhealthy: it has stopped, a snapshot failed or a proposal is overdue.
   * Empty if healthy.
   */
  public Optional<String> trouble() {
    Duration overdue = batcher.overdue();
    return health
        .problem()
        .or(() ->
            overdue.isZero()
                ? Optional.empty()
                : Optional.of(
                    "an entry has waited %d ms beyond its deadline: check disk and quorum"
                        .formatted(overdue.toMillis())));
  }

  /** Starts a snapshot, which purges the log, if it is long and was idle since the last call. */
  void snapshotIfIdle() {
    boolean open = !closing.get() && !health.stopped().isDone();
    if (open && idleSnapshots.isDue(adapter.bytesSinceSnapshot(), machine.isAboutToShrink())) {
      CompletableFuture.runAsync(admin::snapshot);
    }
  }

  /**
   * Completes every future, then stops Ratis and unlocks the folder. It takes 0.5 to 1.6 s, because
   * Ratis' log thread polls its queue once a second.
   */
  @Override
  public void close() throws IOException {
    closing.set(true);
    batcher.close();
    stopRatis();
    leaderChanges.close();
    awaitClosed();
    folder.close();
  }

  /** Synchronized, because a second concurrent close of Ratis returns before anything is closed. */
  private synchronized void stopRatis() {
    IOUtils.cleanup(LOG, readBarrier, failover, server);
  }

  /**
   * Waits for a group that is closing itself after a failure; closing the server does not wait for
   * it.
   */
  private void awaitClosed() {
    long deadline = System.nanoTime() + CLOSE_WAIT.toNanos();
    while (division.getInfo().getLifeCycleState() == LifeCycle.State.CLOSING
        && System.nanoTime() < deadline) {
      LockSupport.parkNanos(CLOSE_POLL.toNanos());
    }
  }

  private final class StateMachineEvents implements StateMachineAdapter.Events {
    @Override
    public void leaderReady() {
      leaderKnown.complete(null);
      leaderChanges.publish(new LeaderChange(config.nodeId(), true, term()));
    }

    @Override
    public void leaderChanged(RaftPeerId leader) {
      if (!leader.equals(self)) {
        leaderKnown.complete(null);
      }
      leaderChanges.publish(new LeaderChange(leader.toString(), false, term()));
    }

    @Override
    public void steppedDown() {
      leaderChanges.publish(new LeaderChange("", false, term()));
    }

    private long term() {
      RaftServer.Division opened = division; // null for events during construction
      return opened == null ? 0 : opened.getInfo().getCurrentTerm();
    }

    @Override
    public void failed(LogStop stop, @Nullable Throwable cause) {
      leaderKnown.completeExceptionally(new IllegalStateException(stop.why(), cause));
      batcher.close(stop.why());
      if (health.fail(stop)) {
        LOG.error("the Raft log is stopping: {}", stop.why(), cause);
        // Otherwise a node that cannot write would still vote, and could be elected.
        constructed.thenRunAsync(RatisLog.this::stopRatis);
      }
    }

    @Override
    public void closed() {
      if (!closing.get()) {
        failed(RaftAdmin.shutdownReason(config), null);
      }
    }

    @Override
    public void snapshotDue() {
      // On another thread: the request waits for Ratis' lock, and this one applies entries.
      constructed.thenRunAsync(() -> admin.snapshot());
    }
  }
}
