package org.mesohub.storage.scan.tile;

/**
 * Encodes columns of integers, then of doubles. A double is its nearest number of four decimals and
 * the two halves of the difference between their bits, which is usually zero.
 */
public final class PackedColumns {
  private static final double SCALE = 1e4;
  private static final double SCALED_MAX = 1e12;

  private final SequenceReader in;

  public PackedColumns(byte[] packed) {
    this.in = new SequenceReader(packed, 0);
  }

  public static byte[] pack(long[][] integers, double[][] doubles) {
    var out = new SequenceWriter();
    out.number(integers.length);
    for (long[] column : integers) {
      out.number(column.length);
      out.sequence(column, column.length);
    }
    out.number(doubles.length);
    for (double[] column : doubles) {
      var parts = new long[3][column.length];
      for (int i = 0; i < column.length; i++) {
        parts[0][i] = Math.abs(column[i]) < SCALED_MAX ? Math.round(column[i] * SCALE) : 0;
        long rest = Double.doubleToLongBits(column[i]) - bits(parts[0][i]);
        parts[1][i] = (int) rest;
        parts[2][i] = (rest - (int) rest) >> Integer.SIZE;
      }
      out.number(column.length);
      for (long[] part : parts) {
        out.sequence(part, part.length);
      }
    }
    return out.toBytes();
  }

  private static long bits(long scaled) {
    return Double.doubleToRawLongBits((double) scaled / SCALE);
  }

  public long[][] integers(int countMax) {
    var columns = new long[Math.min(countMax, in.integer())][];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = in.sequence(in.integer());
    }
    return columns;
  }

  /** After all {@link #integers}. */
  public double[][] doubles() {
    var columns = new double[in.integer()][];
    for (int column = 0; column < columns.length; column++) {
      var values = new double[in.integer()];
      long[] scaled = in.sequence(values.length);
      long[] low = in.sequence(values.length);
      long[] high = in.sequence(values.length);
      for (int i = 0; i < values.length; i++) {
        values[i] = Double.longBitsToDouble(bits(scaled[i]) + low[i] + (high[i] << Integer.SIZE));
      }
      columns[column] = values;
    }
    return columns;
  }
}
