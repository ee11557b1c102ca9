package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;

/** The requests and changes that the Cluster page shows. */
class ClusterPageIT {
  private static final String HOME =
      "/erddap/tabledap/observations.csv?station&time=2018-03-16T22:00Z";
  private static final String FAR = HOME.replace("03-16", "03-10");

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  @TempDir Path folder;

  private static byte[] row(String station, String day) {
    return "network,station,time,SLAT,SLON,TMPF\n%s,%sT22:00:00Z,40.7,-111.9,50\n"
        .formatted(station, day)
        .getBytes(UTF_8);
  }

  private static HttpProbe start(Federation clusters) throws Exception {
    clusters.start("b", "").put(row("2,FAR", "2018-03-10"));
    clusters.start("a", "", clusters.peer("b")).put(row("1,HERE", "2018-03-16"));
    clusters.settle();
    return new HttpProbe(clusters.at("a").port());
  }

  private static JsonObject requests(HttpProbe node, String... headers) {
    return new JsonObject(node.get("/pages/leader", headers).expect(200).text())
        .getJsonObject("requests");
  }

  @Test
  void only_queries_of_clients_are_counted_and_each_once() throws Exception {
    try (var clusters = new Federation(folder, List.of("a", "b"))) {
      HttpProbe a = start(clusters);
      a.get("/pages/holdings").expect(200);
      a.get("/pages/holdings").expect(200);
      assertThat(clusters.peers("a").get(0).getAsked()).isPositive();
      assertThat(requests(a).encode()).isEqualTo("{\"routed\":{},\"cacheHits\":0}");

      a.get(FAR).expect(200);
      a.get("/stats.csv?network=2&var=air_temperature&from=2018-03-10&to=2018-03-11").expect(200);
      assertThat(requests(a).getJsonObject("routed")).isEqualTo(JsonObject.of("b", 2));
      assertThat(requests(new HttpProbe(clusters.at("b").port())).getJsonObject("routed"))
          .isEmpty();
    }
  }

  @Test
  void only_readers_of_all_networks_get_the_counts() throws Exception {
    String yaml =
        """
        security:
          anonymous: [read]
          tokens:
            - {principal: all, token: token-of-all-networks, rights: [read]}
            - {principal: one, token: token-of-one-network, rights: [read], networks: ["1"]}
        """;
    try (var clusters = new Federation(folder, List.of("a"))) {
      var a = new HttpProbe(clusters.start("a", yaml).port());
      assertThat(requests(a, "authorization", "Bearer token-of-all-networks")).isNotNull();
      assertThat(requests(a, "authorization", "Bearer token-of-one-network")).isNull();
      assertThat(requests(a)).isNull();
    }
  }

  @Test
  @Tag("long")
  void the_page_shows_queries_and_an_outage() throws Exception {
    try (Browser browser = CHROMIUM.newBrowser();
        var clusters = new Federation(folder, List.of("a", "b"))) {
      HttpProbe a = start(clusters);
      browser.emulatePhone();
      browser.open(a.url("/#/cluster"));
      browser.awaitText("#diagram", "standalone", "direct");
      a.get(FAR).expect(200);
      browser.awaitText("#request-log", "A query forwarded to b.");
      // While its digest is late, the peer gets every query.
      browser.eventually(() -> {
        a.get(HOME).expect(200);
        return assertThat(browser.text("#diagram")).contains("kept at home", "cache hit");
      });
      clusters.stop("b");
      browser.awaitText("#change-log", "Peer b is down.");
      browser.assertAccessible();
      assertThat(browser.complaints()).isEmpty();
      browser.screenshot("cluster-outage");
    }
  }
}
