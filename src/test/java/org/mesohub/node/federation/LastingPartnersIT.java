package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.federation.Organisations.Output;

/** Partnerships through the loss of a cluster, and through removals that cannot be delivered. */
@Tag("long")
class LastingPartnersIT {
  private static final String HEADING = "network,station,time,air_temperature[Cel]";
  private static final String GET = "get -v air_temperature -f csv";

  @TempDir Path folder;
  private Organisations all;

  @BeforeEach
  void create() {
    all = new Organisations(folder);
  }

  @AfterEach
  void close() {
    all.close();
  }

  private String invitation(String at, String arguments) {
    return all.run(at, "peer invite " + arguments).strip();
  }

  private void put(String station, int hour, double value) {
    all.put("lab", HEADING, "soil,%s,2024-01-01T%02d:00:00Z,%s".formatted(station, hour, value));
  }

  private void awaitCopy(String... values) throws InterruptedException {
    eventually(
        "the copy",
        () ->
            assertThat(all.run("hub", GET + " --network soil@lab --scope local")).contains(values));
  }

  private String archive() {
    return Pattern.compile("soil\\.old\\d+@lab")
        .matcher(all.run("hub", "peer status"))
        .results()
        .map(MatchResult::group)
        .findFirst()
        .orElseThrow(() -> new AssertionError("no archived copy"));
  }

  /** Lab has joined hub, which keeps a copy of its network soil. */
  private void startWithCopy(String grants, String... hubYaml) throws Exception {
    all.start("hub", hubYaml);
    all.start("lab");
    put("PIT", 1, 4.5);
    String token = hubYaml.length == 0 ? "" : " --token root-token";
    all.run(
        "lab",
        "peer join "
            + invitation("hub", "lab --share uni" + token)
            + " --share soil --allow "
            + grants);
    eventually("the grant", () -> all.run("hub", "peer copy lab soil" + token));
  }

  @Test
  void a_reinstalled_partner_takes_its_place_and_reclaims_its_network() throws Exception {
    startWithCopy("copy");
    all.put("hub", HEADING, "uni,ROOF,2024-01-01T01:00:00Z,9.5");
    put("PIT", 2, 5.5);
    put("PIT", 2, 6.5);
    put("GONE", 1, 7.5);
    all.run("lab", "delete -s GONE --yes");
    all.run("lab", "station set soil/PIT --name Deep --latitude 46.5 --longitude 8.1");
    String rule =
        all.run(
                "lab",
                "adjust -s PIT -v air_temperature --from 2000 --reason calibration --offset 10Cel")
            .replaceAll("(?s).*--withdraw (\\w+).*", "$1");
    put("PIT", 3, 8.5);
    awaitCopy(",14.5", ",16.5", ",18.5");
    all.run(
        "hub", "adjust -s soil@lab/PIT -v air_temperature --from 2000 --reason own --offset 20Cel");

    all.lose("lab");
    put("PIT", 3, 1.5);
    assertThat(all.refused("hub", "peer invite lab")).contains("--replace", "can read uni");
    Output invited = all.attempt("hub", "peer", "invite", "lab", "--replace");
    assertThat(invited.err())
        .contains("takes the place of lab", "copies of soil@lab", "can read uni");
    all.run("lab", "peer join " + invited.out().strip() + " --share soil --allow copy");
    assertThat(all.run("lab", GET + " --network uni")).contains("ROOF");
    awaitCopy(",21.5");

    String archive = eventually("the archive", this::archive);
    assertThat(all.run("hub", GET + " --network " + archive)).contains(",14.5", ",16.5", ",18.5");
    assertThat(all.run("hub", GET + " -s " + archive + "/PIT")).contains(",14.5");
    for (String command :
        List.of(
            GET,
            GET + " -s PIT",
            "latest",
            "stations",
            "overview --format csv",
            "stats -v air_temperature --every day")) {
      assertThat(all.attempt("hub", command.split(" ")).toString())
          .as(command)
          .contains("PIT")
          .doesNotContain(".old");
    }
    var http = new HttpProbe(all.node("hub").port());
    for (String path :
        List.of(
            "/erddap/tabledap/observations.csv",
            "/stats.csv?var=air_temperature",
            "/v2/stations/metadata",
            "/report.json?station=PIT&month=2024-01")) {
      assertThat(http.get(path).expect(200).text()).as(path).contains("PIT").doesNotContain(".old");
    }

    assertThat(all.refused("lab", "peer reclaim hub valley"))
        .contains("cannot return valley", archive.replace("@lab", ""));
    assertThat(all.run("lab", "peer reclaim hub")).contains("reclaimed soil");
    String rows = all.run("lab", GET + " --network soil");
    assertThat(rows).hasLineCount(4).containsSubsequence(",14.5", ",16.5", ",11.5");
    assertThat(all.run("lab", "stations --network soil"))
        .contains("Deep", "46.5")
        .doesNotContain("GONE");
    assertThat(all.run("lab", "peer reclaim hub soil")).contains("of which 0 were missing");
    assertThat(all.run("lab", GET + " --network soil")).isEqualTo(rows);
    awaitCopy(",34.5", ",36.5", ",31.5");
    all.run("lab", "adjust --withdraw " + rule);
    awaitCopy(",24.5", ",26.5", ",21.5");
  }

