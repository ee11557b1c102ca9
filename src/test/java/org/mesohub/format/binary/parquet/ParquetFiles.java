package org.mesohub.format.binary.parquet;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DictionaryPageHeader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;
import org.mesohub.format.binary.container.Archives;

/** Builds files of one column, page by page. */
final class ParquetFiles {
  private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);

  private ParquetFiles() {}

  static byte[] dictionary(String entry) {
    byte[] text = entry.getBytes(StandardCharsets.UTF_8);
    return page(
        new PageHeader()
            .setType(PageType.DICTIONARY_PAGE)
            .setDictionary_page_header(new DictionaryPageHeader(1, Encoding.PLAIN)),
        Archives.concat(int32(text.length), text));
  }

  /** A page of dictionary indexes of one bit: a run header, and that many zero bytes. */
  static byte[] indexes(int values, long runHeader, int zeros) {
    var body = new ByteArrayOutputStream();
    body.write(1);
    long rest = runHeader;
    for (; rest > 0x7F; rest >>>= 7) {
      body.write((int) rest | 0x80);
    }
    body.write((int) rest);
    body.writeBytes(new byte[zeros]);
    return page(
        new PageHeader()
            .setType(PageType.DATA_PAGE)
            .setData_page_header(
                new DataPageHeader(values, Encoding.RLE_DICTIONARY, Encoding.RLE, Encoding.RLE)),
        body.toByteArray());
  }

  /** One timestamp as Spark writes it. */
  static byte[] int96(int julianDay, long nanos) {
    byte[] page =
        page(
            new PageHeader()
                .setType(PageType.DATA_PAGE)
                .setData_page_header(
                    new DataPageHeader(1, Encoding.PLAIN, Encoding.RLE, Encoding.RLE)),
            ByteBuffer.allocate(12)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(nanos)
                .putInt(julianDay)
                .array());
    return file(new SchemaElement("x").setType(Type.INT96), 1, page);
  }

  static byte[] file(long rows, byte[]... pages) {
    return file(
        new SchemaElement("x").setType(Type.BYTE_ARRAY).setConverted_type(ConvertedType.UTF8),
        rows,
        pages);
  }

  private static byte[] file(SchemaElement column, long rows, byte[]... pages) {
    byte[] data = Archives.concat(pages);
    var chunk =
        new ColumnMetaData(
            column.getType(),
            List.of(),
            List.of("x"),
            CompressionCodec.ZSTD,
            rows,
            0,
            0,
            MAGIC.length);
    column.setRepetition_type(FieldRepetitionType.REQUIRED);
    var metadata =
        new FileMetaData(
            1,
            List.of(new SchemaElement("table").setNum_children(1), column),
            rows,
            List.of(new RowGroup(List.of(new ColumnChunk(0).setMeta_data(chunk)), 0, rows)));
    byte[] footer = Archives.written(out -> Util.writeFileMetaData(metadata, out));
    return Archives.concat(MAGIC, data, footer, int32(footer.length), MAGIC);
  }

  private static byte[] page(PageHeader header, byte[] body) {
    byte[] packed = Zstd.compress(body);
    header.setUncompressed_page_size(body.length).setCompressed_page_size(packed.length);
    return Archives.concat(Archives.written(out -> Util.writePageHeader(header, out)), packed);
  }

  private static byte[] int32(int value) {
    return ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(value).array();
  }
}
