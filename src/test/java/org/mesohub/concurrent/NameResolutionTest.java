package org.mesohub.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.net.NetClient;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;

@Tag("long")
class NameResolutionTest {
  @Test
  void aNewConnectionFollowsAChangedHostsFile(@TempDir Path folder) throws Exception {
    Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.2 member\n");
    VertxOptions options = NameResolution.vertxOptions();
    options.getAddressResolverOptions().setHostsPath(hosts.toString());
    Vertx vertx = Vertx.vertx(options);
    try {
      int port =
          vertx
              .createNetServer()
              .connectHandler(socket -> {})
              .listen(0, "127.0.0.1")
              .await()
              .actualPort();
      NetClient client = vertx.createNetClient();
      assertThatThrownBy(() -> client.connect(port, "member").await())
          .hasMessageContaining("127.0.0.2");

      Files.writeString(hosts, "127.0.0.1 member\n");

      NodeFixture.eventually(
          "the new address",
          () ->
              assertThat(
                      client
                          .connect(port, "member")
                          .map(socket -> socket.remoteAddress().hostAddress())
                          .otherwise("refused")
                          .await())
                  .isEqualTo("127.0.0.1"));
    } finally {
      vertx.close().await();
    }
  }
}
