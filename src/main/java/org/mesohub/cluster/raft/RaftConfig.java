package org.mesohub.cluster.raft;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcType;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.storage.placement.Membership;

/**
 * The configuration of one node's replicated log.
 *
 * @param nodeId this node among the voters
 * @param clusterId name of the cluster; the Raft group id follows from it
 * @param voters the initial voters, this node included; from configuration, never from discovery
 * @param folder data folder of the node; the log lives in its sub-folder {@code raft}
 * @param submitTimeout from submit to result, see {@link #SUBMIT_TIMEOUT}
 * @param rpc how voters reach each other
 */
public record RaftConfig(
    String nodeId,
    String clusterId,
    List<Voter> voters,
    Path folder,
    Duration submitTimeout,
    Election election,
    Snapshots snapshots,
    Queue queue,
    Rpc rpc) {

  /** Default time after which a submit fails; its outcome is unknown if it was already proposed. */
  public static final Duration SUBMIT_TIMEOUT = Duration.ofSeconds(10);

  /** Format of the log folder: identity file, batch frames and snapshots together. */
  @Internal public static final int FOLDER_FORMAT = 1;

  /**
   * A voting member.
   *
   * @param contact whether clients can reach it; other voters lead only while no contact member can
   */
  public record Voter(String id, boolean contact) {
    int priority() {
      return contact ? 1 : 0;
    }
  }

  /**
   * The transport between voters.
   *
   * @param type a class with a public no-argument constructor
   * @param parameters passed to the transport's factory
   * @param peers null for a standalone node
   */
  public record Rpc(Class<? extends RpcType> type, Parameters parameters, @Nullable Peers peers) {
    static final Rpc NONE = new Rpc(LocalRpcType.class, new Parameters(), null);
  }

  /**
   * Access to the other members.
   *
   * @param calls the RPCs outside of Raft
   * @param membership the member list, which may change
   */
  public record Peers(PeerCalls calls, Membership membership) {}

  /**
   * Election timeouts of a group with several voters.
   *
   * <p>They apply to leaders that hang or are partitioned; one whose process exits is replaced
   * immediately. They can therefore be long enough that a full GC of a small heap or a busy machine
   * causes no election.
   *
   * @param timeoutMin shortest time without a message from the leader before a follower starts an
   *     election
   */
  public record Election(Duration timeoutMin, Duration timeoutMax) {

    /**
     * With timeouts of 200 to 400 ms, GC pauses of half a second caused 200 elections in 25
     * minutes.
     */
    public static final Election DEFAULT =
        new Election(Duration.ofMillis(500), Duration.ofMillis(1_000));

    public Election {
      if (timeoutMin.isNegative() || timeoutMin.isZero() || timeoutMax.compareTo(timeoutMin) < 0) {
        throw new IllegalArgumentException(
            "election timeouts must be positive and ascending, got %s to %s"
                .formatted(timeoutMin, timeoutMax));
      }
    }
  }

  /**
   * The triggers of a snapshot, after which the log before it is purged.
   *
   * @param everyEntries Raft entries (batches) since the last snapshot
   * @param everyBytes bytes of batches since the last snapshot: bounds the log on disk and the
   *     replay at start
   * @param whenStopping also at a graceful shutdown, so that the next start replays nothing
   */
  public record Snapshots(long everyEntries, long everyBytes, boolean whenStopping) {
    public static final Snapshots DEFAULT = new Snapshots(50_000, 64L << 20, true);

    public Snapshots {
      if (everyEntries < 1 || everyBytes < 1) {
        throw new IllegalArgumentException(
            "snapshot triggers must be at least 1, got %d entries and %d bytes"
                .formatted(everyEntries, everyBytes));
      }
    }
  }

  /**
   * Limits of the proposal queue, beyond which submits fail with OVERLOADED.
   *
   * @param opsMax entries and barriers
   * @param bytesMax bytes of entries
   */
  public record Queue(int opsMax, long bytesMax) {
    public static final Queue DEFAULT = new Queue(16_384, 16L << 20);

    public Queue {
      if (opsMax < 1 || bytesMax < ReplicatedLog.ENTRY_BYTES_MAX) {
        throw new IllegalArgumentException(
            "the queue must hold at least one entry of %d bytes, got %d entries and %d bytes"
                .formatted(ReplicatedLog.ENTRY_BYTES_MAX, opsMax, bytesMax));
      }
    }
  }

  public RaftConfig {
    voters = List.copyOf(voters);
    if (nodeId.isBlank() || clusterId.isBlank()) {
      throw new IllegalArgumentException("node id and cluster id must not be empty");
    }
    List<String> ids = voters.stream().map(Voter::id).toList();
    if (ids.stream().distinct().count() != ids.size() || !ids.contains(nodeId)) {
      throw new IllegalArgumentException(
          "voters must be distinct and contain this node %s, got %s".formatted(nodeId, ids));
    }
    if (submitTimeout.isNegative() || submitTimeout.isZero()) {
      throw new IllegalArgumentException("submit timeout must be positive, got " + submitTimeout);
    }
    if (voters.size() > 1 && (rpc.type() == LocalRpcType.class || rpc.peers() == null)) {
      throw new IllegalArgumentException(
          "%d voters need an RPC type and calls that reach other nodes, got %s"
              .formatted(voters.size(), rpc.type().getName()));
    }
  }

  public static RaftConfig alone(String nodeId, String clusterId, Path folder) {
    return clustered(nodeId, clusterId, List.of(new Voter(nodeId, true)), folder, Rpc.NONE);
  }

  public static RaftConfig clustered(
      String nodeId, String clusterId, List<Voter> voters, Path folder, Rpc rpc) {
    return new RaftConfig(
        nodeId,
        clusterId,
        voters,
        folder,
        SUBMIT_TIMEOUT,
        Election.DEFAULT,
        Snapshots.DEFAULT,
        Queue.DEFAULT,
        rpc);
  }

  public RaftConfig withSubmitTimeout(Duration timeout) {
    return new RaftConfig(
        nodeId, clusterId, voters, folder, timeout, election, snapshots, queue, rpc);
  }

  public RaftConfig withElection(Election timeouts) {
    return new RaftConfig(
        nodeId, clusterId, voters, folder, submitTimeout, timeouts, snapshots, queue, rpc);
  }

  public RaftConfig withSnapshots(Snapshots snapshots) {
    return new RaftConfig(
        nodeId, clusterId, voters, folder, submitTimeout, election, snapshots, queue, rpc);
  }

  public RaftConfig withQueue(Queue queue) {
    return new RaftConfig(
        nodeId, clusterId, voters, folder, submitTimeout, election, snapshots, queue, rpc);
  }

  /** Whether this node is standalone: permanently the only voter. */
  public boolean isAlone() {
    return rpc.peers() == null;
  }

  /** The Raft group's id, derived from the cluster id alone. */
  public UUID groupId() {
    return UUID.nameUUIDFromBytes(
        ("mesohub cluster " + clusterId).getBytes(StandardCharsets.UTF_8));
  }

  /** The folder of Ratis' segments, hard state and snapshots. */
  @Internal
  public Path groupFolder() {
    return raftFolder().resolve(groupId().toString());
  }

  /** The folder that contains the {@link #groupFolder} and the log's identity. */
  public Path raftFolder() {
    return folder.resolve("raft");
  }
}
