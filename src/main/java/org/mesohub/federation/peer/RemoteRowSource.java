package org.mesohub.federation.peer;

import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome;
import org.mesohub.observation.Column;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.VersionRead;

/**
 * An asynchronous stream of a peer's rows, with the outcomes of the clusters that it queried in
 * turn. At most one {@link #next} in flight; confined to one context.
 */
public interface RemoteRowSource {
  /** Columns of all batches, by position. */
  List<Column> columns();

  /** The next batch; null at the end. */
  Future<@Nullable AnswerBatch> next();

  /** Cancels the stream and releases its resources. Idempotent. */
  void close();

  /** The outcomes of the clusters that the peer queried; complete once the stream has ended. */
  List<PeerOutcome> downstreamOutcomes();

  /** How many values the peer has left out of its rows; 0 until the stream has ended. */
  default long removedValues() {
    return 0;
  }

  /** The context of a version read; null if the peer returns resolved rows. */
  default VersionRead.@Nullable Context context() {
    return null;
  }

  /** Why rows are already known to be missing although reading continues; null if none are. */
  default @Nullable PeerFailure knownGap() {
    return null;
  }
}
