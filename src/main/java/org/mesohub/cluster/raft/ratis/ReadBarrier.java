package org.mesohub.cluster.raft.ratis;

import java.io.Closeable;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.apache.ratis.server.RaftServer;
import org.mesohub.cluster.raft.PeerCalls;
import org.mesohub.cluster.raft.RaftAdmin;
import org.mesohub.cluster.raft.RaftConfig;

/**
 * The barrier of linearizable reads among several voters: a {@code ReadIndexRound} or, if a
 * majority does not reply promptly, an empty log entry, which can wait for them.
 */
public final class ReadBarrier implements Closeable {
  private final PeerCalls calls;
  private final ReadIndexRound readIndex;
  private final ProposalBatcher batcher;
  private final String selfId;
  private final RaftAdmin admin;

  /** Creates the barrier and starts serving this node's term to other members. */
  public ReadBarrier(
      PeerCalls calls,
      RaftConfig config,
      RaftServer.Division division,
      RaftAdmin admin,
      ProposalBatcher batcher,
      LongSupplier leaderTerm) {
    this.calls = calls;
    this.readIndex =
        new ReadIndexRound(config.nodeId(), leaderTerm, admin::electorates, calls::term);
    this.batcher = batcher;
    this.selfId = config.nodeId();
    this.admin = admin;
    calls.answerTerms(() -> division.getInfo().getCurrentTerm());
  }

  /** Stops serving term requests. */
  @Override
  public void close() {
    calls.answerTerms(null);
  }

  /** Completes when a local read is linearizable; fails with a {@code LogException}. */
  public CompletableFuture<Void> pass() {
    var passed = new CompletableFuture<Void>();
    readIndex
        .confirm()
        .whenComplete((confirmed, failure) -> {
          if (failure == null) {
            passed.complete(null);
          } else {
            // Leave the bus thread: proposing may block on Ratis' locks.
            CompletableFuture.runAsync(() -> commitBarrierEntry(passed));
          }
        });
    return passed;
  }

  /** Runs one round to confirm that a majority is in the given term, which must be this node's. */
  public CompletableFuture<Void> confirm(long term) {
    return new ReadIndexRound(selfId, () -> term, admin::electorates, calls::term).confirm();
  }

  private void commitBarrierEntry(CompletableFuture<Void> passed) {
    batcher
        .barrier()
        .whenComplete((ignored, failure) -> {
          if (failure == null) {
            passed.complete(null);
          } else {
            passed.completeExceptionally(failure);
          }
        });
  }
}
