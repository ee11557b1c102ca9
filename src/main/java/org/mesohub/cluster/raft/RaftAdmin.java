package org.mesohub.cluster.raft;

import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.mesohub.Internal;
import org.mesohub.cluster.raft.RaftConfig.Voter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Administrative Raft operations: snapshots, leadership transfer and membership changes. Membership
 * changes run one at a time on the leader, and succeed once the new members have caught up and the
 * change is committed. Thread-safe.
 */
public final class RaftAdmin {
  private static final Logger LOG = LoggerFactory.getLogger(RaftAdmin.class);

  /** Time after which a requested snapshot is logged as timed out; it is not cancelled. */
  private static final long SNAPSHOT_TIMEOUT_MS = 60_000;

  /** Longest wait for a new leader to apply its first entry before a leadership transfer. */
  private static final long READY_TIMEOUT_MS = 2_000;

  private static final long READY_POLL_MS = 5;

  /** Longest wait for the target to prepare; the transfer then proceeds regardless. */
  private static final long PREPARE_TIMEOUT_MS = 6_000;

  /** Longest wait for commits in flight before a leadership transfer. */
  private static final long DRAIN_TIMEOUT_MS = 500;

  private final RaftServer server;
  private final RaftServer.Division division;
  private final ClientId clientId = ClientId.randomId();
  private final AtomicLong callIds = new AtomicLong();
  private final AtomicInteger transfers = new AtomicInteger();
  private volatile Predicate<String> admission = id -> true;
  private volatile Supplier<CompletableFuture<?>> drainCommits =
      () -> CompletableFuture.completedFuture(null);

  private volatile Function<String, CompletableFuture<?>> prepareTarget =
      id -> CompletableFuture.completedFuture(null);

  /** Longest wait for the transfer target to be elected. Only tests change it. */
  volatile long transferTimeoutMillis = 1_000;

  RaftAdmin(RaftServer server, RaftServer.Division division) {
    this.server = server;
    this.division = division;
  }

  @Internal
  public static RaftPeer peer(Voter voter) {
    return RaftPeer.newBuilder().setId(voter.id()).setPriority(voter.priority()).build();
  }

  /** The voters and the non-voting listeners of a Raft configuration. */
  private record PeerRoles(List<RaftPeer> voters, List<RaftPeer> listeners) {
    private static List<RaftPeer> excluding(List<RaftPeer> peers, String nodeId) {
      return peers.stream().filter(peer -> !peer.getId().toString().equals(nodeId)).toList();
    }

    PeerRoles without(String nodeId) {
      return new PeerRoles(excluding(voters, nodeId), excluding(listeners, nodeId));
    }

    PeerRoles withVoter(RaftPeer peer) {
      return new PeerRoles(Stream.concat(voters.stream(), Stream.of(peer)).toList(), listeners);
    }
  }

  /**
   * Makes a node a voter once it has caught up. A new node must be running with an empty Raft
   * configuration.
   */
  public CompletableFuture<Void> add(Voter node) {
    return reconfigure(roles -> roles.without(node.id()).withVoter(peer(node)));
  }

  /** Removes a voter or listener. */
  public CompletableFuture<Void> remove(String nodeId) {
    return reconfigure(roles -> roles.without(nodeId));
  }

  /** Whether a node is a voter, on either side of a joint configuration. */
  public boolean hasVoter(String nodeId) {
    return ids(voters()).contains(nodeId);
  }

  /** Whether a node is a voter whose election priority does not match the given contact flag. */
  public boolean hasOtherPriority(String nodeId, boolean contact) {
    return voters().stream()
        .anyMatch(peer ->
            peer.getId().toString().equals(nodeId)
                && peer.getPriority() != new Voter(nodeId, contact).priority());
  }

  /**
   * Whether this leader would retain a responsive quorum if a node were removed.
   *
   * @param aliveMillis time without a response after which a follower counts as down
   */
  public boolean staysAlive(String excludedId, Progress progress, long aliveMillis) {
    Set<String> remaining = new HashSet<>(ids(voters()));
    remaining.remove(excludedId);
    long alive =
        remaining.stream()
            .filter(id -> {
              Progress.Follower follower = progress.followers().get(id);
              // A new leader resets all contact times; only a match index proves a response.
              return id.equals(server.getId().toString())
                  || (follower != null
                      && follower.matchIndex() >= 0
                      && follower.contactMillis() < aliveMillis);
            })
            .count();
    return 2 * alive > remaining.size();
  }

