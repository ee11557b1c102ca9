package org.mesohub.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderSizeTest {
  @TempDir Path folder;

  @Test
  void files_that_come_and_go_meanwhile_hide_no_others() throws Exception {
    Files.write(Files.createDirectories(folder.resolve("a/b")).resolve("stays"), new byte[1_000]);
    Files.write(folder.resolve("stays"), new byte[500]);
    var ended = new CompletableFuture<Void>();
    var changing =
        CompletableFuture.runAsync(() -> {
          while (!ended.isDone()) {
            comeAndGo();
          }
        });
    for (int i = 0; i < 2_000; i++) {
      assertThat(FolderSize.bytes(folder)).isEqualTo(1_500);
    }
    ended.complete(null);
    changing.join();
  }

  private void comeAndGo() {
    try {
      Path inner = Files.createDirectories(folder.resolve("a/goes"));
      for (int i = 0; i < 20; i++) {
        Files.createFile(inner.resolve("empty-" + i));
      }
      for (int i = 0; i < 20; i++) {
        Files.delete(inner.resolve("empty-" + i));
      }
      Files.delete(inner);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void a_folder_on_another_disk_counts() throws Exception {
    Path disk = Files.createDirectories(folder.resolve("disk"));
    Files.write(disk.resolve("some"), new byte[700]);
    assertThat(FolderSize.bytes(Files.createSymbolicLink(folder.resolve("data"), disk)))
        .isEqualTo(700);
  }

  @Test
  void a_folder_that_is_not_there_takes_nothing() {
    assertThat(FolderSize.bytes(folder.resolve("absent"))).isZero();
  }
}
