package org.mesohub.node.upkeep;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.observation.Day;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkLimits;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges the runs of some days into one, and swaps it in by a compare-and-set on exactly those
 * runs, so that concurrent commits are unaffected. Each version keeps its commit. Only versions
 * that no readable snapshot shows are dropped. Blocks; for one background thread.
 */
final class Compaction {
  private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);

  /**
   * Compaction is not throttled while a day that receives puts has more runs than this. It is then
   * falling behind, every put and query pays for each run, and a merge of more runs needs two
   * steps.
   */
  private static final int RUNS_BEHIND = ChunkLimits.FAN_IN_MAX;

  private final Rests rests;
  private final CatalogueLog catalogue;
  private final QueryEngine engine;
  private final ChunkSource chunks;
  private final Supplier<RunUpload> uploads;
  private final Pins pins;
  private long bytes;

  Compaction(
      CatalogueLog catalogue,
      QueryEngine engine,
      ChunkSource chunks,
      Supplier<RunUpload> uploads,
      Pins pins,
      Rests rests) {
    this.rests = rests;
    this.catalogue = catalogue;
    this.engine = engine;
    this.chunks = chunks;
    this.uploads = uploads;
    this.pins = pins;
  }

  /** Bytes of chunks written so far. */
  long bytes() {
    return bytes;
  }

  /**
   * Compacts some days; false when another commit replaced the same runs first.
   *
   * @param between runs after each batch of rows; it may compact other runs
   * @param erasure the versions to leave out; null for none
   */
  boolean compact(CompactionPlan.Task task, Runnable between, @Nullable Erasure erasure) {
    return compact(task, true, between, erasure);
  }

  /**
   * Compacts without throttling, for a short task that saves clients more CPU time than it takes.
   */
  boolean compactUnthrottled(CompactionPlan.Task task) {
    return compact(task, false, () -> {}, null);
  }

  private boolean compact(
      CompactionPlan.Task task, boolean throttled, Runnable between, @Nullable Erasure erasure) {
    long bytes = 0;
    for (Map.Entry<Day, List<RunRef>> day : task.inputs().entrySet()) {
      long stored =
          day.getValue().stream().filter(run -> run.body() instanceof RunRef.Body.Stored).count();
      long rows = catalogue.rows().rowsOfDays(day.getKey().range());
      bytes =
          Math.max(
              bytes,
              stored * CompactionPlan.heapBytes(rows / Math.max(1, stored))
                  + (day.getValue().size() - stored) * CompactionPlan.heapBytes(0));
    }
    RunUpload upload = uploads.get();
    Supplier<Boolean> merge = () -> mergeRuns(task, upload, throttled, between, erasure);
    return HeapPool.PROCESS.run(
        HeapPlan.COMPACTION, bytes, () -> Leases.releaseAfter(merge, upload::release));
  }

  private boolean mergeRuns(
      CompactionPlan.Task task,
      RunUpload upload,
      boolean throttled,
      Runnable between,
      @Nullable Erasure erasure) {
    try (Pins.Pinned pinned = pins.pin(catalogue::rows)) {
      CatalogueState state = pinned.state();
      for (Map.Entry<Day, List<RunRef>> e : task.inputs().entrySet()) {
        DayEntry day = state.days().get(e.getKey());
        if (day == null || !day.runs().containsAll(e.getValue())) {
          return false;
        }
      }
      Set<Day> emptied = rewrite(state, task.inputs(), upload, throttled, between, erasure);
      upload.endChunk();
      Entry.Builder entry = RunReplacement.entry(state, task, upload.finish(0), emptied);
      List<ChunkId> replaced = usedUp(state, task);
      Applied applied = catalogue.propose(entry);
      if (applied.hasConflict()) {
        LOG.debug(
            "compaction of {} conflicted with another commit: {}",
            task,
            applied.getConflict().getWhat());
      }
      if (applied.hasDone()) {
        chunks.forget(replaced);
      }
      return applied.hasDone();
    } finally {
      bytes += upload.bytes();
    }
  }

  /**
   * Returns the input chunks that no other day uses. They are evicted after the compaction, so that
   * they do not displace chunks that queries need.
   */
  private List<ChunkId> usedUp(CatalogueState state, CompactionPlan.Task task) {
    Map<RunRef.Body, Integer> days = new HashMap<>();
    task.inputs()
        .values()
        .forEach(runs -> runs.forEach(r -> days.merge(r.body(), 1, Integer::sum)));
    List<ChunkId> ids = new ArrayList<>();
    days.forEach((body, listed) -> {
      if (body instanceof RunRef.Body.Stored stored) {
        chunks.manifest(stored.manifest()).runs().stream()
            .flatMap(List::stream)
            .filter(chunk -> isOf(task, chunk.first()) && isOf(task, chunk.last()))
            .forEach(chunk -> ids.add(chunk.id()));
      } else if (body instanceof RunRef.Body.Inline inline
          && state.inline().daysOf(inline.id()) == listed) {
        ids.add(inline.id());
      }
    });
    return ids;
  }

  private static boolean isOf(CompactionPlan.Task task, RowKey key) {
    return task.inputs().containsKey(Day.of(key.timeMicros()));
  }

  /** Writes the retained versions to the upload, and returns the days that have none left. */
  private Set<Day> rewrite(
      CatalogueState state,
      SortedMap<Day, List<RunRef>> inputs,
      RunUpload upload,
      boolean throttled,
      Runnable between,
      @Nullable Erasure erasure) {
    Set<Day> emptied = new HashSet<>(inputs.keySet());
    // All days at once: small puts to many days share a chunk.
    try (VersionCursor versions = engine.keptVersions(state, inputs)) {
      long start = System.nanoTime();
      long cpuStart = Rests.cpuNanos();
      for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
        VersionBatch kept = erasure == null ? batch : erasure.retain(batch);
        if (kept != null) {
          upload.add(kept);
          removeDays(emptied, kept.rows().timeMicros(), kept.rows().rows());
        }
        if (throttled && !isBehind(inputs.keySet(), state.commit())) {
          rests.afterComputing(Rests.cpuNanos() - cpuStart, System.nanoTime() - start);
        }
        between.run();
        // An unthrottled compaction never sleeps, so it must poll for interruption.
        if (Thread.currentThread().isInterrupted()) {
          throw ApiException.shuttingDown(null);
        }
        start = System.nanoTime();
        cpuStart = Rests.cpuNanos();
      }
    }
    return emptied;
  }

  /**
   * Whether a day has more than {@link #RUNS_BEHIND} runs, and is either being compacted or has
   * changed since {@code commit}.
   */
  private boolean isBehind(Set<Day> days, long commit) {
    return catalogue.state().days().entrySet().stream()
        .filter(day -> day.getValue().runs().size() > RUNS_BEHIND)
        .anyMatch(day -> day.getValue().version() > commit || days.contains(day.getKey()));
  }

  /** Removes the days of the given times from the set. The times are ordered by day. */
  private static void removeDays(Set<Day> days, long[] timeMicros, int rows) {
    int last = Integer.MIN_VALUE;
    for (int row = 0; row < rows; row++) {
      int day = Day.epochDayOf(timeMicros[row]);
      if (day != last) {
        days.remove(new Day(day));
        last = day;
      }
    }
  }
}
