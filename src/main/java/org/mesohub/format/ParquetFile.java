package org.mesohub.format;

import static org.apache.parquet.format.Encoding.PLAIN;
import static org.apache.parquet.format.Encoding.RLE;
import static org.apache.parquet.format.Encoding.RLE_DICTIONARY;
import static org.apache.parquet.format.Type.BYTE_ARRAY;
import static org.apache.parquet.format.Type.DOUBLE;
import static org.apache.parquet.format.Type.FIXED_LEN_BYTE_ARRAY;
import static org.apache.parquet.format.Type.FLOAT;
import static org.apache.parquet.format.Type.INT64;

import com.github.luben.zstd.Zstd;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.ColumnOrder;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DictionaryPageHeader;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.MicroSeconds;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.format.TimestampType;
import org.apache.parquet.format.TypeDefinedOrder;
import org.jspecify.annotations.Nullable;
import shaded.parquet.org.apache.thrift.TBase;
import shaded.parquet.org.apache.thrift.TException;
import shaded.parquet.org.apache.thrift.TSerializer;
import shaded.parquet.org.apache.thrift.protocol.TCompactProtocol;
import shaded.parquet.org.apache.thrift.protocol.TProtocol;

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
  private static final int LEVEL = 1;
  private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);

  /** The column types. */
  public enum Type {
    /** Microseconds since 1970, UTC. */
    TIME,
    FLOAT,
    DOUBLE,
    TEXT,
    /** DECIMAL(38, 18), big-endian. */
    DECIMAL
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

  private final List<RowGroup> groups = new ArrayList<>();
  private int footerBytes;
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
    return footerBytes;
  }

  /**
   * Appends a row group.
   *
   * @param chunks called once for each column, in order
   */
  public void rowGroup(int count, IntFunction<Chunk> chunks, ByteBuilder out) {
    var columns = new ArrayList<ColumnChunk>();
    long bytes = 0;
    for (int i = 0; i < fields.size(); i++) {
      ColumnChunk column = chunk(fields.get(i), count, chunks.apply(i), out);
      columns.add(column);
      bytes += column.getMeta_data().getTotal_uncompressed_size();
    }
    byte[] group = encode(new RowGroup(columns, bytes, count));
    groups.add(new EncodedGroup(group));
    footerBytes += group.length;
    rows += count;
  }

  /** Appends a chunk and returns its description. */
  private ColumnChunk chunk(Field field, int count, Chunk chunk, ByteBuilder out) {
    long start = written;
    Dictionary dictionary = chunk.dictionary();
    long bytes = dictionary == null ? 0 : dictionaryPage(dictionary, out);
    long dataStart = written;
    bytes += dataPage(count, chunk, out);
    var column =
        new ColumnMetaData(
            describe(field).getType(),
            dictionary == null ? List.of(PLAIN, RLE) : List.of(PLAIN, RLE, RLE_DICTIONARY),
            List.of(field.name()),
            CompressionCodec.ZSTD,
            count,
            bytes,
            written - start,
            dataStart);
    if (dictionary != null) {
      column.setDictionary_page_offset(start);
    }
    Statistics statistics = chunk.statistics();
    if (statistics != null) {
      hasStatistics = true;
      column.setStatistics(
          new org.apache.parquet.format.Statistics()
              .setNull_count(statistics.nulls())
              .setMin_value(statistics.min())
              .setMax_value(statistics.max()));
    }
    return new ColumnChunk(start).setMeta_data(column);
  }

  private long dictionaryPage(Dictionary dictionary, ByteBuilder out) {
    var header = new PageHeader().setType(PageType.DICTIONARY_PAGE);
    header.setDictionary_page_header(new DictionaryPageHeader(dictionary.size(), PLAIN));
    return page(header, dictionary.values().toBytes(), out);
  }

  private long dataPage(int count, Chunk chunk, ByteBuilder out) {
    var levels = new ByteBuilder(chunk.present().length + 8);
    bitPackedRun(levels, chunk.present().length);
    levels.append(chunk.present());
    var body = new ByteBuilder(Integer.BYTES + levels.size() + chunk.values().size());
    littleEndian(body, levels.size(), Integer.BYTES);
    body.append(levels.array(), 0, levels.size());
    body.append(chunk.values().array(), 0, chunk.values().size());
    var header = new PageHeader().setType(PageType.DATA_PAGE);
    header.setData_page_header(
        new DataPageHeader(count, chunk.dictionary() == null ? PLAIN : RLE_DICTIONARY, RLE, RLE));
    return page(header, body.toBytes(), out);
  }

  /** Appends a page; returns its uncompressed length, including its header. */
  private long page(PageHeader header, byte[] page, ByteBuilder out) {
    byte[] packed = Zstd.compress(page, LEVEL);
    byte[] head =
        encode(
            header.setUncompressed_page_size(page.length).setCompressed_page_size(packed.length));
    out.append(head);
    out.append(packed);
    written += (long) head.length + packed.length;
    return (long) head.length + page.length;
  }

  /** Appends the footer. */
  public void tail(Map<String, String> metadata, ByteBuilder out) {
    var schema = new ArrayList<SchemaElement>();
    schema.add(new SchemaElement("observations").setNum_children(fields.size()));
    fields.forEach(field -> schema.add(describe(field)));
    var footer = new FileMetaData(1, schema, rows, groups).setCreated_by("mesohub");
    metadata.forEach(
        (name, text) -> footer.addToKey_value_metadata(new KeyValue(name).setValue(text)));
    if (hasStatistics) {
      // Readers trust bounds only if each column declares the order of its type.
      fields.forEach(
          field -> footer.addToColumn_orders(ColumnOrder.TYPE_ORDER(new TypeDefinedOrder())));
    }
    byte[] encoded = encode(footer);
    out.append(encoded);
    littleEndian(out, encoded.length, Integer.BYTES);
    out.append(MAGIC);
  }

  private static SchemaElement describe(Field field) {
    var element = new SchemaElement(field.name()).setRepetition_type(FieldRepetitionType.OPTIONAL);
    return switch (field.type()) {
      // DuckDB and polars take the converted type alone as a local time.
      case TIME ->
          element
              .setType(INT64)
              .setConverted_type(ConvertedType.TIMESTAMP_MICROS)
              .setLogicalType(
                  LogicalType.TIMESTAMP(
                      new TimestampType(
                          /* isAdjustedToUTC= */ true, TimeUnit.MICROS(new MicroSeconds()))));
      case FLOAT -> element.setType(FLOAT);
      case DOUBLE -> element.setType(DOUBLE);
      case TEXT -> element.setType(BYTE_ARRAY).setConverted_type(ConvertedType.UTF8);
      case DECIMAL ->
          element
              .setType(FIXED_LEN_BYTE_ARRAY)
              .setType_length(DECIMAL_BYTES)
              .setConverted_type(ConvertedType.DECIMAL)
              .setScale(DECIMAL_SCALE)
              .setPrecision(DECIMAL_PRECISION);
    };
  }

  private static byte[] encode(TBase<?, ?> structure) {
    try {
      return new TSerializer(new TCompactProtocol.Factory()).serialize(structure);
    } catch (TException e) {
      throw new IllegalStateException("cannot encode " + structure, e);
    }
  }

  /** A row group's description, held encoded so that {@link #footerBytes} measures its memory. */
  private static final class EncodedGroup extends RowGroup {
    private final byte[] bytes;

    EncodedGroup(byte[] bytes) {
      this.bytes = bytes;
    }

    @Override
    public void write(TProtocol to) throws TException {
      to.getTransport().write(bytes);
    }
  }

  /** Begins a bit-packed run of groups of eight values: its header is a varint. */
  static void bitPackedRun(ByteBuilder out, int groups) {
    long rest = (long) groups << 1 | 1;
    while (rest > 0x7F) {
      out.append((char) ((rest & 0x7F) | 0x80));
      rest >>>= 7;
    }
    out.append((char) rest);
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
