package org.mesohub.storage.segment;

import java.util.BitSet;
import org.mesohub.observation.ColumnVector;

/**
 * What the header says of a block without decoding it, and its parts, each decoded again at every
 * call.
 */
public interface Block {
  int rows();

  RowKey first();

  RowKey last();

  /** Index of the first row's station in the chunk's stations. */
  int firstStation();

  /** Index of the last row's station. */
  int lastStation();

  long timeMinMicros();

  long timeMaxMicros();

  /** Whether no two rows of the block have the same key. */
  boolean singleVersions();

  /**
   * Smallest present number of a column of the chunk's columns as a lower bound; NaN when no cell
   * is present or it is text.
   */
  double min(int column);

  /** Largest present number as an upper bound; NaN like {@link #min}. */
  double max(int column);

  /** Whether every cell of a column is absent. */
  boolean isAbsent(int column);

  /** Per row: index into the chunk's stations. */
  int[] station();

  /** The same of some rows. */
  int[] station(int[] rows);

  /**
   * The rows of some stations, ascending; costs by these, not by the rows of the block.
   *
   * @param stations indexes into the chunk's stations
   */
  int[] rowsOf(BitSet stations);

  /** Per row: microseconds since 1970. */
  long[] timeMicros();

  /** Per row: index into the chunk's origins. */
  int[] origin();

  /** The cells of a column. */
  ColumnVector column(int column);

  /** Per row a byte that is negative unless the cell has a value; usually decodes no values. */
  default byte[] presence(int column) {
    return column(column).states();
  }
}
