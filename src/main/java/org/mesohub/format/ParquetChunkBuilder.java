package org.mesohub.format;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.format.ParquetFile.Chunk;
import org.mesohub.format.ParquetFile.Statistics;
import org.mesohub.format.ParquetFile.Type;

/**
 * Collects the values of one column of a row group, and encodes them with a dictionary and
 * statistics. Rows are added in ascending order; those that are left out are null.
 */
public final class ParquetChunkBuilder {
  /** Most rows of a row group; indices then fit two bytes. */
  public static final int ROWS_MAX = 1 << 16;

  /** Longer bounds are left out of the statistics. */
  private static final int BOUND_BYTES_MAX = 64;

  /** Estimated heap of a dictionary entry beside its bytes. */
  private static final int ENTRY_BYTES = 128;

  private static final int INDEX_BYTES = 4;

  private final Type type;
  private final BitSet present = new BitSet();
  private final Map<Object, Integer> indexByValue = new HashMap<>();
  private final List<Object> dictionary = new ArrayList<>();
  private char[] indices = new char[8];
  private int count;

  public ParquetChunkBuilder(Type type) {
    this.type = type;
  }

  /**
   * Adds a value: a Long for TIME, a Float or a Double other than NaN, a BigInteger for DECIMAL, or
   * for TEXT a ByteBuffer that wraps a whole array of UTF-8.
   *
   * @return by about how many bytes the builder grew
   */
  public int add(int row, Object value) {
    int grown = INDEX_BYTES;
    Integer index = indexByValue.get(value);
    if (index == null) {
      index = dictionary.size();
      indexByValue.put(value, index);
      dictionary.add(value);
      grown += ENTRY_BYTES + (value instanceof ByteBuffer text ? text.capacity() : 0);
    }
    if (count == indices.length) {
      indices = Arrays.copyOf(indices, 2 * count);
    }
    indices[count++] = (char) index.intValue();
    present.set(row);
    return grown;
  }

  /** The chunk of a row group with this many rows. */
  public Chunk build(int rows) {
    byte[] levels = Arrays.copyOf(present.toByteArray(), (rows + 7) / 8);
    if (count == 0) {
      return new Chunk(levels, new ByteBuilder(0), null, new Statistics(rows, null, null));
    }
    var values = new ByteBuilder(dictionary.size() * Long.BYTES);
    for (Object value : dictionary) {
      if (value instanceof ByteBuffer text) {
        ParquetFile.littleEndian(values, text.capacity(), Integer.BYTES);
      }
      plain(value, values);
    }
    return new Chunk(
        levels,
        encodedIndices(),
        new ParquetFile.Dictionary(dictionary.size(), values),
        statistics(rows));
  }

  /** One bit-packed run of whole bytes, which zstd compresses better than fewer bits. */
  private ByteBuilder encodedIndices() {
    int width = dictionary.size() <= 1 << Byte.SIZE ? 1 : 2;
    int groups = (count + 7) / 8;
    var out = new ByteBuilder(8 * groups * width + 8);
    out.append((char) (width * Byte.SIZE));
    ParquetFile.bitPackedRun(out, groups);
    for (int i = 0; i < 8 * groups; i++) {
      ParquetFile.littleEndian(out, i < count ? indices[i] : 0, width);
    }
    return out;
  }

  private Statistics statistics(int rows) {
    byte[] min = bound(Collections.min(dictionary, order()), -0.0);
    byte[] max = bound(Collections.max(dictionary, order()), 0.0);
    return Math.max(min.length, max.length) > BOUND_BYTES_MAX
        ? new Statistics(rows - count, null, null)
        : new Statistics(rows - count, min, max);
  }

  /** The format requires a lower bound of zero to be negative, and an upper one positive. */
  private byte[] bound(Object value, double zero) {
    var out = new ByteBuilder(ParquetFile.DECIMAL_BYTES);
    if (value instanceof Double number && number == 0) {
      plain(zero, out);
    } else if (value instanceof Float number && number == 0) {
      plain((float) zero, out);
    } else {
      plain(value, out);
    }
    return out.toBytes();
  }

  private Comparator<Object> order() {
    return switch (type) {
      case TIME -> Comparator.comparing(Long.class::cast);
      case FLOAT -> Comparator.comparing(Float.class::cast);
      case DOUBLE -> Comparator.comparing(Double.class::cast);
      case DECIMAL -> Comparator.comparing(BigInteger.class::cast);
      case TEXT -> Comparator.comparing(ParquetChunkBuilder::utf8, Arrays::compareUnsigned);
    };
  }

  @SuppressWarnings("ByteBufferBackingArray") // it wraps a whole array
  private static byte[] utf8(Object text) {
    return ((ByteBuffer) text).array();
  }

  private void plain(Object value, ByteBuilder out) {
    switch (type) {
      case TIME -> ParquetFile.littleEndian(out, (Long) value, Long.BYTES);
      case FLOAT ->
          ParquetFile.littleEndian(out, Float.floatToRawIntBits((Float) value), Float.BYTES);
      case DOUBLE ->
          ParquetFile.littleEndian(out, Double.doubleToRawLongBits((Double) value), Double.BYTES);
      case TEXT -> out.append(utf8(value));
      case DECIMAL -> {
        byte[] digits = ((BigInteger) value).toByteArray();
        for (int i = digits.length; i < ParquetFile.DECIMAL_BYTES; i++) {
          out.append((char) (digits[0] < 0 ? 0xFF : 0));
        }
        out.append(digits);
      }
    }
  }
}
