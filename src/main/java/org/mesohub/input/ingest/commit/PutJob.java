package org.mesohub.input.ingest.commit;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PutOutcome;
import org.mesohub.input.ingest.buffer.PutRows;

/**
 * A put that waits for its commit.
 *
 * @param early the commit prepared off the committer's thread, for a large put; null otherwise
 */
public record PutJob(
    PutInfo info,
    PutRows rows,
    @Nullable PreparedCommit early,
    CompletableFuture<PutOutcome> done) {
  PutSource source() {
    return PutSource.of(info);
  }

  void fail(RuntimeException failure) {
    done.completeExceptionally(failure);
  }

  void releaseEarly() {
    if (early != null) {
      early.release();
    }
  }

  /** Fails a put that was not attempted, and releases what it holds. */
  public void reject(RuntimeException failure) {
    releaseEarly();
    rows.close();
    fail(failure);
  }
}
