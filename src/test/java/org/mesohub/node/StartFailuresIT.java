package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.NodeConfig;

/** What an operator is told when a node does not start. */
class StartFailuresIT {
  @TempDir Path folder;

  private void assertFails(Path data, int port, String why) {
    NodeConfig config = NodeFixture.config(data, "lab", port, NodeConfig.Federation.NONE);
    assertThatThrownBy(() -> NodeFixture.await(Node.start(config))).hasMessageContaining(why);
  }

  @Test
  void a_port_that_is_taken_is_named() throws Exception {
    try (var taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      int port = taken.getLocalPort();
      assertFails(folder.resolve("data"), port, "cannot listen on 127.0.0.1:" + port);
    }
  }

  @Test
  void a_folder_that_cannot_be_used_is_told_with_the_reason() throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "no folder");
    assertFails(file, 0, "Not a directory");
  }
}
