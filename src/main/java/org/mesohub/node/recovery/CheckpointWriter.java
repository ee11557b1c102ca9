package org.mesohub.node.recovery;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.CatalogueImage;
import org.mesohub.storage.store.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a checkpoint when the catalogue has changed: at once after a quiet period, every {@link
 * #PERIOD_NANOS} while it keeps changing, and on request. Has a thread of its own.
 */
final class CheckpointWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CheckpointWriter.class);

  /** With the time that a large one takes, at least one a minute. */
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final long POLL_MS = 1_000;
  private static final long CLOSE_SECONDS = 10;

  private final Checkpoints checkpoints;
  private final Supplier<CatalogueImage> applied;
  private final ScheduledExecutorService thread = BackgroundThread.named("mesohub-checkpoint");
  private volatile Checkpoints.@Nullable Head latest;
  private volatile boolean requested;
  private volatile long currentNanos = System.nanoTime();
  private long periodicNanos = System.nanoTime() - PERIOD_NANOS;

  /**
   * @param found the newest checkpoint in the store
   */
  CheckpointWriter(
      Checkpoints checkpoints, Checkpoints.@Nullable Head found, Supplier<CatalogueImage> applied) {
    this.checkpoints = checkpoints;
    this.latest = found;
    this.applied = applied;
    thread.scheduleWithFixedDelay(this::poll, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
  }

  /** Has the next one written without waiting for the period. Does not block. */
  void request() {
    requested = true;
  }

  /** Seconds for which the catalogue has had changes that no checkpoint has. */
  double lagSeconds() {
    return isDue(applied.get()) ? (System.nanoTime() - currentNanos) / 1e9 : 0;
  }

  /** Completes when the store has a checkpoint, if the log has any entry. */
  CompletableFuture<Void> bind() {
    return latest == null ? now() : CompletableFuture.completedFuture(null);
  }

  /**
   * Completes when the newest checkpoint names none of the chunks that are condemned now, so that
   * they can be deleted.
   */
  CompletableFuture<Void> coverCondemned() {
    Checkpoints.Head head = latest;
    return head != null && head.content().getCondemnEpoch() >= applied.get().state().condemnEpoch()
        ? CompletableFuture.completedFuture(null)
        : now();
  }

  /** A full disk is no failure: the node must still start, and deleting is what frees space. */
  private CompletableFuture<Void> now() {
    try {
      return CompletableFuture.runAsync(
          () -> {
            try {
              writeIfDue();
            } catch (StoreException e) {
              if (e.reason() != StoreException.Reason.FULL) {
                throw e;
              }
              LOG.debug("no space for a checkpoint", e);
            }
          },
          thread);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(
          new StoreException(StoreException.Reason.UNAVAILABLE, "the node is shutting down", e));
    }
  }

  private void poll() {
    long now = System.nanoTime();
    try {
      if (!isDue(applied.get())) {
        currentNanos = now;
      } else if (requested || now - periodicNanos >= PERIOD_NANOS) {
        requested = false;
        periodicNanos = now;
        writeIfDue();
      }
    } catch (RuntimeException e) {
      LOG.warn("cannot write a checkpoint of the catalogue into the store: {}", e.getMessage());
    }
  }

  /** Never while the log is replayed up to the newest checkpoint. */
  private boolean isDue(CatalogueImage image) {
    Checkpoints.Head head = latest;
    return head == null
        ? image.history().lastIndex() >= 0
        : image.history().lastIndex() > head.history().lastIndex()
            && Checkpoints.changes(image.state()) != head.content().getChanges();
  }

  private void writeIfDue() {
    long begin = System.nanoTime();
    CatalogueImage image = applied.get();
    if (isDue(image)) {
      latest = checkpoints.write(image, true);
      currentNanos = begin;
    }
  }

  /** Writes the final checkpoint. */
  @Override
  public void close() {
    try {
      now().get(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("no final checkpoint was written; the log has everything: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      thread.shutdownNow();
    }
  }
}
