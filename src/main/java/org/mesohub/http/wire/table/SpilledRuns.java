package org.mesohub.http.wire.table;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;

/**
 * Sorted runs of rows, one after the other in a spill file, in blocks that each follow their
 * length.
 */
final class SpilledRuns {
  private static final int WRITE_BYTES = 256 << 10;

  private final SpillSpace.File file;
  private final int blockCells;
  private final SpillCodec codec = new SpillCodec();
  private final List<Run> runs = new ArrayList<>();
  private long length;
  private long readCells;

  /** A run, which is read once. */
  final class Run {
    private final boolean isState;
    private final long end;
    private long offset;

    private Run(boolean isState, long offset, long end) {
      this.isState = isState;
      this.offset = offset;
      this.end = end;
    }

    /** Whether its rows are a {@link Spillable#state}, not input. */
    boolean isState() {
      return isState;
    }

    /** The next block, which is not empty; null after the last. */
    @Nullable Rows next() {
      if (offset == end) {
        return null;
      }
      int bytes = ByteBuffer.wrap(file.read(offset, Integer.BYTES)).getInt();
      byte[] block = file.read(offset + Integer.BYTES, bytes);
      offset += Integer.BYTES + bytes;
      return codec.read(ByteBuffer.wrap(block));
    }
  }

  SpilledRuns(SpillSpace.File file, int blockCells) {
    this.file = file;
    this.blockCells = blockCells;
  }

  void add(Rows sorted, boolean isState) {
    long start = length;
    int blockRows = Math.max(1, blockCells / sorted.cells().size());
    int largest = 0;
    var out = new ByteBuilder(blockCells);
    for (int from = 0; from < sorted.count(); from += blockRows) {
      int to = Math.min(sorted.count(), from + blockRows);
      int at = out.size();
      out.append(new byte[Integer.BYTES]);
      codec.write(sorted, from, to, out);
      ByteBuffer.wrap(out.array()).putInt(at, out.size() - at - Integer.BYTES);
      largest = Math.max(largest, out.size() - at);
      if (out.size() >= WRITE_BYTES || to == sorted.count()) {
        file.append(Arrays.copyOf(out.array(), out.size()));
        length += out.size();
        out.clear();
      }
    }
    runs.add(new Run(isState, start, length));
    readCells += blockCells + largest / RowFunction.CELL_BYTES;
  }

  /** In the order in which they were added. */
  List<Run> runs() {
    return runs;
  }

  /** The memory for reading a block of every run, as {@link RowFunction#cells}. */
  long cells() {
    return readCells + codec.cells();
  }

  void delete() {
    file.delete();
  }
}
