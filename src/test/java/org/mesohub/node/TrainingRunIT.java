package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrainingRunIT {
  /** The run fails if its cluster does not store rows, before or after the leader has stopped. */
  @Test
  @Tag("slow")
  void changesTheLeaderAndLeavesNoFiles(@TempDir Path folder) throws IOException {
    TrainingRun.play(folder);
    assertThat(folder).isEmptyDirectory();
  }
}
