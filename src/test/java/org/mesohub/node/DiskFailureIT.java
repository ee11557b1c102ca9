package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.await;
import static org.mesohub.node.NodeFixture.eventually;

import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.node.recovery.DiskFailure;
import org.mesohub.node.recovery.offline.Recovery;
import org.mesohub.support.disk.Platform;

/** After a failed sync, a data folder stays closed until the machine is rebooted. */
@EnabledOnOs(OS.LINUX)
class DiskFailureIT {
  @TempDir Path folder;

  private Path mark() {
    return folder.resolve("disk-failed-" + Platform.bootId().orElseThrow());
  }

  private static void failSync(Node node) {
    node.store().engine().failure().complete(new SyncFailedException("sync failed"));
  }

  @Test
  void a_node_refuses_to_start_until_the_reboot() throws Exception {
    NodeConfig config = NodeFixture.config(folder);
    var supervisor = new Supervisor(config);
    Node node = await(supervisor.start());
    try {
      failSync(node);
      var http = new HttpProbe(node.port());
      assertThat(eventually("503", () -> http.get("/health/live").expect(503)).text())
          .contains("reboot the machine");
    } finally {
      await(supervisor.close().otherwiseEmpty());
    }

    assertThat(Node.start(config).cause()).hasMessageContaining("reboot the machine");
    assertThatThrownBy(() -> new Recovery(config, null, false))
        .hasMessageContaining("reboot the machine");

    Files.move(mark(), folder.resolve("disk-failed-an-earlier-boot"));
    await(await(Node.start(config)).close());
  }

  @Test
  void a_mark_that_cannot_be_created_is_reported() throws IOException {
    assertThat(DiskFailure.record(Files.createFile(folder.resolve("no-folder")))).isFalse();
    assertThat(DiskFailure.record(folder)).isTrue();
    assertThat(DiskFailure.record(folder)).isTrue();
    assertThat(mark()).exists();
  }
}
