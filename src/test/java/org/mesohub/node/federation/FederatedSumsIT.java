package org.mesohub.node.federation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.Federation;
import org.mesohub.node.NodeFixture;

/** Aggregates at cluster a, whose peer b is the hub of c. */
class FederatedSumsIT {
  private static final Instant START = Instant.parse("2018-03-01T00:00:00Z");
  private static final String MEANS =
      "csv0?station,time,air_temperature&orderByMean(\"station,time/1month\")";

  private final HttpClient client = HttpClient.newHttpClient();
  @TempDir Path folder;
  private Federation clusters;

  @BeforeEach
  void open() throws Exception {
    clusters = new Federation(folder, List.of("a", "b", "c"));
  }

  @AfterEach
  void close() {
    clusters.close();
  }

  /** Hourly rows of one value. */
  private void put(
      String cluster, String station, int firstDay, int days, String column, int value) {
    clusters
        .at(cluster)
        .putFrom("file-of-" + station, file(List.of(station), firstDay, days, column, value));
  }

  private static byte[] file(
      List<String> stations, int firstDay, int days, String column, int value) {
    var csv = new StringBuilder("network,station,time," + column + "\n");
    for (int hour = 24 * firstDay; hour < 24 * (firstDay + days); hour++) {
      String rest = "," + START.plusSeconds(3_600L * hour) + "," + value + "\n";
      stations.forEach(station -> csv.append(station).append(rest));
    }
    return csv.toString().getBytes(UTF_8);
  }

  private HttpResponse<String> get(String query) throws Exception {
    var url =
        URI.create(
            "http://127.0.0.1:%d/erddap/tabledap/observations.%s"
                .formatted(
                    clusters.at("a").port(), query.replace("\"", "%22").replace(">", "%3E")));
    return client.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString());
  }

  private long rowsReceived() {
    return clusters.peers("a").get(0).getRows();
  }

  @Test
  void peersSendSumsUnlessTheyShareANetwork() throws Exception {
    clusters.start("c", "");
    clusters.start(
        "b", "federation: {transit: true, policies: {\"9\": private}}", clusters.peer("c"));
    clusters.start("a", "", clusters.peer("b"));
    put("a", "3,B", 0, 1, "air_temperature[Cel]", 0);
    put("b", "1,A", 1, 3, "TMPF", 68);
    put("b", "9,PRIVATE", 1, 3, "TMPF", 68);
    put("c", "2,C", 30, 2, "TMPF", 50);
    clusters.settle();

    long before = rowsReceived();
    assertThat(get(MEANS).body())
        .isEqualTo(
            """
            A,2018-03-01T00:00:00Z,20.0
            B,2018-03-01T00:00:00Z,0.0
            C,2018-03-01T00:00:00Z,10.0
            C,2018-04-01T00:00:00Z,10.0
            """);
    assertThat(rowsReceived() - before).as("at most one per station and day").isBetween(3L, 5L);
    assertThat(get("csv0?air_temperature&time>=2018-03-04T22:30:00Z&orderByCount(\"\")").body())
        .isEqualTo("49.0\n");
    assertThat(get(MEANS.replace("csv0", "htmlTable")).body())
        .contains("file-of-1,A", "file-of-2,C")
        .doesNotContain("PRIVATE");

    put("a", "1,A", 1, 1, "air_temperature[Cel]", 60);
    clusters.settle();
    before = rowsReceived();
    assertThat(get(MEANS).body()).startsWith("A,2018-03-01T00:00:00Z,33.3333333\n");
    assertThat(rowsReceived() - before).isGreaterThanOrEqualTo(5 * 24);

    clusters.stop("c");
    assertThat(get(MEANS + "&time>=2018-03-03").statusCode()).isEqualTo(503);
  }

  @Test
  void aClusterWithPeersStillAggregatesItsOwnRowsFromTiles() throws Exception {
    clusters.start("b", "");
    clusters.start("a", "", clusters.peer("b"));
    // However the days fall into periods, one has enough rows for tiles.
    List<String> stations = "ABCDEFGHIJKL".chars().mapToObj(id -> "1," + (char) id).toList();
    clusters.at("a").put(file(stations, 0, 256, "TMPF", 50));
    clusters.settle();

    assertThat(get(MEANS).body()).startsWith("A,2018-03-01T00:00:00Z,10.0\n");

    NodeFixture.eventually(
        "tiles are built",
        () -> assertThat(folder.resolve("a/tiles")).isDirectoryContaining("glob:**.keys"));
  }
}
