package org.mesohub.node.upkeep;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.input.ingest.Committer;
import org.mesohub.input.ingest.Leases;
import org.mesohub.proto.internal.v1.Condemn;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.support.concurrent.Optimistic;

/**
 * Mark-and-sweep garbage collection of unreferenced chunks. It loses no chunk that is reused
 * meanwhile, and no commit waits for a reader.
 *
 * <ol>
 *   <li>It finds the chunks that the catalogue does not refer to, and watches them for new leases.
 *   <li>It waits for the readers of older snapshots, which may still need them.
 *   <li>A log entry marks ("condemns") those that were not leased meanwhile, so that no later
 *       commit can refer to them. Only this step runs on the committer's thread.
 *   <li>The {@link Sweeper} deletes them. A commit that needs a marked chunk waits for the
 *       deletion, and stores the chunk again.
 * </ol>
 *
 * <p>Blocks; for one background thread.
 */
final class GarbageCollector {
  /** Ids read from the store at once. */
  private static final int PAGE = 4_096;

  /**
   * The search stops once it has this many chunks, so that their 32-byte ids fit into one log entry
   * of 1 MiB.
   */
  private static final int CONDEMNED_MAX = 16_384;

  /** A backstop: the store's own, shorter deadline normally fails a call first. */
  private static final long STORE_TIMEOUT_MS = 60_000;

  /** Equals the longest wait of {@link CatalogueLog#propose}. */
  private static final long LOG_TIMEOUT_MS = 30_000;

  /**
   * Longest wait for readers of older snapshots. After it, {@link #resume} checks again later, so
   * that compaction can continue meanwhile.
   */
  private static final long READERS_TIMEOUT_MS = 2_000;

  private final CatalogueLog catalogue;
  private final ChunkSource chunks;
  private final ChunkStore store;
  private final Leases leases;
  private final ClusterView cluster;
  private final Committer committer;
  private final Sweeper sweeper;

  /**
   * Unreferenced chunks that are not marked yet.
   *
   * @param watch tracks which of them have been leased since
   * @param epoch the {@code runsEpoch} in which they were unreferenced
   * @param reign the term in which they were found; this node's leases cover only the commits of
   *     its own term as leader
   */
  private record Garbage(Leases.Watch watch, long epoch, long reign) {}

  private @Nullable Garbage noted;
  private long keptBytes;

  GarbageCollector(
      CatalogueLog catalogue,
      ChunkSource chunks,
      ChunkStore store,
      Leases leases,
      ClusterView cluster,
      Committer committer,
      Sweeper sweeper) {
    this.catalogue = catalogue;
    this.chunks = chunks;
    this.store = store;
    this.leases = leases;
    this.cluster = cluster;
    this.committer = committer;
    this.sweeper = sweeper;
  }

  /**
   * Looks for garbage and starts its sweep. Must not be called while a sweep is running.
   *
   * @param waits whether to keep waiting for a sweep
   * @return the chunks deleted by sweeps that have ended
   */
  int collect(BooleanSupplier waits) {
    Garbage before = noted;
    Garbage garbage = before == null ? note() : before;
    noted = garbage;
    long deadline = System.nanoTime() + READERS_TIMEOUT_MS * 1_000_000;
    while (cluster.readBefore(garbage.epoch) && System.nanoTime() < deadline) {
      Blocking.pause(50);
    }
    return removeNoted(waits);
  }

  /**
   * Continues an earlier collection, unless a reader still blocks it. Must come before other
   * background work: a commit that needs a condemned chunk waits for its deletion.
   */
  int resume(BooleanSupplier waits) {
    return sweeper.sweep(waits) + removeNoted(waits);
  }

  /** Whether garbage was found that readers of older states still keep from being deleted. */
  boolean awaitsReaders() {
    return noted != null;
  }

  /** The bytes of all referenced chunks at the last search for garbage. */
  long keptBytes() {
    return keptBytes;
  }

  private int removeNoted(BooleanSupplier waits) {
    Garbage garbage = noted;
    if (garbage == null) {
      return 0;
    }
    boolean leads = cluster.reign() == garbage.reign;
    if (leads && cluster.readBefore(garbage.epoch)) {
      return 0;
    }
    noted = null;
    return leads && condemn(garbage) ? sweeper.sweep(waits) : 0;
  }

  /** Finds the unreferenced chunks, and starts watching them for leases. */
  private Garbage note() {
    long reign = cluster.reign();
    CatalogueState seen = catalogue.state();
    Leases.Watch watch = leases.watch(garbage(seen));
    // A chunk that was leased, committed and released before the watch began is referenced by this
    // newer state.
    CatalogueState state = catalogue.state();
    if (state.runsEpoch() != seen.runsEpoch()) {
      watch.forget(Inventory.readable(state, chunks)::refersTo);
    }
    return new Garbage(watch, state.runsEpoch(), reign);
  }

  private List<ChunkId> garbage(CatalogueState state) {
    GarbageFilter filter = GarbageFilter.of(state, chunks);
    keptBytes = filter.inventory().bytes();
    List<ChunkId> garbage = new ArrayList<>();
    @Nullable ChunkId after = null;
    while (garbage.size() < CONDEMNED_MAX) {
      List<ChunkId> page = Blocking.await(store.list(after, PAGE), STORE_TIMEOUT_MS, "the store");
      page.stream().filter(filter::isGarbage).forEach(garbage::add);
      if (page.size() < PAGE) {
        break;
      }
      after = page.getLast();
    }
    return garbage;
  }

  /**
   * Marks the chunks that were not leased meanwhile, between two commits. If the wait times out and
   * the task runs later, it marks nothing once a newer watch has started.
   */
  private boolean condemn(Garbage garbage) {
    if (garbage.watch.untouched().isEmpty()) {
      return false;
    }
    try {
      return committer
          .exclusively(() -> Optimistic.retry(() -> condemnUntouched(garbage)))
          .get(STORE_TIMEOUT_MS + LOG_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new IllegalStateException(
          "chunks could not be marked for garbage collection", e.getCause());
    } catch (TimeoutException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * Makes one attempt, which may conflict: object uploads change references outside the committer's
   * thread. They too lease their chunks first.
   */
  private boolean condemnUntouched(Garbage garbage) {
    CatalogueState state = catalogue.state();
    Set<ChunkId> ids = garbage.watch.untouched();
    var command = Condemn.newBuilder().setRunsEpoch(state.runsEpoch());
    ids.forEach(id -> command.addChunks(ByteString.copyFrom(id.hash())));
    // The term is checked after the epoch was read, so a commit of another leader changes the epoch
    // and makes this entry conflict.
    if (ids.isEmpty()
        || cluster.reign() != garbage.reign
        || !catalogue.propose(Entry.newBuilder().setCondemn(command)).hasDone()) {
      return false;
    }
    long epoch = state.condemnEpoch() + 1;
    if (catalogue.state().condemnEpoch() == epoch) {
      leases.condemned(ids, epoch);
    }
    return true;
  }
}
