package org.mesohub.storage.segment;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellLimitException;
import org.mesohub.storage.segment.chunk.ChunkWriter;
import org.mesohub.storage.segment.chunk.RowBuffer;

/**
 * Cuts sorted row versions into chunks. Rows must come in key order over all calls. Not
 * thread-safe.
 */
public final class ChunkEncoder {
  /**
   * Rows taken between two looks at the buffer's size; chunks are cut at its multiples whatever the
   * batches are.
   */
  private static final int SLICE_ROWS = 1024;

  /** Cells (not absent) buffered before a chunk is cut: about 60 MB. */
  private static final long CELLS_MAX = 4_000_000;

  /**
   * Share of the size limit aimed at when a chunk must be split, so that pieces seldom need a
   * second try.
   */
  private static final double SPLIT_FILL = 0.9;

  /** Share of the size limit that two halves must reach together; the whole may be larger. */
  private static final double HALVES_FILL = 0.95;

  private final Consumer<EncodedChunk> sink;
  private final RowBuffer buffer;

  /** Last key sent. */
  private @Nullable RowKey last;

  private boolean expectsHalves;

  public ChunkEncoder(Consumer<EncodedChunk> sink) {
    this(sink, 0, DecimalCoding.COMPACT);
  }

  /**
   * @param rowsExpected rows that will come, to make room for at once; 0: unknown
   */
  public ChunkEncoder(Consumer<EncodedChunk> sink, int rowsExpected, DecimalCoding coding) {
    this.sink = sink;
    this.buffer = new RowBuffer(rowsExpected, coding);
  }

  /** Adds rows that follow those added before; full chunks go to the sink. */
  public void add(VersionBatch sorted) {
    RowBuffer.Source source = buffer.new Source(sorted);
    int rows = sorted.rows().rows();
    int from = 0;
    while (from < rows) {
      int slice = Math.min(rows - from, SLICE_ROWS - buffer.rows % SLICE_ROWS);
      source.take(from, from + slice);
      from += slice;
      boolean sliceFull = buffer.rows % SLICE_ROWS == 0;
      if (buffer.rows == ChunkLimits.ROWS_MAX
          || buffer.columns.size() > ChunkLimits.COLUMNS_MAX
          || sliceFull && buffer.cells >= CELLS_MAX) {
        finish();
        source.forget();
      }
    }
  }

  /** Sends the last, partly filled chunk to the sink. */
  public void finish() {
    if (buffer.rows > 0) {
      if (!(expectsHalves && buffer.rows == ChunkLimits.ROWS_MAX && sendHalves())) {
        send(0, buffer.rows);
      }
      buffer.clear();
    }
  }

  /**
   * Whether full chunks will probably exceed the size limit. Their halves are then encoded first,
   * and kept if together they are about that large, which saves encoding the whole.
   */
  public void expectHalves(boolean expected) {
    expectsHalves = expected;
  }

  private boolean sendHalves() {
    EncodedChunk first = ChunkWriter.encode(buffer, 0, buffer.rows / 2);
    EncodedChunk second = ChunkWriter.encode(buffer, buffer.rows / 2, buffer.rows);
    if (first == null
        || second == null
        || Math.max(first.bytes().length, second.bytes().length) > ChunkLimits.BYTES_MAX
        || first.bytes().length + second.bytes().length < HALVES_FILL * ChunkLimits.BYTES_MAX) {
      return false;
    }
    emit(first);
    emit(second);
    return true;
  }

  private void send(int from, int to) {
    EncodedChunk chunk = ChunkWriter.encode(buffer, from, to);
    if (chunk != null && chunk.bytes().length <= ChunkLimits.BYTES_MAX) {
      emit(chunk);
      return;
    }
    int rows = to - from;
    if (rows == 1) {
      throw new CellLimitException(
          "one row of "
              + buffer.stations.get(buffer.station[from])
              + " needs more than a chunk of "
              + ChunkLimits.BYTES_MAX
              + " bytes holds; give it fewer or shorter cells");
    }
    double size = chunk == null ? 0 : chunk.bytes().length;
    int wanted = (int) Math.ceil(size / (SPLIT_FILL * ChunkLimits.BYTES_MAX));
    int pieces = Math.min(rows, Math.max(2, wanted));
    int start = from;
    for (int piece = 1; piece <= pieces; piece++) {
      int end = from + (int) ((long) rows * piece / pieces);
      send(start, end);
      start = end;
    }
  }

  private void emit(EncodedChunk chunk) {
    RowKey first = chunk.summary().first();
    if (last != null && last.compareTo(first) > 0) {
      throw new IllegalArgumentException(
          "rows must come in key order (day, network, station, time): "
              + first
              + " follows "
              + last
              + "; sort them first");
    }
    last = chunk.summary().last();
    sink.accept(chunk);
  }
}
