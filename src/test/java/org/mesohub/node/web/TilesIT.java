package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;

/** A node with tiles returns the same bytes as one without, alone and in a federation. */
@Tag("long")
class TilesIT {
  private static final String HEADER = "network,station,time,TMPF,DRCT\n";
  private static final String TABLE = "/erddap/tabledap/observations.csv?";
  private static final String ALL = "network,station,time,air_temperature,wind_from_direction";
  private static final List<String> QUERIES =
      List.of(
          ALL + "&station=\"S1\"",
          ALL + "&station=~\"S2|S11\"&time>2015-02-03T04:00:00Z",
          ALL + "&air_temperature>35",
          ALL + "&orderByMean(\"station,time/1month\")",
          ALL + "&orderByCount(\"network,station\")",
          ALL + "&orderByMax(\"station,air_temperature\")",
          ALL + "&orderByMax(\"station,time/1month,air_temperature\")",
          ALL + "&orderByMin(\"air_temperature\")",
          ALL + "&time<2015-03-01T05:00:00Z&orderByMinMax(\"network,station,air_temperature\")",
          ALL
              + "&air_temperature!=35&wind_from_direction<90&orderByMax(\"station,air_temperature\")");

  @TempDir Path folder;
  private double built;

  /** 20 stations, of which five share their id with one in another network. */
  private static byte[] hourly(String start, int days) {
    var random = new Random(days);
    var text = new StringBuilder(HEADER);
    for (int hour = 0; hour < days * 24; hour++) {
      String time = Instant.parse(start).plusSeconds(3_600L * hour).toString();
      for (int station = 0; station < 20; station++) {
        text.append("n" + station / 15 + ",S" + station % 15 + "," + time + ",");
        text.append(station == 7 ? "" : random.nextInt(98))
            .append("," + random.nextInt(360) + "\n");
      }
    }
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static List<String> answers(NodeFixture node) {
    var http = new HttpProbe(node.port(), HttpClient.newHttpClient());
    return QUERIES.stream()
        .map(query ->
            TABLE
                + query
                    .replace("\"", "%22")
                    .replace(">", "%3E")
                    .replace("<", "%3C")
                    .replace("|", "%7C"))
        .map(path -> http.get(path, "Cache-Control", "no-cache").expect(200).text())
        .toList();
  }

  private static double metric(NodeFixture node, String name) {
    String line =
        node.page("/metrics")
            .lines()
            .filter(one -> one.startsWith("mesohub_" + name))
            .findFirst()
            .orElseThrow();
    return Double.parseDouble(line.substring(line.lastIndexOf(' ')));
  }

  /** Compares while and after the files are built without a request. */
  private void compareUntilBuilt(NodeFixture tiled, NodeFixture plain) throws InterruptedException {
    List<String> expected = answers(plain);
    assertThat(answers(tiled)).isEqualTo(expected);
    while (metric(tiled, "tiles_built") <= built || metric(tiled, "tiles_pending") > 0) {
      Thread.sleep(100);
    }
    built = metric(tiled, "tiles_built");
    double tileDays = metric(tiled, "query_tile_days");
    assertThat(answers(tiled)).isEqualTo(expected);
    while (metric(tiled, "query_tile_days") == tileDays) {
      Thread.sleep(100); // a scrape is reused for a second
    }
  }

  @Test
  @Timeout(300)
  void answersDoNotDependOnTiles() throws Exception {
    try (var clusters = new Federation(folder, List.of("tiled", "plain", "peer"))) {
      clusters.start("peer", "");
      clusters.start("plain", "cache:\n  tiles: 0 B\n");
      clusters.start("tiled", "", clusters.peer("peer"));
      NodeFixture tiled = clusters.at("tiled");
      NodeFixture plain = clusters.at("plain");
      List<NodeFixture> both = List.of(tiled, plain);
      byte[] rows = hourly("2015-01-01T00:00:00Z", 80);
      both.forEach(node -> node.put(rows));
      clusters.settle();
      compareUntilBuilt(tiled, plain);

      String late = HEADER + "n0,S1,2015-01-09T00:00:00Z,120,\nn0,NEW,2015-02-01T00:10:00Z,-40,5\n";
      both.forEach(node -> node.put(late.getBytes(StandardCharsets.UTF_8)));
      compareUntilBuilt(tiled, plain);

      both.forEach(node ->
          new NodeClient(node.port())
              .mesohub("delete", "--station", "S1", "--to", "2015-01-20", "--yes"));
      compareUntilBuilt(tiled, plain);

      List.of(plain, clusters.at("peer"))
          .forEach(node -> node.put(hourly("2015-06-01T00:00:00Z", 2)));
      clusters.settle();
      assertThat(answers(tiled)).isEqualTo(answers(plain));
      assertThat(metric(plain, "tiles_bytes")).isZero();
    }
  }
}
