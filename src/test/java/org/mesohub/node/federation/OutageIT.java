package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.http.Completeness;

/**
 * A hub with three spokes: farm is up, lab is stopped and has a copy of the hub's network, and the
 * partner mine hangs.
 */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OutageIT {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String TABLE = "/erddap/tabledap/";
  private static final String EDR = "/edr/collections/insitu-observations";
  @TempDir static Path folder;
  private static Organisations all;
  private static PausableRelay toMine;

  @BeforeAll
  static void start() throws Exception {
    all = new Organisations(folder);
    all.start("hub", "federation: {transit: true}", "owner: {uni: hub}");
    all.start("lab", "federation: {policies: {secret: hub}}");
    all.start("farm");
    all.start("mine");
    put("lab", "secret", "VAULT");
    put("hub", "uni", "FUEN");
    put("hub", "city", "PARK");
    put("hub", "city", "ROOF");
    put("hub", "both", "EAST");
    put("lab", "uni", "FUEN");
    put("lab", "both", "WEST");
    put("lab", "valley", "ROOF");
    put("farm", "agro", "CORN");
    put("mine", "city", "PIT");
    toMine = new PausableRelay(all.node("mine").port());
    all.run("hub", "peer add mine -e 127.0.0.1:" + toMine.port());
    all.run("hub", "peer separate mine");
    all.add("hub", "lab");
    all.add("hub", "farm");
    awaitStored("hub", "mine", "\"city@mine\":[\"PIT\"]");
    awaitStored("hub", "lab", "WEST");
    awaitStored("hub", "farm", "CORN");
    all.add("farm", "hub");
    awaitStored("farm", "hub", "WEST");
    toMine.pause();
    assertThat(all.run("hub", "get -s PARK")).as("before the hang is noticed").contains("11.5");
    all.node("lab").stop();
    eventually(
        "both are down",
        () ->
            assertThat(all.run("hub", "status"))
                .containsPattern("peer down +lab, silent for")
                .containsPattern("peer down +mine, silent for"));
    eventually(
        "farm knows it",
        () ->
            assertThat(all.run("farm", "status --json"))
                .contains("\"peersDown\":{\"lab\":\"behind hub, silent"));
  }

  @AfterAll
  static void stop() throws IOException {
    toMine.close();
    all.close();
  }

  private static void put(String at, String network, String station) {
    all.put(
        at,
        "network,station,time,latitude,longitude,air_temperature[Cel]",
        network + "," + station + ",2024-05-01T12:00:00Z,40,-3,11.5");
  }

  private static Path file(String at, String peer) {
    return folder.resolve(at + "/peers/" + peer + ".holdings.gz");
  }

  private static void awaitStored(String at, String peer, String text) throws InterruptedException {
    eventually(
        at + " remembers " + text,
        () -> {
          try (var in = new GZIPInputStream(Files.newInputStream(file(at, peer)))) {
            return assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8)).contains(text);
          } catch (IOException e) {
            throw new AssertionError(e);
          }
        });
  }

  /** The status, the clusters that the header names, and the body. */
  private static String get(String at, String path) {
    URI uri =
        URI.create(
            "http://127.0.0.1:"
                + all.node(at).port()
                + path.replace("'", "%22").replace(">", "%3E"));
    var response =
        HTTP.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
            .join();
    return response.statusCode()
        + " "
        + response.headers().allValues(Completeness.HEADER)
        + " "
        + response.body();
  }

  private static Stream<String> requests(String network, String station) {
    return Stream.of(
            TABLE + "network_NET.csv",
            TABLE + "network_NET.csv?&time>=max(time)-1day",
            TABLE + "observations.csv?&station='STN'",
            TABLE + "observations.csv?&network='NET'",
            "/stats.csv?network=NET&var=temp&zone=solar",
            "/stats.json?station=STN&var=temp",
            "/indices.csv?station=STN&index=FD&every=year",
            "/report.html?station=STN&month=2024-05",
            "/v2/stations/latest?stid=" + station.toLowerCase(Locale.ROOT),
            "/v2/stations/latest?network=NET",
            "/v2/stations/metadata?stid=NET/STN",
            "/v2/stations/timeseries?stid=STN&start=202405010000&end=202405020000",
            EDR + "-NET/locations/STN",
            EDR + "/locations/STN",
            EDR + "-NET/radius?coords=POINT(-3%2040)&within=5&within-units=km",
            "/plot.png?station=STN&width=300",
            "/pages/series?station=NET/STN")
        .map(path -> path.replace("NET", network).replace("STN", station));
  }

  private static void assertServed(String at, String network, String station) {
    SoftAssertions.assertSoftly(softly ->
        requests(network, station)
            .forEach(path -> softly.assertThat(get(at, path)).as(at + path).startsWith("200 [] ")));
    assertThat(all.run(at, "get -s " + station)).contains("11.5");
  }

  @ParameterizedTest
  @Order(1)
  @CsvSource({"hub,city,PARK", "hub,uni,FUEN", "hub,agro,CORN", "farm,agro,CORN", "farm,city,PARK"})
  void networks_of_clusters_that_are_up_are_served(String at, String network, String station) {
    assertServed(at, network, station);
  }

  @ParameterizedTest
  @Order(1)
  @CsvSource({
    "hub,valley,ROOF",
    "hub,both,EAST",
    "hub,unknown,NOPE",
    "farm,valley,ROOF",
    "farm,unknown,NOPE"
  })
  void what_the_peer_may_hold_is_unavailable(String at, String network, String station) {
    SoftAssertions.assertSoftly(softly ->
        requests(network, station)
            .forEach(
                path -> softly.assertThat(get(at, path)).as(at + path).startsWith("503 [lab")));
  }

  @Test
  @Order(1)
  void an_empty_result_of_an_own_network_is_complete() {
    assertThat(get("hub", TABLE + "network_uni.csv?&time>=now-1hour")).startsWith("404 [] ");
    assertThat(get("farm", TABLE + "network_agro.csv?&station='NOPE'")).startsWith("404 [] ");
    assertThat(get("hub", TABLE + "network_uni.csv?&.scope=all")).startsWith("503 [lab");
  }

  @ParameterizedTest
  @Order(1)
  @ValueSource(
      strings = {
        "get -s city/ROOF",
        "get --network city --from 2025",
        "latest -s PARK",
        "stats -s PARK -v temp",
        "indices --network city -i FD",
        "report -s PARK --month 2024-05",
        "stations --network city",
        "station show PARK",
        "station show EAST --scope local",
        "station set PARK --name Park",
        "flag --list -s PARK",
        "flag -s PARK -v temperature --from 2023 --to 2024 --as bad --reason test",
        "export FOLDER/plain --network city",
        "export FOLDER/package --network city --package"
      })
  void commands_for_own_networks_do_not_mention_the_peer(String command) {
    var output = all.attempt("hub", command.replace("FOLDER", folder.toString()).split(" "));
    assertThat(output.code()).as(output.err()).isZero();
    assertThat(output.err()).doesNotContainPattern("\\b(lab|mine)\\b");
  }

  @ParameterizedTest
  @Order(1)
  @ValueSource(strings = {"valley/ROOF", "NOPE"})
  void a_report_names_the_peer_that_may_have_its_station(String station) {
    var output = all.attempt("hub", "report", "-s", station, "--month", "2024-05");
    assertThat(output.code()).as(output.err()).isEqualTo(3);
    assertThat(output.err())
        .containsPattern("cluster lab.* did not respond")
        .doesNotContain("not found", "check the name");
  }

  @Test
  @Order(1)
  void a_check_names_the_neighbours_that_it_lacks() {
    var output = all.attempt("hub", "check", "--network", "city");
    assertThat(output.code()).as(output.err()).isZero();
    assertThat(output.err()).contains("cluster lab did not respond, so its stations were not used");
    assertThat(all.refused("hub", "check --network both")).contains("lab");
    assertThat(all.refused("hub", "flag --list -s EAST")).contains("former ids are unknown");
  }

  @Test
  @Order(1)
  void commands_give_the_local_part_of_a_shared_network() {
    var shown = all.attempt("hub", "station", "show", "EAST");
    assertThat(shown.out()).contains("EAST");
    assertThat(shown.err()).contains("lab");
    all.run("hub", "export " + folder.resolve("east") + " -s EAST --package");
  }

  @Test
  @Order(1)
  void catalogues_mark_what_is_unavailable() {
    for (String at : List.of("hub", "farm")) {
      for (String path :
          List.of(
              "/erddap/info/index.csv",
              TABLE + "index.json",
              TABLE + "allDatasets.csv",
              "/erddap/search/index.csv?searchFor=valley",
              "/erddap/info/network_valley/index.csv",
              "/edr/collections",
              EDR + "-valley")) {
        assertThat(get(at, path))
            .as(path)
            .startsWith("200 [lab")
            .contains("UNAVAILABLE: no response from cluster lab", "valley");
      }
      for (String path : List.of("/v2/networks", "/pages/holdings", "/pages/stations?q=PARK")) {
        assertThat(get(at, path)).as(path).startsWith("200 [lab").contains("\"cluster\":\"lab\"");
      }
      assertThat(get(at, "/erddap/info/network_city/index.csv")).startsWith("200 [] ");
      assertThat(get(at, "/erddap/info/network_both/index.csv"))
          .contains("INCOMPLETE: no response");
      assertThat(get(at, "/erddap/info/network_unknown/index.csv")).startsWith("503 [lab");
      assertThat(get(at, "/erddap/search/index.csv?searchFor=xyzzy")).startsWith("503 [lab");
      assertThat(get(at, "/edr/collections?partial=deny")).startsWith("503 [lab");
    }
  }

  @Test
  @Order(2)
  void the_knowledge_survives_restarts() throws InterruptedException {
    all.node("hub").stop();
    all.node("farm").restart();
    assertServed("farm", "agro", "CORN");
    assertThat(get("farm", TABLE + "network_valley.csv")).startsWith("503 [hub");

    all.node("hub").start();
    assertServed("hub", "uni", "FUEN");
    assertThat(all.refused("hub", "get -s PIT")).contains("mine");
    eventually("farm reaches the hub", () -> all.run("farm", "get -s PARK"));
    assertThat(get("farm", TABLE + "network_both.csv")).startsWith("503 [lab");
  }

  @Test
  @Order(3)
  void anonymous_readers_are_served_and_see_no_restricted_name() throws Exception {
    assertThat(get("hub", "/erddap/info/index.csv")).contains("network_secret");
    all.node("hub").close();
    all.start("hub", "security: {anonymous: [read]}", "federation: {policies: {uni: private}}");

    requests("city", "PARK")
        .forEach(path -> assertThat(get("hub", path)).as(path).startsWith("200 [] "));
    assertThat(get("hub", TABLE + "observations.csv")).startsWith("503 [lab");
    assertThat(get("hub", "/erddap/info/index.csv"))
        .startsWith("200 [lab")
        .contains("network_valley", "city@mine")
        .doesNotContain("secret", "network_uni");
  }

  @Test
  @Order(4)
  void with_damaged_files_only_a_partner_is_ruled_out() throws Exception {
    all.node("hub").close();
    Files.writeString(file("hub", "lab"), "damaged");
    Files.writeString(file("hub", "mine"), "");
    all.start("hub");
    assertThat(get("hub", TABLE + "network_city.csv"))
        .startsWith("503 [lab")
        .doesNotContain("mine");

    all.run("hub", "peer remove lab");
    eventually("its file is deleted", () -> assertThat(file("hub", "lab")).doesNotExist());
    assertThat(get("hub", TABLE + "network_city.csv")).startsWith("200 [] ").contains("PARK");
  }
}
