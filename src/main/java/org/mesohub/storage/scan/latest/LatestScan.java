package org.mesohub.storage.scan.latest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.decode.BlockScan;
import org.mesohub.storage.scan.decode.MergeGroupCursor;
import org.mesohub.storage.scan.decode.MergeScan;
import org.mesohub.storage.scan.decode.ScanContext;
import org.mesohub.storage.scan.decode.ScanTask;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.MergeGroup;
import org.mesohub.storage.scan.plan.QueryPlan;
import org.mesohub.storage.scan.result.HitCursor;
import org.mesohub.storage.scan.result.Hits;
import org.mesohub.storage.segment.ChunkLimits;

/**
 * A reverse scan for the time of each station's latest matching row. Within a station key order is
 * time order, so the first task from the end that has a row of it has its latest, and earlier tasks
 * skip that station.
 */
public final class LatestScan {
  private final NavigableMap<StationKey, Long> found = new TreeMap<>();
  private final ScanContext scan;
  private final long wanted;

  /**
   * @param scan a scan that decodes only what conditions look at
   * @param wanted number of stations after which nothing can be left to find; Long.MAX_VALUE when
   *     not known
   */
  public LatestScan(ScanContext scan, long wanted) {
    this.scan = scan.withScope(scan.scope().without(found.keySet()));
    this.wanted = wanted;
  }

  /** Per station the time of its newest matching row. */
  public NavigableMap<StationKey, Long> find(QueryPlan plan) {
    findBackwards(plan.units());
    return found;
  }

  /** The same of the rows in a range, which some tasks read in any order. */
  public NavigableMap<StationKey, Long> find(
      TimeRange range, Function<KeyScope, List<ScanTask>> tasks) {
    collect(ScanTask.chain(tasks.apply(scan.scope().within(range))));
    return found;
  }

  private void findBackwards(List<MergeGroup> units) {
    for (int i = units.size() - 1; i >= 0 && found.size() < wanted; i--) {
      MergeGroup unit = units.get(i);
      if (unit.isSolo()) {
        solo(unit.slices().get(0));
      } else {
        byDay(unit);
      }
    }
  }

  private void solo(ChunkSlice slice) {
    int rowsEach = ScanTask.BLOCKS * ChunkLimits.BLOCK_ROWS;
    int pieces = (slice.part().summary().rows() + rowsEach - 1) / rowsEach;
    for (int piece = pieces - 1; piece >= 0 && found.size() < wanted; piece--) {
      int from = piece * ScanTask.BLOCKS;
      int to = piece == pieces - 1 ? Integer.MAX_VALUE : from + ScanTask.BLOCKS;
      collect(new BlockScan(scan, slice, from, to));
    }
  }

  /** Merges a unit day by day from its end, so that a long one need not be read whole. */
  private void byDay(MergeGroup unit) {
    int first = Integer.MAX_VALUE;
    int last = Integer.MIN_VALUE;
    for (ChunkSlice slice : unit.slices()) {
      first = Math.min(first, Day.epochDayOf(slice.first().timeMicros()));
      last = Math.max(last, Day.epochDayOf(slice.last().timeMicros()));
    }
    if (first == last) {
      collect(new MergeScan(scan, MergeGroupCursor.of(unit, scan)));
      return;
    }
    for (int day = last; day >= first && found.size() < wanted; day--) {
      var slices = new ArrayList<ChunkSlice>();
      for (ChunkSlice slice : unit.slices()) {
        ChunkSlice clipped = slice.onDay(new Day(day));
        if (clipped != null) {
          slices.add(clipped);
        }
      }
      findBackwards(MergeGroup.split(slices));
    }
  }

  /**
   * Takes the newest rows of a piece of work; stations found count as found only when it is done.
   */
  private void collect(HitCursor cursor) {
    Map<StationKey, Long> newest = new HashMap<>();
    Hits hits;
    while ((hits = cursor.next()) != null) {
      int[] picks = hits.picks();
      int[] station = hits.station();
      long[] time = hits.timeMicros();
      int count = hits.count();
      for (int i = 0; i < count; i++) {
        int row = picks == null ? i : picks[i];
        int after = i + 1 == count ? -1 : picks == null ? i + 1 : picks[i + 1];
        if (after < 0 || station[after] != station[row]) {
          newest.merge(hits.stations().get(station[row]), time[row], Math::max);
        }
      }
    }
    newest.forEach((station, time) -> found.merge(station, time, Math::max));
  }
}