  @Test
  void a_partner_that_returns_with_its_key_and_fewer_rows_leaves_the_copy_whole() throws Exception {
    startWithCopy("copy");
    awaitCopy(",4.5");
    Path backup = folder.resolve("backup");
    all.run("lab", "backup --keep 2 --with-secrets " + backup);
    all.run("lab", "backup --keep 2 --with-secrets " + backup);
    assertThat(all.run("lab", "status")).containsPattern("backup +\\d+s ago");
    try (Stream<Path> files = Files.walk(backup)) {
      List<Path> catalogues =
          files.filter(file -> file.getFileName().toString().startsWith("catalogue-")).toList();
      assertThat(catalogues)
          .hasSize(2)
          .allSatisfy(file ->
              assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                  .isEqualTo("rw-------"));
    }
    put("PIT", 2, 5.5);
    all.run("lab", "peer share hub valley");
    awaitCopy(",5.5");

    all.lose("lab");
    assertThat(all.run("lab", "restore " + backup))
        .containsSubsequence("cluster name: lab", "paused", "shares with hub: soil (copy)");
    assertThat(all.run("lab", "status")).contains("paused").containsPattern("backup +never");
    all.run("lab", "access resume");
    assertThat(all.run("lab", "status")).doesNotContain("paused");
    String archive = eventually("the archive", this::archive);
    all.run("lab", "delete --network soil --yes");
    put("PIT", 4, 7.5);
    awaitCopy(",7.5");
    assertThat(all.run("hub", GET + " --network " + archive)).contains(",4.5", ",5.5");
    assertThat(all.run("hub", GET)).contains(",7.5").doesNotContain(",4.5", ",5.5");
    assertThat(all.refused("lab", "peer reclaim hub"))
        .contains("has not agreed", "peer invite lab --replace");
  }

  @Test
  void corrections_outlast_a_restore_and_a_reclaim_and_apply_once() throws Exception {
    startWithCopy("copy");
    Path logger =
        Files.writeString(folder.resolve("logger.csv"), "time,tips\n2024-01-01T00:00Z,1\n");
    String put = "put --network soil --station EAST ";
    String correction = "sensors set soil/EAST tips=mm*0.5 --apply";
    String amounts = "get -s EAST -f csv";
    all.run("lab", put + logger + " --column tips=lwe_thickness_of_precipitation_amount[mm]*0.2");
    all.run("lab", "backup --with-secrets " + folder.resolve("backup"));
    Files.writeString(logger, "2024-01-01T01:00Z,1\n", StandardOpenOption.APPEND);
    all.run("lab", put + logger);
    all.run("lab", "sensors set soil/EAST tips=in --apply");
    all.run("lab", correction);
    all.run(
        "lab",
        put
            + Files.writeString(
                folder.resolve("fix.csv"),
                "time,lwe_thickness_of_precipitation_amount[mm]\n2024-01-01T01:00Z,9.5\n"));
    eventually(
        "the copy",
        () -> assertThat(all.run("hub", amounts + " --scope local")).contains(",0.5", ",9.5"));

    all.lose("lab");
    all.run("lab", "restore " + folder.resolve("backup"));
    all.run("lab", put + logger);
    all.run("lab", "access resume");
    eventually("the archive", this::archive);
    all.run("lab", "peer join " + invitation("hub", "lab --replace"));
    assertThat(all.attempt("lab", "peer", "reclaim", "hub").toString())
        .contains("reclaimed soil", "'tips' of soil/EAST");
    for (String step : List.of("peer reclaim hub", put + logger, correction, put + logger)) {
      all.run("lab", step);
      assertThat(all.run("lab", amounts + " --scope local "))
          .as(step)
          .hasLineCount(3)
          .containsPattern("00:00:00Z,+0.5[,\\n]")
          .containsPattern("01:00:00Z,+9.5");
    }
  }

