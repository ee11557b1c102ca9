package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.TestPeers;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.HttpProbe.Reply;
import org.mesohub.node.NodeFixture;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

/** What HTTP clients get while another cluster changes or is down. */
class HttpCompletenessIT {
  private static final String TABLE = "/erddap/tabledap/observations.";
  private static final String FIELD = "/pages/field?time=2018-03-16T22:30Z";
  private static final String STATION = "?station=1/HERE&to=2018-03-16T22:30Z&hours=6";
  private static final String REPORT = "/report.html?station=HERE&month=2018-03";
  private static final String HEADER = "mesohub-incomplete";
  private static final List<String> PATHS =
      List.of(
          TABLE + "csv?station",
          TABLE + "parquet?station",
          "/v2/stations/metadata?network=1",
          "/v2/stations/latest?stid=HERE",
          "/pages/series" + STATION,
          "/plot.png" + STATION,
          REPORT);

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  @TempDir Path folder;
  private Federation clusters;

  @BeforeEach
  void create() throws Exception {
    clusters = new Federation(folder, List.of("a", "b"));
  }

  @AfterEach
  void stop() {
    clusters.close();
  }

  private static byte[] row(String station, String time) {
    return "network,station,time,SLAT,SLON,TMPF\n1,%s,2018-03-%s:00Z,40.7,-111.9,50\n"
        .formatted(station, time)
        .getBytes(UTF_8);
  }

  private HttpProbe startA(String yaml, String... peerKeys) throws Exception {
    NodeFixture node = clusters.start("a", yaml, clusters.peer("b", peerKeys));
    node.put(row("HERE", "16T22:00"));
    return new HttpProbe(node.port());
  }

  private static String with(String path, String option) {
    return path + (path.startsWith(TABLE) ? "&." : "&") + option;
  }

  private static void assertPartial(Reply reply) {
    assertThat(reply.expect(200).header(HEADER)).startsWith("b: ");
    assertThat(reply.header("etag")).isEmpty();
    assertThat(reply.header("cache-control")).isEqualTo("no-store");
  }

  private static void assertStrictByDefault(HttpProbe http) {
    for (String path : PATHS) {
      assertPartial(http.get(with(path, "partial=allow")));
      assertPartial(http.get(path, "te", "trailers"));
      assertThat(http.get(path).expect(503).text())
          .contains("cluster b", "partial=allow", "scope=local");
      http.head(path).expect(503);
      http.get(path, "range", "bytes=1-2").expect(503);
      http.get(path, "te", "trailers", "sec-fetch-dest", "document").expect(503);
      http.get(with(path, "partial=maybe")).expect(400);
      assertThat(http.get(with(path, "scope=local")).expect(200).header(HEADER)).isEmpty();
    }
    for (String catalogue : List.of(FIELD + "&", "/pages/holdings?")) {
      assertPartial(http.get(catalogue));
      assertThat(http.get(catalogue + "partial=deny").expect(503).text()).contains("cluster b");
      assertThat(http.get(catalogue + "scope=local").expect(200).header(HEADER)).isEmpty();
    }
    for (String method : List.of("Query", "Latest", "Stations", "Days")) {
      assertThat(http.send(http.json(method, "{}")).expect(503).text())
          .contains("cluster b", "?partial=allow");
      assertPartial(http.send(http.json(method + "?partial=allow", "{}")));
      http.send(http.json(method, "{\"scope\": \"SCOPE_LOCAL\"}")).expect(200);
    }
    http.send(http.json("Query", "{\"countOnly\": true}")).expect(503);
    String elsewhere = TABLE + "csv?station&station=%22THERE%22";
    http.get(elsewhere).expect(503);
    assertThat(http.get(with(elsewhere, "partial=allow")).expect(404).header(HEADER))
        .startsWith("b: ");
    http.get("/plot.png?station=1/THERE").expect(503);
    assertThat(http.get(with(REPORT, "partial=allow")).text())
        .contains("no complete response from b");
    assertPartial(report(http, "?partial=allow", "HERE", "2018-03"));
    assertThat(report(http, "?partial=allow", "HERE", "2018-03").text())
        .contains("no complete response from b");
    report(http, "", "HERE", "2018-03").expect(503);
    report(http, "", "HERE", "2017-03").expect(503);
    report(http, "", "THERE", "2018-03").expect(503);
  }

