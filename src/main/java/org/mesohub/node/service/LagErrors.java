package org.mesohub.node.service;

import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.cluster.raft.ReplicatedLog;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.storage.store.StoreException;

/** Failures of reads of a state that lags behind the log. */
final class LagErrors {
  /** More committed entries than this wait to be applied only while a log is replayed. */
  private static final long BACKLOG_MAX = 1_000;

  private LagErrors() {}

  /**
   * Of a look at this node's own state. One that lags, as after a start, names chunks that were
   * compacted and collected since: that they are gone is no loss.
   *
   * @param current whether the state was up to date
   */
  static ApiException ofOwnState(Throwable failure, boolean current) {
    if (!current
        && failure instanceof StoreException store
        && store.reason() == StoreException.Reason.NOT_FOUND) {
      return new ApiException(
          Reason.UNAVAILABLE,
          "this node is behind the log and cannot count its chunks yet; try again later",
          failure);
    }
    return ApiErrors.toApi(failure);
  }

  /** Refuses a look at a state so far behind the log that it would tell of chunks long gone. */
  static void checkReplayed(ReplicatedLog.LogStatus log) {
    if (log.commitIndex() - log.appliedIndex() > BACKLOG_MAX) {
      throw ApiException.unavailable(
          "this node has applied %d of the %d entries of its log; try again when it has caught up"
              .formatted(log.appliedIndex(), log.commitIndex()));
    }
  }
}
