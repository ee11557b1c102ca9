package org.mesohub.http.wire.table;

import java.util.Map;
import org.mesohub.format.ByteBuilder;

/**
 * Turns rows into the bytes of a format: {@link #head} once, {@link #rows} for every piece, {@link
 * #tail} once. Used by one thread at a time.
 */
public interface TableWriter {
  String mediaType();

  /** Appends what comes before the first row. */
  void head(ByteBuilder out);

  /** Those of some rows that the format has a place for; the others do not count. */
  default Rows fitting(Rows rows) {
    return rows;
  }

  /** Whether {@link #fitting} may leave rows out. */
  default boolean dropsRows() {
    return false;
  }

  /** Whether a column without values takes next to no space, however many rows it has. */
  default boolean isSparse() {
    return false;
  }

  /** Whether every row has the names of the columns. */
  default boolean repeatsNames() {
    return false;
  }

  /** Appends {@linkplain #fitting fitting} rows. */
  void rows(Rows rows, ByteBuilder out);

  /**
   * Appends what comes after the last row.
   *
   * @param notes what is to be said of the whole answer where the format has room: name → text
   */
  void tail(ByteBuilder out, Map<String, String> notes);

  /** How much it holds until then, as {@link RowFunction#cells}. */
  default long cells() {
    return 0;
  }
}
