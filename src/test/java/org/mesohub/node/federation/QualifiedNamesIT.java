package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.StatsRequest;

/** A hub and two partners that use the same names for different stations. */
@Tag("long")
class QualifiedNamesIT {
  private static final String HEADER =
      "network,station,time,latitude,longitude,air_temperature [Cel]";
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  @TempDir static Path folder;
  private static Organisations all;

  @BeforeAll
  static void start() throws Exception {
    all = new Organisations(folder);
    all.start("hub", "federation: {transit: true}");
    all.start("lab");
    all.start("farm");
    put("hub", "default,ROOF,-12", "default,SHED,-3", "me@home,A,1", "old@lab,A,4", "10,J,1");
    put(
        "lab",
        "valley,ROBL,7.25",
        "valley,PASS,5",
        "soil,S,1",
        "me@home,A,2",
        "old,A,6",
        "planned,P,1",
        "agro,FIELD,9",
        "hill,TOP,8",
        "lake,BUOY,7",
        "twice,T,1");
    put(
        "farm",
        "default,ROOF,18",
        "default,SHED,20",
        "soil,S,2",
        "1,A,1",
        "10,K,2",
        "100,A,3",
        "2,A,4",
        "twice,T,2");
    all.run("hub", "station set planned/MINE --name Mine");
    all.partners(
        "hub",
        "--share default",
        "lab",
        "--share valley,soil,me@home,old,planned,agro,hill,lake,twice --allow forward,anonymous");
    all.partners(
        "hub",
        "--share valley@lab --joint 10",
        "farm",
        "--share default,soil,1,100,2,twice --joint 10");
    eventually(
        "the hub passes valley on", () -> assertThat(rows("farm", "--network valley")).hasSize(4));
    eventually(
        "farm shares",
        () -> assertThat(rows("hub", "-s default/ROOF,default@farm/ROOF")).hasSize(4));
  }

  @AfterAll
  static void stop() {
    all.close();
  }

