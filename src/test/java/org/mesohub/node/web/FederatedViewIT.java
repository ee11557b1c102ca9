package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.alerts.Hook;
import org.mesohub.node.federation.Organisations;

/**
 * The sample network, divided between a hub, its configured peer {@code lab} and its partner {@code
 * farm}. The hub and lab hold {@code uni} jointly, {@code portal} reads through the hub, and {@code
 * whole} has all rows.
 */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FederatedViewIT {
  private static final Instant NOW = Instant.parse("2025-06-10T12:00:00Z");
  private static final String TOKEN = "0123456789abcdef0123456789abcdef";
  private static final String ALL = "scope=all&wait=60";

  /** The cluster and network of each station that is not in lab's {@code valley}. */
  private static final Map<String, String> PLACES =
      Map.of("FUEN", "hub uni", "VALD", "lab uni", "NAVA", "farm agro", "CAST", "lab secret");

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  @TempDir static Path folder;
  private static final AtomicLong clock = new AtomicLong(NOW.toEpochMilli() * 1_000);
  private static final Map<String, NodeFixture> nodes = new TreeMap<>();
  private static Organisations cli;
  private static Hook hook;

  @BeforeAll
  static void divideTheSampleNetwork() throws Exception {
    hook = new Hook();
    cli = new Organisations(folder);
    nodes.put(
        "farm",
        cli.start(
            "farm",
            "networks: {descriptions: [{network: agro, institution: 'Farm <b>', licence: ODbL-1.0}]}"));
    start("whole");
    start(
        "lab",
        "federation: {policies: {secret: hub portal}}",
        "networks: {descriptions: [{network: valley, institution: The Lab, licence: CC-BY-NC-4.0, citation: Lab 2025, doi: 10.1234/lab}, {network: secret, institution: Hidden}]}");
    start(
        "hub",
        peer("lab"),
        "federation: {transit: true}",
        """
        alerts:
          - {name: quiet, when: silent, scope: all, webhook: '%1$s'}
          - {name: warm, when: 'air_temperature > -50', networks: [agro], webhook: '%1$s'}
          - {name: odd, when: suspect, webhook: '%1$s'}\
        """
            .formatted(hook.url()));
    start(
        "portal",
        peer("hub"),
        "security: {anonymous: [read], tokens: [{principal: ops, token: %1$s, rights: [read]}, {principal: few, token: %1$s0, rights: [read], networks: [uni]}]}"
            .formatted(TOKEN));
    Path demo = folder.resolve("demo");
    cli.run(
        "farm",
        "generate --mesonet --stations 14 --days 40 --to %s --output %s".formatted(NOW, demo));
    for (String file : List.of("stations.csv", "weather-10min.csv", "weather-60min.csv")) {
      divide(Files.readAllLines(demo.resolve(file)));
    }
    run("farm", "peer add hub -e 127.0.0.1:" + nodes.get("hub").port());
    run("farm", "peer separate hub --share agro");
    run("hub", "peer add farm -e 127.0.0.1:" + nodes.get("farm").port());
    run("hub", "peer separate farm");
    eventually(
        "all stations",
        () ->
            assertThat(stations("hub", ALL))
                .hasSize(14)
                .hasEntrySatisfying(
                    "NAVA", row -> assertThat(row.getString("network")).isEqualTo("agro@farm")));
  }

  @AfterAll
  static void stop() {
    NodeFixture.closeAll(nodes.values());
    hook.close();
  }

  @Test
  @Order(1)
  void theOverviewEqualsThatOfOneNodeWithAllRows() throws Exception {
    assertEqualsWhole();
    assertThat(stations("hub", "wait=60")).containsOnlyKeys("FUEN");
    assertThat(stations("hub", "wait=60").get("FUEN").getMap())
        .containsEntry("state", "suspect")
        .doesNotContainKey("cluster");
    assertThat(get("hub", "/overview.json")).doesNotContain("unavailable", "incomplete");
    assertThat(run("hub", "overview --scope all --network agro --format csv"))
        .contains("agro@farm,NAVA,Navalcierzo,farm,suspect");

    for (String at : List.of("farm", "whole")) {
      run(
          at,
          "flag -s NAVA --var air_temperature --from 2025-06-08 --to 2025-06-10 --as suspect --reason x");
    }
    for (String at : List.of("lab", "whole")) {
      nodes
          .get(at)
          .put(
              "network,station,time,battery_voltage[V]\nvalley,MONT,2025-06-10T11:59:00Z,9.5\n"
                  .getBytes(UTF_8));
      run(at, "adjust -s VALD --var air_temperature --from 2025-01-01 --offset 0.1Cel --reason x");
      run(at, "station dismiss CAST");
      run(at, "station maintain PENA --from 2025-06-10 --to 2025-06-12");
    }
    // After a slow update, the peers' stations may be a minute old.
    eventually(
        "the last change",
        () ->
            assertThat(stations("hub", ALL).get("PENA").getString("state"))
                .isEqualTo("maintenance"));
    assertThat(stations("hub", ALL).get("NAVA").getString("state")).isEqualTo("ok");
    assertThat(stations("hub", ALL).get("CAST").getString("state")).isEqualTo("ok");

    assertEqualsWhole();
  }

  @Test
  @Order(2)
  void readersBehindTheHubSeeWhatTheyMayQuery() throws Exception {
    eventually(
        "lab behind the hub",
        () -> assertThat(stations("portal", ALL + "&token=" + TOKEN)).hasSize(13));
    var full = stations("portal", ALL + "&token=" + TOKEN);
    assertThat(full.get("VALD").getString("cluster")).isEqualTo("lab");
    assertThat(full.get("FUEN").getJsonArray("findings").encode()).contains("unlike nearby", "(");

    assertThat(stations("portal", ALL)).hasSize(12).doesNotContainKeys("CAST", "NAVA");
    var limited = stations("portal", ALL + "&token=" + TOKEN + "0");
    assertThat(limited).hasSize(12).doesNotContainKeys("CAST", "NAVA");
    assertThat(limited.get("FUEN").getJsonArray("findings").encode())
        .contains("unlike nearby", "(");
    assertThat(get("portal", "/pages/networks")).contains("The Lab").doesNotContain("Hidden");
  }

  @Test
  @Order(3)
  void descriptionsAppearWhereOwnOnesDo() throws Exception {
    assertThat(get("hub", "/erddap/info/network_valley/index.csv"))
        .contains("The Lab", "CC-BY-NC-4.0", "Lab 2025", "10.1234/lab", "(cluster lab)");
    assertThat(get("hub", "/erddap/tabledap/network_agro_40_farm.nc?time,air_temperature"))
        .contains("Farm <b>", "ODbL-1.0", "(cluster farm)");
    assertThat(get("hub", "/edr/collections")).contains("The Lab", "Lab 2025", "ODbL-1.0");
    assertThat(get("hub", "/report.html?station=NAVA&month=2025-05")).contains("Farm &lt;b&gt;");
  }

  @Test
  @Order(4)
  void anOutageIsOneEventAndHidesNoFinding() throws Exception {
    assertThat(List.of(message(), message(), message()))
        .containsExactlyInAnyOrder(
            "quiet firing: valley/ROBL (Robledón) at lab",
            "warm firing: agro@farm/NAVA (Navalcierzo)",
            "odd firing: uni/FUEN (Fuentelirio)");

    nodes.get("lab").stop();
    assertThat(message()).isEqualTo("unreachable firing: cluster lab");
    run("hub", "station set FUEN --name Renamed");
    assertThat(stations("hub", "wait=60").get("FUEN").getString("state")).isEqualTo("suspect");
    assertThat(run("hub", "alerts --format csv"))
        .containsPattern("valley,ROBL,.*,lab")
        .containsPattern("quiet,unreachable,.*,lab");
    assertLabIsUnavailable();
    assertThat(stations("portal", ALL))
        .doesNotContainKey("CAST")
        .hasEntrySatisfying(
            "ROBL", row -> assertThat(row.getString("state")).isEqualTo("unavailable"));

    nodes.get("hub").restart();
    eventually(
        "the remembered stations",
        () -> {
          assertLabIsUnavailable();
          return true;
        });
    assertThat(stations("hub", "wait=60").get("FUEN").getValue("findings")).isNull();
    assertThat(get("hub", "/overview.json")).contains("lack the neighbours of a peer");
  }

  @Test
  @Order(5)
  void thePagesShowClustersAndTheOutage() throws Exception {
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open("http://127.0.0.1:" + nodes.get("hub").port() + "/#/stations");
      browser.awaitText("[data-station='valley/ROBL']", "cluster lab", "Unavailable");
      browser.screenshot("federation-stations");
      browser.click("[data-station='agro@farm/NAVA'] a");
      browser.awaitText("#station-page", "come from cluster farm", "Farm <b>", "ODbL-1.0");
      browser.value("location.hash = '#/station?station=valley/ROBL'");
      browser.awaitText("#station-page", "unavailable", "cluster lab");
      browser.value("location.hash = '#/map?station=agro@farm/NAVA'");
      browser.awaitText("#station", "Farm <b> · ODbL-1.0", "Temperature");
      browser.screenshot("federation-map");
    }
  }

  @Test
  @Order(6)
  void aPeerReturnsAndAShareEnds() throws Exception {
    nodes.get("lab").start();
    assertThat(message()).isEqualTo("unreachable resolved: cluster lab");
    eventually(
        "the neighbours",
        () -> {
          clock.addAndGet(
              500_000); // a read that fails while the peer starts is retried by the clock
          var overview = new JsonObject(get("hub", "/overview.json?wait=60"));
          return assertThat(overview.getJsonArray("stations").getJsonObject(0).getString("state"))
              .as("%s", overview)
              .isEqualTo("suspect");
        });

    run("farm", "peer unshare hub agro");
    eventually("no share", () -> assertThat(stations("hub", ALL)).hasSize(13));
    eventually(
        "no description",
        () -> assertThat(get("hub", "/erddap/tabledap/observations.das")).doesNotContain("ODbL"));
  }

  private static void assertLabIsUnavailable() {
    stations("hub", ALL)
        .forEach((id, row) ->
            assertThat(row.getString("state").equals("unavailable"))
                .as(id)
                .isEqualTo(place(id)[0].equals("lab")));
    var http = new HttpProbe(nodes.get("hub").port());
    assertThat(http.get("/overview.csv?scope=all").expect(200).header("mesohub-incomplete"))
        .contains("lab");
    assertThat(cli.refused("farm", "overview --scope all" + node("hub")))
        .contains("no response from lab", "12 unavailable");
    run("hub", "overview --scope all --network agro");
  }

  private static void assertEqualsWhole() {
    Map<String, JsonObject> federated = stations("hub", ALL);
    federated.forEach((id, row) -> {
      assertThat(row.remove("cluster")).as(id).isEqualTo(place(id)[0]);
      row.put("network", row.getString("network").replace("@farm", ""));
    });
    assertThat(federated).containsExactlyInAnyOrderEntriesOf(stations("whole", "wait=60"));
  }

  private static String message() throws InterruptedException {
    return hook.next(() -> clock.addAndGet(3_000_000))
        .getString("text")
        .lines()
        .findFirst()
        .orElseThrow();
  }

  private static Map<String, JsonObject> stations(String at, String query) {
    var rows = new TreeMap<String, JsonObject>();
    for (Object row : new JsonObject(get(at, "/overview.json?" + query)).getJsonArray("stations")) {
      rows.put(((JsonObject) row).getString("station"), (JsonObject) row);
    }
    return rows;
  }

  private static String get(String at, String path) {
    return new HttpProbe(nodes.get(at).port()).get(path).expect(200).text();
  }

  private static String run(String at, String command) {
    return cli.run("farm", command + node(at));
  }

  private static String node(String name) {
    return " --node 127.0.0.1:" + nodes.get(name).port();
  }

  private static String peer(String name) {
    return "peers: [{cluster: %s, endpoints: ['127.0.0.1:%d']}]"
        .formatted(name, nodes.get(name).port());
  }

  private static void start(String name, String... yaml) throws Exception {
    String text =
        "data: %s\nlisten: 127.0.0.1:%d\ncluster: {id: %s}\n%s\n"
            .formatted(folder.resolve(name), FreePorts.one(), name, String.join("\n", yaml));
    nodes.put(name, new NodeFixture(ConfigFile.parse(name, text, folder), clock::get));
  }

  private static String[] place(String station) {
    return PLACES.getOrDefault(station, "lab valley").split(" ");
  }

  private static void divide(List<String> lines) {
    var files = new TreeMap<String, StringBuilder>();
    for (String line : lines.subList(1, lines.size())) {
      String[] place = place(line.split(",", 3)[1]);
      for (String at : List.of(place[0], "whole")) {
        files
            .computeIfAbsent(at, key -> new StringBuilder(lines.get(0) + "\n"))
            .append(place[1])
            .append(line.substring(line.indexOf(',')))
            .append('\n');
      }
    }
    files.forEach((at, text) -> nodes.get(at).put(text.toString().getBytes(UTF_8)));
  }
}
