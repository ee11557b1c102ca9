package org.mesohub.cli.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.format.BadInputTest;
import org.mesohub.format.binary.container.Archives;

class RowEstimateTest {
  private static final int ROWS = 20_000;

  @TempDir Path folder;

  @Test
  void rows_of_a_long_file_are_told_from_its_beginning_plain_or_gzip() throws Exception {
    var text = new StringBuilder();
    var random = new Random(4);
    for (int i = 0; i < ROWS; i++) {
      text.append("%08d %012d\n".formatted(i, Math.abs(random.nextLong()) % 1_000_000_000_000L));
    }
    byte[] plain = text.toString().getBytes(StandardCharsets.US_ASCII);
    var packed = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(packed)) {
      gzip.write(plain);
    }
    for (byte[] bytes : new byte[][] {plain, packed.toByteArray()}) {
      Path file = Files.write(folder.resolve("rows"), bytes);
      assertThat(RowEstimate.rowsPerByte(file) * bytes.length).isCloseTo(ROWS, within(ROWS * 0.05));
    }
  }

  @Test
  void nothing_is_told_of_what_cannot_be_read() throws Exception {
    assertThat(RowEstimate.rowsPerByte(folder.resolve("none"))).isZero();
    assertThat(RowEstimate.rowsPerByte(Files.write(folder.resolve("empty"), new byte[0]))).isZero();
  }

  @Test
  void archives_have_no_estimate() throws Exception {
    var files = Archives.files("a.csv", "1,2\n".repeat(1_000));
    byte[] tar = Archives.tar(files);
    for (byte[] bytes :
        new byte[][] {Archives.zip(files), tar, BadInputTest.gzip(tar), Archives.xz(tar)}) {
      assertThat(RowEstimate.rowsPerByte(Files.write(folder.resolve("archive"), bytes))).isZero();
    }
  }
}
