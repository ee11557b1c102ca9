package org.mesohub.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.node.NodeFixture;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;

class CertificateExpiryMonitorTest {
  private static final Instant MADE = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir Path folder;

  @Test
  void a_certificate_is_told_of_from_thirty_days_before_its_end() throws Exception {
    var now = new AtomicReference<>(MADE);
    var watch =
        new CertificateExpiryMonitor(config(), () -> now.get().getEpochSecond() * 1_000_000);

    now.set(MADE.plus(Duration.ofDays(69)));
    assertThat(watch.warnings()).isEmpty();
    now.set(MADE.plus(Duration.ofDays(71)));
    assertThat(watch.warnings())
        .singleElement()
        .asString()
        .contains(folder.resolve("node.pem").toString(), "2026-04-11");

    now.set(MADE.plus(Duration.ofDays(101)));
    assertThat(watch.warnings()).singleElement().asString().contains("expired on 2026-04-11");

    now.set(MADE.plus(Duration.ofDays(71)));
    var registry = new SimpleMeterRegistry();
    Vertx vertx = Vertx.vertx();
    watch.start(vertx, registry);
    assertThat(
            registry
                .get("mesohub.certificate.left.seconds")
                .tag("file", folder.resolve("node.pem").toString())
                .gauge()
                .value())
        .isEqualTo(Duration.ofDays(29).toSeconds());

    NodeConfig renewed = config();
    Files.writeString(
        folder.resolve("node.pem"), Files.readString(folder.resolve("authority.pem")));
    watch.reload(renewed);
    assertThat(watch.warnings()).isEmpty();
    assertThat(registry.get("mesohub.certificate.left.seconds").gauges())
        .hasSize(2)
        .allMatch(gauge -> gauge.value() == (double) Duration.ofDays(929).toSeconds());
    NodeFixture.await(vertx.close());
  }

  /** A node with a certificate for 100 days, of an authority for 1,000. */
  private NodeConfig config() throws Exception {
    var random = new SecureRandom();
    Authority authority = Authority.create("lab", MADE, Duration.ofDays(1_000), random);
    Certified node = authority.node("node1", List.of("localhost"), MADE, Duration.ofDays(100));
    Files.writeString(folder.resolve("authority.pem"), authority.certified().certificatePem());
    Files.writeString(folder.resolve("node.pem"), node.certificatePem());
    Files.writeString(folder.resolve("node-key.pem"), node.keyPem());
    return ConfigFile.parse(
        "node.yaml",
        """
        cluster:
          id: lab
          members:
            - {id: node1, number: 1, host: localhost, discoveryPort: 1, busPort: 2, internalPort: 3, public: "localhost:4"}
        tls: {certificate: node.pem, key: node-key.pem, authority: authority.pem}
        """,
        folder);
  }
}
