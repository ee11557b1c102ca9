package org.mesohub.storage.segment.merge;

import org.mesohub.observation.Bisection;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.vector.KeySort;

/**
 * One batch of a {@code MergeInput}, with its read position and the limit up to which rows are safe
 * to emit.
 */
public final class MergeInputBatch {
  private final VersionBatch batch;
  private final MergeStations.Ranks ranks;
  private final int[] station;
  private final long[] timeMicros;
  private final int rows;

  /** First row not yet handed on. */
  private int from;

  /** Row after the last that may be handed on; {@code from <= safe <= rows}. */
  private int safe;

  MergeInputBatch(VersionBatch batch, MergeStations.Ranks ranks) {
    this.batch = batch;
    this.ranks = ranks;
    this.station = batch.rows().station();
    this.timeMicros = batch.rows().timeMicros();
    this.rows = batch.rows().rows();
  }

  public VersionBatch batch() {
    return batch;
  }

  public MergeStations.Ranks ranks() {
    return ranks;
  }

  public int from() {
    return from;
  }

  public int safe() {
    return safe;
  }

  public int rows() {
    return rows;
  }

  /** Compares the keys of two rows. */
  public int compare(int row, MergeInputBatch other, int otherRow) {
    return KeySort.compare(
        ranks.rank()[station[row]],
        timeMicros[row],
        other.ranks.rank()[other.station[otherRow]],
        other.timeMicros[otherRow]);
  }

  /** Compares the last rows. */
  public int compareLast(MergeInputBatch other) {
    return compare(rows - 1, other, other.rows - 1);
  }

  /** Makes all rows safe; returns how many more than before. */
  int allSafe() {
    int more = rows - safe;
    safe = rows;
    return more;
  }

  /**
   * Makes the rows safe whose keys are below that of the bound's last row; returns how many more
   * than before.
   */
  int safeBelow(MergeInputBatch bound) {
    int boundRow = bound.rows - 1;
    boolean allBelow = safe < rows && compare(rows - 1, bound, boundRow) < 0;
    int end =
        allBelow ? rows : Bisection.first(safe, rows, row -> compare(row, bound, boundRow) >= 0);
    int more = end - safe;
    safe = end;
    return more;
  }

  /** Hands the safe rows on. */
  void takeSafe() {
    from = safe;
  }
}
