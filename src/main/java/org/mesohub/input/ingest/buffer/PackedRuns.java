package org.mesohub.input.ingest.buffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.VersionCursor;

/**
 * Sorted runs in one temporary file, packed row by row. Reading a run needs only a small buffer, so
 * any number of them is merged in one pass.
 *
 * <p>A run is a sequence of items: a tag byte, with a code in its upper six bits and the log2 of a
 * width in the lower two, and a signed little-endian number of that many bytes. A row is {@link
 * #STATION}, {@link #SECONDS} or {@link #MICROS}, and the cells that are not absent. The code of a
 * cell is its state plus {@link #STATE_BIAS}; its number is the unscaled decimal, the bits of the
 * float or an index into {@code texts}.
 *
 * <p>Partitioning by time instead would sort every row twice, and still need a merge for a day that
 * exceeds the heap. Runs in the chunk format would be encoded again in each pass.
 *
 * @param runs in input order
 * @param stations the station dictionary: network and id of each as {@link #TEXT} items
 * @param texts the first distinct texts of the put
 */
record PackedRuns(Path file, List<Run> runs, Run stations, List<Column> columns, List<String> texts)
    implements Spill {
  static final int STATE_BIAS = -CellState.MISSING;

  /** A text outside the dictionary: the number of UTF-8 bytes that follow. */
  static final int TEXT = CellState.END + STATE_BIAS;

  /** Sets the column of the next cell; omitted if it follows the previous cell's column. */
  static final int COLUMN = TEXT + 1;

  /** Starts a row: an index into the station dictionary. */
  static final int STATION = COLUMN + 1;

  /** The time since the previous row of the run, or since the epoch. */
  static final int SECONDS = STATION + 1;

  static final int MICROS = SECONDS + 1;

  /** What a reader returns after the last item. No tag has it, so damage cannot end a run early. */
  static final int END = -1;

  static final long SECOND_MICROS = 1_000_000;
  static final int ITEM_BYTES_MAX = 1 + Long.BYTES;
  static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** A range of the file's bytes, with their CRC-32C. */
  record Run(long from, long to, int checksum) {}

  @Override
  public VersionCursor open(Origin origin) {
    try {
      return new PackedRunMerge(this, origin);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  UncheckedIOException unreadable(IOException cause) {
    return new UncheckedIOException(
        "cannot read the temporary file " + file + ": " + cause.getMessage(), cause);
  }

  @Override
  public void delete() {
    file.toFile().delete();
  }
}
