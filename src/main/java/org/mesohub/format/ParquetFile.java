package org.mesohub.format;

import com.github.luben.zstd.Zstd;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes the structure of a Parquet file with flat, optional columns: {@link #head}, any number of
 * {@link #rowGroup}s, {@link #tail}. Each column chunk is one data page, compressed with zstd.
 */
public final class ParquetFile {
  /** Digits after the point of {@link Type#DECIMAL}. */
  public static final int DECIMAL_SCALE = 18;

  /** Length of a value of {@link Type#DECIMAL}. */
  public static final int DECIMAL_BYTES = 16;

  private static final int DECIMAL_PRECISION = 38;
  private static final int CONVERTED_UTF8 = 0;
  private static final int CONVERTED_DECIMAL = 5;
  private static final int CONVERTED_TIMESTAMP_MICROS = 10;
  private static final int OPTIONAL = 1;
  private static final int DATA_PAGE = 0;
  private static final int DICTIONARY_PAGE = 2;
  private static final int PLAIN = 0;
  private static final int RLE = 3;
  private static final int RLE_DICTIONARY = 8;
  private static final int ZSTD = 6;
  private static final int LEVEL = 1;
  private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);

  /** The column types, with the ids of their physical types. */
  public enum Type {
    /** Microseconds since 1970, UTC. */
    TIME(2),
    FLOAT(4),
    DOUBLE(5),
    TEXT(6),
    /** DECIMAL(38, 18), big-endian. */
    DECIMAL(7);

    private final int physical;

    Type(int physical) {
      this.physical = physical;
    }
  }

  /** A column. */
  public record Field(String name, Type type) {}

  /**
   * The values of a column in a row group.
   *
   * @param present a bit per row, the lowest first, set where there is a value
   * @param values in plain encoding; with a dictionary, the bit width and the runs of indices
   */
  @SuppressWarnings("ArrayRecordComponent")
  public record Chunk(
      byte[] present,
      ByteBuilder values,
      @Nullable Dictionary dictionary,
      @Nullable Statistics statistics) {}

  /** Distinct values in plain encoding. */
  record Dictionary(int size, ByteBuilder values) {}

  /** Bounds in plain encoding without a length; null when they are not stated. */
  @SuppressWarnings("ArrayRecordComponent")
  record Statistics(int nulls, byte @Nullable [] min, byte @Nullable [] max) {}

  private final List<Field> fields;

  /** The footer's descriptions of the row groups, already encoded. */
  private final ByteBuilder groups = new ByteBuilder(1_024);

  private int groupCount;
  private long written;
  private long rows;
  private boolean hasStatistics;

  public ParquetFile(List<Field> fields) {
    this.fields = fields;
  }

  public void head(ByteBuilder out) {
    out.append(MAGIC);
    written = MAGIC.length;
  }

  /** Bytes that are held for the footer. */
  public int footerBytes() {
    return groups.size();
  }

  /**
   * Appends a row group.
   *
   * @param chunks called once for each column, in order
   */
  public void rowGroup(int count, IntFunction<Chunk> chunks, ByteBuilder out) {
    var group = new Thrift(groups).structs(1, fields.size());
    long bytes = 0;
    for (int i = 0; i < fields.size(); i++) {
      bytes += chunk(fields.get(i), count, chunks.apply(i), group, out);
    }
    group.i64(2, bytes).i64(3, count).close();
    groupCount++;
    rows += count;
  }

  /** Appends a chunk and describes it; returns its uncompressed length. */
  private long chunk(Field field, int count, Chunk chunk, Thrift group, ByteBuilder out) {
    long start = written;
    Dictionary dictionary = chunk.dictionary();
    long bytes = dictionary == null ? 0 : dictionaryPage(dictionary, out);
    long dataStart = written;
    bytes += dataPage(count, chunk, out);
    group
        .open()
        .i64(2, start)
        .struct(3)
        .i32(1, field.type().physical)
        .numbers(
            2, dictionary == null ? new int[] {PLAIN, RLE} : new int[] {PLAIN, RLE, RLE_DICTIONARY})
        .texts(3, 1)
        .text(field.name())
        .i32(4, ZSTD)
        .i64(5, count)
        .i64(6, bytes)
        .i64(7, written - start)
        .i64(9, dataStart);
    if (dictionary != null) {
      group.i64(11, start);
    }
    Statistics statistics = chunk.statistics();
    if (statistics != null) {
      hasStatistics = true;
      group.struct(12).i64(3, statistics.nulls());
      if (statistics.min() != null && statistics.max() != null) {
        group.bytes(5, statistics.max()).bytes(6, statistics.min());
      }
      group.close();
    }
    group.close().close();
    return bytes;
  }

  private long dictionaryPage(Dictionary dictionary, ByteBuilder out) {
    int from = out.size();
    byte[] page = dictionary.values().toBytes();
    byte[] packed = Zstd.compress(page, LEVEL);
    pageHeader(DICTIONARY_PAGE, page, packed, out)
        .struct(7)
        .i32(1, dictionary.size())
        .i32(2, PLAIN)
        .close()
        .close();
    return pageBody(from, page, packed, out);
  }

  private long dataPage(int count, Chunk chunk, ByteBuilder out) {
    var levels = new ByteBuilder(chunk.present().length + 8);
    Thrift.varint(levels, (long) chunk.present().length << 1 | 1);
    levels.append(chunk.present());
    var body = new ByteBuilder(Integer.BYTES + levels.size() + chunk.values().size());
    littleEndian(body, levels.size(), Integer.BYTES);
    body.append(levels.array(), 0, levels.size());
    body.append(chunk.values().array(), 0, chunk.values().size());
    byte[] page = body.array();
    byte[] packed = Zstd.compress(page, LEVEL);
    int from = out.size();
    pageHeader(DATA_PAGE, page, packed, out)
        .struct(5)
        .i32(1, count)
        .i32(2, chunk.dictionary() == null ? PLAIN : RLE_DICTIONARY)
        .i32(3, RLE)
        .i32(4, RLE)
        .close()
        .close();
    return pageBody(from, page, packed, out);
  }

  private static Thrift pageHeader(int type, byte[] page, byte[] packed, ByteBuilder out) {
    return new Thrift(out).i32(1, type).i32(2, page.length).i32(3, packed.length);
  }

  private long pageBody(int headerStart, byte[] page, byte[] packed, ByteBuilder out) {
    long header = out.size() - headerStart;
    out.append(packed);
    written += header + packed.length;
    return header + page.length;
  }

  /** Appends the footer. */
  public void tail(Map<String, String> metadata, ByteBuilder out) {
    int from = out.size();
    var thrift = new Thrift(out);
    thrift.i32(1, 1).structs(2, fields.size() + 1);
    thrift.open().text(4, "observations").i32(5, fields.size()).close();
    fields.forEach(field -> describe(field, thrift));
    thrift.i64(3, rows).structs(4, groupCount);
    out.append(groups.array(), 0, groups.size());
    if (!metadata.isEmpty()) {
      thrift.structs(5, metadata.size());
      metadata.forEach((name, text) -> thrift.open().text(1, name).text(2, text).close());
    }
    thrift.text(6, "mesohub");
    if (hasStatistics) {
      // Readers trust bounds only if each column declares the order of its type.
      thrift.structs(7, fields.size());
      fields.forEach(field -> thrift.open().struct(1).close().close());
    }
    thrift.close();
    littleEndian(out, out.size() - from, Integer.BYTES);
    out.append(MAGIC);
  }

  private static void describe(Field field, Thrift thrift) {
    thrift.open().i32(1, field.type().physical);
    if (field.type() == Type.DECIMAL) {
      thrift.i32(2, DECIMAL_BYTES);
    }
    thrift.i32(3, OPTIONAL).text(4, field.name());
    switch (field.type()) {
      case TIME -> thrift.i32(6, CONVERTED_TIMESTAMP_MICROS);
      case TEXT -> thrift.i32(6, CONVERTED_UTF8);
      case DECIMAL ->
          thrift.i32(6, CONVERTED_DECIMAL).i32(7, DECIMAL_SCALE).i32(8, DECIMAL_PRECISION);
      case FLOAT, DOUBLE -> {}
    }
    thrift.close();
  }

  static void littleEndian(ByteBuilder out, long value, int bytes) {
    byte[] to = out.reserve(bytes);
    int at = out.size();
    for (int i = 0; i < bytes; i++) {
      to[at + i] = (byte) (value >>> (8 * i));
    }
    out.advance(at + bytes);
  }
}
