package org.mesohub.support.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.ChildJvm;

@Tag("long")
class NameResolutionTest {
  /** The JVM's own hosts file stands in for a name service that Vert.x does not know. */
  @Test
  void aNewConnectionFollowsTheNameServiceOfTheJvm(@TempDir Path folder) throws Exception {
    Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.2 member\n");
    Process child =
        ChildJvm.withClassPath("-Djdk.net.hosts.file=" + hosts, Child.class.getName())
            .redirectErrorStream(true)
            .start();
    assertThat(new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .containsSubsequence("UnknownHostException", "refused", "127.0.0.2", "reached 127.0.0.1");
    assertThat(child.waitFor()).isZero();
  }

  static final class Child {
    private Child() {}

    public static void main(String[] args) throws Exception {
      NameResolution.followChanges();
      Vertx vertx = NameResolution.bySystem(Vertx.vertx());
      int port =
          vertx
              .createNetServer()
              .connectHandler(socket -> {})
              .listen(0, "127.0.0.1")
              .await()
              .actualPort();
      NetClient client = vertx.createNetClient();
      System.out.println(connect(client, port, "nobody"));
      System.out.println(connect(client, port, "member"));
      Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), "127.0.0.1 member\n");
      // Well past the cache's second, and before the 30 s that the JVM would keep the name.
      Thread.sleep(2_500);
      System.out.println(connect(client, port, "member"));
      System.exit(0);
    }

    private static String connect(NetClient client, int port, String host) {
      return client
          .connect(port, host)
          .map(socket -> "reached " + socket.remoteAddress().hostAddress())
          .otherwise(Throwable::toString)
          .await();
    }
  }
}
