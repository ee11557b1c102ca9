package org.mesohub.cluster.raft;

import io.vertx.core.Future;

/**
 * The client interface of the replicated log. Threading: callable from any thread; futures complete
 * on the caller's Vert.x context when it has one, and every one of them completes, with failure
 * after its deadline at the latest.
 */
public interface ReplicatedLog {
  /**
   * Largest entry, in bytes. The log's batches and buffers are sized from it, so that one entry
   * always fits.
   */
  int ENTRY_BYTES_MAX = 1 << 20;

  /**
   * Appends an entry, waits until a quorum has it durably and this node has applied it, and returns
   * the result of {@link LogStateMachine#apply}. Concurrent entries are group-committed. Fails with
   * {@link LogException}: NOT_LEADER (not appended), OVERLOADED (not appended), INDETERMINATE (may
   * or may not be applied, now or later), CLOSED.
   */
  Future<byte[]> submit(byte[] entry);

  /**
   * A linearizable read barrier: succeeds when this node's state includes everything acknowledged
   * in the cluster before the call. Concurrent callers share one quorum round; a standalone node
   * needs none.
   */
  Future<Void> barrier();

  LogStatus status();

  /**
   * One node's view of the log.
   *
   * @param leaderId node id of the leader, empty when unknown
   */
  record LogStatus(
      String nodeId,
      String leaderId,
      String role,
      long term,
      long commitIndex,
      long appliedIndex,
      java.util.List<String> voters) {
    public boolean isLeader() {
      return nodeId.equals(leaderId);
    }
  }
}
