package org.mesohub.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BallastFileTest {
  @Test
  void a_disk_is_checked_more_often_as_it_fills(@TempDir Path folder) {
    var free = new AtomicLong(Long.MAX_VALUE);
    try (var spare = new BallastFile(folder.resolve("spare"), free::get)) {
      assertThat(spare.look()).isEqualTo(1_000);
      free.set(100 << 20);
      assertThat(spare.look()).isEqualTo(50);
    }
  }

  @Test
  void it_is_given_up_on_a_full_disk_and_made_anew_when_there_is_room(@TempDir Path folder) {
    Path file = folder.resolve("spare");
    var free = new AtomicLong(1L << 30);
    try (var spare = new BallastFile(file, free::get)) {
      spare.look();
      assertThat(file).hasSize(BallastFile.BYTES);
      free.set(BallastFile.LOW_BYTES);
      spare.look();
      assertThat(file).exists();
      free.set(BallastFile.LOW_BYTES - 1);
      spare.look();
      assertThat(file).doesNotExist();
      free.set(BallastFile.BYTES + BallastFile.LOW_BYTES);
      spare.look();
      assertThat(file).as("the disk is hardly less full").doesNotExist();
      free.set(1L << 30);
      spare.look();
      assertThat(file).hasSize(BallastFile.BYTES);
    }
  }

  @Test
  void one_of_an_earlier_run_is_given_up_as_well(@TempDir Path folder) throws Exception {
    Path file = Files.write(folder.resolve("spare"), new byte[BallastFile.BYTES]);
    try (var spare = new BallastFile(file, () -> 0)) {
      spare.look();
      assertThat(file).doesNotExist();
    }
  }

  @Test
  void one_that_was_cut_off_is_written_anew(@TempDir Path folder) throws Exception {
    Path file = Files.write(folder.resolve("spare"), new byte[7]);
    try (var spare = new BallastFile(file, () -> 1L << 30)) {
      spare.look();
      assertThat(file).hasSize(BallastFile.BYTES);
    }
  }
}
