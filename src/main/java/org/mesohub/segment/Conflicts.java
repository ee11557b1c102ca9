package org.mesohub.segment;

import java.util.List;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.segment.diff.ConflictScan;

/**
 * The rows of one put that replace or erase a value that an earlier row of the same put gave.
 *
 * @param example the key, column and both values of the first; empty without any
 * @param lost the values that those rows replace, as lines of text with their key. The list ends
 *     once it is longer than {@link #LINES_MAX}.
 */
public record Conflicts(long rows, String example, List<String> lost) {
  public static final Conflicts NONE = new Conflicts(0, "", List.of());

  /** Most lines of lost values that a put can keep. */
  public static final int LINES_MAX = 1_000;

  /** Whether every lost value can be kept. */
  public boolean isComplete() {
    return lost.size() <= LINES_MAX;
  }

  /**
   * Adds the conflicts among some rows to those of their puts.
   *
   * @param sorted in key order, the rows of a key in input order
   * @param putOf per row, its index in {@code byPut}
   */
  public static void collect(ObservationBatch sorted, int[] putOf, Conflicts[] byPut) {
    new ConflictScan(sorted).collect(putOf, byPut);
  }
}
