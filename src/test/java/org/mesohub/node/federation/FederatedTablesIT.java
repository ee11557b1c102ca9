package org.mesohub.node.federation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/** Tables at cluster a, read right after a put at its peer b, and after b has stopped. */
class FederatedTablesIT {
  private static final String TABLE = "tabledap/observations.";
  private final HttpClient client = HttpClient.newHttpClient();
  @TempDir Path folder;
  private Federation clusters;

  @BeforeEach
  void start() throws Exception {
    clusters = new Federation(folder, List.of("a", "b"));
    clusters.start("b", "");
    clusters.start("a", "", clusters.peer("b"));
    put("a", "TMPF", "1,A,2018-03-15T10:00:00Z,32\n1,A,2018-03-16T10:00:00Z,50");
    put("b", "TMPF", "1,B,2018-03-16T11:00:00Z,41");
    clusters.settle();
  }

  @AfterEach
  void close() {
    clusters.close();
  }

  private void put(String cluster, String column, String rows) {
    clusters
        .at(cluster)
        .put(("network,station,time," + column + "\n" + rows + "\n").getBytes(UTF_8));
  }

  private HttpResponse<String> get(String path, int status) throws Exception {
    var url =
        new URI(
            "http://127.0.0.1:" + clusters.at("a").port() + "/erddap/" + path.replace("\"", "%22"));
    var response =
        client.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(path + ": " + response.body()).isEqualTo(status);
    return response;
  }

  private String body(String path) throws Exception {
    return get(path, 200).body();
  }

  @Test
  void what_only_the_peer_has_is_found_right_after_its_put() throws Exception {
    assertThat(body(TABLE + "csv0?station,air_temperature")).isEqualTo("A,0.0\nA,10.0\nB,5.0\n");
    put("b", "one[m]", "1,B,2018-03-16T12:00:00Z,1");
    assertThat(body(TABLE + "jsonlKVP?&.qc=mark")).containsOnlyOnce("\"one\":1.0");
    put("b", "two[m]", "1,B,2018-03-16T13:00:00Z,2");
    assertThat(body(TABLE + "csv0?station,two&two=2")).isEqualTo("B,2.0\n");
    put("b", "soil_temperature[Cel]", "1,B,2018-03-17T00:00:00Z,3");
    assertThat(body("info/network_1/index.csv"))
        .contains("variable,soil_temperature,", "2018-03-17T00:00:00Z");
    put("b", "four[m]", "x-y,C,2018-03-16T00:00:00Z,4");
    assertThat(body("tabledap/network_x_2d_y.jsonlKVP")).contains("\"four\":4.0");
    put("b", "five[m]", "5,D,2018-03-16T00:00:00Z,5");
    assertThat(body("categorize/variableName/five/index.csv"))
        .contains("network_5")
        .doesNotContain("network_1");
    put("b", "TMPF", "1,A,2018-03-18T00:00:00Z,59");
    assertThat(body(TABLE + "csv0?air_temperature&time=max(time)")).isEqualTo("15.0\n");
    assertThat(body(TABLE + "csv0?air_temperature&time=max(time)&.scope=local"))
        .isEqualTo("10.0\n");
    put("b", "TMPF", "6,E,2018-03-18T00:00:00Z,59");
    assertThat(body("tabledap/allDatasets.csv0?datasetID")).contains("network_6\n");
    assertThat(body("info/observations/index.csv?scope=local")).doesNotContain("soil_");
    get(TABLE + "csv?nowhere", 400);
    get("tabledap/network_7.csv", 404);
  }

  @Test
  void a_filter_that_drops_all_local_rows_still_finds_the_first_row_of_the_peer() throws Exception {
    for (int day = 10; day < 20; day++) {
      String time = "2018-04-" + day + "T00:00:00Z";
      put("a", "TMPF", "1,A," + time + ",32");
      put("b", "TMPF", "1,BB," + time + ",32");
      assertThat(
              body(
                  TABLE
                      + (day % 2 == 0 ? "csv0" : "nc")
                      + "?station&station=~\"B.*\"&time="
                      + time))
          .contains("BB");
    }
  }

  @Test
  void the_owner_of_a_network_serves_its_days_without_the_peer() throws Exception {
    clusters.stop("b");
    clusters.start("a", "owner: {\"1\": a}", clusters.peer("b"));

    assertThat(body("tabledap/network_1.csv0?&time=2018-03-15T10:00:00Z")).startsWith("1,A,");
  }

  @Test
  void a_dead_peer_is_503_unless_partial_responses_are_allowed() throws Exception {
    List<String> paths =
        List.of(
            TABLE + "csv?station",
            TABLE + "nc?",
            TABLE + "das?",
            TABLE + "csv?time&time=max(time)",
            "tabledap/allDatasets.csv?",
            "info/index.csv?",
            "info/observations/index.json?",
            "search/index.csv?searchFor=weather",
            "categorize/variableName/index.csv?");
    for (String path : paths) {
      body(path);
    }

    clusters.stop("b");

    for (String path : paths) {
      // Catalogues are partial by default.
      String strict = path.startsWith(TABLE) ? path : path + "&.partial=deny";
      assertThat(get(strict, 503).body()).contains("cluster b", "&.partial=allow");
      assertThat(get(path + "&.partial=allow", 200).headers().firstValue("mesohub-incomplete"))
          .as(path)
          .isPresent();
      assertThat(get(path + "&.scope=local", 200).headers().firstValue("mesohub-incomplete"))
          .isEmpty();
    }
    get(TABLE + "csv?time&station=\"B\"", 503);
    get(TABLE + "csv?maybe_there", 503);
    get(TABLE + "csv?time&time==1", 400);
    assertThat(body(TABLE + "csv0?station&.partial=allow")).isEqualTo("A\nA\n");
  }

  @Test
  void a_long_list_of_the_peer_needs_room_in_the_pool() throws Exception {
    // Both nodes share the pool: this list is small as a message, but not once it is decoded.
    put(
        "b",
        "TMPF",
        IntStream.range(0, 600)
            .mapToObj(i -> "2,S" + i + ",2018-03-16T11:00:00Z,41")
            .collect(Collectors.joining("\n")));
    var http = new HttpProbe(clusters.at("a").port());
    String path = "/v2/stations/metadata?network=";

    try (var others = HeapPool.PROCESS.reservation()) {
      others.growTo(HeapPlan.HEAP_BYTES);

      assertThat(http.get(path + 2).expect(503).text()).contains("MiB for the pool");
      assertThat(http.get(path + 1).expect(200).text()).contains("\"A\"", "\"B\"");
    }

    assertThat(NodeFixture.eventually("the list", () -> http.get(path + 2).expect(200).text()))
        .contains("S599");
  }
}
