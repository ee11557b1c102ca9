package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.alerts.Hook;
import org.mesohub.proto.v1.ClusterBehind;
import org.mesohub.proto.v1.PeerStatus;

/**
 * Links that become quiet after two seconds. Lab shares valley with hub, which passes it on to
 * farm, and with store, which copies it.
 */
@Tag("long")
class QuietLinkIT {
  private static final String HEADING = "network,station,time,air_temperature[Cel]";

  /** Longer than a stream in use may be silent. */
  private static final long SILENT_MS = 3_500;

  private static Organisations all;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    all = new Organisations(folder, config -> new NodeFixture(config, Duration.ofSeconds(2)));
    for (String name : List.of("lab", "hub", "farm", "store")) {
      all.start(name);
    }
    put("RIVER", "2020-01-01T00:00:00Z", 1);
    all.partners("hub", "", "lab", "--share valley --allow forward");
    all.partners("store", "", "lab", "--share valley --allow copy");
    all.run("store", "peer copy lab valley");
    awaitShared("hub");
    all.partners("farm", "", "hub", "--share valley@lab");
    awaitShared("farm");
  }

  @AfterAll
  static void stop() {
    all.close();
  }

  private static void put(String station, String time, int temperature) {
    all.put("lab", HEADING, "valley,%s,%s,%d".formatted(station, time, temperature));
  }

  private static void awaitShared(String at) throws InterruptedException {
    eventually("valley at " + at, () -> assertThat(all.run(at, "stations")).contains("valley@lab"));
  }

  private static PeerStatus peer(String at, String name) {
    return all.peers(at).getPeersList().stream()
        .filter(one -> one.getCluster().equals(name))
        .findAny()
        .orElseThrow();
  }

  private static void awaitQuiet(String at, String name) throws InterruptedException {
    eventually(
        name + " is quiet at " + at,
        () ->
            assertThat(peer(at, name))
                .matches(one -> one.getLastContactMs() > SILENT_MS && one.getCurrent()));
  }

  @Test
  void a_quiet_link_is_no_outage() throws InterruptedException {
    awaitQuiet("hub", "lab");
    awaitQuiet("farm", "hub");
    assertThat(peer("farm", "hub").getBehindList())
        .singleElement()
        .matches(ClusterBehind::getQuiet);
    assertThat(all.run("farm", "peer status")).contains("quiet, ").doesNotContain("out of date");
    assertThat(all.run("farm", "status")).doesNotContain("behind hub");
    assertThat(new HttpProbe(all.node("farm").port()).get("/metrics").text())
        .containsPattern("mesohub_peer_digest_fresh\\{.*hub.*} 1");
  }

  @ParameterizedTest
  @CsvSource({
    "2021, get --network valley --from 2021 --to 2022",
    "2022, stats -v temp -s S2022",
    "2023, stations",
  })
  void the_first_question_misses_no_row(int year, String command) throws InterruptedException {
    for (String at : List.of("hub", "farm")) {
      awaitQuiet("hub", "lab");
      awaitQuiet("farm", "hub");
      // A quiet stream does not report the second commit of a day.
      put("RIVER", year + "-01-01T00:00:00Z", at.length());
      put("S" + year + at, year + "-01-01T00:00:00Z", 1);
      assertThat(all.run(at, command.replace("S2022", "S2022" + at))).contains("S" + year + at);
    }
  }

  @Test
  void a_copy_follows_each_commit_and_spares_the_owner() throws InterruptedException {
    for (int hour = 1; hour <= 2; hour++) {
      awaitQuiet("store", "lab");
      put("COPIED", "2020-01-01T0%d:00:00Z".formatted(hour), hour);
      String count = hour + "\n";
      eventually(
          "the copy",
          () ->
              assertThat(
                      all.attempt("store", "get", "-s", "COPIED", "--count", "--scope", "local")
                          .out())
                  .isEqualTo(count));
    }
    awaitQuiet("store", "lab");
    long before = peer("store", "lab").getAsked();
    assertThat(all.run("store", "get -n valley --from 2020 --to 2021")).contains("COPIED");
    assertThat(peer("store", "lab").getAsked()).isEqualTo(before);
  }

  @Test
  void a_path_that_dies_while_it_is_quiet_fails_the_next_question() throws Exception {
    all.start("camp");
    try (var relay = new PausableRelay(all.node("lab").port())) {
      all.add("lab", "camp");
      all.run("lab", "peer separate camp --share valley");
      all.run("camp", "peer add lab -e 127.0.0.1:" + relay.port());
      all.run("camp", "peer separate lab");
      awaitShared("camp");
      awaitQuiet("camp", "lab");
      relay.pause();
      assertThat(all.refused("camp", "get -n valley")).contains("lab");
      eventually("the outage", () -> assertThat(peer("camp", "lab").getTrouble()).isNotEmpty());
    }
  }

  @Test
  void an_alert_on_a_partners_station_reads_only_after_a_change() throws Exception {
    all.start("grower");
    Instant now = Instant.now().truncatedTo(ChronoUnit.MINUTES);
    put("FIELD", now.minusSeconds(120).toString(), 5);
    all.partners("grower", "", "lab", "--share valley");
    awaitShared("grower");
    try (var hook = new Hook()) {
      all.run(
          "grower",
          "alerts frost --set temperature<0Cel --station valley@lab/FIELD --webhook " + hook.url());
      for (int temperature : List.of(-3, 4)) {
        awaitQuiet("grower", "lab");
        put("FIELD", now.plusSeconds(temperature).toString(), temperature);
        assertThat(hook.next(() -> {}).encode())
            .contains("FIELD", temperature < 0 ? "firing" : "resolved");
      }
    }
  }
}
