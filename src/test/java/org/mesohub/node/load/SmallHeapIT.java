package org.mesohub.node.load;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.NodeProcess;
import org.mesohub.node.StationCalls;

/** Large input within the documented limits, at a node with a heap of 512 MiB. */
@Tag("long")
class SmallHeapIT {
  private static final String ROWS = "network,station,time,air_temperature[Cel]\n";
  private static final String LIMIT = "would exceed the limit of";

  private static final List<String> OF_ALL =
      List.of(
          "/overview.csv?limit=10",
          "/v2/stations/metadata",
          "/v2/networks",
          "/erddap/info/index.csv",
          "/edr/collections",
          "/pages/stations",
          "/pages/holdings");

  private static final List<String> OF_SMALL =
      List.of(
          "/overview.csv?network=small",
          "/v2/stations/metadata?network=small",
          "/v2/stations/latest?stid=ROOF",
          "/erddap/tabledap/network_small.nccsv",
          "/edr/collections/insitu-observations-small/locations",
          "/stats.csv?network=small&var=air_temperature");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Instant now = Instant.now().truncatedTo(ChronoUnit.MINUTES);

  @TempDir Path folder;
  private NodeProcess node;

  @BeforeEach
  void start() throws Exception {
    node =
        new NodeProcess(
            folder.resolve("data"), "cluster: {id: owner}", "-XX:+ExitOnOutOfMemoryError");
    put(ROWS + "small,ROOF," + now + ",7\n");
    put("network,station,name,latitude,longitude\nsmall,ROOF,Roof,46,7\n");
  }

  @AfterEach
  void stop() throws Exception {
    node.close();
  }

  @Test
  @Tag("thorough")
  void a_station_may_have_many_dated_positions_but_not_as_many_sensors() {
    String list =
        "network,station,latitude,longitude,from\n"
            + lines(20_000, i -> "sea,SHIP,30." + (100_000 + i) + ",7," + LocalDate.ofEpochDay(-i));

    put(list);

    assertThat(put(list)).containsPattern("\"unchanged\": ?\"?20000");
    assertThat(ok(get("/v2/stations/metadata?stid=SHIP").join())).contains("SHIP", "30.1");
    assertTooLarge(
        post(
            "/observations",
            "network,station,latitude,longitude,variable,height,from\n"
                + lines(
                    20_000,
                    i ->
                        "sea,MAST,30,7,air_temperature,"
                            + (1 + i / 100)
                            + "."
                            + (100 + i % 100)
                            + ","
                            + LocalDate.ofEpochDay(i))),
        "2,000,000");
    assertSmallNetworkIsServed();
  }

  @Test
  @Tag("slow")
  void lines_with_a_different_tag_each_are_stored() {
    var written =
        post(
            "/write?db=tags&precision=s",
            lines(
                700_000,
                i ->
                    "weather,station=S"
                        + i % 500
                        + ",seq=n"
                        + i
                        + " temp_C=1 "
                        + (1_700_000_000 + i)));

    assertThat(written.statusCode()).as(written.body()).isEqualTo(204);
    assertThat(ok(get("/erddap/tabledap/network_tags.csv0?time&station=%22S7%22").join()))
        .hasLineCount(1_400);
  }

  @Test
  @Tag("slow")
  void long_lists_are_served_or_refused_also_after_a_restart() throws Exception {
    put(list(130_000));
    assertTooLarge(get("/overview.csv?limit=10").join(), LIMIT);
    assertTooLarge(get("/v2/stations/metadata").join(), LIMIT);
    assertThat(ok(get("/v2/stations/metadata?stid=S129999").join())).contains("Station 129999");
    assertTooLarge(
        post("/observations", list(249_000).replace("Station", "A much longer name of station")),
        LIMIT);

    stop();
    start();

    assertConcurrentListingsEnd();
    assertSmallNetworkIsServed();
  }

  @Test
  @Tag("slow")
  void the_longest_list_leaves_other_networks_readable() {
    put(list(249_999));

    assertConcurrentListingsEnd();
    assertSmallNetworkIsServed();
  }

