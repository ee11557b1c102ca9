package org.mesohub.grpc;

import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.proto.internal.v1.NodeInfoResponse;
import org.mesohub.proto.internal.v1.ProbeResponse;
import org.mesohub.storage.store.RejectStore.Rejected;

/** The RPCs that a node serves to the other members of its cluster. Every future completes. */
public interface PeerNode {

  Future<Info> info();

  /** Returns {@link #info} together with the node's health. */
  default Future<NodeInfoResponse> report() {
    return info().map(NodeService::toProto);
  }

  /** Has the node connect to every port of another member. */
  Future<ProbeResponse> probe(String memberId);

  /**
   * Whether no current or future reader on the node uses a catalogue state older than a runs epoch.
   */
  Future<Boolean> clearBefore(long runsEpoch);

  /**
   * Returns the rejected rows that the node stores; see {@link
   * org.mesohub.storage.store.RejectStore#find}.
   */
  Future<List<Rejected>> rejects(@Nullable String putId, int limit);

  /**
   * Returns the node's next rejected rows; see {@link org.mesohub.storage.store.RejectStore.Pages}.
   */
  default Future<List<Rejected>> rejectsAfter(String key) {
    return Future.succeededFuture(List.of());
  }

  /** Warms the node up before leadership is transferred to it. */
  Future<Void> prepare();

  /** Has the leader confirm its leadership, and return its commit index for a follower's read. */
  default Future<Long> readIndex() {
    return Future.failedFuture(
        ApiException.unavailable("cluster.followerReads is off on this node"));
  }

  /**
   * The status of a node.
   *
   * @param role LEADER, FOLLOWER, CANDIDATE or LISTENER
   * @param leaderId the leader it knows; empty for none
   * @param freeBytes its remaining storage capacity
   * @param timeMicros its wall clock
   * @param featureLevel the highest catalogue feature level that it supports
   * @param underReplicated chunks with too few replicas; -1 if unknown
   */
  record Info(
      String nodeId,
      String clusterId,
      String role,
      long term,
      String leaderId,
      long commitIndex,
      long appliedIndex,
      long chunks,
      long chunkBytes,
      long freeBytes,
      long capacityBytes,
      String version,
      long uptimeSeconds,
      long timeMicros,
      int featureLevel,
      long underReplicated) {}
}
