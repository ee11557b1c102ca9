package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.MqttSettings;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;

/** Whole nodes that subscribe to mosquitto. */
@Tag("long")
class MqttIT {
  private static final String PLAIN =
      "mqtt: [{url: 'mqtt://127.0.0.1:%d', topic: 'wx/+', network: home, stationLevel: 2}]";

  @TempDir Path folder;

  private MqttSettings settings(String yaml) throws Exception {
    return ConfigFile.parse("test", yaml, folder).mqtt();
  }

  private NodeFixture node(String yaml) throws Exception {
    return new NodeFixture(
        NodeFixture.config(folder.resolve("data")).toBuilder().mqtt(settings(yaml)).build());
  }

  /** Messages without a time, which a careless redelivery would store twice. */
  private static List<String> untimed(int count) {
    return IntStream.range(0, count).mapToObj(i -> "{'rain_mm': 0.2}").toList();
  }

  private static long rows(NodeFixture node) {
    return node.count(QueryRequest.newBuilder());
  }

  private static void awaitMetric(NodeFixture node, String pattern) throws InterruptedException {
    eventually(
        pattern,
        () ->
            assertThat(node.freshMetrics())
                .containsPattern("(?m)^mesohub_mqtt_" + pattern + "(\\.0)?$"));
  }

  private static void awaitConnected(NodeFixture node) throws InterruptedException {
    awaitMetric(node, "connected\\S+ 1");
  }

  /** Waits for a last message, which follows every redelivery, and counts the rows before it. */
  private static long rowsAtEnd(Mosquitto broker, NodeFixture node) throws Exception {
    broker.publish("wx/END", List.of("{'time': '2024-05-01T12:00:00Z', 'temp_c': 1}"));
    eventually(
        "the last message",
        () ->
            assertThat(node.page("/erddap/tabledap/observations.csv?station&distinct()"))
                .contains("END"));
    return rows(node) - 1;
  }

  @Test
  void each_message_is_stored_once_across_a_kill_and_a_restart_of_the_broker() throws Exception {
    try (var broker = new Mosquitto(folder.resolve("broker"), "")) {
      String yaml = PLAIN.formatted(broker.port);
      broker.publish("wx/OLD", untimed(1), "-r");
      try (var killed = new NodeProcess(folder.resolve("data"), yaml);
          var client = new NodeFixture(killed.port())) {
        awaitConnected(client);
        broker.publish("wx/A", untimed(2_000));
        eventually("a commit", () -> assertThat(rows(client)).isPositive());
        killed.kill();
      }
      broker.publish("wx/A", List.of("x".repeat(2 << 20)));
      broker.publish(
          "wx/A",
          List.of("{'rain_mm': 0.2, 'note': '" + "x".repeat(200) + "'" + " ".repeat(20_000) + "}"));
      broker.close();

      try (var node = node(yaml)) {
        broker.start();
        broker.publish("wx/B", untimed(100));

        assertThat(rowsAtEnd(broker, node)).isEqualTo(2_101);
        awaitMetric(node, "messages_total\\S+unreadable\\S+ 1");
      }
    }
  }

  @Test
  void the_next_leader_continues_the_session() throws Exception {
    try (var broker = new Mosquitto(folder.resolve("broker"), "")) {
      MqttSettings settings = settings(PLAIN.formatted(broker.port));
      List<Member> members = NodeFixture.three();
      List<NodeFixture> nodes =
          new ArrayList<>(
              NodeFixture.startAll(
                  members,
                  member -> {
                    NodeConfig config =
                        NodeFixture.config(
                            folder.resolve(member.id()), new Members(member.id(), members));
                    return new NodeFixture(config.toBuilder().mqtt(settings).build());
                  }));
      try {
        NodeFixture leader =
            eventually(
                "a subscriber",
                () ->
                    nodes.stream()
                        .filter(node ->
                            node.freshMetrics().matches("(?s).*\nmesohub_mqtt_connected\\S+ 1.*"))
                        .findFirst()
                        .orElseThrow(AssertionError::new));
        broker.publish("wx/A", untimed(1_000));
        eventually("a commit", () -> assertThat(rows(leader)).isPositive());
        nodes.remove(leader);
        leader.close();
        broker.publish("wx/A", untimed(100));

        assertThat(rowsAtEnd(broker, nodes.get(0))).isEqualTo(1_100);
      } finally {
        NodeFixture.closeAll(nodes);
      }
    }
  }

