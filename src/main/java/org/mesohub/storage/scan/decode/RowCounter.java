package org.mesohub.storage.scan.decode;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.MergeGroup;
import org.mesohub.storage.scan.plan.QueryPlan;
import org.mesohub.storage.scan.result.Hits;

/** Counts matching rows without reading chunks that match entirely. */
public final class RowCounter {
  private RowCounter() {}

  public static long count(
      QueryPlan plan, ScanContext scan, @Nullable Executor workers, int lookAhead) {
    long count = 0;
    var works = new ArrayList<ScanTask>();
    for (MergeGroup unit : plan.units()) {
      if (unit.isSolo() && isWhole(unit.slices().get(0), scan)) {
        count += unit.slices().get(0).part().summary().rows();
      } else {
        ScanTask.addUnit(unit, scan, works);
      }
    }
    try (var pipeline =
        new ScanPipeline<Integer>(works, scan.source(), RowCounter::counts, workers, lookAhead)) {
      Integer some;
      while ((some = pipeline.next()) != null) {
        count += some;
      }
    }
    return count;
  }

  private static boolean isWhole(ChunkSlice slice, ScanContext scan) {
    return scan.predicate().isTrue()
        && slice.part().summary().singleVersions()
        && slice.isWhole()
        && scan.existence().isPlain(slice)
        && scan.scope().keys() == null
        && scan.scope().hasAllStations(slice.part().summary().networks());
  }

  private static List<Integer> counts(List<Hits> hits) {
    return List.of(hits.stream().mapToInt(Hits::count).sum());
  }
}
