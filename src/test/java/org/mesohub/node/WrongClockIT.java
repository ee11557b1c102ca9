package org.mesohub.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.RecoveryRig.run;

import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.host.SystemClock;
import org.mesohub.observation.Day;

/** A node whose clock is set back or ahead. */
class WrongClockIT {
  private static final long TEN_YEARS = 3_650 * Day.MICROS;

  @TempDir Path folder;
  private volatile long errorMicros;

  private NodeFixture start(Path config) throws Exception {
    return new NodeFixture(
        ConfigFile.read(config),
        NodeEnvironment.of(() -> SystemClock.micros() + errorMicros).withUptime(System::nanoTime));
  }

  private Path configure(String name) throws Exception {
    return RecoveryRig.configure(folder.resolve(name), "cluster: {id: " + name + "}");
  }

  private static void put(NodeFixture node, String station, int value) {
    node.put(
        "network,station,time,air_temperature[Cel]\nhome,%s,2024-05-01T00:00Z,%d\n"
            .formatted(station, value)
            .getBytes(UTF_8));
  }

  private static HttpProbe.Reply post(NodeFixture node, String path, String body) {
    var http = new HttpProbe(node.port());
    return http.send(http.request(path).POST(BodyPublishers.ofString(body)));
  }

  /** Newest first. */
  private static List<Instant> commitTimes(NodeFixture node) {
    var http = new HttpProbe(node.port());
    return new JsonObject(http.send(http.json("Commits", "{}")).expect(200).text())
        .getJsonArray("commits").stream()
            .map(one -> Long.parseLong(((JsonObject) one).getString("timeUs")))
            .map(micros -> Instant.EPOCH.plus(micros, ChronoUnit.MICROS))
            .toList();
  }

  @Test
  void a_clock_that_is_behind_keeps_stated_times_and_stamps_no_row() throws Exception {
    try (NodeFixture node = start(configure("home"))) {
      String console =
          "/data/report/" + run(node, "console", "create", "home/SHED").succeeded().out().strip();
      Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      Path metar =
          Files.writeString(
              folder.resolve("live.txt"), "KSLC 011854Z 34008KT 10SM CLR 21/03 A3002\n");

      for (long days : List.of(3L, 56 * 365L)) {
        errorMicros = -days * Day.MICROS;
        post(node, console, "tempf=50&dateutc=" + now).expect(200);
        assertThat(post(node, console, "tempf=60&dateutc=now").expect(503).text())
            .contains("clock");
        assertThat(post(node, "/write?db=home", "m,station=SHED temp_c=1").expect(503).text())
            .contains("clock");
        assertThat(run(node, "put", metar.toString()).text())
            .contains("clock of the node is wrong");
        assertThat(run(node, "status").text()).contains("clock: it says");
        assertThat(run(node, "get", "-f", "csv").succeeded().out())
            .hasLineCount(2)
            .contains(now.toString());
      }

      errorMicros = 0;
      post(node, console, "tempf=60&dateutc=now").expect(200);
      assertThat(run(node, "status").succeeded().text()).doesNotContain("clock");
    }
  }

  @Test
  void commit_times_do_not_follow_a_jump() throws Exception {
    try (NodeFixture node = start(configure("home"))) {
      put(node, "A", 1);
      errorMicros = TEN_YEARS;
      put(node, "B", 2);
      assertThat(run(node, "status").text()).contains("clock: it has jumped");
      errorMicros = 0;
      put(node, "C", 3);
      assertThat(commitTimes(node)).hasSize(3).allMatch(time -> !time.isAfter(Instant.now()));
    }
  }

  @Test
  void recover_dates_back_corrected_sensors_and_ends_invitations() throws Exception {
    Path config = configure("home");
    errorMicros = TEN_YEARS;
    try (NodeFixture node = start(config)) {
      String console =
          "/data/report/" + run(node, "console", "create", "home/SHED").succeeded().out().strip();
      post(node, console, "temp1f=50&dateutc=2026-01-01+00:00:00").expect(200);
      run(node, "sensors", "set", "SHED", "temp1f=soil_temperature", "--apply").succeeded();
      post(node, console, "temp1f=51&dateutc=2026-01-01+01:00:00").expect(200);
      run(
              node,
              "peer",
              "invite",
              "partner",
              "--share",
              "home",
              "--address",
              "127.0.0.1:" + node.port())
          .succeeded();
    }
    errorMicros = 0;
    RecoveryRig.recover(config, "--clock", "--yes").succeeded();

    try (NodeFixture node = start(config)) {
      run(node, "sensors", "set", "SHED", "temp1f=water_temperature", "--apply").succeeded();
      assertThat(run(node, "get", "-v", "water_temperature", "-f", "csv").succeeded().out())
          .contains("T00:00:00Z,50", "T01:00:00Z,51");
      assertThat(run(node, "peer", "status").text()).contains("expired");
    }
  }

  @Test
  void recover_dates_back_the_commits_of_a_start_in_the_future() throws Exception {
    Path config = configure("home");
    Instant before = Instant.now();
    errorMicros = TEN_YEARS;
    String rows;
    try (NodeFixture node = start(config)) {
      put(node, "A", 1);
      put(node, "B", 2);
      put(node, "A", 3);
      put(node, "GONE", 4);
      node.compact();
      run(node, "delete", "-s", "home/GONE", "--yes").succeeded();
      run(node, "station", "set", "home/A", "--name", "First").succeeded();
      run(node, "station", "set", "home/A", "--name", "Second").succeeded();
      rows = run(node, "get", "-f", "csv").succeeded().out();
    }
    errorMicros = 0;
    try (NodeFixture node = start(config)) {
      assertThat(run(node, "status").text()).contains("recover --clock");
    }

    assertThat(RecoveryRig.recover(config, "--yes").text())
        .contains("add --clock", "nothing to recover");
    assertThat(RecoveryRig.recover(config, "--clock", "--yes").succeeded().text())
        .contains("no commit");

    try (NodeFixture node = start(config);
        NodeFixture partner = start(configure("partner"))) {
      assertThat(run(node, "status").succeeded().text()).doesNotContain("clock");
      assertThat(run(node, "get", "-f", "csv").succeeded().out()).isEqualTo(rows);
      assertThat(run(node, "station", "show", "home/A").succeeded().text()).contains("Second");
      put(node, "B", 5);
      run(node, "station", "set", "home/A", "--name", "Third").succeeded();
      assertThat(run(node, "station", "show", "home/A").succeeded().text()).contains("Third");
      assertThat(commitTimes(node))
          .hasSize(9)
          .allMatch(time ->
              time.isAfter(before) && time.isBefore(Instant.now().plus(Duration.ofSeconds(1))));

      String invitation =
          run(
                  node,
                  "peer",
                  "invite",
                  "partner",
                  "--share",
                  "home",
                  "--allow",
                  "copy",
                  "--address",
                  "127.0.0.1:" + node.port())
              .succeeded()
              .out();
      run(partner, "peer", "join", invitation.strip(), "--proxy", "none").succeeded();
      NodeFixture.eventually(
          "the copy starts", () -> run(partner, "peer", "copy", "home", "home").succeeded());
      String expected = run(node, "get", "-f", "csv").succeeded().out();
      NodeFixture.eventually(
          "the copy",
          () ->
              assertThat(
                      run(partner, "get", "--scope", "local", "-f", "csv")
                          .out()
                          .replace("home@home", "home"))
                  .isEqualTo(expected));
    }
  }
}
