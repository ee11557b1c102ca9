package org.mesohub.cluster.replication;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.StoreException;
import org.mesohub.storage.store.StoreException.Reason;
import org.mesohub.support.concurrent.Futures;

/**
 * A hedged read of one chunk: tries the next member when one fails, and in parallel when one is
 * slow. The first response with the right hash wins.
 */
final class HedgedChunkRead {
  /** Chunks up to this size are hashed inline, which is faster than a hand-off to a worker. */
  private static final int VERIFY_INLINE_BYTES_MAX = 32 << 10;

  /**
   * The result of a successful read.
   *
   * @param from id of the member that supplied the chunk
   * @param failures by member, the errors of earlier attempts
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Found(byte[] bytes, String from, Map<String, StoreException> failures) {}

  private final Vertx vertx;
  private final ChunkId id;
  private final List<ReplicaChannel> order;
  private final boolean healing;
  private final long hedgeMs;
  private final ReplicationCounters counters;
  private final Promise<Found> found = Promise.promise();
  private final Map<String, StoreException> failures = new LinkedHashMap<>();
  private int next;

  /**
   * @param order the members to try, in order of preference
   * @param healing whether the read is to replace a corrupt local replica
   */
  HedgedChunkRead(
      Vertx vertx,
      ChunkId id,
      List<ReplicaChannel> order,
      boolean healing,
      long hedgeMs,
      ReplicationCounters counters) {
    this.vertx = vertx;
    this.id = id;
    this.order = order;
    this.healing = healing;
    this.hedgeMs = hedgeMs;
    this.counters = counters;
  }

  Future<Found> start() {
    if (order.isEmpty()) {
      return Future.failedFuture(failure());
    }
    tryNextReplica();
    return found.future();
  }

  private void tryNextReplica() {
    ReplicaChannel channel;
    synchronized (this) {
      if (next == order.size() || found.future().isComplete()) {
        return;
      }
      channel = order.get(next++);
    }
    long timer = vertx.setTimer(hedgeMs, timeoutId -> tryNextReplica());
    channel
        .reads()
        .acquire(
            ReplicationLimits.CHUNK_BYTES_MAX,
            permit ->
                (found.future().isComplete()
                        ? Future.<byte[]>failedFuture("cancelled")
                        : Futures.attempt(() -> channel.replica().get(id, healing))
                            .compose(bytes -> verified(bytes, channel)))
                    .onComplete(done -> {
                      vertx.cancelTimer(timer);
                      permit.release();
                      if (done.succeeded()) {
                        succeeded(done.result(), channel);
                      } else if (!found.future().isComplete()) {
                        failed(channel, ReplicaErrors.of(done.cause()));
                      }
                    }));
  }

  private void succeeded(byte[] bytes, ReplicaChannel channel) {
    Map<String, StoreException> before;
    synchronized (this) {
      before = Map.copyOf(failures);
    }
    found.tryComplete(new Found(bytes, channel.id(), before));
  }

  private void failed(ReplicaChannel channel, StoreException error) {
    if (error.reason() != Reason.NOT_FOUND) {
      counters.failed(channel.id());
    }
    boolean last;
    synchronized (this) {
      failures.put(channel.id(), error);
      last = failures.size() == order.size();
    }
    if (last) {
      found.tryFail(failure());
    } else {
      tryNextReplica();
    }
  }

  private Future<byte[]> verified(byte[] bytes, ReplicaChannel from) {
    if (from.replica() instanceof LocalChunks) { // the local store has verified the hash
      return Future.succeededFuture(bytes);
    }
    Future<Boolean> hashMatches =
        bytes.length <= VERIFY_INLINE_BYTES_MAX
            ? Future.succeededFuture(ChunkId.of(bytes).equals(id))
            : vertx.executeBlocking(() -> ChunkId.of(bytes).equals(id), false);
    return hashMatches.compose(matches ->
        matches
            ? Future.succeededFuture(bytes)
            : Future.failedFuture(
                new StoreException(
                    Reason.CORRUPT, "chunk " + id + " does not match its hash", null)));
  }

  /** Combines the errors: UNAVAILABLE unless every replica is reported missing or corrupt. */
  private synchronized StoreException failure() {
    Set<Reason> reasons = EnumSet.noneOf(Reason.class);
    failures.values().forEach(failure -> reasons.add(failure.reason()));
    Reason reason =
        reasons.stream().allMatch(r -> r == Reason.NOT_FOUND)
            ? Reason.NOT_FOUND
            : reasons.stream().allMatch(r -> r == Reason.NOT_FOUND || r == Reason.CORRUPT)
                ? Reason.CORRUPT
                : Reason.UNAVAILABLE;
    var details = new StringJoiner("; ");
    failures.forEach((member, error) -> details.add(member + ": " + error.getMessage()));
    @Nullable Throwable cause = failures.values().stream().findFirst().orElse(null);
    return new StoreException(
        reason, "no member could supply chunk " + id + " (" + details + ")", cause);
  }
}
