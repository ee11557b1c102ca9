package org.mesohub.node.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.access.Client;
import org.mesohub.observation.Timestamps;

/** Replays and test messages of rules that are not stored. */
@Timeout(200)
class AlertDraftsIT {
  private static final long HOUR = 3_600_000_000L;
  private static final long START = Instant.parse("2026-06-01T00:00:00Z").toEpochMilli() * 1_000;
  private static final String AIR = "air_temperature[Cel]";
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]/3600s";
  private static final String CONFIG =
      """
      data: FOLDER
      listen: 127.0.0.1:0
      security:
        tokens:
          - {principal: ops, token: token-of-the-operator, rights: [read, put, curate, admin]}
          - {principal: farm, token: token-of-the-farmer, rights: [read, curate], networks: [farm]}
          - {principal: guest, token: token-of-the-guest, rights: [read]}
      """;

  private final AtomicLong now = new AtomicLong(START);
  private NodeFixture node;
  private Hook hook;
  private Client ops;
  private Client farm;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    hook = new Hook();
    node =
        new NodeFixture(
            ConfigFile.parse("test", CONFIG.replace("FOLDER", folder.toString()), folder),
            now::get);
    ops = new Client(node.port(), "token-of-the-operator", List.of());
    farm = new Client(node.port(), "token-of-the-farmer", List.of());
  }

  @AfterEach
  void stop() {
    node.close();
    hook.close();
  }

  private static String at(int hour) {
    return Timestamps.format(START + hour * HOUR);
  }

  /** Puts hourly values; an underscore is an empty row. */
  private void put(String station, String heading, int firstHour, String values) {
    var file = new StringBuilder("network,station,time," + heading + "\n");
    int hour = firstHour;
    for (String value : values.split(" ", -1)) {
      file.append("%s,%s,%s\n".formatted(station, at(hour++), value.replace("_", "")));
    }
    ops.ok("put -", file.toString());
  }

  private static JsonObject replay(Client client, String rule) {
    return new JsonObject(client.ok("alerts --dry-run --json --set " + rule));
  }

  /** As {@code STATION TIME}. */
  private static List<String> cases(Client client, String rule) {
    return replay(client, rule).getJsonArray("latest").stream()
        .map(JsonObject.class::cast)
        .map(one -> one.getString("station") + " " + Timestamps.format(one.getLong("timeUs")))
        .toList();
  }

  @Test
  @Tag("long")
  void a_replay_has_the_alerts_that_fired_live() throws Exception {
    var rules =
        Map.of(
            "frost",
            "temperature<0Cel",
            "long",
            "temperature<0Cel --for 1h",
            "storm",
            "rain>30mm\tin\t2h",
            "quiet",
            "silent --station STOPS");
    put("uni,HOVERS", AIR, -4, "5 5 5 5 5");
    put("uni,TWICE", AIR, -4, "5 5 5 5 5");
    put("uni,STOPS", AIR, -4, "5 5 5 5 5");
    put("uni,WET", RAIN, -4, "0 0 0 0 0");
    rules.forEach((name, rule) ->
        ops.ok("alerts %s --set %s --webhook %s".formatted(name, rule, hook.url())));
    // Per step: two hours of HOVERS, TWICE and WET, and the changes that they cause.
    String[][] steps = {
      {"-2 0.5", "-3 -1", "20 20", "4"},
      {"-1 0.5", "4 4", "0 0", "4"},
      {"-1 0.5", "4 -1", "0 31", "2"}
    };
    var live = new ArrayList<String>();
    int hour = 1;
    for (String[] step : steps) {
      now.set(START + (hour + 1) * HOUR);
      put("uni,HOVERS", AIR, hour, step[0]);
      put("uni,TWICE", AIR, hour, step[1]);
      put("uni,WET", RAIN, hour, step[2]);
      hour += 2;
      for (int changes = Integer.parseInt(step[3]); changes > 0; ) {
        JsonObject message = hook.next(() -> now.addAndGet(2_000_000));
        changes -= message.getInteger("count");
        for (Object entry : message.getJsonArray("stations")) {
          if (message.getString("state").equals("firing") && entry instanceof JsonObject one) {
            live.add(
                String.join(
                    " ",
                    message.getString("alert"),
                    one.getString("station"),
                    one.getString("time")));
          }
        }
      }
    }
    var replayed = new ArrayList<String>();
    rules.forEach((name, rule) -> cases(ops, rule).forEach(one -> replayed.add(name + " " + one)));
    assertThat(replayed).hasSize(7).containsExactlyInAnyOrderElementsOf(live);
  }

  @Test
  void each_past_maintenance_fires_nothing() {
    put("uni,A", AIR, -12, "-1 5 -1 5 5 -1 5 5 -1 -1 -1 5 5");
    put("uni,B", RAIN, -12, "0 0 0 40 0 0 0 0 0 0 0 0 35");
    put("uni,C", AIR, -22, "5 5 5 5 5 _ _ _ _ 5 _ _ _ _ 5 5 5 5 5 5 5 5 5");
    for (String id : List.of("A", "B", "C")) {
      for (int from : new int[] {-10, -4}) {
        ops.ok("station maintain uni/%s --from %s --to %s".formatted(id, at(from), at(from + 2)));
      }
    }
    assertThat(cases(ops, "temperature<0Cel"))
        .containsExactly("A " + at(-2), "A " + at(-7), "A " + at(-12));
    assertThat(cases(ops, "rain>30mm\tin\t3h")).containsExactly("B " + at(0));
    assertThat(cases(ops, "silent")).containsExactly("C " + at(-18));
  }

  @Test
  void a_replay_counts_30_days_within_the_scope_and_says_what_it_lacks() {
    put("uni,ROOF", AIR, -1_001, "5 -1 ".repeat(500).strip());
    put("farm,SHED", AIR, -2, "5 -1 5");
    put("farm,GAUGE", RAIN, -2, "0 0 0");
    JsonObject all = replay(ops, "temperature<0Cel");
    assertThat(all.getMap())
        .containsAllEntriesOf(Map.of("times", 360, "testedStations", 2, "selectedStations", 3));
    assertThat(all.getJsonArray("latest")).hasSize(20);
    assertThat(all.encode()).contains("can test: farm/GAUGE", "of the days: farm/SHED");
    assertThat(replay(ops, "suspect").getInteger("testedStations")).isZero();
    assertThat(replay(farm, "temperature<0Cel").encode())
        .contains("\"times\":1,")
        .doesNotContain("ROOF");
    assertThat(cases(farm, "temperature<0Cel --station ROOF")).isEmpty();
    assertThat(farm.refused("alerts --dry-run --set silent --network uni", ""))
        .contains("no access");
    var guest = new Client(node.port(), "token-of-the-guest", List.of());
    assertThat(guest.refused("alerts --dry-run --set silent", "")).contains("curate");
  }

  @Test
  void a_curator_tests_only_an_administrators_destinations() throws Exception {
    ops.ok("alerts chat --set silent --webhook " + hook.url());
    ops.ok("alerts chat --set suspect --keep-webhook");
    farm.ok("alerts listed --set silent --no-messages");
    String test = "alerts mine --set silent --dry-run --test ";
    for (String own :
        List.of("--webhook " + hook.url(), "--mail a@example.org", "--keep-webhook")) {
      assertThat(farm.refused(test + own, "")).contains("only a token with the right admin");
    }
    assertThat(farm.refused(test + "--notify listed", "")).contains("[chat]");
    assertThat(farm.ok(test + "--notify chat")).contains("mine,webhook,delivered");
    assertThat(hook.next(() -> {}).getString("state")).isEqualTo("test");
    assertThat(farm.refused(test + "--notify chat", "")).contains("just now");
    assertThat(ops.ok("alerts --json")).doesNotContain("SECRET", "\"mine\"");
  }
}
