package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.CapturedLog;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.federation.Organisations.Output;

/** Copies that stand in for a peer, copies of partners' networks, and position conflicts. */
@Tag("long")
class CopiesIT {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String HEADING =
      "network,station,time,latitude,longitude,air_temperature[Cel]";
  private static final String TABLE =
      "/erddap/tabledap/observations.csv?air_temperature&station=%22";
  private static final String STATS = " --every day -v air_temperature --stat mean";

  private final CapturedLog log = new CapturedLog();
  @TempDir Path folder;
  private int logged;
  private Organisations all;

  @BeforeEach
  void create() {
    all = new Organisations(folder);
  }

  @AfterEach
  void close() {
    all.close();
    log.close();
  }

  private void put(String at, String station, int hour, String position, double value) {
    all.put(
        at,
        HEADING,
        "%s,2024-01-01T%02d:00:00Z,%s,%s"
            .formatted(station.replace('/', ','), hour, position, value));
  }

  private Output hub(String command) {
    Output output = all.attempt("hub", command.split(" "));
    assertThat(output.code()).as("%s: %s", command, output).isZero();
    return output;
  }

  private HttpResponse<String> get(String path, String... headers) {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + all.node("hub").port() + path));
    if (path.startsWith("/mesohub.v1")) {
      request
          .header("content-type", "application/json")
          .POST(
              HttpRequest.BodyPublishers.ofString("{\"selection\": {\"networks\": [\"valley\"]}}"));
    }
    return HTTP.sendAsync(
            (headers.length == 0 ? request : request.headers(headers)).build(),
            HttpResponse.BodyHandlers.ofString())
        .join();
  }

  private String warning(String path, String... headers) {
    HttpResponse<String> response = get(path, headers);
    assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(200);
    return response.headers().firstValue("mesohub-warning").orElse("");
  }

  /** Waits until the hub has recorded its copy as complete. */
  private void awaitRecord() throws InterruptedException {
    eventually(
        "the copy is recorded",
        () -> assertThat(log.text().substring(logged)).contains("peer lab: the copy is complete"));
    logged = log.text().length();
  }

  @Test
  void a_pulled_copy_serves_readers_who_accept_its_age_and_merged_stations_are_reported()
      throws Exception {
    int port = all.start("lab").port();
    put("lab", "valley/V1", 1, "46.51,8.12", 4.5);
    put("lab", "roofs/ROOF", 1, "37.4,-5.9", 18);
    put("lab", "roofs/YARD", 1, "60.2,24.9", 1);
    all.start(
        "hub",
        "peers: [{cluster: lab, endpoints: ['127.0.0.1:%d'], pull: {networks: [valley], every: 1s}}]"
            .formatted(port));
    put("hub", "roofs/ROOF", 2, "60.2,24.9", -14);
    put("hub", "roofs/YARD", 2, "60.171,24.941", 2);

    eventually(
        "the conflict is reported",
        () ->
            assertThat(hub("peer status").out())
                .contains("roofs/ROOF has distant", "peer separate lab"));
    for (String command :
        List.of("get -s ROOF -v air_temperature", "stats -s ROOF" + STATS, "stations")) {
      assertThat(hub(command).err()).as(command).contains("roofs/ROOF has distant");
    }
    assertThat(warning(TABLE + "ROOF%22")).contains("roofs/ROOF");
    assertThat(warning(TABLE + "YARD%22")).isEmpty();
    assertThat(hub("get -s ROOF --scope local").err()).doesNotContain("warning");

    awaitRecord();
    all.node("lab").stop();
    all.node("hub").restart();

    assertThat(hub("get --network valley --max-copy-age 1h").out()).contains("4.5");
    for (String command :
        List.of(
            "get --network valley",
            "get -s V1",
            "get --network valley --count",
            "stations --network valley",
            "stats --network valley" + STATS,
            "report -s valley/V1 --month 2024-01")) {
      assertThat(hub(command + " --max-copy-age 1h").err())
          .as(command)
          .containsPattern("copy that is \\d+ s old");
      assertThat(all.refused("hub", command)).contains("--max-copy-age");
    }
    assertThat(all.refused("hub", "get --network valley --max-copy-age 1ms"))
        .contains("INCOMPLETE");
    assertThat(all.refused("hub", "get --max-copy-age 1h"))
        .contains("INCOMPLETE")
        .doesNotContain("copy");
    assertThat(all.refused("hub", "get --max-copy-age soon")).contains("not a duration");
    for (String path :
        List.of(
            "/erddap/tabledap/network_valley.csv?air_temperature&.",
            "/erddap/tabledap/network_valley.nc?air_temperature&.",
            "/stats.json?network=valley&every=day&var=air_temperature&stat=mean&",
            "/v2/stations/timeseries?stid=V1&start=202401010000&end=202401020000&",
            "/pages/series?station=valley/V1&from=2024-01-01&to=2024-01-02&",
            "/mesohub.v1.ObservationService/Query?")) {
      String plain = path.replaceAll("[&.?]+$", "");
      assertThat(warning(path + "max-copy-age=1h")).as(path).contains("s old");
      assertThat(warning(plain, "mesohub-max-copy-age", "1h")).as(path).contains("s old");
      assertThat(get(plain).statusCode()).as(path).isEqualTo(503);
      assertThat(get(plain).body()).contains("max-copy-age");
      assertThat(get(path + "max-copy-age=soon").body()).contains("not a duration");
    }

    hub("delete --network valley --yes");
    assertThat(all.refused("hub", "get --network valley --max-copy-age 1h")).contains("INCOMPLETE");
  }

  @Test
  void a_partners_network_is_copied_while_its_owner_grants_it() throws Exception {
    all.start("hub", "federation: {maxCopyAge: 1h}");
    all.start("lab");
    put("hub", "valley/V1", 1, "60.2,24.9", -14.5);
    put("lab", "valley/V1", 1, "46.51,8.12", 4.5);
    put("lab", "valley/V2", 1, "46.61,8.12", 7.5);
    all.partners("hub", "--share valley", "lab", "--share valley");
    String copy = "get --network valley@lab --scope local";

    assertThat(all.refused("hub", "peer copy lab valley"))
        .contains("mesohub peer share hub valley --allow copy");
    all.run("lab", "peer share hub valley --allow copy");
    eventually("the grant arrives", () -> hub("peer copy lab valley"));
    eventually("rows arrive", () -> assertThat(hub(copy).out()).contains("4.5", "7.5"));
    all.run("lab", "delete -s V2 --yes");
    all.run(
        "lab",
        "adjust -s valley/V1 -v air_temperature --offset 5Cel --from 2024-01-01 --reason test");
    eventually(
        "changes arrive", () -> assertThat(hub(copy).out()).contains("9.5").doesNotContain("7.5"));
    assertThat(hub("get --network valley").out()).contains("-14.5").hasLineCount(2);
    assertThat(hub("get --scope all").out()).hasLineCount(3);
    assertThat(all.run("lab", "get --scope all")).hasLineCount(3);

    awaitRecord();
    all.run("lab", "peer unshare hub valley");
    eventually(
        "the copy is frozen",
        () -> assertThat(hub("peer status").out()).contains("mesohub delete --network valley@lab"));
    assertThat(hub("get --network valley@lab").err()).contains("no longer updated (complete at");
    eventually(
        "the overview marks it",
        () ->
            assertThat(get("/overview.csv?scope=all").body())
                .contains("valley@lab,V1,,lab,unavailable"));
    assertThat(get("/overview.json").body()).contains("no longer updated");
    assertThat(get("/overview.csv?state=silent").body())
        .contains("valley,V1")
        .doesNotContain("valley@lab");
    assertThat(hub("stats --network valley@lab" + STATS).err()).contains("no longer updated");
    assertThat(warning(TABLE + "V1%22&network=%22valley@lab%22")).contains("no longer updated");
    assertThat(hub("get --network valley").err()).doesNotContain("warning");

    hub("delete --network valley@lab --yes");
    all.node("hub").restart();
    all.run("lab", "peer share hub valley");
    eventually(
        "the owner's rows are read",
        () -> assertThat(hub("get --network valley@lab").out()).contains("9.5"));
    eventually(
        "the notice ends",
        () -> assertThat(hub("peer status").out()).doesNotContain("no longer updated"));
    all.run("lab", "peer share hub valley --allow copy");
    awaitRecord();

    all.node("lab").stop();
    all.node("hub").restart();
    Output served = hub("get --network valley@lab");
    assertThat(served.out()).contains("9.5");
    assertThat(served.err()).contains("s old");
    assertThat(hub("days").err()).contains("s old");
    assertThat(get("/pages/field?variable=air_temperature&time=2024-01-01T01:00Z").body())
        .contains("warning: cluster lab is down");
    assertThat(get(TABLE + "V1%22&network=%22valley@lab%22&.max-copy-age=0s").statusCode())
        .isEqualTo(503);

    assertThat(hub("peer copy lab valley --stop").out()).contains("copying nothing");
    hub("peer remove lab");
    eventually(
        "the copy is frozen", () -> assertThat(hub("get").err()).contains("no longer updated"));
    assertThat(warning(TABLE + "V1%22&network=%22valley@lab%22")).contains("no longer updated");
    assertThat(get(TABLE + "V1%22").body()).contains("-14.5").doesNotContain("9.5");
  }

  @Test
  void a_separated_peer_pushes_only_joint_networks_and_its_pull_is_translated() throws Exception {
    int port = all.start("hub").port();
    all.start(
        "lab",
        "peers: [{cluster: hub, endpoints: ['127.0.0.1:%d'], push: {}, pull: {networks: [uni], every: 1s}}]"
            .formatted(port));
    all.add("hub", "lab");
    hub("peer separate lab --share uni --joint common --allow copy");
    put("lab", "uni/U1", 1, "46.51,8.12", 4.5);
    eventually(
        "the push is refused",
        () ->
            assertThat(all.run("lab", "peer status")).contains("only the joint networks [common]"));

    all.run("lab", "peer separate hub --joint common --allow copy");
    all.run("lab", "peer unshare hub uni"); // it has stayed joint because of the push
    all.run("lab", "peer share hub uni --allow copy");
    put("lab", "common/C1", 1, "46.51,8.12", 7.5);
    eventually(
        "joint rows arrive",
        () -> assertThat(hub("get --scope local").out()).contains("7.5").doesNotContain("4.5"));

    put("hub", "uni/U1", 1, "60.2,24.9", -14.5);
    eventually(
        "pulled rows arrive",
        () -> assertThat(all.run("lab", "get --scope local --network uni@hub")).contains("-14.5"));
    assertThat(all.run("lab", "get --network uni")).doesNotContain("-14.5");
    assertThat(hub("get --network uni@lab").out()).contains("4.5");
    assertThat(all.refused("lab", "peer copy hub uni")).contains("configuration file");

    awaitRecord();
    all.node("lab").stop();
    eventually(
        "the pushed copy serves",
        () -> assertThat(hub("get --network common --max-copy-age 1m").err()).contains("s old"));
    assertThat(all.refused("hub", "get --network uni@lab --max-copy-age 1m"))
        .contains("INCOMPLETE");
  }

  @Test
  void anonymous_readers_see_a_copy_and_its_warning_only_with_the_grant() throws Exception {
    String admin = " --token secret-of-the-operator";
    all.start(
        "hub",
        "security: {anonymous: [read], tokens: [{principal: ops, token: secret-of-the-operator, rights: [read, admin]}]}");
    all.start("lab");
    put("lab", "valley/V1", 1, "46.51,8.12", 4.5);
    all.run(
        "lab",
        "peer join "
            + hub("peer invite lab" + admin).out().strip()
            + " --share valley --allow copy");
    eventually("the grant arrives", () -> hub("peer copy lab valley" + admin));
    awaitRecord();
    assertThat(hub("get --scope local" + admin).out()).contains("4.5");
    assertThat(hub("get --scope local").out()).doesNotContain("4.5");

    all.run("lab", "peer share hub valley --allow copy,anonymous");
    eventually(
        "the grant arrives", () -> assertThat(hub("get --scope local").out()).contains("4.5"));

    hub("peer remove lab" + admin);
    eventually(
        "the copy is frozen",
        () -> assertThat(hub("stations" + admin).err()).contains("no longer updated"));
    assertThat(hub("get").toString() + hub("stations")).doesNotContain("valley");
  }

  @Test
  void a_copy_follows_reverts_and_does_not_stand_in_for_a_network_shared_later() throws Exception {
    all.start("hub");
    all.start("lab");
    put("hub", "uni/U1", 1, "60.2,24.9", 1);
    put("lab", "valley/V1", 1, "46.51,8.12", 4.5);
    put("lab", "valley/V1", 1, "46.51,8.12", 7.5);
    put("lab", "soil/S1", 1, "46.51,8.12", 2.5);
    all.partners("hub", "--share uni", "lab", "--share valley --allow copy");
    eventually("the grant arrives", () -> hub("peer copy lab valley"));
    awaitRecord();
    String copy = "get --network valley@lab --scope local";
    assertThat(hub(copy).out()).contains("7.5");

    all.run("lab", "revert --commit 2 --yes");
    eventually(
        "the revert arrives",
        () -> assertThat(hub(copy).out()).contains("4.5").doesNotContain("7.5"));

    hub("peer copy lab valley --stop");
    eventually(
        "the copy is frozen",
        () -> assertThat(hub("peer status").out()).contains("no longer updated"));
    all.run("lab", "peer share hub soil");
    eventually("the share arrives", () -> assertThat(hub("get").out()).contains("2.5"));
    all.node("lab").stop();
    assertThat(all.refused("hub", "get --max-copy-age 1h")).contains("INCOMPLETE");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void removal_by_the_owner_freezes_a_copy_and_ends_its_grants(boolean ownerInvites)
      throws Exception {
    String admin = " --token secret-of-the-operator";
    String share = " --share valley --allow copy,anonymous";
    all.start(
        "hub",
        "security: {anonymous: [read], tokens: [{principal: ops, token: secret-of-the-operator, rights: [read, admin]}]}");
    all.start("lab");
    put("lab", "valley/V1", 1, "46.51,8.12", 4.5);
    if (ownerInvites) {
      hub("peer join " + all.run("lab", "peer invite hub" + share).strip() + admin);
    } else {
      all.run("lab", "peer join " + hub("peer invite lab" + admin).out().strip() + share);
    }
    eventually("the grant arrives", () -> hub("peer copy lab valley" + admin));
    awaitRecord();
    assertThat(hub("get --scope local").out()).contains("4.5");

    all.run("lab", "peer remove hub");
    eventually(
        "the copy is frozen",
        () -> assertThat(hub("get --scope local" + admin).err()).contains("no longer updated"));
    assertThat(hub("get --scope local").out()).doesNotContain("4.5");
  }

  @Test
  void the_records_of_a_stopped_copy_give_way_to_those_of_the_owner() throws Exception {
    all.start("hub");
    all.start("lab");
    put("lab", "valley/V1", 1, "46.51,8.12", 4.5);
    all.run("lab", "station rename valley/V1 CAPE");
    all.run("lab", "station set valley/CAPE --name Former");
    all.partners("hub", "", "lab", "--share valley --allow copy");
    eventually("the grant arrives", () -> hub("peer copy lab valley"));
    awaitRecord();
    hub("peer copy lab valley --stop");
    eventually(
        "the copy is frozen",
        () -> assertThat(hub("peer status").out()).contains("no longer updated"));

    assertThat(hub("export " + folder.resolve("export")).err())
        .containsOnlyOnce("warning: the copy of network valley@lab");
    assertThat(get("/v2/networks?id=valley").body()).contains("valley@lab");
    all.run("lab", "revert --commit 2 --yes");
    all.run("lab", "station set valley/V1 --name Current");
    assertThat(hub("stations").out()).contains("V1", "Current").doesNotContain("CAPE", "Former");
    assertThat(get("/v2/stations/latest?network=valley@lab").body())
        .contains("\"V1\"", "Current", "4.5")
        .doesNotContain("CAPE");

    put("lab", "both/B1", 1, "46.51,8.12", 1);
    all.run("lab", "peer share hub both --joint --allow copy");
    hub("peer share lab both --joint");
    eventually(
        "the refusal",
        () -> assertThat(all.refused("hub", "peer copy lab both")).contains("is joint"));

    hub("peer remove lab");
    assertThat(hub("delete --network valley@lab --yes").toString())
        .doesNotContain("delete there too");
    eventually(
        "no station is left", () -> assertThat(hub("stations").out()).doesNotContain("valley"));
    assertThat(hub("overview --format csv").toString()).doesNotContain("valley");
    for (String command : List.of("overview", "objects", "export unused")) {
      assertThat(all.refused("hub", command + " --max-copy-age 1h")).contains("--max-copy-age");
    }
    hub("station set valley@lab/CAPE --name Mine");
    assertThat(hub("stations").err()).contains("records of a deleted copy");
  }

  @Test
  void a_restored_partner_joins_again_and_is_not_falsified_by_its_former_copy(@TempDir Path other)
      throws Exception {
    all.start("hub");
    all.start("lab");
    put("lab", "valley/V1", 1, "46.51,8.12", 4.5);
    put("lab", "valley/V2", 1, "46.61,8.12", 6.5);
    String share = " --share valley --allow copy";
    all.run("lab", "peer join " + hub("peer invite lab").out().strip() + share);
    eventually("the grant arrives", () -> hub("peer copy lab valley"));
    awaitRecord();
    all.run("lab", "backup " + other.resolve("backup"));
    String adjust = "adjust -v air_temperature --from 2000 --reason test --offset ";
    all.run("lab", adjust + "30Cel -s V1");
    all.run("lab", "delete -s V2 --yes");
    eventually(
        "both arrive",
        () -> assertThat(hub("get --scope local").out()).contains("34.5").doesNotContain("V2"));
    hub(adjust + "1Cel -s valley@lab/V1");
    all.node("lab").stop();
    hub("peer remove lab");

    String yaml =
        "data: %s\nlisten: 127.0.0.1:%d\n".formatted(other.resolve("data"), FreePorts.one());
    try (var restored =
        new NodeFixture(
            ConfigFile.parse("restored", yaml, other), () -> System.currentTimeMillis() * 1_000)) {
      String there = " --node 127.0.0.1:" + restored.port();
      hub("restore " + other.resolve("backup") + there);
      hub("peer join " + hub("peer invite lab").out().strip() + share + there);
      assertThat(hub("get --network valley -v air_temperature").out()).contains(",5.5", ",6.5");
      eventually("the notice", () -> assertThat(hub("peer status").out()).contains("valley.old"));
      Matcher archive = Pattern.compile("valley\\.old\\d+@lab").matcher(hub("peer status").out());
      assertThat(archive.find()).isTrue();
      assertThat(hub("get --scope local").out()).doesNotContain("valley");
      eventually(
          "the archive",
          () ->
              assertThat(hub("get --scope local --network " + archive.group()).toString())
                  .contains("34.5", "read only by name"));
      hub("peer copy lab valley");
      eventually(
          "the new copy",
          () ->
              assertThat(hub("get --network valley@lab -v air_temperature --scope local").out())
                  .contains(",5.5", ",6.5"));

      hub("peer share hub valley" + there);
      hub("network rename valley dale" + there);
      eventually(
          "the adjustment under the new name",
          () ->
              assertThat(hub("get --network valley@lab -v air_temperature").out())
                  .contains("dale@lab", ",5.5", ",6.5")
                  .doesNotContain("valley"));
    }
  }
}
