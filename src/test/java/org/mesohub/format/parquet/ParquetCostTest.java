package org.mesohub.format.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.format.parquet.ParquetFiles.dictionary;
import static org.mesohub.format.parquet.ParquetFiles.file;
import static org.mesohub.format.parquet.ParquetFiles.indexes;

import java.nio.ByteBuffer;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReadCost;
import org.mesohub.format.container.Archives;
import org.mesohub.format.container.Converted;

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
  void empty_pages_cost_little_more_than_their_headers() {
    byte[] empty =
        Archives.concat(Collections.nCopies(20_000, indexes(0, 0, 0)).toArray(byte[][]::new));
    refused(Archives.zstd(file(1, dictionary("a"), empty)), "the Parquet file is damaged");
  }
}
