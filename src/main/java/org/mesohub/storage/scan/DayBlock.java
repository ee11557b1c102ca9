package org.mesohub.storage.scan;

import java.util.List;
import org.mesohub.storage.scan.tile.PackedColumns;

/**
 * What is stored of one series in a period: some texts, and columns of numbers. Columns are packed
 * as deltas, so a constant or steadily rising one takes a few bytes.
 */
@SuppressWarnings("ArrayRecordComponent")
public record DayBlock(List<String> texts, byte[] packed) {
  /** Columns of any lengths. Integers are below 2^61 in magnitude; doubles keep every bit. */
  public record Columns(long[][] integers, double[][] doubles) {}

  public static DayBlock of(List<String> texts, long[][] integers, double[]... doubles) {
    return new DayBlock(texts, PackedColumns.pack(integers, doubles));
  }

  public Columns unpack() {
    var in = new PackedColumns(packed);
    return new Columns(in.integers(Integer.MAX_VALUE), in.doubles());
  }

  /** Unpacks only the first columns of integers. */
  public long[][] first(int count) {
    return new PackedColumns(packed).integers(count);
  }
}