  /** Explains why Ratis closed this node's log. */
  static LogStop shutdownReason(RaftConfig config) {
    RaftConfig.Peers peers = config.rpc().peers();
    boolean leaving = peers != null && peers.membership().now().leaving().contains(config.nodeId());
    return leaving
        ? new LogStop(
            LogStop.Kind.OTHER,
            "this node was removed from the cluster: stop it; to rejoin, add it again and start"
                + " it")
        : new LogStop(
            LogStop.Kind.SHUT_DOWN, "the log shut itself down; look for the cause in the log file");
  }

  /** Whether the log here has, or had, any entry. */
  @Internal
  public boolean hasEntries() {
    return division.getRaftLog().getNextIndex() > 0;
  }

  /**
   * Returns the voter sets that each need a majority: the current one and, in a joint
   * configuration, the old one.
   */
  @Internal
  public List<Set<String>> electorates() {
    RaftConfiguration voters = division.getRaftConf();
    Set<String> oldVoters = ids(voters.getPreviousPeers());
    Set<String> newVoters = ids(voters.getCurrentPeers());
    return oldVoters.isEmpty() ? List.of(newVoters) : List.of(newVoters, oldVoters);
  }

  private static Set<String> ids(Collection<RaftPeer> peers) {
    return peers.stream().map(peer -> peer.getId().toString()).collect(Collectors.toSet());
  }

  private List<RaftPeer> voters() {
    return List.copyOf(division.getRaftConf().getAllPeers(RaftPeerRole.FOLLOWER));
  }

