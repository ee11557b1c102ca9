package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;

/** Java's client offers {@code Upgrade: h2c} on every new plaintext connection. */
class CleartextUpgradeIT {
  /** The size of the client's read buffer. */
  private static final int BUFFER_BYTES = 16 << 10;

  @Test
  void aLargeImmediateResponseReachesNewClients(@TempDir Path folder) {
    try (var node = new NodeFixture(folder)) {
      assertThat(IntStream.range(0, 200).parallel().mapToObj(i -> node.page("/metrics").length()))
          .allMatch(length -> length > BUFFER_BYTES);
    }
  }
}