  @Test
  void a_joiner_reconnects_after_a_restore_and_reclaims_a_renamed_network_once() throws Exception {
    startWithCopy("copy");
    all.run("lab", "adjust -s PIT -v air_temperature --from 2025 --reason drift --offset 1Cel");
    awaitCopy(",4.5");
    all.run("lab", "backup " + folder.resolve("backup"));
    all.lose("lab");
    all.run("lab", "restore " + folder.resolve("backup"));
    eventually(
        "the advice",
        () ->
            assertThat(all.run("lab", "peer status"))
                .contains("partner hub is not connected")
                .doesNotContain("too old"));
    all.run("lab", "access resume");
    assertThat(all.run("lab", "peer join " + invitation("hub", "lab --replace")))
        .doesNotContain("warning");
    put("PIT", 2, 5.5);
    awaitCopy(",5.5");
    all.run("lab", "network rename soil loam");
    eventually(
        "the rename",
        () -> assertThat(all.run("hub", GET + " --scope local")).contains("loam@lab"));

    all.lose("lab");
    all.run("lab", "peer join " + invitation("hub", "lab --replace"));
    assertThat(all.run("lab", "peer reclaim hub"))
        .contains("reclaimed loam from", "also has the copies soil.old");
    assertThat(all.run("lab", GET)).hasLineCount(3).doesNotContain("soil");
  }

  @Test
  void a_partners_network_is_public_while_its_owner_allows_that() throws Exception {
    all.start("hub");
    all.start("lab");
    put("PIT", 1, 4.5);
    all.put("lab", HEADING, "rio,CLOSED,2024-01-01T01:00:00Z,1.5");
    all.put("hub", HEADING, "uni,ROOF,2024-01-01T01:00:00Z,9.5");
    all.run("lab", "peer join " + invitation("hub", "lab") + " --share soil,rio");
    String ops = " --token " + all.run("hub", "token create ops --rights read,admin").strip();
    assertThat(all.refused("hub", "access publish soil@lab" + ops)).contains("--allow anonymous");

    all.run("lab", "peer share hub soil --allow anonymous");
    eventually("the grant", () -> all.run("hub", "access publish soil@lab" + ops));
    for (String read : List.of(GET, "stations", "stats -v air_temperature")) {
      assertThat(all.run("hub", read)).contains("PIT").doesNotContain("CLOSED", "ROOF");
    }

    all.run("lab", "peer share hub soil");
    eventually(
        "the withdrawal",
        () -> assertThat(all.attempt("hub", GET.split(" ")).out()).doesNotContain("PIT"));
  }