  @Test
  void rtl_433_reaches_a_node_that_uses_tls_and_a_password() throws Exception {
    Mosquitto.assumeInstalled();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/rtl_433")), "no rtl_433: install rtl-433");
    Instant now = Instant.now();
    Authority authority = Authority.create("test", now, Duration.ofDays(1), new SecureRandom());
    Certified server = authority.node("broker", List.of("127.0.0.1"), now, Duration.ofDays(1));
    Files.writeString(folder.resolve("ca.pem"), authority.certified().certificatePem());
    Files.writeString(folder.resolve("cert.pem"), server.certificatePem());
    Files.writeString(folder.resolve("key.pem"), server.keyPem());
    Mosquitto.run("", List.of("mosquitto_passwd", "-c", "-b", folder + "/users", "hub", "hunter2"));
    int tlsPort = Mosquitto.freePort();
    String listener =
        "listener %d 127.0.0.1\ncertfile %s/cert.pem\nkeyfile %2$s/key.pem\npassword_file %2$s/users"
            .formatted(tlsPort, folder);
    String yaml =
        """
        mqtt:
          - {url: 'mqtts://127.0.0.1:%d', user: hub, password: hunter2, authority: ca.pem, topic: rtl_433/+/events, network: home}
          - {url: 'mqtts://127.0.0.1:%1$d', user: other, password: hunter2, authority: ca.pem, topic: a, network: home}
          - {url: 'mqtts://127.0.0.1:%1$d', user: untrusting, password: hunter2, topic: a, network: home}
        """;
    try (var broker = new Mosquitto(folder.resolve("broker"), listener);
        var log = new CapturedLog();
        var node = node(yaml.formatted(tlsPort))) {
      awaitConnected(node);

      try (var receiver = new RtlReceiver(broker.port)) {
        String rows = "/erddap/tabledap/observations.csv?station,air_temperature,relative_humidity";
        eventually(
            "the event",
            () -> {
              receiver.transmit();
              return assertThat(node.page(rows)).containsPattern("Nexus-TH-90-1,21.5,48");
            });
      }
      eventually(
          "the refusals",
          () -> assertThat(log.text()).contains("check user, password", "TLS failed"));
      assertThat(log.text()).doesNotContain("hunter2");
    }
  }

  @Test
  void messages_follow_a_correction_of_their_field() throws Exception {
    try (var broker = new Mosquitto(folder.resolve("broker"), "");
        var node = node(PLAIN.formatted(broker.port))) {
      awaitConnected(node);
      String message = "{'time': '2024-05-0%dT10:00:00Z', 'humidity': 50, 'probe7': 28}";
      broker.publish("wx/X", List.of(message.formatted(1)));
      eventually("the first message", () -> assertThat(rows(node)).isEqualTo(1));
      RecoveryRig.run(
              node, "sensors", "set", "home/X", "probe7=soil_temperature[degF]@-0.1*2", "--apply")
          .succeeded();
      broker.publish("wx/X", List.of(message.formatted(2)));
      eventually("the second message", () -> assertThat(rows(node)).isEqualTo(2));
      assertThat(
              RecoveryRig.run(node, "get", "--var=probe7", "--from=2024", "-f", "csv")
                  .out()
                  .lines())
          .containsExactly(
              "network,station,time,soil_temperature[[degF]]@-0.1",
              "home,X,2024-05-01T10:00:00Z,56",
              "home,X,2024-05-02T10:00:00Z,56");
    }
  }
}
