package org.mesohub.cluster.replication;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.replication.WriteQuorumTracker.State;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.concurrent.AsyncSemaphore;
import org.mesohub.support.concurrent.Batching;
import org.mesohub.support.concurrent.Futures;

/**
 * A quorum write of the chunks of one put. Once the quorum is reached, batches in flight continue,
 * and queued batches are left to repair.
 */
final class ReplicatedPut {
  /** Minimum charge for a batch, so that the byte limit also bounds the number of calls. */
  private static final int CALL_BYTES = 64 << 10;

  private final WriteQuorumTracker quorum;
  private final BiFunction<Replica, List<Blob>, Future<Void>> send;
  private final ReplicationCounters counters;
  private final Promise<Void> result = Promise.promise();
  private final List<Batch> outstanding = new ArrayList<>();

  /** The chunks of one message to one member. */
  private final class Batch {
    private final ReplicaChannel channel;
    private final List<Blob> chunks;
    private AsyncSemaphore.@Nullable Permit permit;

    private Batch(ReplicaChannel channel, List<Blob> chunks) {
      this.channel = channel;
      this.chunks = chunks;
    }

    private long bytes() {
      return Math.max(CALL_BYTES, chunks.stream().mapToLong(chunk -> chunk.bytes().length).sum());
    }

    private List<ChunkId> ids() {
      return chunks.stream().map(Blob::id).toList();
    }
  }

  /**
   * @param send writes a batch to a member
   */
  ReplicatedPut(
      WriteQuorumTracker quorum,
      BiFunction<Replica, List<Blob>, Future<Void>> send,
      ReplicationCounters counters) {
    this.quorum = quorum;
    this.send = send;
    this.counters = counters;
  }

  /** Starts the write. It succeeds at the quorum, and fails at the latest after {@code putMs}. */
  Future<Void> start(Vertx vertx, Map<ReplicaChannel, List<Blob>> chunksByChannel, long putMs) {
    List<Batch> batches = new ArrayList<>();
    chunksByChannel.forEach((channel, chunks) ->
        Batching.bySize(
                chunks,
                chunk -> chunk.bytes().length,
                ReplicationLimits.BATCH_BYTES_MAX,
                ReplicationLimits.BATCH_COUNT_MAX)
            .forEach(part -> batches.add(new Batch(channel, part))));
    synchronized (this) {
      outstanding.addAll(batches);
    }
    long timer = vertx.setTimer(putMs, id -> settle(quorum.timeOut()));
    result.future().onComplete(done -> vertx.cancelTimer(timer));
    for (Batch batch : batches) {
      AsyncSemaphore.Permit permit =
          batch.channel.puts().acquire(batch.bytes(), granted -> begin(batch, granted));
      synchronized (this) {
        batch.permit = permit;
      }
    }
    settle(quorum.state());
    return result.future();
  }

  private void begin(Batch batch, AsyncSemaphore.Permit permit) {
    Futures.attempt(() -> send.apply(batch.channel.replica(), batch.chunks))
        .onComplete(done -> {
          permit.release();
          onBatchComplete(batch, done.succeeded() ? null : ReplicaErrors.of(done.cause()));
        });
  }

  private void onBatchComplete(Batch batch, @Nullable StoreException failure) {
    if (failure != null) {
      counters.failed(batch.channel.id());
    }
    State state =
        failure == null
            ? quorum.durable(batch.ids())
            : quorum.failed(batch.channel.id(), batch.ids(), failure);
    settle(state);
    close(batch);
  }

  /** Once the outcome is decided, completes the result and cancels the queued batches. */
  private void settle(State state) {
    switch (state) {
      case OPEN -> {}
      case DURABLE -> {
        result.tryComplete();
        cancelQueued();
      }
      case FAILED -> {
        result.tryFail(quorum.failure(outstandingMembers()));
        cancelQueued();
      }
    }
  }

  private void cancelQueued() {
    List<Batch> waiting;
    synchronized (this) {
      waiting = outstanding.stream().filter(batch -> batch.permit != null).toList();
    }
    for (Batch batch : waiting) {
      AsyncSemaphore.Permit permit = batch.permit;
      if (permit != null && permit.withdraw()) {
        close(batch);
      }
    }
  }

  private void close(Batch batch) {
    synchronized (this) {
      outstanding.remove(batch);
      if (!outstanding.isEmpty()) {
        return;
      }
    }
    if (quorum.state() == State.DURABLE) {
      long incomplete = quorum.incomplete();
      counters.underReplicated().add(incomplete);
      counters.replicated().add(quorum.chunks() - incomplete);
    }
  }

  private synchronized TreeSet<String> outstandingMembers() {
    var members = new TreeSet<String>();
    outstanding.forEach(batch -> members.add(batch.channel.id()));
    return members;
  }
}
