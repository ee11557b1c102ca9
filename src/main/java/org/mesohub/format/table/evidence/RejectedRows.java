package org.mesohub.format.table.evidence;

import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;

/**
 * Compares the number of a table's rejected rows with that of its readable ones.
 *
 * <p>If most rows are rejected, that contradicts a detected interpretation, because the remaining
 * rows are probably misread too. Mappings, profiles and providers' formats guess nothing, so they
 * store every readable row.
 */
@Internal
public final class RejectedRows {
  /** Fewer may be the totals and remarks below a short table. */
  private static final int DECISIVE_MIN = 6;

  private long readable;
  private long rejected;
  private String first = "";

  public void addReadable() {
    readable++;
  }

  public void addRejected(long line, String reason) {
    if (rejected++ == 0) {
      first = "line %d: %s".formatted(line, reason);
    }
  }

  /** Null also if no row is readable, since such a table fails with the reason for each row. */
  public @Nullable Finding finding() {
    if (readable == 0 || rejected <= readable || rejected < DECISIVE_MIN) {
      return null;
    }
    return Finding.proposal(
        "%d of %d rows are rejected, so the others may be misread too (%s): correct the rows, or state the columns and the format of the time"
            .formatted(rejected, rejected + readable, first),
        true);
  }
}
