package org.mesohub.cluster.raft.ratis;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.mesohub.cluster.raft.LogException;

/** The last Raft index that this node has applied, and the reads that wait for one. Thread-safe. */
public final class AppliedIndex {
  private final Map<CompletableFuture<Void>, Long> waiting = new ConcurrentHashMap<>();
  private volatile long applied = -1;

  void advance(long index) {
    applied = index;
    waiting.forEach((read, wanted) -> {
      if (wanted <= index) {
        read.complete(null);
      }
    });
  }

  /** Completes, possibly on the applying thread, when an index is applied. */
  public CompletableFuture<Void> await(long index, Duration timeout) {
    var read = new CompletableFuture<Void>();
    waiting.put(read, index);
    if (index <= applied) {
      read.complete(null);
    }
    var result = new CompletableFuture<Void>();
    read.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((done, late) -> {
          waiting.remove(read);
          if (late == null) {
            result.complete(null);
          } else {
            String text = "this node has not applied log entry " + index + " yet; try again";
            result.completeExceptionally(
                new LogException(LogException.Reason.NOT_LEADER, text, late));
          }
        });
    return result;
  }
}
