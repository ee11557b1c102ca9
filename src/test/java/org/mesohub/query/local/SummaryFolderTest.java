package org.mesohub.query.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SummaryFolderTest {
  private static final String NAME = "a".repeat(64);
  private static final byte[] CONTENT = "A001 A002 A003".getBytes(StandardCharsets.US_ASCII);

  /** Bytes of the gzip header, most of which mean nothing. */
  private static final int HEADER_BYTES = 10;

  @TempDir Path data;

  private SummaryFolder open() {
    return new SummaryFolder(data.resolve("stations"), () -> -1);
  }

  @Test
  void filesSurviveARestartAndOthersAreLeftAlone() throws IOException {
    open().write(NAME, CONTENT);
    Files.writeString(data.resolve("stations/notes.txt"), "mine");
    SummaryFolder restarted = open();

    assertThat(restarted.names()).containsExactly(NAME);
    assertThat(restarted.read(NAME)).isEqualTo(CONTENT);
    restarted.remove(NAME);
    assertThat(data.resolve("stations").toFile().list()).containsExactly("notes.txt");
  }

  @Test
  void aTornOrChangedFileIsRemoved() throws IOException {
    open().write(NAME, CONTENT);
    Path file = data.resolve("stations").resolve(NAME);
    byte[] whole = Files.readAllBytes(file);
    for (int i = 0; i < whole.length; i++) {
      byte[] changed = whole.clone();
      changed[Math.max(i, HEADER_BYTES)] ^= 1;
      for (byte[] damaged : Arrays.asList(Arrays.copyOf(whole, i), changed)) {
        Files.write(file, damaged);
        assertThat(open().read(NAME)).as("byte %d", i).isNull();
        assertThat(file).doesNotExist();
      }
    }
  }

  @Test
  void aFullDiskOrAnUnusableFolderStoresNothing() throws IOException {
    var full = new SummaryFolder(data.resolve("stations"), () -> 0);
    full.write(NAME, CONTENT);
    assertThat(data).isEmptyDirectory();

    Files.writeString(data.resolve("stations"), "a file");
    SummaryFolder blocked = open();
    blocked.write(NAME, CONTENT);
    assertThat(blocked.read(NAME)).isNull();
  }
}
