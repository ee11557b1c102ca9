package org.mesohub.segment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.segment.diff.DiffState;
import org.mesohub.segment.diff.StoredJoin;
import org.mesohub.segment.vector.KeyGroups;
import org.mesohub.segment.vector.KeySort;
import org.mesohub.segment.vector.StationUnion;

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
  /**
   * Counts of one put.
   *
   * @param stored rows with a new key
   * @param corrected rows that change a stored one
   * @param extended those of the corrected rows that only add cells to it
   */
  public record Counts(long stored, long unchanged, long corrected, long extended) {
    public Counts {}

    public Counts(long stored, long unchanged, long corrected) {
      this(stored, unchanged, corrected, 0);
    }
  }

  /**
   * What is to be written.
   *
   * @param changed in key order, one row per key; null when nothing changes
   * @param created per row of {@code changed}: whether its key is new in the store; empty when
   *     nothing changes
   * @param counts by put
   */
  @SuppressWarnings("ArrayRecordComponent")
  public record Result(@Nullable VersionBatch changed, boolean[] created, List<Counts> counts) {
    /** Whether another diff of the same rows writes the same cells, even if its counts differ. */
    public boolean writesTheSame(Result other) {
      return changed == null || other.changed == null
          ? changed == null && other.changed == null
          : Batches.haveSameCells(changed, other.changed);
    }

    /**
     * Limits the extended rows to those of an earlier diff of the same rows. A row still corrects a
     * value that this diff was made to ignore.
     */
    public Result extendingAtMost(Result earlier) {
      List<Counts> limited = new ArrayList<>();
      for (int put = 0; put < counts.size(); put++) {
        Counts own = counts.get(put);
        long extended = Math.min(own.extended, earlier.counts.get(put).extended);
        limited.add(new Counts(own.stored, own.unchanged, own.corrected, extended));
      }
      return new Result(changed, created, limited);
    }
  }

  private PutDiff() {}

  /**
   * @param incoming sorted rows; a key may repeat, but all its rows must have the same origin
   * @param putOf per incoming row, which of the {@code puts} puts it belongs to
   * @param stored the store's rows, at least those whose keys occur in {@code incoming}, each key
   *     once, with all columns of {@code incoming} that exist; batches in any order, the rows of
   *     each in key order; read to its end, not closed
   */
  public static Result diff(VersionBatch incoming, int[] putOf, int puts, FoldedCursor stored) {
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
  public static Result diff(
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

  /** The result of rows with distinct keys none of which is stored. */
  private static Result allNew(VersionBatch incoming, int[] putOf, int puts) {
    int rows = incoming.rows().rows();
    var stored = new long[puts];
    for (int row = 0; row < rows; row++) {
      stored[putOf[row]]++;
    }
    var created = new boolean[rows];
    Arrays.fill(created, true);
    return new Result(
        incoming,
        created,
        Arrays.stream(stored).mapToObj(count -> new Counts(count, 0, 0)).toList());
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
