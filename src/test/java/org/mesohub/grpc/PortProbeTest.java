package org.mesohub.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetServerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.FreePorts;
import org.mesohub.proto.internal.v1.ProbeResponse;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;
import org.mesohub.support.tls.PeerTls;

@Tag("long")
class PortProbeTest {
  @TempDir Path folder;
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1,-1,,",
    "127.0.0.1,0,discovery port,",
    "127.0.0.1,1,bus port,",
    "127.0.0.1,2,internal port,",
    "127.0.0.1,3,,public port",
    "old.example,-1,TLS certificate is for another host name,"
  })
  void names_the_closed_port_or_the_certificate(
      String name, int closed, String obstacle, String warning) throws IOException {
    var authority = Authority.create("utah", Instant.now(), Duration.ofDays(2), new SecureRandom());
    Certified node = authority.node("n2", List.of(name), Instant.now(), Duration.ofDays(1));
    var tls =
        new PeerTls(
            Files.writeString(folder.resolve("n.pem"), node.certificatePem()),
            Files.writeString(folder.resolve("key.pem"), node.keyPem()),
            Files.writeString(folder.resolve("ca.pem"), authority.certified().certificatePem()));
    var options = new NetServerOptions().setHost("127.0.0.1");
    tls.secure(options);
    List<Integer> ports = FreePorts.some(4);
    for (int i = 0; i < 4; i++) {
      if (i != closed) {
        vertx
            .createNetServer(options)
            .connectHandler(socket -> {})
            .listen(ports.get(i), "127.0.0.1")
            .await();
      }
    }
    var self = new Member("n1", 1, "127.0.0.1", 1, 2, 3, "", false);
    var other =
        new Member(
            "n2",
            2,
            "127.0.0.1",
            ports.get(0),
            ports.get(1),
            ports.get(2),
            "127.0.0.1:" + ports.get(3),
            true);

    ProbeResponse found =
        new PortProbe(vertx, tls).probe(new Members("n1", List.of(self, other)), "n2").await();

    assertThat(found.getObstacle()).matches(pattern(obstacle));
    assertThat(found.getWarning()).matches(pattern(warning));
    assertThat(tls.nameProblem("127.0.0.1").isEmpty()).isEqualTo(name.equals("127.0.0.1"));
  }

  private static String pattern(String cause) {
    return cause == null ? "" : "n1 cannot reach n2 at 127.0.0.1:.*" + cause + ".*";
  }
}
