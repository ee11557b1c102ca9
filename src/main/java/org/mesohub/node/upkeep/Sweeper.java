package org.mesohub.node.upkeep;

import com.google.protobuf.ByteString;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.input.ingest.Leases;
import org.mesohub.proto.internal.v1.Collected;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Probe;
import org.mesohub.query.local.Blocking;
import org.mesohub.query.local.IdleThreads;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the chunks in {@link CatalogueState#condemned}, on a thread of its own. Thousands take
 * minutes under load, and reads slow down within seconds if compaction has to wait for that. Called
 * by one thread, except for {@link #close}.
 */
final class Sweeper implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Sweeper.class);

  /**
   * Chunks deleted per log entry: large ones take the store seconds, and its deadlines for so few
   * expire before {@link #STORE_TIMEOUT_MS}.
   */
  private static final int BATCH_MAX = 128;

  private static final long STORE_TIMEOUT_MS = 60_000;
  private static final long POLL_MS = 20;
  private static final long CLOSE_TIMEOUT_MS = 5_000;

  private final CatalogueLog catalogue;
  private final ChunkStore store;
  private final Leases leases;
  private final Rests rests;
  private final LongAdder failures;
  private final ExecutorService thread = IdleThreads.pool(1, "mesohub-sweep");
  private @Nullable Future<Integer> running;

  Sweeper(
      CatalogueLog catalogue, ChunkStore store, Leases leases, Rests rests, LongAdder failures) {
    this.catalogue = catalogue;
    this.store = store;
    this.leases = leases;
    this.rests = rests;
    this.failures = failures;
  }

  /**
   * Starts a sweep if one is needed, and waits for it while a condition holds. Throws if that sweep
   * fails meanwhile. An earlier sweep's failure is only logged and counted.
   *
   * @return the chunks deleted by sweeps that have ended since the last call
   */
  int sweep(BooleanSupplier waits) {
    int deleted = 0;
    try {
      deleted = await(waits);
    } catch (RuntimeException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      failures.increment();
      LOG.warn("garbage chunks could not be deleted; retrying", e);
    }
    if (running == null && !catalogue.state().condemned().isEmpty()) {
      running = thread.submit(this::deleteCondemned);
      deleted += await(waits);
    }
    return deleted;
  }

  /** Whether the last call of {@link #sweep} left one running. */
  boolean isRunning() {
    return running != null;
  }

  private int await(BooleanSupplier waits) {
    while (running != null && (running.isDone() || waits.getAsBoolean())) {
      try {
        int deleted = running.get(POLL_MS, TimeUnit.MILLISECONDS);
        running = null;
        return deleted;
      } catch (TimeoutException expected) {
        // The condition is checked again.
      } catch (ExecutionException e) {
        running = null;
        throw e.getCause() instanceof RuntimeException cause
            ? cause
            : new IllegalStateException("garbage chunks could not be deleted", e.getCause());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw ApiException.shuttingDown(e);
      }
    }
    return 0;
  }

  /** Nobody reads a condemned chunk, here or, after a restart, anywhere. */
  private int deleteCondemned() {
    // A Collected entry that timed out may still be applied, and its chunks be stored again. That
    // cannot happen after this entry.
    catalogue.propose(Entry.newBuilder().setProbe(Probe.getDefaultInstance()));
    Set<ChunkId> condemned = new LinkedHashSet<>(catalogue.state().condemned());
    int all = condemned.size();
    while (!condemned.isEmpty()) {
      long start = System.nanoTime();
      List<ChunkId> batch = nextBatch(condemned);
      Blocking.await(store.delete(batch), STORE_TIMEOUT_MS, "the store");
      var command = Collected.newBuilder();
      batch.forEach(id -> command.addChunks(ByteString.copyFrom(id.hash())));
      catalogue.propose(Entry.newBuilder().setCollected(command));
      batch.forEach(condemned::remove);
      if (!condemned.isEmpty()) {
        rests.after(System.nanoTime() - start);
      }
    }
    return all;
  }

  /** First those that a put or compaction is waiting to store again. */
  private List<ChunkId> nextBatch(Set<ChunkId> condemned) {
    return Stream.concat(leases.held().stream().filter(condemned::contains), condemned.stream())
        .distinct()
        .limit(BATCH_MAX)
        .toList();
  }

  /** Interrupts a sweep. Its remaining chunks stay condemned, for the next leader to delete. */
  @Override
  public void close() {
    thread.shutdownNow();
    try {
      if (!thread.awaitTermination(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
        LOG.warn("the deletion of garbage chunks did not stop within {} ms", CLOSE_TIMEOUT_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
