package org.mesohub.storage.scan.tile;

import java.util.Arrays;

/** Encodes columns of integers, each of which can be decoded without the others. */
public final class PackedColumns {
  private final SequenceReader start;
  private final int[] sizes;
  private final int[] offsets;

  public PackedColumns(byte[] packed) {
    var in = new SequenceReader(packed, 0);
    this.start = in.at(0);
    this.sizes = new int[in.integer()];
    this.offsets = new int[sizes.length];
    for (int i = 0; i < sizes.length; i++) {
      sizes[i] = in.integer();
      offsets[i] = sizes[i] == 0 ? 0 : in.section(in.integer()).position();
    }
  }

  /** The columns may have any lengths. Their numbers are below 2^61 in magnitude. */
  public static byte[] pack(long[][] columns) {
    var out = new SequenceWriter();
    var own = new SequenceWriter();
    out.number(columns.length);
    for (long[] column : columns) {
      out.number(column.length);
      if (column.length > 0) {
        own.clear();
        own.sequence(column, column.length);
        out.number(own.size());
        out.append(own);
      }
    }
    return out.toBytes();
  }

  public long[] column(int position) {
    return start.at(offsets[position]).sequence(sizes[position]);
  }

  public long[][] columns() {
    var all = new long[sizes.length][];
    Arrays.setAll(all, this::column);
    return all;
  }
}
