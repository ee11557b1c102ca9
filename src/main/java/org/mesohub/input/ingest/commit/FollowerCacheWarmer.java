package org.mesohub.input.ingest.commit;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.mesohub.input.ingest.Committer;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.query.local.Blocking;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * Warms a follower's caches by diffing the most recently stored rows against the store, as small
 * puts of them would. After a failover the first puts find the key index loaded, chunks open and
 * code compiled. Proposes and stores nothing.
 */
public record FollowerCacheWarmer(
    Committer committer,
    CommitPreparer preparer,
    QueryEngine engine,
    Pins pins,
    Supplier<CatalogueState> catalogue) {
  /** Number of most recently changed days to warm, as the likely targets of puts. */
  private static final int DAYS_MAX = 4;

  /** Rows of each simulated put. */
  private static final int ROWS_MAX = 4;

  private static final long COMMITTER_TIMEOUT_MS = 10_000;
  private static final long INDEX_POLL_MS = 10;

  /**
   * Runs warm-up diffs on the recent days in rotation. Blocks.
   *
   * @param rounds most diffs to run
   * @param millis time after which no further diff starts
   */
  public void warmUp(int rounds, long millis) {
    long end = System.nanoTime() + millis * 1_000_000;
    List<ObservationBatch> puts = sampleRows(run -> true);
    for (int round = 0; round < rounds && !puts.isEmpty() && System.nanoTime() - end < 0; round++) {
      compareOnCommitter(puts.get(round % puts.size()));
      if (preparer.isLoadingIndex()) { // let the background load proceed
        Blocking.pause(INDEX_POLL_MS);
      }
    }
  }

  /**
   * Runs one diff for each day that recently received small puts. Blocks. Large puts are ignored:
   * they are diffed off the committer's thread, so their cache misses delay no other put.
   */
  public void refresh() {
    sampleRows(run -> run.body() instanceof RunRef.Body.Inline).forEach(this::compareOnCommitter);
  }

  /** Runs one diff as a job of its own, so that after an election puts wait for at most one. */
  private void compareOnCommitter(ObservationBatch rows) {
    Blocking.await(
        Future.fromCompletionStage(committer.exclusively(() -> compare(rows))),
        COMMITTER_TIMEOUT_MS,
        "the committer");
  }

  private long compare(ObservationBatch rows) {
    try (Pins.Pinned pinned = pins.pin(catalogue)) {
      return preparer.compare(pinned.state(), rows);
    }
  }

  /** Returns the first rows of the newest eligible run of each recently changed day. */
  private List<ObservationBatch> sampleRows(Predicate<RunRef> eligible) {
    var all = new ArrayList<ObservationBatch>();
    try (Pins.Pinned pinned = pins.pin(catalogue)) {
      List<Map.Entry<Day, DayEntry>> days =
          pinned.state().days().entrySet().stream()
              .filter(day -> day.getValue().runs().stream().anyMatch(eligible))
              .sorted(Comparator.comparingLong(day -> -day.getValue().version()))
              .limit(DAYS_MAX)
              .toList();
      for (Map.Entry<Day, DayEntry> day : days) {
        List<RunRef> runs = day.getValue().runs().stream().filter(eligible).toList();
        RunRef newest = runs.getLast();
        try (VersionCursor rows = engine.versions(List.of(newest), day.getKey().range())) {
          VersionBatch first = rows.next();
          if (first != null) {
            all.add(Batches.slice(first.rows(), 0, Math.min(ROWS_MAX, first.rows().rows())));
          }
        }
      }
    }
    return all;
  }
}
