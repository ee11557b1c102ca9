package org.mesohub.format.binary.parquet;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.lz4.BlockLZ4CompressorInputStream;
import org.apache.commons.compress.compressors.snappy.SnappyCompressorInputStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.impl.ColumnReaderImpl;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DataPageV2;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DataPageHeaderV2;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.binary.container.InputSpool;

/**
 * Supplies the decompressed pages of one column chunk to the library's decoders. The library's own
 * file reader needs Hadoop.
 */
final class PageSource implements PageReader {
  private static final int HEADER_BYTES_MAX = 1 << 20;
  private static final int HEADER_WINDOW_BYTES = 256;

  /** Heap of a decoded text of a dictionary, bytes. */
  private static final int ENTRY_BYTES = 48;

  private final InputSpool input;
  private final ColumnMetaData chunk;
  private final ParquetField field;
  private final PageMemory memory;
  private long position;
  private long heldBytes;

  /** Carries an exception of the sink through the library, so that it is not taken for damage. */
  private static final class SinkFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;
    final RuntimeException failure;

    SinkFailure(RuntimeException failure) {
      super(failure);
      this.failure = failure;
    }
  }

  PageSource(InputSpool input, ColumnMetaData chunk, ParquetField field, PageMemory memory) {
    this.input = input;
    this.chunk = chunk;
    this.field = field;
    this.memory = memory;
    long dictionary = chunk.getDictionary_page_offset();
    long data = chunk.getData_page_offset();
    this.position = dictionary > 0 && dictionary < data ? dictionary : data;
  }

  /** A reader at the first value. */
  ColumnReader open() {
    try {
      return new ColumnReaderImpl(field.descriptor(), this, new PrimitiveConverter() {}, null);
    } catch (RuntimeException | StackOverflowError e) {
      throw translate(e);
    }
  }

  /** The {@link ParquetField#value} of the next row; null if it has none. */
  static @Nullable Object next(ColumnReader column, ParquetField field) {
    try {
      boolean present =
          column.getCurrentDefinitionLevel() == field.descriptor().getMaxDefinitionLevel();
      Object value = present ? field.value(column) : null;
      column.consume();
      return value;
    } catch (RuntimeException | StackOverflowError e) {
      throw translate(e);
    }
  }

  private static RuntimeException translate(Throwable e) {
    if (e instanceof SinkFailure carried) {
      return carried.failure;
    }
    return e instanceof FormatException || e instanceof UncheckedIOException
        ? (RuntimeException) e
        : ParquetReader.DECODING.damaged(e);
  }

  @Override
  public long getTotalValueCount() {
    return chunk.getNum_values();
  }

  @Override
  public @Nullable DictionaryPage readDictionaryPage() {
    try {
      long start = position;
      PageHeader header = header();
      if (header.getType() != PageType.DICTIONARY_PAGE) {
        position = start;
        return null;
      }
      int size = header.getUncompressed_page_size();
      int entries = header.getDictionary_page_header().getNum_values();
      if (entries < 0 || entries > size) {
        throw new IOException("a dictionary is too short for its entries");
      }
      boolean primitive =
          field.descriptor().getPrimitiveType().getPrimitiveTypeName().javaType.isPrimitive();
      account(0, size + (long) entries * (primitive ? Long.BYTES : ENTRY_BYTES), header);
      return new DictionaryPage(
          BytesInput.from(decompress(body(header), 0, size)), entries, Encoding.PLAIN);
    } catch (IOException e) {
      throw ParquetReader.DECODING.damaged(e);
    }
  }

  @Override
  public DataPage readPage() {
    try {
      while (true) {
        PageHeader header = header();
        if (header.getType() == PageType.DATA_PAGE
            && header.getData_page_header().getNum_values() > 0) {
          return version1(header);
        }
        if (header.getType() == PageType.DATA_PAGE_V2
            && header.getData_page_header_v2().getNum_values() > 0) {
          return version2(header);
        }
        position += header.getCompressed_page_size();
      }
    } catch (IOException e) {
      throw ParquetReader.DECODING.damaged(e);
    }
  }

  private DataPage version1(PageHeader header) throws IOException {
    DataPageHeader data = header.getData_page_header();
    Encoding encoding = Encoding.valueOf(data.getEncoding().name());
    Encoding levels = Encoding.valueOf(data.getDefinition_level_encoding().name());
    int values = data.getNum_values();
    holdPage(header, values, encoding);
    byte[] page = decompress(body(header), 0, header.getUncompressed_page_size());
    var check = new PageCheck(values);
    ByteBuffer bytes = ByteBuffer.wrap(page).order(ByteOrder.LITTLE_ENDIAN);
    if (field.descriptor().getMaxDefinitionLevel() == 0) {
      levels = Encoding.RLE;
    } else if (levels == Encoding.RLE) {
      check.prefixedRuns(bytes);
    } else if (levels.name().equals("BIT_PACKED")) {
      bytes.position((values + 7) / 8);
    } else {
      throw new IOException("definition levels are encoded as " + levels);
    }
    check.values(bytes, encoding);
    holdBuffers(check);
    return new DataPageV1(
        BytesInput.from(page), values, page.length, null, Encoding.RLE, levels, encoding);
  }

  private DataPage version2(PageHeader header) throws IOException {
    DataPageHeaderV2 data = header.getData_page_header_v2();
    Encoding encoding = Encoding.valueOf(data.getEncoding().name());
    int values = data.getNum_values();
    holdPage(header, values, encoding);
    byte[] body = body(header);
    int levelsFrom = data.getRepetition_levels_byte_length();
    int levelsLength = data.getDefinition_levels_byte_length();
    var check = new PageCheck(values);
    check.runs(ByteBuffer.wrap(body, levelsFrom, levelsLength), 1);
    int from = levelsFrom + levelsLength;
    byte[] page =
        data.isIs_compressed()
            ? decompress(body, from, header.getUncompressed_page_size() - from)
            : Arrays.copyOfRange(body, from, body.length);
    check.values(ByteBuffer.wrap(page).order(ByteOrder.LITTLE_ENDIAN), encoding);
    holdBuffers(check);
    return DataPageV2.uncompressed(
        data.getNum_rows(),
        data.getNum_nulls(),
        values,
        BytesInput.empty(),
        BytesInput.from(Arrays.copyOfRange(body, levelsFrom, from)),
        encoding,
        BytesInput.from(page),
        null);
  }

  private PageHeader header() throws IOException {
    if (position < 0 || position >= input.length()) {
      throw new IOException("a page is outside of the file");
    }
    long start = position;
    var counting =
        new InputStream() {
          private ByteBuffer window = ByteBuffer.allocate(0);

          @Override
          public int read() throws IOException {
            if (!window.hasRemaining()) {
              int length = (int) Math.min(HEADER_WINDOW_BYTES, input.length() - position);
              if (length == 0) {
                return -1;
              }
              window = ByteBuffer.wrap(input.read(position, length).array());
            }
            position++;
            return window.get() & 0xFF;
          }
        };
    PageHeader header = Thrift.read(new PageHeader(), counting, HEADER_BYTES_MAX);
    if (header.getCompressed_page_size() < 0 || header.getUncompressed_page_size() < 0) {
      throw new IOException("a page has a negative length");
    }
    // Column chunks may overlap, so that the length of the file does not bound their headers.
    toSink(() -> memory.count(position - start));
    return header;
  }

  private void holdPage(PageHeader header, int values, Encoding encoding) {
    long size = header.getUncompressed_page_size();
    long held = size + PageCheck.decodedBytes(encoding, values, size);
    account(heldBytes, held, header);
    heldBytes = held;
  }

  private void holdBuffers(PageCheck check) {
    heldBytes += check.bufferBytes();
    toSink(() -> {
      memory.exchange(0, check.bufferBytes(), 0);
      memory.count(check.copiedBytes());
    });
  }

  private void account(long released, long taken, PageHeader header) {
    long size = Math.max(header.getCompressed_page_size(), header.getUncompressed_page_size());
    toSink(() -> memory.exchange(released, taken, size));
  }

  private static void toSink(Runnable call) {
    try {
      call.run();
    } catch (RuntimeException e) {
      throw new SinkFailure(e);
    }
  }

  private byte[] body(PageHeader header) throws IOException {
    byte[] body = input.read(position, header.getCompressed_page_size()).array();
    position += body.length;
    if (header.isSetCrc()) {
      var crc = new CRC32();
      crc.update(body);
      if ((int) crc.getValue() != header.getCrc()) {
        throw new IOException("the checksum of a page does not match");
      }
    }
    return body;
  }

  private byte[] decompress(byte[] body, int from, int size) throws IOException {
    var page = new byte[size];
    if (size == 0) {
      return page;
    }
    var source = new ByteArrayInputStream(body, from, body.length - from);
    boolean complete =
        switch (chunk.getCodec()) {
          case UNCOMPRESSED -> fill(page, source);
          case SNAPPY -> fill(page, new SnappyCompressorInputStream(source, Math.max(size, 64)));
          case GZIP -> fill(page, new GZIPInputStream(source));
          case LZ4_RAW -> fill(page, new BlockLZ4CompressorInputStream(source));
          case ZSTD ->
              Zstd.decompressByteArray(page, 0, size, body, from, body.length - from) == size;
          default ->
              throw new FormatException(
                  "Parquet compressed with %s is not supported; write it with snappy, zstd or gzip"
                      .formatted(chunk.getCodec()));
        };
    if (!complete) {
      throw new IOException("a page does not have its declared length");
    }
    return page;
  }

  private static boolean fill(byte[] page, InputStream in) throws IOException {
    try (in) {
      return in.readNBytes(page, 0, page.length) == page.length && in.read() < 0;
    }
  }
}
