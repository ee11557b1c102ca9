package org.mesohub.node.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.node.Federation;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.Delivery;
import org.mesohub.proto.v1.SettingsServiceGrpcClient;
import org.mesohub.storage.placement.Member;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;
import org.mesohub.surface.MetricSurface;

/** The metrics, alert rules and dashboard on a three-node cluster with TLS and a peer. */
@Tag("long")
class MonitoringIT {
  /** Metrics that need a lost chunk, or a node that was started by {@code serve}. */
  private static final Set<String> CONDITIONAL =
      Set.of("mesohub_damage_day_chunks", "mesohub_config_last_reload_successful");

  @TempDir static Path folder;
  private static Federation others;
  private static List<NodeFixture> nodes = List.of();
  private static String scrapes;

  /** Never responds, which is enough for a broker's metrics. */
  private static ServerSocket broker;

  @BeforeAll
  static void start() throws Exception {
    broker = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    others = new Federation(folder, List.of("idaho"));
    others.start("idaho", "");
    Authority authority =
        Authority.create("utah", Instant.now(), Duration.ofDays(90), new SecureRandom());
    Files.writeString(folder.resolve("ca.pem"), authority.certified().certificatePem());
    List<Member> members = NodeFixture.three();
    Map<Member, NodeConfig> configs = new HashMap<>();
    for (Member member : members) {
      configs.put(member, config(member, members, authority));
    }
    nodes = NodeFixture.startAll(members, member -> new NodeFixture(configs.get(member)));

    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    byte[] file =
        "network,station,time,temp_c\nLIVE,A,%s,1\nSTOPPED,B,%s,1\n"
            .formatted(now, now.minus(Duration.ofHours(3)))
            .getBytes(UTF_8);
    for (NodeFixture node : nodes) {
      node.page("/metrics");
      eventually("a put", () -> node.put(file));
    }
    var delivery = Delivery.newBuilder().setName("feed").setEvery("1d");
    delivery.getSelectionBuilder().addNetworks("LIVE");
    delivery.getDestinationBuilder().setUrl("file:" + folder);
    eventually(
        "a delivery",
        () ->
            NodeFixture.await(
                nodes
                    .get(0)
                    .call(SettingsServiceGrpcClient.SetDelivery, List.of(delivery.build()))));
    System.gc(); // GC pauses are exported from the first one on
    eventually(
        "metrics that appear with use",
        () -> {
          scrapes = nodes.stream().map(node -> node.page("/metrics")).collect(Collectors.joining());
          return assertThat(scrapes)
              .contains(
                  "jvm_gc_pause",
                  "grpc_proxied",
                  "grpc_calls",
                  "http_requests",
                  "STOPPED",
                  "delivery=");
        });
  }

  private static NodeConfig config(Member self, List<Member> members, Authority authority)
      throws Exception {
    Certified own =
        authority.node(self.id(), List.of("127.0.0.1"), Instant.now(), Duration.ofDays(60));
    Files.writeString(folder.resolve(self.id() + ".pem"), own.certificatePem());
    Files.writeString(folder.resolve(self.id() + ".key"), own.keyPem());
    String yaml =
        """
        node: {id: %1$s, number: %6$d}
        data: %2$s
        listen: '%3$s'
        cluster:
          id: utah
          members: %4$s
        tls: {certificate: %1$s.pem, key: %1$s.key, authority: ca.pem}
        peers: [%5$s]
        mqtt: [{url: 'mqtt://127.0.0.1:%7$d', topic: weather, network: LIVE}]
        """
            .formatted(
                self.id(),
                folder.resolve(self.id()),
                self.publicAddress(),
                members.stream().map(MonitoringIT::yaml).toList(),
                others.peer("idaho"),
                self.number(),
                broker.getLocalPort());
    return ConfigFile.parse("node.yaml", yaml, folder);
  }

  private static String yaml(Member m) {
    return "{id: %s, number: %d, host: 127.0.0.1, discoveryPort: %d, busPort: %d, internalPort: %d, public: '%s'}"
        .formatted(
            m.id(),
            m.number(),
            m.discoveryPort(),
            m.busPort(),
            m.internalPort(),
            m.publicAddress());
  }

  @AfterAll
  static void stop() throws Exception {
    NodeFixture.closeAll(nodes);
    others.close();
    broker.close();
  }

  @Test
  void everyMetricHasHelpText() {
    assertThat(matches("(?m)^# HELP (\\w+) \\S", scrapes))
        .containsAll(matches("(?m)^# TYPE (\\w+)", scrapes))
        .containsAll(unconditional(MetricTable.TEXTS.keySet().stream()));
  }

  @Test
  void typesAndLabelsAreThoseOfTheBaseline() throws Exception {
    MetricSurface.labels(scrapes).check("metric-labels.txt");
  }

  @Test
  void followersReportTheAgeOfObservationsToo() throws Exception {
    for (NodeFixture node : nodes) {
      eventually(
          "ages", () -> assertThat(FreshnessIT.ages(node)).containsOnlyKeys("LIVE", "STOPPED"));
      assertThat(FreshnessIT.ages(node).get("STOPPED")).isGreaterThanOrEqualTo(3 * 3_600);
    }
  }

  @Test
  void alertsUseOnlyExportedMetrics() throws Exception {
    String rules = Files.readString(Prometheus.SHIPPED.resolve("alerts.yml"));

    assertThat(unconditional(matches("\\b((?:mesohub|jvm|process)_\\w+)", rules).stream()))
        .isNotEmpty()
        .isSubsetOf(matches("(?m)^(\\w+)", scrapes));
  }

  @Test
  void everyDashboardQueryReturnsSeriesAndAStoppedFeedRaisesItsAlert() throws Exception {
    String dashboard = Files.readString(Prometheus.SHIPPED.resolve("dashboard.json"));
    List<JsonObject> targets =
        objects(new JsonObject(dashboard).getJsonArray("panels"))
            .flatMap(panel -> objects(panel.getJsonArray("targets", new JsonArray())))
            .toList();
    assertThat(targets).isNotEmpty().hasSameSizeAs(matches("(\"expr\")", dashboard));

    try (var prometheus = new Prometheus(folder, nodes.stream().map(NodeFixture::port).toList())) {
      for (JsonObject target : targets) {
        String query =
            target.getString("expr").replace("$job", "mesohub").replace("$__rate_interval", "1m");
        eventually(query, () -> assertThat(prometheus.query(query)).isNotEmpty());
        for (String label : matches("\\{\\{(\\w+)}}", target.getString("legendFormat", ""))) {
          assertThat(labels(prometheus, query, label)).as(query).doesNotContainNull();
        }
      }
      String variable = matches("label_values\\((\\w+), job\\)", dashboard).get(0);
      eventually(
          variable, () -> assertThat(labels(prometheus, variable, "job")).containsOnly("mesohub"));
      String stale = "ALERTS{alertname='MesohubNetworkStale'}";
      eventually(
          stale, () -> assertThat(labels(prometheus, stale, "network")).containsOnly("STOPPED"));
      assertThat(matches("\"health\":\"(\\w+)\"", prometheus.get("rules").encode()))
          .containsOnly("ok");
    }
  }

  private static List<String> labels(Prometheus prometheus, String query, String label) {
    return objects(prometheus.query(query))
        .map(series -> series.getJsonObject("metric").getString(label))
        .toList();
  }

  private static List<String> unconditional(Stream<String> names) {
    return names.filter(name -> !CONDITIONAL.contains(name)).toList();
  }

  private static Stream<JsonObject> objects(JsonArray array) {
    return array.stream().map(JsonObject.class::cast);
  }

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
