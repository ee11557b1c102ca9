package org.mesohub.format.table;

/** Reads one or more cells of each row into columns. */
public interface FieldReader {
  /** Reads a row that has all the fields of its table. */
  void read(TableRow row, CellWriter out);

  /** Reports what only the end of the table shows. */
  default void finish() {}
}