  /** Changes the configuration by compare-and-set; fails during a joint configuration. */
  private CompletableFuture<Void> reconfigure(UnaryOperator<PeerRoles> update) {
    RaftConfiguration conf = division.getRaftConf();
    if (!conf.getPreviousPeers().isEmpty()) {
      return CompletableFuture.failedFuture(
          new IllegalStateException("another change of voters is in progress"));
    }
    PeerRoles from =
        new PeerRoles(
            List.copyOf(conf.getAllPeers(RaftPeerRole.FOLLOWER)),
            List.copyOf(conf.getAllPeers(RaftPeerRole.LISTENER)));
    PeerRoles next = update.apply(from);
    try {
      return requireSuccess(
          server.setConfigurationAsync(
              new SetConfigurationRequest(
                  clientId,
                  server.getId(),
                  group(),
                  callIds.incrementAndGet(),
                  SetConfigurationRequest.Arguments.newBuilder()
                      .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                      .setServersInCurrentConf(from.voters)
                      .setListenersInCurrentConf(from.listeners)
                      .setServersInNewConf(next.voters)
                      .setListenersInNewConf(next.listeners)
                      .build())));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Whether there is a target for a leadership transfer outside the excluded nodes. */
  public boolean hasSuccessor(Set<String> excluded) {
    return transferTarget(excluded).isPresent();
  }

  /**
   * Attempts a leadership transfer that avoids some nodes; a failed transfer is only logged.
   *
   * @param exclusions sets of node ids to exclude; the first set that leaves a target is used
   */
  public CompletableFuture<Void> handOver(List<Set<String>> exclusions) {
    return awaitLeaderReady(READY_TIMEOUT_MS).thenCompose(ready -> tryTransfer(exclusions));
  }

  private CompletableFuture<Void> tryTransfer(List<Set<String>> exclusions) {
    Optional<RaftPeerId> target =
        exclusions.stream().flatMap(excluded -> transferTarget(excluded).stream()).findFirst();
    if (target.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    return transfer(target.get())
        .handle((ok, failure) -> {
          if (failure == null) {
            LOG.info("transferred leadership to node {}", target.get());
          } else {
            LOG.warn("leadership transfer to node {} failed", target.get(), failure);
          }
          return null;
        });
  }

  /**
   * Transfers leadership to a voter of the highest priority; an empty id selects the most
   * up-to-date one. Fails if this node is not the leader, or the target is not elected in about a
   * second.
   */
  public CompletableFuture<Void> transfer(String nodeId) {
    return awaitLeaderReady(READY_TIMEOUT_MS).thenCompose(ready -> transferNow(nodeId));
  }

  private CompletableFuture<Void> transferNow(String nodeId) {
    Optional<RaftPeerId> to =
        nodeId.isEmpty() ? transferTarget(Set.of()) : Optional.of(RaftPeerId.valueOf(nodeId));
    return to.map(this::transfer)
        .orElseGet(() ->
            CompletableFuture.failedFuture(
                new IllegalStateException("no other voter responds to this leader")));
  }

  /**
   * Whether a leadership transfer is in progress, so that new requests belong to the next leader.
   */
  public boolean isLeaving() {
    return transfers.get() > 0;
  }

  /**
   * Sets the hook that drains commits before a leadership transfer.
   *
   * @param work completes when the commits in flight have finished; awaited with a timeout
   */
  public void settleBy(Supplier<CompletableFuture<?>> work) {
    drainCommits = work;
  }

  /**
   * Sets the hook that prepares the target of a leadership transfer.
   *
   * @param work receives the target's id; awaited with a timeout, while this node remains the
   *     leader
   */
  public void prepareBy(Function<String, CompletableFuture<?>> work) {
    prepareTarget = work;
  }

  /** Sets the check of a node that requests to become a voter; it must not block. */
  public void admitBy(Predicate<String> check) {
    admission = check;
  }

  /** Whether a node may become a voter now. */
  @Internal
  public boolean admits(String nodeId) {
    return admission.test(nodeId);
  }

  /**
   * Waits while this node is a leader that has not applied its first entry: Ratis refuses a
   * transfer then, and reports recent contact with every follower.
   */
  private CompletableFuture<Void> awaitLeaderReady(long withinMillis) {
    if (withinMillis <= 0 || !division.getInfo().isLeader() || division.getInfo().isLeaderReady()) {
      return CompletableFuture.completedFuture(null);
    }
    return new CompletableFuture<Long>()
        .completeOnTimeout(withinMillis - READY_POLL_MS, READY_POLL_MS, TimeUnit.MILLISECONDS)
        .thenCompose(this::awaitLeaderReady);
  }

  private CompletableFuture<Void> transfer(RaftPeerId to) {
    return prepareTarget
        .apply(to.toString())
        .orTimeout(PREPARE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .handle((ready, ignoredFailure) -> to)
        .thenCompose(this::drainAndTransfer);
  }

  private CompletableFuture<Void> drainAndTransfer(RaftPeerId to) {
    transfers.incrementAndGet();
    return drainCommits
        .get()
        .orTimeout(DRAIN_TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .handle((done, ignoredFailure) -> to)
        .thenCompose(this::requestTransfer)
        .whenComplete((done, failure) -> transfers.decrementAndGet());
  }

  private CompletableFuture<Void> requestTransfer(RaftPeerId to) {
    TransferLeadershipRequest request =
        new TransferLeadershipRequest(
            clientId,
            server.getId(),
            group(),
            callIds.incrementAndGet(),
            to,
            transferTimeoutMillis);
    CompletableFuture<Void> done;
    try {
      done = requireSuccess(server.transferLeadershipAsync(request));
    } catch (IOException e) {
      done = CompletableFuture.failedFuture(e);
    }
    return done.orTimeout(2 * transferTimeoutMillis, TimeUnit.MILLISECONDS);
  }

  /**
   * Returns the most up-to-date responsive voter of the highest priority; empty except on the
   * leader.
   */
  private Optional<RaftPeerId> transferTarget(Set<String> excluded) {
    List<RaftPeer> voters =
        voters().stream().filter(peer -> !excluded.contains(peer.getId().toString())).toList();
    int highest = voters.stream().mapToInt(RaftPeer::getPriority).max().orElse(0);
    Set<String> contacts =
        ids(voters.stream().filter(peer -> peer.getPriority() == highest).toList());
    return Progress.of(division).followers().entrySet().stream()
        .filter(follower -> contacts.contains(follower.getKey()))
        .filter(follower -> follower.getValue().contactMillis() < transferTimeoutMillis)
        .max(Comparator.comparingLong(follower -> follower.getValue().matchIndex()))
        .map(follower -> RaftPeerId.valueOf(follower.getKey()));
  }

  void snapshot() {
    SnapshotManagementRequest request =
        SnapshotManagementRequest.newCreate(
            clientId, server.getId(), group(), callIds.incrementAndGet(), SNAPSHOT_TIMEOUT_MS, 1);
    try {
      requireSuccess(server.snapshotManagementAsync(request))
          .whenComplete((done, failure) -> {
            if (failure != null) {
              LOG.warn("the Raft snapshot timed out", failure);
            }
          });
    } catch (RuntimeException e) {
      LOG.warn("the Raft snapshot failed", e);
    }
  }

  private RaftGroupId group() {
    return division.getGroup().getGroupId();
  }

  private static CompletableFuture<Void> requireSuccess(CompletableFuture<RaftClientReply> reply) {
    return reply.thenCompose(result ->
        result.isSuccess()
            ? CompletableFuture.<Void>completedFuture(null)
            : CompletableFuture.<Void>failedFuture(result.getException()));
  }
}
