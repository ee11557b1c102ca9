package org.mesohub.storage.scan.decode;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.plan.BlockRows;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.segment.ChunkOrigins;
import org.mesohub.storage.segment.ChunkSummary;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Tombstone;

/**
 * Filters versions by MVCC visibility at a commit. The fast path for blocks with one version per
 * key; {@code Fold} handles the general case.
 *
 * @param asOfCommit versions and tombstones of later commits do not exist
 * @param tombstones deletions that may matter
 */
public record VisibilityFilter(long asOfCommit, List<Tombstone> tombstones) {
  public static VisibilityFilter of(long asOfCommit, List<Tombstone> all, KeyScope scope) {
    var relevant = new ArrayList<Tombstone>();
    for (Tombstone tombstone : all) {
      if (tombstone.commit() <= asOfCommit
          && !tombstone.range().intersect(scope.range()).isEmpty()) {
        relevant.add(tombstone);
      }
    }
    return new VisibilityFilter(asOfCommit, List.copyOf(relevant));
  }

  /** Drops rows that do not exist. */
  public void narrow(BlockRows rows, ChunkOrigins all, List<StationKey> stations) {
    List<Origin> origins = all.list();
    if (all.lastCommit() > asOfCommit) {
      int[] of = rows.origin();
      boolean[] keep = rows.keep();
      for (int row = 0; row < rows.rows(); row++) {
        keep[row] &= origins.get(of[row]).commit() <= asOfCommit;
      }
    }
    for (Tombstone tombstone : tombstones) {
      if (tombstone.commit() > all.firstCommit()
          && tombstone
              .range()
              .overlapsClosed(rows.block().timeMinMicros(), rows.block().timeMaxMicros())) {
        delete(tombstone, rows, origins, stations);
      }
    }
  }

  /** Whether all rows of a reference's chunk exist, as far as can be told without opening it. */
  boolean isPlain(ChunkSlice slice) {
    return slice.part().ref().commit() <= asOfCommit
        && tombstones.stream().noneMatch(t -> mayCover(t, slice.part().summary()));
  }

  /** Whether a revert may have hidden a version of a chunk, so that an earlier one shows. */
  boolean mayUncover(ChunkSlice slice) {
    return tombstones.stream().anyMatch(t -> t.retracts() && mayCover(t, slice.part().summary()));
  }

  private static boolean mayCover(Tombstone tombstone, ChunkSummary chunk) {
    return tombstone.range().overlapsClosed(chunk.timeMinMicros(), chunk.timeMaxMicros())
        && (tombstone.networks().isEmpty()
            || !Collections.disjoint(tombstone.networks(), chunk.networks()));
  }

  private static void delete(
      Tombstone tombstone, BlockRows rows, List<Origin> origins, List<StationKey> stations) {
    var covered = new BitSet(stations.size());
    for (int i = 0; i < stations.size(); i++) {
      covered.set(i, tombstone.covers(stations.get(i)));
    }
    if (covered.isEmpty()) {
      return;
    }
    int[] station = rows.station();
    long[] time = rows.timeMicros();
    int[] of = rows.origin();
    boolean[] keep = rows.keep();
    for (int row = 0; row < rows.rows(); row++) {
      if (keep[row]
          && covered.get(station[row])
          && tombstone.range().contains(time[row])
          && tombstone.hides(origins.get(of[row]))) {
        keep[row] = false;
      }
    }
  }
}
