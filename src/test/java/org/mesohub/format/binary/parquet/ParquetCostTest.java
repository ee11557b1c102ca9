package org.mesohub.format.binary.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.format.binary.parquet.ParquetFiles.dictionary;
import static org.mesohub.format.binary.parquet.ParquetFiles.file;
import static org.mesohub.format.binary.parquet.ParquetFiles.indexes;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;
import org.junit.jupiter.api.Test;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReadCost;
import org.mesohub.format.binary.container.Archives;
import org.mesohub.format.binary.container.Converted;

/** Small Parquet files that describe much work. */
class ParquetCostTest {
  private static void refused(byte[] file, String part) {
    assertThatThrownBy(() -> ReadCost.read(file))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining(part);
  }

  @Test
  void a_long_dictionary_entry_is_truncated() {
    byte[] file = file(3, dictionary("a".repeat(8 << 20)), indexes(3, 3 << 1, 1));
    assertThat(Converted.of(file, ParquetReader::new).csv())
        .isEqualTo("x\n" + ("a".repeat(4_096) + "...\n").repeat(3));
  }

  @Test
  void a_packed_run_is_bounded_by_its_values_and_by_memory() throws Exception {
    int groups = 1 << 23;
    byte[] run = indexes(1, 2L * groups + 1, groups);
    refused(file(1, dictionary("a"), run), "a run is longer than its page");

    var check = new PageCheck(800);
    byte[] hundredGroups = Archives.concat(new byte[] {(byte) 201, 1}, new byte[100]);
    check.runs(ByteBuffer.wrap(hundredGroups), 1);
    assertThat(check.bufferBytes()).isEqualTo(800 * Integer.BYTES + 100);
  }

  @Test
  void a_footer_cannot_take_more_heap_than_is_reserved_for_it() throws Exception {
    int chunks = 250_000;
    var least =
        new ColumnMetaData(
            Type.INT32, List.of(), List.of("x"), CompressionCodec.UNCOMPRESSED, 1, 1, 1, 4);
    assertThat(reread(new ColumnChunk(0).setMeta_data(least), chunks).getColumns()).hasSize(chunks);
    assertThatThrownBy(() -> reread(new ColumnChunk(0), chunks))
        .hasMessageContaining("its metadata is invalid");
  }

  private static RowGroup reread(ColumnChunk chunk, int copies) throws IOException {
    var group = new RowGroup(Collections.nCopies(copies, chunk), 0, 0);
    var metadata = new FileMetaData(1, List.of(), 0, List.of(group));
    byte[] footer = Archives.written(out -> Util.writeFileMetaData(metadata, out));
    return Thrift.read(new FileMetaData(), new ByteArrayInputStream(footer), footer.length)
        .getRow_groups()
        .get(0);
  }

  @Test
  void empty_pages_cost_little_more_than_their_headers() {
    byte[] empty =
        Archives.concat(Collections.nCopies(20_000, indexes(0, 0, 0)).toArray(byte[][]::new));
    refused(Archives.zstd(file(1, dictionary("a"), empty)), "the Parquet file is damaged");
  }
}
