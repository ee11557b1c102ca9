package org.mesohub.cluster.raft.ratis;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.LogStop;

/** The health of the log: its fatal failure or failed snapshot, if any. Threading: any. */
public final class LogHealth {
  /** Completed by the first fatal failure, which stops the log until the node restarts. */
  private final CompletableFuture<LogStop> stopped = new CompletableFuture<>();

  /** The error of the last snapshot; null once a snapshot succeeds. */
  private final AtomicReference<@Nullable String> snapshotError = new AtomicReference<>();

  /** Records a fatal failure; returns whether it was the first. */
  public boolean fail(LogStop stop) {
    return stopped.complete(stop);
  }

  /** Completes with the first failure. */
  public CompletableFuture<LogStop> stopped() {
    return stopped;
  }

  void snapshotFailed(String reason) {
    snapshotError.set(reason);
  }

  void snapshotDone() {
    snapshotError.set(null);
  }

  public Optional<String> failure() {
    return Optional.ofNullable(stopped.getNow(null)).map(LogStop::why);
  }

  public Optional<String> problem() {
    return failure().or(() -> Optional.ofNullable(snapshotError.get()));
  }
}
