package org.mesohub.input.feed.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointFolderTest {
  private static final Prefix STORED = new Prefix(9, 4, Long.MIN_VALUE + 1, Long.MAX_VALUE, -1);
  private static final Checkpoint SAMPLE =
      new Checkpoint(
          "a",
          "/in/é<1>.dat",
          "/in/b.dat",
          "b",
          new FileStat(9, 1_700_000_000_000_001L, "(dev=1,ino=2)"),
          new Position(STORED, 2, 1, "t,x\r\n", true, true),
          List.of(new Checkpoint.Step(7, STORED, 2, 1)),
          "UTF-8");

  /** The sample as earlier releases wrote it. */
  private static final String RELEASED =
      """
      {"id":"a","path":"/in/é\\u003c1\\u003e.dat","origin":"/in/b.dat","source":"b",\
      "stamp":{"size":9,"modifiedMicros":1700000000000001,"key":"(dev\\u003d1,ino\\u003d2)"},\
      "position":{"stored":{"length":9,"tailStart":4,"headSum":-9223372036854775807,\
      "tailSum":9223372036854775807,"sum":-1},"lines":2,"tableStart":1,\
      "sample":"t,x\\r\\n","inherited":true,"longContext":true},\
      "steps":[{"receipt":7,"stored":{"length":9,"tailStart":4,"headSum":-9223372036854775807,\
      "tailSum":9223372036854775807,"sum":-1},"lines":2,"tableStart":1}],"encoding":"UTF-8"}
      85f7617571cd04d3
      """;

  @TempDir Path folder;

  @Test
  void a_checkpoint_of_an_earlier_release_opens_whole() throws IOException {
    Files.writeString(folder.resolve("a.checkpoint"), RELEASED);
    try (var checkpoints = CheckpointFolder.open(folder)) {
      assertThat(checkpoints.load(Assertions::fail)).containsExactly(SAMPLE);
    }
  }

  @Test
  void a_saved_checkpoint_opens_whole() throws IOException {
    try (var checkpoints = CheckpointFolder.open(folder)) {
      checkpoints.save(SAMPLE);
      assertThat(checkpoints.load(Assertions::fail)).containsExactly(SAMPLE);
    }
  }
}
