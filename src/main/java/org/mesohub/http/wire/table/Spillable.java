package org.mesohub.http.wire.table;

import java.util.List;

/**
 * A function whose state can be written out as sorted rows. Its result is ordered by {@link #keys},
 * and rows with different keys do not affect each other, so it can be finished one key range at a
 * time.
 */
interface Spillable extends RowFunction {
  /** What becomes of rows with equal keys in the states of successive parts of the input. */
  enum Combining {
    /** They are rows of the result. */
    NONE,
    /** A fresh function merges them. */
    MERGE,
    /** Floating-point sums depend on their order: a key has one state, then input rows. */
    REPLAY
  }

  List<Grouping.Key> keys();

  default boolean descending() {
    return false;
  }

  default Combining combining() {
    return Combining.MERGE;
  }

  /** Instead of {@link #finish}: rows in key order, with the input's columns and perhaps more. */
  default Rows state() {
    return finish();
  }

  /** Takes rows of a {@link #state} in place of the input that they were made of. */
  default void merge(Rows state) {
    add(state);
  }
}
