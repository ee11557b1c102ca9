package org.mesohub.storage.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.h2.store.fs.FilePath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OverlayFilePathTest {
  @TempDir Path folder;

  @Test
  void itReadsLikeAnArrayThatIsChangedAndLeavesTheFileAlone() throws Exception {
    for (int seed = 0; seed < 50; seed++) {
      var random = new Random(seed);
      byte[] original = new byte[random.nextInt(30_000)];
      random.nextBytes(original);
      Path file = Files.write(folder.resolve("file"), original);
      byte[] oracle = original.clone();
      try (FileChannel overlay = FilePath.get(OverlayFilePath.of(file.toString())).open("rw")) {
        for (int step = 0; step < 20; step++) {
          int at = random.nextInt(40_000);
          if (random.nextInt(4) == 0) {
            overlay.truncate(at);
            oracle = Arrays.copyOf(oracle, Math.min(at, oracle.length));
          } else {
            byte[] bytes = new byte[1 + random.nextInt(9_000)];
            random.nextBytes(bytes);
            for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
              overlay.write(rest, at + rest.position());
            }
            oracle = Arrays.copyOf(oracle, Math.max(oracle.length, at + bytes.length));
            System.arraycopy(bytes, 0, oracle, at, bytes.length);
          }
          ByteBuffer all = ByteBuffer.allocate((int) overlay.size());
          while (all.hasRemaining()) {
            overlay.read(all, all.position());
          }
          assertThat(all.array()).as("seed " + seed).isEqualTo(oracle);
        }
      }
      assertThat(file).hasBinaryContent(original);
    }
  }
}
