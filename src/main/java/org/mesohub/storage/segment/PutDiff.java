package org.mesohub.storage.segment;

import java.util.Arrays;
import java.util.function.Function;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.diff.ConflictScan;
import org.mesohub.storage.segment.diff.DiffState;
import org.mesohub.storage.segment.diff.StoredJoin;
import org.mesohub.storage.segment.vector.KeyGroups;
import org.mesohub.storage.segment.vector.KeySort;
import org.mesohub.storage.segment.vector.StationUnion;

/**
 * Compares incoming rows with the stored ones, and keeps the changes. A new row keeps all its
 * cells, and an unchanged row none. A correction keeps the cells that differ numerically (35.6
 * equals 35.60), and the row's cells that a changed value would supersede, such as its quality
 * flag. A key that repeats within the input is compared with its earlier rows.
 *
 * <p>Stored chunks are compared independently, because the files of a day interleave, and a merge
 * would cover the whole day.
 */
public final class PutDiff {

  private PutDiff() {}

  /**
   * @param incoming sorted rows; a key may repeat, but all its rows must have the same origin
   * @param putOf per incoming row, which of the {@code puts} puts it belongs to
   * @param stored the store's rows, at least those whose keys occur in {@code incoming}, each key
   *     once, with all columns of {@code incoming} that exist; batches in any order, the rows of
   *     each in key order; read to its end, not closed
   */
  public static PutChanges diff(VersionBatch incoming, int[] putOf, int puts, FoldedCursor stored) {
    return diff(
        incoming,
        putOf,
        puts,
        stored,
        keys -> {
          throw new IllegalStateException("the store gave a key twice");
        });
  }

  /**
   * As {@link #diff(VersionBatch, int[], int, FoldedCursor)}, for stored rows whose versions have
   * not been merged across chunks.
   *
   * @param parts returns a key once for each chunk that has versions of it; a key that comes only
   *     once is complete
   * @param merged returns the merged rows of the keys that came several times; this method closes
   *     the cursor
   */
  public static PutChanges diff(
      VersionBatch incoming,
      int[] putOf,
      int puts,
      FoldedCursor parts,
      Function<ObservationBatch, FoldedCursor> merged) {
    requireSorted(incoming.rows());
    KeyGroups groups = KeyGroups.of(incoming.rows());
    var join = new StoredJoin(incoming.rows(), groups);
    DiffState state = null;
    for (FoldedBatch batch = parts.next(); batch != null; batch = parts.next()) {
      int matches = join.join(batch.rows());
      if (matches > 0) {
        state = state == null ? new DiffState(incoming, groups) : state;
        state.compare(batch.rows(), join.matchedGroup(), join.matchedRow(), matches);
      }
    }
    int rows = incoming.rows().rows();
    if (state == null && rows > 0 && groups.count() == rows) {
      return allNew(incoming, putOf, puts);
    }
    state = state == null ? new DiffState(incoming, groups) : state;
    int[] several = state.takeSeveral();
    if (several.length > 0) {
      ObservationBatch keys = Batches.gather(incoming.rows(), several, several.length);
      try (FoldedCursor stored = merged.apply(keys)) {
        for (FoldedBatch batch = stored.next(); batch != null; batch = stored.next()) {
          int matches = join.join(batch.rows());
          state.compare(batch.rows(), join.matchedGroup(), join.matchedRow(), matches);
        }
      }
    }
    state.compareNew();
    return state.result(state.counts(putOf, puts));
  }

  /**
   * Adds the conflicts among some rows to those of their puts.
   *
   * @param sorted in key order, the rows of a key in input order
   * @param putOf per row, its index in {@code byPut}
   */
  public static void conflicts(ObservationBatch sorted, int[] putOf, Conflicts[] byPut) {
    new ConflictScan(sorted).collect(putOf, byPut);
  }

  /** The result of rows with distinct keys none of which is stored. */
  private static PutChanges allNew(VersionBatch incoming, int[] putOf, int puts) {
    int rows = incoming.rows().rows();
    var stored = new long[puts];
    for (int row = 0; row < rows; row++) {
      stored[putOf[row]]++;
    }
    var created = new boolean[rows];
    Arrays.fill(created, true);
    return new PutChanges(
        incoming,
        created,
        Arrays.stream(stored).mapToObj(count -> new PutCounts(count, 0, 0)).toList());
  }

  private static void requireSorted(ObservationBatch rows) {
    if (!StationUnion.isAscending(rows.stations())) {
      throw new IllegalArgumentException("the stations of incoming rows do not ascend: sort first");
    }
    int[] station = rows.station();
    long[] time = rows.timeMicros();
    for (int row = 1; row < rows.rows(); row++) {
      if (KeySort.compare(station[row - 1], time[row - 1], station[row], time[row]) > 0) {
        throw new IllegalArgumentException(
            "incoming row " + row + " comes before the row ahead of it: sort first");
      }
    }
  }
}