  /** Puts each NETWORK,STATION,VALUE on two days. */
  private static PutResponse put(String at, String... stations) {
    var lines = new ArrayList<>(List.of(HEADER));
    for (String station : stations) {
      for (int day = 1; day <= 2; day++) {
        lines.add(station.replaceFirst(",([^,]*)$", ",2024-01-0" + day + "T12:00:00Z,40,10,$1"));
      }
    }
    return all.node(at).put((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Rows as NETWORK/STATION=VALUE. */
  private static List<String> rows(String at, String options) {
    return all.run(at, "get -f csv -v air_temperature " + options)
        .lines()
        .skip(1)
        .map(line -> line.split(",", -1))
        .map(cells -> cells[0] + "/" + cells[1] + "=" + cells[3])
        .toList();
  }

  private static List<String> networks(String command) {
    return all.run("hub", command + " -f csv")
        .lines()
        .skip(1)
        .map(line -> line.split(",", -1)[0])
        .toList();
  }

  private static String http(String path, int status) throws Exception {
    return http("hub", path, status);
  }

  private static String http(String at, String path, int status) throws Exception {
    var uri = URI.create("http://127.0.0.1:" + all.node(at).port() + path);
    var response =
        HTTP.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    return response.body();
  }

  @Test
  void nothing_that_a_partner_does_changes_the_own_station_of_that_name() {
    assertShed("default@farm/SHED=20");
    all.run(
        "farm",
        "adjust default/SHED -v air_temperature --offset 5K --from 2024-01-01 --reason drift");
    assertShed("default@farm/SHED=25");
    all.run("farm", "station move default/SHED --lat 41 --lon 11 --on 2024-01-02");
    assertThat(all.run("hub", "stations -s default/SHED -f csv")).doesNotContain(",41");
    all.run("farm", "station rename default/SHED BARN");
    assertShed("default@farm/BARN=25");
    all.run("farm", "flag default/BARN --as bad -v air_temperature --from 2024-01-01 --reason sun");
    assertShed("default@farm/BARN=");
    all.run("farm", "delete -s BARN --yes");
    assertShed();
    byte[] file =
        (HEADER + "\ndefault,BARN,2023-01-01T12:00:00Z,40,10,9\n").getBytes(StandardCharsets.UTF_8);
    long commit = all.node("farm").put(file).getCommit();
    all.run("farm", "revert --commit " + commit + " --yes");
    assertShed();
  }

  /** A bounding box makes the clusters exchange versions and deletions. */
  private static void assertShed(String... partners) {
    var expected = new ArrayList<>(List.of(partners));
    expected.add("default/SHED=-3");
    for (String box : List.of("", " --bbox 0,30,20,50")) {
      assertThat(rows("hub", "-s SHED -n default,default@farm --qc remove" + box))
          .hasSize(2 * expected.size())
          .hasSameElementsAs(expected);
      assertThat(rows("hub", "-s SHED --qc remove" + box))
          .containsExactly("default/SHED=-3", "default/SHED=-3");
    }
  }

  @Test
  void results_are_in_the_order_of_the_local_names() {
    String named = " -v air_temperature --network 1,100,2";
    assertThat(networks("get" + named + ",10"))
        .containsExactly(
            "10", "10", "100@farm", "1@farm", "2@farm", "10", "10", "100@farm", "1@farm", "2@farm");
    assertThat(networks("get --limit 4" + named))
        .containsExactly("100@farm", "1@farm", "2@farm", "100@farm");
    assertThat(networks("latest" + named)).containsExactly("100@farm", "1@farm", "2@farm");
    assertThat(networks("stations --network 1,100,2"))
        .containsExactly("100@farm", "1@farm", "2@farm");
  }

  @Test
  void a_partner_computes_its_statistics() {

    assertThat(networks("stats --every month --zone solar -v air_temperature --network 1,100,2"))
        .containsExactly("100@farm", "1@farm", "2@farm");
    var request =
        StatsRequest.newBuilder()
            .setEvery("month")
            .setZone("solar")
            .addVariables("air_temperature");
    request.getSelectionBuilder().addNetworks("1@farm").addNetworks("100");
    var responses =
        NodeFixture.await(
            all.node("hub").call(ObservationServiceGrpcClient.Stats, List.of(request.build())));
    assertThat(responses.get(responses.size() - 1).getEnd().getPeers(0).getRows())
        .as("2 statistics, not 4 rows")
        .isEqualTo(2);
  }

  @Test
  void a_bare_name_is_the_own_network_or_the_only_partners() {
    assertThat(rows("hub", "-s default/ROOF")).containsOnly("default/ROOF=-12");
    assertThat(rows("hub", "-s default@hub/ROOF")).containsOnly("default/ROOF=-12");
    assertThat(rows("hub", "-s valley/ROBL")).containsOnly("valley@lab/ROBL=7.25");
    assertThat(all.run("hub", "station show valley/ROBL")).contains("valley@lab");
    assertThat(networks("stations --network planned")).containsExactly("planned");
    assertThat(all.refused("hub", "get --network soil")).contains("soil@farm, soil@lab");
    assertThat(
            all.refused(
                "hub", "flag ROOF -v air_temperature --as bad --from 2024-01-01 --reason x"))
        .contains("default/ROOF, default@farm/ROOF");
  }

  @Test
  void a_put_that_takes_a_partners_name_warns_and_a_deletion_returns_the_name() {
    PutResponse first = put("hub", "agro,MINE,1");
    assertThat(first.getWarningsList()).anyMatch(text -> text.endsWith("name agro@lab"));
    assertThat(rows("hub", "--network agro")).containsOnly("agro/MINE=1");
    assertThat(put("hub", "agro,NEXT,2").getWarningsList()).noneMatch(text -> text.contains("@"));
    all.run("hub", "flag agro/MINE --as bad -v air_temperature --from 2024-01-02 --reason sun");

    // Other networks have rows on these days, so the catalogue still lists this one.
    all.run("hub", "delete -s agro/MINE --yes");
    assertThat(rows("hub", "--network agro")).containsOnly("agro/NEXT=2");
    all.run("hub", "delete -s agro/NEXT --yes");
    assertThat(rows("hub", "--network agro")).containsOnly("agro@lab/FIELD=9");
    assertThat(rows("hub", "-s agro/FIELD")).containsOnly("agro@lab/FIELD=9");
    assertThat(rows("hub", "--network agro@hub")).isEmpty();
    assertThat(rows("hub", "--network agro --as-of " + first.getCommit()))
        .containsOnly("agro/MINE=1");

    assertThat(put("hub", "agro,LAST,3").getWarningsList())
        .anyMatch(text -> text.endsWith("name agro@lab"));
    assertThat(rows("hub", "--network agro")).containsOnly("agro/LAST=3");
  }

  @Test
  void a_revert_returns_the_name() {
    all.run("hub", "revert --commit " + put("hub", "hill,MINE,1").getCommit() + " --yes");
    assertThat(rows("hub", "--network hill")).containsOnly("hill@lab/TOP=8");
  }

  @Test
  void station_records_keep_the_name_until_they_are_removed() {
    byte[] list =
        "network,station,name,latitude,longitude\nlake,MINE,Mine,40,10\n"
            .getBytes(StandardCharsets.UTF_8);
    assertThat(all.node("hub").put(list).getWarningsList())
        .anyMatch(text -> text.endsWith("name lake@lab"));
    assertThat(networks("stations --network lake")).containsExactly("lake");
    all.run("hub", "station remove lake/MINE");
    assertThat(networks("stations --network lake")).containsExactly("lake@lab");
  }

  @Test
  void an_emptied_network_of_two_partners_is_ambiguous_unless_theirs_are_named_too() {
    assertThat(put("hub", "twice,MINE,1").getWarningsList())
        .anyMatch(text -> text.endsWith("name twice@farm or twice@lab"));
    all.run("hub", "delete --network twice --yes");
    assertThat(all.refused("hub", "get --network twice")).contains("twice@farm, twice@lab");
    assertThat(rows("hub", "--network twice,twice@farm,twice@lab"))
        .containsOnly("twice@farm/T=2", "twice@lab/T=1");
  }

  @Test
  void own_names_that_look_qualified_stay_own() {
    put("hub", "me@home,A,1", "old@lab,A,4");
    assertThat(rows("hub", "--network me@home,old@lab")).containsOnly("me@home/A=1", "old@lab/A=4");
    assertThat(rows("hub", "-s A")).contains("me@home@lab/A=2", "old@lab@lab/A=6");
  }

  @Test
  void a_hubs_rule_for_a_partners_station_counts_at_the_hub_only() {
    all.run(
        "hub",
        "adjust valley/PASS -v air_temperature --offset 1K --from 2024-01-01 --reason drift");
    assertThat(rows("hub", "-s PASS")).containsOnly("valley@lab/PASS=6");
    assertThat(rows("farm", "-s PASS")).containsOnly("valley@lab/PASS=5");
    assertThat(rows("lab", "-s PASS")).containsOnly("valley/PASS=5");
    all.run("hub", "station set valley/PASS --name Mine");
    assertThat(all.run("farm", "stations -s PASS")).doesNotContain("Mine");
  }

  @Test
  void a_network_that_is_not_shared_is_not_silently_empty() throws Exception {
    put("lab", "private,X,1");
    assertThat(all.attempt("hub", "get", "--network", "private@lab,valley").err())
        .contains("'private@lab' is not shared")
        .doesNotContain("'valley@lab'");
    assertThat(all.attempt("hub", "stations", "--network", "private@lab").err())
        .contains("'private@lab' is not shared");
  }

  @Test
  void an_export_warns_of_a_partners_rows() {
    var output =
        all.attempt(
            "hub", "export", folder.resolve("export").toString(), "--network", "default,valley");
    assertThat(output.err()).contains("cluster lab may have rows").doesNotContain("farm");
  }

  @Test
  void a_bare_name_resolves_within_a_tokens_networks() throws Exception {
    all.start("desk");
    // Its tokens lock out its partners, so these are not the clusters of the other tests.
    for (String owner : List.of("north", "south")) {
      all.start(owner);
      put(owner, "soil,S,1");
      all.partners("desk", "", owner, "--share soil");
    }
    String admin = all.run("desk", "token create admin --rights admin,read").strip();
    String create = " --token " + admin + " --rights read --network ";
    String qualified = all.run("desk", "token create one" + create + "soil@north").strip();
    String other = all.run("desk", "token create two" + create + "own").strip();
    String path = "/stats.csv?network=soil&var=air_temperature&token=";
    assertThat(http("desk", path + qualified, 200)).contains("soil@north").doesNotContain("south");
    assertThat(http("desk", path + other, 403)).doesNotContain("soil@");

    // The warning of a put names only the networks of its token.
    String writer = " --token " + admin + " --rights read,put --network soil,soil@north";
    String limited = all.run("desk", "token create three" + writer).strip();
    Path file =
        Files.writeString(
            folder.resolve("soil.csv"), HEADER + "\nsoil,MINE,2024-01-01T12:00:00Z,40,10,1\n");
    var output = all.attempt("desk", "put", file.toString(), "--token", limited);
    assertThat(output.out() + output.err()).contains("name soil@north").doesNotContain("south");

    // The past of an emptied network is the own one's for a limited token too.
    String asAdmin =
        " --token "
            + all.run("desk", "token create four --rights admin,read,put,delete --token " + admin)
                .strip();
    String commit =
        all.run("desk", "commits -f csv" + asAdmin).lines().toList().get(1).split(",", -1)[0];
    all.run("desk", "delete --network soil --yes" + asAdmin);
    assertThat(rows("desk", "--network soil --token " + limited)).containsOnly("soil@north/S=1");
    assertThat(rows("desk", "--network soil --as-of " + commit + " --token " + limited))
        .containsOnly("soil/MINE=1");
  }

  @Test
  void a_put_into_a_partners_network_is_refused() {
    for (String at : List.of("hub", "farm")) {
      org.assertj.core.api.Assertions.assertThatThrownBy(() -> put(at, "valley@lab,X,1"))
          .hasMessageContaining("belongs to cluster lab");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/erddap/tabledap/observations.csv?station,air_temperature&network=%22NET%22",
        "/erddap/tabledap/network_NET.csv?station,latitude,air_temperature&network=%22NET%22",
        "/erddap/tabledap/network_NET.csv?station,air_temperature&orderByMean(%22station%22)",
        "/v2/stations/timeseries?stid=NET/ROBL&start=202401010000&end=202401030000",
        "/v2/stations/latest?network=NET",
        "/edr/collections/insitu-observations-NET/locations/NET:ROBL?datetime=2024-01-01T00:00:00Z/2024-01-03T00:00:00Z",
        "/stats.csv?station=NET/ROBL&var=air_temperature&every=day",
        "/pages/series?station=NET/ROBL&from=2024-01-01&to=2024-01-03",
        "/pages/field?network=NET&variable=air_temperature"
      })
  void http_takes_the_qualified_and_the_bare_name(String path) throws Exception {
    assertThat(http(path.replace("NET", "valley@lab"), 200)).contains("7.25");
    assertThat(http(path.replace("NET", "valley"), 200)).contains("7.25");
    assertThat(http(path.replace("NET", "soil"), 400)).contains("soil@farm, soil@lab");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      value = {
        "/v2/stations/latest?stid=ROOF -12",
        "/stats.csv?station=ROOF&var=air_temperature -12",
        "/edr/collections/insitu-observations/locations/ROOF -12",
        "/v2/stations/metadata?radius=ROOF,10 \"STID\":\"ROOF\""
      })
  void a_station_id_of_two_owners_is_the_own_station(String path, String expected)
      throws Exception {
    assertThat(http(path, 200)).contains(expected).doesNotContainPattern("[,:\\[]18(\\.0)?[,\\]}]");
  }
}
