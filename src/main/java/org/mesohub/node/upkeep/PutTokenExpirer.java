package org.mesohub.node.upkeep;

import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.ForgetMarks;
import org.mesohub.proto.internal.v1.ForgetTokens;
import org.mesohub.storage.catalog.TokenWindow;
import org.mesohub.support.concurrent.Threads;
import org.mesohub.support.heap.HeapPlan;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evicts, on the leader, the oldest idempotency keys (put tokens) before their window is full, and
 * the expiry watermarks of the clients that have been idle longest. It has its own thread, as the
 * window may fill up during a compaction.
 */
final class PutTokenExpirer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PutTokenExpirer.class);

  /** The heap of a token and a mark; three times as much while a snapshot is written. */
  private static final int HEAP_BYTES = 128;

  /** Pause between two looks, milliseconds. */
  private static final long PERIOD_MS = 1_000;

  private final CatalogueLog catalogue;
  private final ClusterView cluster;
  private final int room;
  private final ScheduledExecutorService thread = Threads.scheduler("mesohub-tokens");

  /**
   * @param heapBytesMax heap of the node
   */
  PutTokenExpirer(CatalogueLog catalogue, ClusterView cluster, long heapBytesMax) {
    this.catalogue = catalogue;
    this.cluster = cluster;
    this.room =
        (int) Math.min(TokenWindow.TOKENS_MAX, HeapPlan.PUT_TOKENS.of(heapBytesMax) / HEAP_BYTES);
  }

  void start() {
    thread.scheduleWithFixedDelay(this::look, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
  }

  void look() {
    try {
      if (cluster.reign() == 0) {
        return;
      }
      OptionalLong idle = catalogue.state().tokens().marksToForget(room);
      if (idle.isPresent()) {
        catalogue.propose(
            Entry.newBuilder()
                .setForgetMarks(ForgetMarks.newBuilder().setUpToUs(idle.getAsLong())));
      }
      OptionalInt kept = catalogue.state().tokens().crowd(room);
      if (kept.isPresent()) {
        catalogue.propose(
            Entry.newBuilder().setForgetTokens(ForgetTokens.newBuilder().setKeep(kept.getAsInt())));
        LOG.info("the oldest put tokens were expired early because the token limit was reached");
      }
    } catch (LogException e) {
      LOG.debug("token expiry is postponed: {}", e.toString());
    } catch (Throwable e) { // a task that throws is never run again
      if (!Thread.currentThread().isInterrupted()) {
        LOG.warn("put token expiry failed and will be retried", e);
      }
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
