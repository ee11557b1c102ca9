package org.mesohub.storage.scan;

import java.util.List;
import java.util.function.IntFunction;
import org.mesohub.storage.scan.tile.PackedColumns;

/**
 * What is stored of one series in a period: some texts, and columns of integers. Columns are packed
 * as deltas, so a constant or steadily rising one takes a few bytes.
 */
@SuppressWarnings("ArrayRecordComponent")
public record DayBlock(List<String> texts, byte[] packed) {
  /** As {@link PackedColumns#pack}. */
  public static DayBlock of(List<String> texts, long[][] columns) {
    return new DayBlock(texts, PackedColumns.pack(columns));
  }

  public long[][] columns() {
    return new PackedColumns(packed).columns();
  }

  /** Unpacks a column only when it is asked for, by its position. */
  public IntFunction<long[]> reader() {
    return new PackedColumns(packed)::column;
  }
}