  private static Reply report(HttpProbe http, String query, String station, String month) {
    String body = "{\"station\": \"%s\", \"month\": \"%s\"}".formatted(station, month);
    return http.send(
        http.request("/mesohub.v1.ReportService/Report" + query, "content-type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  @Test
  void aPartialResponseNeedsConsent() throws Exception {
    assertStrictByDefault(startA(""));
  }

  @Test
  @Tag("slow")
  void followersRelayTheSame() throws Exception {
    List<Member> members = NodeFixture.three();
    var peer =
        TestPeers.of("b", List.of(new HostPort("127.0.0.1", FreePorts.some(1).get(0))), null);
    var federation = new NodeConfig.Federation(List.of(peer), Duration.ofSeconds(5), 4, false);
    List<NodeFixture> nodes =
        NodeFixture.startAll(
            members,
            member ->
                new NodeFixture(
                    NodeFixture.config(
                            folder.resolve(member.id()),
                            new Members(member.id(), members),
                            federation)
                        .toBuilder()
                        .access(new NodeConfig.Access(false, 600, 100, List.of("127.0.0.1")))
                        .build()));
    try {
      NodeFixture.eventually("a leader", () -> nodes.get(0).put(row("HERE", "16T22:00")));
      for (NodeFixture node : nodes) {
        var http = new HttpProbe(node.port());
        assertStrictByDefault(http);
        String file = TABLE + "parquet?station&.scope=local";
        assertThat(http.head(file).header("content-length"))
            .isEqualTo("" + http.get(file).bytes().length);
        assertThat(http.get(file, "range", "bytes=-4").expect(206).text()).isEqualTo("PAR1");
        assertThat(
                http.get(
                        "/erddap/",
                        "x-forwarded-proto",
                        "https",
                        "x-forwarded-host",
                        "wx.example.org",
                        "x-forwarded-prefix",
                        "/wx")
                    .header("location"))
            .startsWith("https://wx.example.org/wx/erddap/");
      }
    } finally {
      nodes.parallelStream().forEach(NodeFixture::close);
    }
  }

  @Test
  void theConfigurationGivesConsentAndAnOwnerNeedsNone() throws Exception {
    HttpProbe http = startA("http: {allowPartial: true}\nowner: {\"1\": a}");
    assertPartial(http.get(TABLE + "csv?station"));
    assertPartial(http.send(http.json("Query", "{}")));
    http.get(FIELD + "&partial=deny").expect(503);
    for (String own :
        List.of(
            "/plot.png" + STATION,
            "/pages/series" + STATION,
            TABLE + "csv?station&network=%221%22&time=2018-03-16T22:00:00Z")) {
      http.get(with(own, "partial=deny")).expect(200);
    }
  }

  @Test
  void aPeersStationsCountAtOnceAndOnlyWhereTheyMatter() throws Exception {
    NodeFixture b = clusters.start("b", "", clusters.peer("a"));
    HttpProbe http = startA("");
    b.put(row("HERE", "17T10:00"));
    clusters.settle();
    long asked = clusters.peers("a").get(0).getAsked();
    http.get(FIELD).expect(200);
    assertThat(clusters.peers("a").get(0).getAsked())
        .as("ruled out by the filter")
        .isEqualTo(asked);
    assertThat(http.get("/pages/field").text())
        .as("b's part of a shared station")
        .contains("2018-03-17T10:00");
    for (int i = 1; i <= 5; i++) {
      b.put(row("NEW" + i, "2" + i + "T10:00"));
      assertThat(new JsonObject(http.get("/pages/holdings").text()).getInteger("stations"))
          .isEqualTo(1 + i);
      http.get("/plot.png?station=1/NEW" + i).expect(200);
      assertThat(http.get(REPORT.replace("HERE", "NEW" + i)).expect(200).text())
          .contains("only other clusters hold");
    }
  }

  @Test
  void aSynchronisedMirrorAsksNobody() throws Exception {
    clusters.start("b", "", clusters.peer("a")).put(row("THERE", "16T22:10"));
    HttpProbe http = startA("", "pull: {every: 1s}");
    clusters.settle();
    long asked = clusters.peers("a").get(0).getAsked();
    PATHS.forEach(path -> http.get(path).expect(200));
    assertThat(http.get(FIELD).text()).contains("THERE");
    assertThat(clusters.peers("a").get(0).getAsked()).isEqualTo(asked);
  }

  @Test
  @Tag("long")
  @Tag("slow")
  void thePagesShowABanner() throws Exception {
    HttpProbe http = startA("");
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(http.url("/#/map?station=1/HERE"));
      String banner = "document.getElementById('partial')";
      browser.until("document.querySelector('#station .plot') !== null");
      browser.awaitText("#partial", "cluster b");
      // The banner resizes the canvas, which clears it.
      browser.until(
          "(map => new Set(map.getContext('2d').getImageData(0, 0, map.width, map.height).data).size > 20)(document.getElementById('map'))");
      browser.click("nav a[href$=upload]");
      browser.until(banner + ".hidden");
      browser.click("nav a[href$=cluster]");
      browser.until("!" + banner + ".hidden");
      assertThat(browser.complaints()).isEmpty();

      // No other cluster has rows at the map's time, so the banner is the panel's.
      browser.open(http.url("/#/map?time=1990-01-01&station=1/HERE&tab=availability"));
      browser.awaitText("#station", "Days with data");
      browser.awaitText("#partial", "cluster b");
    }
  }
}
