package org.mesohub.storage.segment;

import java.util.List;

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
}
