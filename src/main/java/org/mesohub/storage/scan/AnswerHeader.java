package org.mesohub.storage.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;

/**
 * The metadata of a query result, known before its first row.
 *
 * @param commit commit that is read
 * @param columns columns of all batches, by position, after projection and unit conversion
 * @param context present in the result of a {@link VersionRead}
 */
public record AnswerHeader(
    long commit, List<Column> columns, VersionRead.@Nullable Context context) {
  /** Of folded rows. */
  public AnswerHeader(long commit, List<Column> columns) {
    this(commit, columns, null);
  }
}
