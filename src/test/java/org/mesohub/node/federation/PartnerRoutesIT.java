package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.FreePorts;

/**
 * Lab shares valley and soil through hub, and rio and soil directly with farm, which passes all
 * three on to town. The tests are the steps of one story.
 */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PartnerRoutesIT {
  private static final String HEADER = "network,station,time,air_temperature (degC)";
  private static final String ROWS = "get -v air_temperature -f csv";
  private static final String MEANS = "stats -v air_temperature --stat mean --zone UTC -f csv";
  private static Organisations all;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    all = new Organisations(folder);
    for (String name : List.of("lab", "hub", "farm", "town")) {
      all.start(name);
    }
    all.put(
        "lab",
        HEADER,
        "valley,V,2020-01-01T00:00Z,1",
        "valley,V,2020-01-01T01:00Z,41",
        "rio,R,2020-01-01T00:00Z,2",
        "soil,S,2020-01-01T00:00Z,3",
        "secret,X,2020-01-02T00:00Z,4");
    all.partners("lab", "--share valley,soil --allow forward", "hub", "");
    all.partners("hub", "", "farm", "");
    all.partners("lab", "--share rio,soil --allow forward", "farm", "");
    all.partners("farm", "", "town", "");
    eventually("at hub", () -> all.run("hub", "peer share farm valley soil --allow forward"));
    eventually("at farm", () -> all.run("farm", "peer share town valley rio soil"));
    eventually("at town", () -> assertThat(keys("town", ROWS)).hasSize(4));
  }

  @AfterAll
  static void stop() {
    all.close();
  }

  /** The network and station of each line that a command prints. */
  private static List<String> keys(String at, String command) {
    return all.run(at, command)
        .lines()
        .skip(1)
        .map(line -> line.replaceFirst("^([^,]*),([^,]*),.*", "$1/$2"))
        .toList();
  }

  /** During a rename, a read may fail, but must not lack rows or rules. */
  private static void assertRightOrFails(String at, String command, String expected) {
    Organisations.Output output = all.attempt(at, command.split(" "));
    if (output.code() == 0) {
      assertThat(output.out().replace("dale", "valley"))
          .as("%s: %s: %s", at, command, output)
          .isEqualTo(expected);
    }
  }

  @Order(1)
  @ParameterizedTest
  @ValueSource(strings = {"farm", "town"})
  void each_network_is_read_once_by_whichever_routes_offer_it(String at) {
    assertThat(keys(at, ROWS))
        .containsExactly("rio@lab/R", "soil@lab/S", "valley@lab/V", "valley@lab/V");
    for (String command : List.of("latest -f csv", "stations -f csv", MEANS)) {
      assertThat(keys(at, command))
          .as(command)
          .containsExactly("rio@lab/R", "soil@lab/S", "valley@lab/V");
    }
    assertThat(keys(at, ROWS + " -s V")).hasSize(2);
    assertThat(keys(at, ROWS + " -n valley")).hasSize(2);
    assertThat(all.run(at, "stations -n soil -f csv"))
        .isEqualTo(all.run("lab", "stations -n soil -f csv").replace("soil,", "soil@lab,"));
    // Only the cluster that has both routes can recount a day; 0 stands for unknown.
    assertThat(all.run(at, "days -f csv"))
        .contains(at.equals("farm") ? "2020-01-01,4," : "2020-01-01,0,");
    assertThat(all.run(at, "overview -n rio,soil,valley -f csv"))
        .contains("rio@lab,R", "valley@lab,V")
        .containsOnlyOnce("soil@lab,S");
    assertThat(all.refused(at, "get -n secret@lab")).contains("secret@lab");
  }

  @Order(2)
  @Test
  void rules_of_the_owner_apply_once_and_new_days_arrive_by_the_hub() {
    all.run("lab", "adjust -s soil/S -v air_temperature --offset 10Cel --reason drift");
    assertThat(all.run("farm", ROWS + " -n soil")).contains(",13");
    all.put("lab", HEADER, "valley,W,2020-02-01T00:00Z,5");
    assertThat(keys("farm", ROWS + " --from 2020-02")).containsExactly("valley@lab/W");
  }

  @Order(3)
  @Test
  void an_outage_of_the_hub_concerns_only_what_it_alone_passes_on() throws Exception {
    all.node("hub").stop();
    try {
      assertThat(all.refused("farm", ROWS + " -n valley")).contains("hub");
      assertThat(all.refused("farm", MEANS)).contains("hub");
      assertThat(all.refused("farm", ROWS + " -s V")).contains("hub");
      assertThat(keys("farm", ROWS + " -n rio,soil")).containsExactly("rio@lab/R", "soil@lab/S");
    } finally {
      all.node("hub").start();
    }
    eventually("hub is back", () -> assertThat(keys("farm", ROWS)).hasSize(5));
  }

  @Order(4)
  @Test
  void a_broken_direct_link_is_bypassed_only_for_what_the_hub_passes_on() throws Exception {
    all.run("farm", "peer add lab -e 127.0.0.1:" + FreePorts.one());
    eventually(
        "rio is missed", () -> assertThat(all.refused("farm", ROWS + " -n rio")).contains("lab"));
    eventually("bypassed", () -> assertThat(keys("farm", ROWS + " -n valley,soil")).hasSize(4));
    assertThat(all.refused("farm", ROWS)).contains("lab");
    assertThat(all.refused("farm", "stations")).contains("lab");

    assertThat(all.run("farm", "overview -n valley,soil -f csv"))
        .contains("valley@lab,V", "soil@lab,S")
        .doesNotContain("unavailable");
    all.run(
        "farm",
        "alerts frost --set air_temperature<0Cel --network soil@lab,rio@lab --webhook http://127.0.0.1:"
            + FreePorts.one());
    String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    all.put("lab", HEADER, "soil,COLD," + now + ",-5");
    eventually(
        "the alert by way of the hub",
        () -> assertThat(all.run("farm", "alerts --json")).contains("\"COLD\""));
    all.run("farm", "alerts frost --remove");
    all.run("lab", "delete -s soil/COLD --yes");

    all.add("farm", "lab");
    all.awaitCurrent("farm", "lab");
  }

  @Order(5)
  @Test
  void a_copy_follows_a_rename_that_was_made_while_its_holder_was_down() throws Exception {
    all.run("lab", "peer share farm soil --allow forward,copy");
    eventually("granted", () -> all.run("farm", "peer copy lab soil"));
    eventually(
        "copied",
        () -> assertThat(keys("farm", ROWS + " --scope local")).containsExactly("soil@lab/S"));
    all.run("farm", "adjust -s soil@lab/S -v air_temperature --offset 20Cel --reason test");
    all.node("farm").stop();
    all.run("lab", "network rename soil loam");
    all.put("lab", HEADER, "soil,S,2020-01-01T01:00Z,7");
    all.node("farm").start();

    eventually(
        "followed",
        () ->
            assertThat(keys("farm", ROWS + " -n soil@lab --scope local"))
                .containsExactly("loam@lab/S", "loam@lab/S"));
    eventually(
        "no warning",
        () ->
            assertThat(all.attempt("farm", (ROWS + " -s S").split(" ")).err())
                .doesNotContain("copy"));
    // The owner adds 10, and farm 20.
    assertThat(all.run("farm", ROWS + " -s S"))
        .hasLineCount(3)
        .contains("00:00:00Z,33,", "01:00:00Z,37,");
  }

  @Order(6)
  @Test
  void rules_urls_tokens_alerts_and_onward_shares_follow_a_rename_behind_hubs() throws Exception {
    all.run(
        "farm",
        "flag -s valley@lab/V -v air_temperature --as bad --reason spike --from 2020-01-01T01:00Z --to 2020-01-02");
    eventually(
        "at town",
        () ->
            all.run(
                "town", "adjust -s valley@lab/V -v air_temperature --offset 10Cel --reason test"));
    String admin = " --token " + all.run("town", "token create ops --rights read,admin").strip();
    String guest =
        all.run("town", "token create guest --rights read --network valley@lab" + admin).strip();
    all.run(
        "town",
        "alerts warm --set air_temperature>20Cel --network valley@lab --webhook http://127.0.0.1:"
            + FreePorts.one()
            + admin);
    String atFarm = eventually("at farm", () -> all.run("farm", MEANS + " -s V"));
    String atTown = eventually("at town", () -> all.run("town", ROWS + " -s V" + admin));
    assertThat(atFarm).doesNotContain(",21");
    assertThat(atTown).contains(",11,");

    var rename =
        CompletableFuture.supplyAsync(
            () -> all.run("lab", "network rename valley dale"), work -> new Thread(work).start());
    do {
      assertRightOrFails("farm", MEANS + " -s V", atFarm);
      assertRightOrFails("town", ROWS + " -s V" + admin, atTown);
      assertRightOrFails("town", ROWS + " -s valley@lab/V --token " + guest, atTown);
    } while (!rename.isDone());
    assertThat(rename.join()).contains("valley@lab stays an alias there");

    for (String selection : List.of(" -s V", " -s valley@lab/V", " -s valley/V", " -s dale/V")) {
      assertThat(eventually("farm", () -> all.run("farm", MEANS + selection)))
          .isEqualTo(atFarm.replace("valley", "dale"));
      assertThat(eventually("town", () -> all.run("town", ROWS + selection + " --token " + guest)))
          .isEqualTo(atTown.replace("valley", "dale"));
    }
    assertThat(all.node("farm").page("/erddap/tabledap/network_valley_40_lab.csv?network,station"))
        .contains("dale@lab,V");
    assertThat(all.run("farm", "flag --list")).contains("dale@lab").doesNotContain("valley");
    assertThat(all.run("hub", "peer status"))
        .contains("can read here: dale@lab, ")
        .doesNotContain("valley");
    all.put("lab", HEADER, "dale,W," + Instant.now().truncatedTo(ChronoUnit.SECONDS) + ",25");
    eventually(
        "the alert",
        () -> assertThat(all.run("town", "alerts --json" + admin)).contains("dale@lab"));
  }

  @Order(7)
  @Test
  void a_cluster_that_only_holds_a_token_is_listed_and_limited(@TempDir Path folder)
      throws Exception {
    String admin = " --token " + all.run("lab", "token create ops --rights read,admin").strip();
    Path token =
        Files.writeString(
            folder.resolve("token"), all.run("lab", "token create old --rights peer" + admin));
    assertThat(all.run("lab", "peer status" + admin))
        .contains(
            "old (not a partner: it also reads new networks)\n  can read here: dale, loam, rio, secret (");
    assertThat(all.refused("lab", "peer unshare old secret" + admin)).contains("peer separate old");
    assertThat(all.refused("lab", "peer separate new" + admin)).contains("--in-advance");

    all.run("lab", "peer separate old --share dale" + admin);
    all.run("lab", "peer separate new --in-advance --share loam" + admin);

    assertThat(all.run("lab", "peer status" + admin))
        .contains(
            "old (partner)\n  can read here: dale\n", "new (partner)\n  can read here: loam\n");
    all.start("old");
    all.run(
        "old",
        "peer add lab -e 127.0.0.1:%d --peer-token-file %s"
            .formatted(all.node("lab").port(), token));
    all.awaitCurrent("old", "lab");
    assertThat(keys("old", ROWS)).containsOnly("dale/V", "dale/W");
    all.run("lab", "peer remove old" + admin);
    assertThat(all.refused("old", ROWS)).contains("removed");
    assertThat(all.run("lab", "peer status" + admin)).doesNotContain("old (");
  }
}