  @Test
  void paused_access_can_be_revoked_before_it_is_resumed() throws Exception {
    all.start("hub");
    all.start("lab");
    all.put(
        "hub", HEADING, "uni,ROOF,2024-01-01T01:00:00Z,9.5", "roofs,TOP,2024-01-01T01:00:00Z,8.5");
    all.run("lab", "peer join " + invitation("hub", "lab --share uni,roofs"));
    String ops = " --token " + all.run("hub", "token create ops --rights read,put,admin").strip();
    all.run("hub", "token create idaho --rights peer" + ops);
    all.run("hub", "access publish uni" + ops);
    all.run("hub", "access publish roofs" + ops);
    all.run("hub", "backup " + folder.resolve("backup") + ops);

    all.lose("hub");
    all.run("hub", "restore " + folder.resolve("backup"));
    assertThat(all.refused("hub", GET)).contains("token");
    all.run("hub", "peer unshare lab roofs" + ops);
    all.run("hub", "access publish roofs --stop" + ops);
    all.run("hub", "token revoke idaho" + ops);
    assertThat(all.run("hub", "access resume" + ops))
        .isEqualTo("resumed:\n  public networks: uni\n  shares with lab: uni\n");
    assertThat(all.run("hub", GET)).contains("ROOF").doesNotContain("TOP");

    String invitation = invitation("hub", "lab --replace" + ops);
    assertThat(all.refused("lab", "peer join " + invitation)).contains("--replace");
    all.run("lab", "peer join --replace " + invitation);
    assertThat(all.run("lab", GET)).contains("uni@hub,ROOF").doesNotContain("TOP");
  }

  @Test
  void a_removal_reaches_an_inviter_that_was_down() throws Exception {
    startWithCopy(
        "copy,anonymous",
        "security: {anonymous: [read], tokens: [{principal: root, token: root-token, rights: [read, admin]}]}");
    awaitCopy(",4.5");
    all.node("hub").stop();
    assertThat(all.run("lab", "peer remove hub")).contains("when it can be reached");
    all.node("hub").start();
    eventually(
        "the removal",
        () ->
            assertThat(all.run("hub", "peer status --token root-token"))
                .contains("lab has removed this cluster"));
    assertThat(all.run("hub", "peer status --json --token root-token"))
        .containsPattern("(?i)has_?removed_?this_?cluster\" ?: ?true");
    assertThat(all.attempt("hub", (GET + " --scope local").split(" ")).out()).doesNotContain("PIT");
    assertThat(all.run("hub", GET + " --scope local --token root-token")).contains("PIT");
  }

  @Test
  void a_node_that_has_heard_nothing_of_a_partner_reports_only_the_outage() throws Exception {
    startWithCopy("copy");
    awaitCopy(",4.5");
    all.node("lab").stop();
    all.node("hub").stop();
    try (Stream<Path> announced = Files.list(folder.resolve("hub/peers"))) {
      for (Path file : announced.toList()) {
        Files.delete(file);
      }
    }
    all.node("hub").start();
    assertThat(all.attempt("hub", GET.split(" ")).toString())
        .contains("lab")
        .doesNotContain("no longer updated");
  }

  @Test
  void a_replaced_partnership_keeps_its_shares_and_a_new_one_has_none() throws Exception {
    all.start("hub");
    all.start("lab");
    put("PIT", 1, 4.5);
    all.run("lab", "peer join " + invitation("hub", "lab") + " --share soil");
    assertThat(all.run("lab", "peer join " + invitation("hub", "lab --replace")))
        .contains("hub can read soil");

    all.run("hub", "peer remove lab");
    assertThat(all.run("lab", "peer join " + invitation("hub", "lab"))).doesNotContain("soil");
    assertThat(all.attempt("hub", GET.split(" ")).out()).doesNotContain("PIT");
  }

  @Test
  void a_join_replaces_the_own_unused_invitation_and_a_share_names_the_grants_that_end()
      throws Exception {
    all.start("hub");
    all.start("lab");
    put("PIT", 1, 4.5);
    String ofHub = invitation("hub", "lab");
    String ofLab = invitation("lab", "hub --share soil --allow forward,anonymous");
    assertThat(all.run("lab", "peer join " + ofHub))
        .contains("own invitation for hub is not needed")
        .doesNotContain("soil");
    assertThat(all.refused("hub", "peer join " + ofLab))
        .contains("is already a partner")
        .doesNotContain("peer remove");
    all.run("lab", "peer share hub soil --allow forward,anonymous");
    eventually("the share", () -> assertThat(all.run("hub", GET)).contains("soil@lab,PIT"));
    assertThat(all.run("lab", "peer share hub soil --allow copy"))
        .contains("ended for soil: forward,anonymous");
  }
}