  @Test
  @Tag("slow")
  void too_many_ids_in_rows_leave_other_networks_readable() throws Exception {
    put(ROWS + lines(250_000, i -> "ids,R" + i + "," + now + ",1"));

    assertConcurrentListingsEnd();
    assertTooLarge(get("/overview.csv?network=ids").join(), LIMIT);
    assertTooLarge(get("/v2/stations/metadata?network=small,ids").join(), LIMIT);
    assertSmallNetworkIsServed();
    put(ROWS + "Small,YARD," + now + ",5\nother,rOoF," + now + ",4\n");
    assertCaseIsIgnored(node.port());
    put("network,station,network_name,latitude,longitude\n7,SHED,small,46,7\n");
    assertThat(ok(get("/v2/stations/metadata?network=small").join())).contains("ROOF", "SHED");
    assertTooLarge(get("/v2/stations/metadata?stid=ROOF,r7").join(), LIMIT);
    assertTooLarge(get("/v2/stations/metadata?stid=ROOF,AnIdOfManyLetters").join(), LIMIT);
    String events = "/events?station,latitude&network=%22small%22&.since=0";
    try (var stream =
        new Scanner(new HttpProbe(node.port()).open(events), StandardCharsets.UTF_8)) {
      assertThat(stream.findWithinHorizon("data: .*ROOF.*", 0)).contains("46");
    }
    String config =
        "cluster: {id: peer}\npeers: [{cluster: owner, endpoints: ['127.0.0.1:%d']}]"
            .formatted(node.port());
    try (var peer = new NodeProcess(folder.resolve("peer"), config)) {
      assertCaseIsIgnored(peer.port());
    }

    ok(call("ObservationService/Delete", "{'selection': {'networks': ['ids']}}"));

    assertThat(ok(get("/overview.csv").join())).contains("ROOF");
  }

  @Test
  @Tag("slow")
  void rules_are_accepted_up_to_a_limit_and_stay_readable() {
    String flag =
        "network: 'small' station: 'ROOF' from_us: %d to_us: %d reason: '%d%s' flag {variable: 'air_temperature' grade: BAD}";
    try (var grpc = new NodeFixture(node.port())) {
      assertThatThrownBy(
              () -> {
                for (int first = 0; first < 300_000; first += 2_000) {
                  new StationCalls(grpc)
                      .edit(
                          IntStream.range(first, first + 2_000)
                              .mapToObj(i -> flag.formatted(i, i + 1, i, "x".repeat(150)))
                              .toArray(String[]::new));
                }
              })
          .hasMessageContaining("would exceed 32 MiB");
    }

    assertSmallNetworkIsServed();
  }

  private HttpResponse<String> call(String method, String json) {
    return send(
            "/mesohub.v1." + method,
            HttpRequest.newBuilder()
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'))))
        .join();
  }

  private static String list(int stations) {
    return "network,station,name,latitude,longitude,elevation,state,country,status,timezone,owner,surface\n"
        + lines(
            stations,
            i ->
                "big,S"
                    + i
                    + ",Station "
                    + i
                    + ",40."
                    + i
                    + ",-111."
                    + i
                    + ","
                    + i % 3_000
                    + ",UT,US,ACTIVE,America/Denver,Owner "
                    + i % 500
                    + ",grass");
  }

  private static String lines(int count, IntFunction<String> line) {
    return IntStream.range(0, count).mapToObj(line).collect(joining("\n", "", "\n"));
  }

  private void assertConcurrentListingsEnd() {
    var requests =
        IntStream.range(0, 3 * OF_ALL.size())
            .mapToObj(i -> get(OF_ALL.get(i % OF_ALL.size())))
            .toList();
    for (var request : requests) {
      HttpResponse<String> response = request.join();
      assertThat(response.statusCode())
          .as("%s %.300s", response.uri(), response.body())
          .isIn(200, 413, 429);
    }
  }

  private static void assertCaseIsIgnored(int port) {
    var http = new HttpProbe(port);
    for (String path : List.of("/v2/stations/metadata?", "/v2/stations/latest?")) {
      assertThat(http.get(path + "network=small").expect(200).text()).contains("ROOF", "YARD");
      assertThat(http.get(path + "network=SMALL").expect(200).text()).contains("ROOF", "YARD");
      assertThat(http.get(path + "stid=ROOF").expect(200).text()).contains("ROOF", "rOoF");
      assertThat(http.get(path + "stid=small/yard").expect(200).text()).contains("YARD");
    }
  }

  private void assertSmallNetworkIsServed() {
    put(ROWS + "small,ROOF," + now.minusSeconds(60) + ",6\n");
    OF_SMALL.forEach(path -> assertThat(ok(get(path).join())).as(path).contains("ROOF"));
  }

  private static void assertTooLarge(HttpResponse<String> response, String limit) {
    assertThat(response.statusCode())
        .as("%s %.600s", response.uri(), response.body())
        .isEqualTo(413);
    assertThat(response.body()).contains(limit);
  }

  private static String ok(HttpResponse<String> response) {
    assertThat(response.statusCode())
        .as("%s %.300s", response.uri(), response.body())
        .isEqualTo(200);
    return response.body();
  }

  private String put(String text) {
    return ok(post("/observations", text));
  }

  private HttpResponse<String> post(String path, String text) {
    return send(path, HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.ofString(text)))
        .join();
  }

  private CompletableFuture<HttpResponse<String>> get(String path) {
    return send(path, HttpRequest.newBuilder());
  }

  private CompletableFuture<HttpResponse<String>> send(String path, HttpRequest.Builder request) {
    return client.sendAsync(
        request.uri(URI.create("http://127.0.0.1:" + node.port() + path)).build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
