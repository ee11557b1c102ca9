package org.mesohub.storage.scan.engine;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.ReadProfile;
import org.mesohub.storage.scan.ReadProfile.Count;
import org.mesohub.storage.scan.decode.ScanContext;
import org.mesohub.storage.scan.decode.ScanTask;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.QueryPlan;

/** Reports the days and chunks that scans are planned over to a {@link ReadProfile}. */
public record ScanCounter(ObjLongConsumer<Count> counts) {
  static final ScanCounter NONE = new ScanCounter((count, amount) -> {});

  /** Counts a scan of chunks, and returns its plan. */
  QueryPlan chunks(CatalogueState at, QueryPlan plan) {
    long days = 0;
    long chunks = 0;
    int uncounted = Integer.MIN_VALUE;
    for (ChunkSlice slice : plan.slices()) {
      int first = Math.max(uncounted, Day.epochDayOf(slice.first().timeMicros()));
      int last = Day.epochDayOf(slice.last().timeMicros());
      if (first <= last) {
        days += at.daysBetween(new Day(first), new Day(last)).size();
        uncounted = last + 1;
      }
      chunks++;
    }
    counts.accept(Count.CHUNK_DAYS, days);
    counts.accept(Count.CHUNKS, chunks);
    return plan;
  }

  /**
   * Counts a scan of tiles: the days of a range that its planning does not leave to chunks.
   *
   * @param fromChunks counts its own scans, also those that start later because a tile is unusable
   * @param planning receives the function to plan the rest with
   */
  List<ScanTask> tiles(
      CatalogueState at,
      TimeRange range,
      Function<ScanContext, List<ScanTask>> fromChunks,
      Function<Function<ScanContext, List<ScanTask>>, List<ScanTask>> planning) {
    var left = new AtomicLong(days(at, range));
    List<ScanTask> tasks =
        planning.apply(part -> {
          left.addAndGet(-days(at, part.scope().range()));
          return fromChunks.apply(part);
        });
    counts.accept(Count.TILE_DAYS, Math.max(0, left.get()));
    return tasks;
  }

  private static long days(CatalogueState at, TimeRange range) {
    return range.isEmpty() ? 0 : at.daysBetween(range.firstDay(), range.lastDay()).size();
  }
}
