package org.mesohub.api;

import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import org.mesohub.storage.placement.Member;

/**
 * Cluster status and membership, as seen by one node. Threading and failures are those of {@link
 * NodeApi}. Only calls that change the cluster wait for other nodes.
 */
public interface ClusterApi {
  /** Returns this node's current view, without contacting other nodes. */
  Future<ClusterStatus> clusterStatus();

  /** Returns the failure tolerance and the members' problems; does not block. */
  default Health health() {
    return new Health(0, "unknown", Map.of());
  }

  /**
   * The health of a cluster.
   *
   * @param failuresTolerated a lower bound of the further members that can fail without an outage
   * @param reason what limits that number
   * @param problems by member id; not for callers who are limited to some networks
   */
  record Health(int failuresTolerated, String reason, Map<String, List<String>> problems) {}

  /**
   * Transfers leadership; call it on the leader. Fails as UNAVAILABLE on a timeout or on another
   * node, and as INVALID if there is no such voter.
   *
   * @param nodeId empty for the voter with the most recent log
   */
  Future<Reign> transferLeadership(String nodeId);

  /**
   * Adds a member or changes its addresses. Call it on the leader, and repeat it until the change
   * is done. Fails as INVALID if the change is not allowed.
   */
  Future<Change> addNode(Member node);

  /**
   * Removes a member once its chunks are replicated elsewhere. Call it on the leader, and repeat it
   * until the change is done. Fails as NOT_FOUND for an unknown member, and as INVALID if it must
   * stay.
   *
   * @param force whether to remove it at once, even if it has the only replica of a chunk
   */
  Future<Change> removeNode(String nodeId, boolean force);

  /**
   * The progress of a membership change.
   *
   * @param text the result, or what the change is waiting for
   */
  record Change(boolean done, String text) {}

  /** Marks an unknown number. */
  long UNKNOWN = -1;

  /** Maximum size of {@link ClusterStatus#leaders}. */
  int LEADERS_MAX = 32;

  /**
   * The status of a cluster.
   *
   * @param nodeId the responding node
   * @param leaderId empty if unknown
   * @param members in the order in which they joined
   * @param leaders the leaders that this node has observed, latest first
   * @param underReplicatedChunks may be {@link #UNKNOWN}
   */
  record ClusterStatus(
      String clusterId,
      String nodeId,
      long term,
      String leaderId,
      long commitIndex,
      long appliedIndex,
      List<MemberStatus> members,
      List<Reign> leaders,
      long underReplicatedChunks) {
    public ClusterStatus {
      members = List.copyOf(members);
      leaders = List.copyOf(leaders);
    }
  }

  /**
   * A member, as seen by the responding node. Unknown numbers are {@link #UNKNOWN}, unknown texts
   * empty.
   *
   * @param publicAddress host:port for clients
   * @param role LEADER, FOLLOWER, CANDIDATE or LISTENER
   * @param reachable whether it has responded recently
   * @param lag replication lag in log entries
   * @param lastContactMillis time since the last contact; 0 for the responding node
   * @param freeBytes remaining storage capacity
   * @param contact whether clients can reach it
   * @param leaving whether it is being removed
   */
  record MemberStatus(
      String id,
      int number,
      String publicAddress,
      String role,
      boolean reachable,
      long appliedIndex,
      long lag,
      long lastContactMillis,
      long chunks,
      long chunkBytes,
      long freeBytes,
      long capacityBytes,
      String version,
      boolean contact,
      long uptimeSeconds,
      boolean voter,
      boolean leaving) {}

  /**
   * A Raft term and its leader.
   *
   * @param sinceMicros when the responding node observed it, by its own clock
   */
  record Reign(long term, String nodeId, long sinceMicros) {}
}
