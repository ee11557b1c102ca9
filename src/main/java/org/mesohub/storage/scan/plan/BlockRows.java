package org.mesohub.storage.scan.plan;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.DecodedChunk;
import org.mesohub.storage.scan.result.ColumnarRows;
import org.mesohub.storage.scan.result.SelectionVector;
import org.mesohub.storage.scan.result.Vectors;
import org.mesohub.storage.segment.Block;
import org.mesohub.storage.segment.PackedColumn;
import org.mesohub.storage.segment.PackedLongs;

/**
 * The candidate rows of a block during filtering, with its lazily decoded parts. Not thread-safe.
 */
public final class BlockRows implements ColumnarRows {
  private final OpenSlice slice;
  private final int index;
  private final Block block;
  private final int rows;
  private final @Nullable ColumnVector[] columns;
  private int @Nullable [] station;
  private long @Nullable [] timeMicros;
  private int @Nullable [] origin;
  private boolean @Nullable [] keep;

  /** The rows in question, as long as nobody has asked for {@link #keep}; null for all. */
  private int @Nullable [] only;

  BlockRows(OpenSlice slice, int index) {
    this.slice = slice;
    this.index = index;
    this.block = slice.chunk().block(index);
    this.rows = block.rows();
    this.columns = new @Nullable ColumnVector[slice.chunk().columns().size()];
  }

  public Block block() {
    return block;
  }

  public int rows() {
    return rows;
  }

  @Override
  public int[] station() {
    return station == null ? station = block.station() : station;
  }

  /** Of some rows; null for all. */
  public int[] station(int @Nullable [] picks) {
    return picks == null ? station() : block.station(picks);
  }

  @Override
  public StationKey stationAt(int row) {
    return slice.chunk().stations().get(station()[row]);
  }

  @Override
  public long[] timeMicros() {
    if (timeMicros == null) {
      timeMicros = decodeTimes();
    }
    return timeMicros;
  }

  /** Of some rows; null for all. */
  public long[] timeMicros(int @Nullable [] picks) {
    if (picks == null) {
      return timeMicros();
    }
    PackedLongs packed = timeMicros == null ? packedTimes() : null;
    return packed == null ? SelectionVector.gather(timeMicros(), picks) : packed.gather(picks);
  }

  private @Nullable PackedLongs packedTimes() {
    DecodedChunk decoded = slice.decoded();
    return decoded == null ? null : decoded.times(index);
  }

  private long[] decodeTimes() {
    DecodedChunk decoded = slice.decoded();
    PackedLongs packed = packedTimes();
    if (packed != null) {
      return packed.unpack();
    }
    long[] times = block.timeMicros();
    if (decoded != null && slice.keeps()) {
      decoded.keep(index, times, rows);
    }
    return times;
  }

  public int[] origin() {
    return origin == null ? origin = decodeOrigins() : origin;
  }

  /** Of some rows; null for all. */
  public int[] origin(int @Nullable [] picks) {
    if (picks == null) {
      return origin();
    }
    if (slice.origins().list().size() == 1) {
      return new int[picks.length];
    }
    PackedLongs packed = origin == null ? packedOrigins() : null;
    return packed == null
        ? SelectionVector.gather(origin(), picks)
        : SelectionVector.toInts(packed.gather(picks));
  }

  private @Nullable PackedLongs packedOrigins() {
    DecodedChunk decoded = slice.decoded();
    return decoded == null ? null : decoded.origins(index);
  }

  private int[] decodeOrigins() {
    PackedLongs packed = packedOrigins();
    if (packed != null) {
      return SelectionVector.toInts(packed.unpack());
    }
    int[] origins = block.origin();
    DecodedChunk decoded = slice.decoded();
    if (decoded != null && slice.keeps() && slice.origins().list().size() > 1) {
      decoded.keepOrigins(index, origins);
    }
    return origins;
  }

  /** The cells of a column; null when the chunk has no such column or the block no such cell. */
  @Override
  public @Nullable ColumnVector column(Column column) {
    int number = slice.indexOf(column);
    if (number < 0) {
      return null;
    }
    ColumnVector cells = columns[number];
    if (cells == null && !block.isAbsent(number)) {
      PackedColumn packed = packed(number);
      cells = packed == null ? decode(number) : packed.unpack();
      columns[number] = cells;
    }
    return cells;
  }

  /** The cells of a column at some rows; null like {@link #column(Column)}. */
  public @Nullable ColumnVector column(Column column, int @Nullable [] picks) {
    if (picks == null) {
      return column(column);
    }
    int number = slice.indexOf(column);
    if (number < 0 || block.isAbsent(number)) {
      return null;
    }
    PackedColumn packed = columns[number] == null ? packed(number) : null;
    if (packed != null) {
      return packed.gather(picks);
    }
    ColumnVector cells = column(column);
    return cells == null ? null : Vectors.gather(cells, picks);
  }

  private @Nullable PackedColumn packed(int column) {
    DecodedChunk decoded = slice.decoded();
    return decoded == null ? null : decoded.cells(index, column);
  }

  private ColumnVector decode(int column) {
    ColumnVector cells = block.column(column);
    DecodedChunk decoded = slice.decoded();
    if (decoded != null && slice.keeps()) {
      decoded.keep(index, column, cells);
    }
    return cells;
  }

  /** Per row whether it is still in question, for narrowing in place. */
  public boolean[] keep() {
    if (keep == null) {
      keep = new boolean[rows];
      if (only == null) {
        Arrays.fill(keep, true);
      } else {
        for (int row : only) {
          keep[row] = true;
        }
      }
    }
    return keep;
  }

  /** Leaves some rows in question, ascending; before any other narrowing. */
  void keepOnly(int[] picks) {
    only = picks.length == rows ? null : picks;
  }

  /** Positions of the rows kept; null when all are. */
  public int @Nullable [] picks() {
    return keep == null ? only : SelectionVector.of(keep, rows);
  }
}
