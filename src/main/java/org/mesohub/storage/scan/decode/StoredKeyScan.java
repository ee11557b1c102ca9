package org.mesohub.storage.scan.decode;

import java.util.List;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.Planner;
import org.mesohub.storage.scan.plan.QueryPlan;
import org.mesohub.storage.segment.Block;
import org.mesohub.storage.segment.Chunk;

/** A key-only scan of stored rows. */
public record StoredKeyScan(Planner planner, ChunkSource chunks) {
  /** Takes a key; false: no more of them. */
  public interface Visitor {
    boolean key(StationKey station, long timeMicros);
  }

  /** A time after which a day has no row, by its manifests; Long.MIN_VALUE when it has none. */
  public long latestMicros(CatalogueState at, Day day) {
    DayEntry entry = at.days().get(day);
    return entry == null
        ? Long.MIN_VALUE
        : planner.plan(entry.runs(), day.range()).slices().stream()
            .mapToLong(ChunkSlice::lastMicros)
            .max()
            .orElse(Long.MIN_VALUE);
  }

  /**
   * Tells every key that was stored in a day after a commit, perhaps repeatedly, and perhaps some
   * earlier or deleted ones, until the visitor has enough; false when it had.
   */
  public boolean forEach(CatalogueState at, Day day, long after, Visitor visitor) {
    DayEntry entry = at.days().get(day);
    if (entry == null) {
      return true;
    }
    // What compaction has made has the newest commit of the runs that it took the place of.
    List<RunRef> runs = entry.runs().stream().filter(run -> run.commit() > after).toList();
    TimeRange range = day.range();
    QueryPlan plan = planner.plan(runs, range);
    for (ChunkSlice slice : plan.slices()) {
      if (!forEach(slice.part().open(chunks), range, visitor)) {
        return false;
      }
    }
    return true;
  }

  private static boolean forEach(Chunk chunk, TimeRange range, Visitor visitor) {
    for (int index = 0; index < chunk.blocks(); index++) {
      Block block = chunk.block(index);
      if (!range.overlapsClosed(block.timeMinMicros(), block.timeMaxMicros())) {
        continue;
      }
      int[] station = block.station();
      long[] time = block.timeMicros();
      for (int row = 0; row < block.rows(); row++) {
        if (range.contains(time[row])
            && !visitor.key(chunk.stations().get(station[row]), time[row])) {
          return false;
        }
      }
    }
    return true;
  }
}
