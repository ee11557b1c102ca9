package org.mesohub.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.mesohub.alerts.Readings.Reading;
import org.mesohub.api.Alerts.Evaluation;
import org.mesohub.config.AlertSettings.Rule;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.overview.Health;
import org.mesohub.proto.internal.v1.AlertMessage;
import org.mesohub.proto.internal.v1.AlertStation;

class RuleMachineTest {
  private static final long SECOND = 1_000_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long START = 1_700_000_000 * SECOND;
  private static final Column CELSIUS = Column.decimal("air_temperature", 0, "Cel");
  private static final String FROST = "when: air_temperature < 0 Cel";

  /** Stations that report every 5 minutes; temperatures are in tenths, and null is no value. */
  private static final class World {
    final Map<String, NavigableMap<Long, Integer>> rows = new TreeMap<>();
    final Map<String, List<String>> findings = new HashMap<>();
    final Map<String, Long> intervals = new HashMap<>();
    final List<AlertMessage> messages = new ArrayList<>();
    Rule rule;
    RuleMachine machine = new RuleMachine("c");
    AlertLedger ledger = AlertLedger.EMPTY;
    String peer = "";
    Set<String> down = Set.of();
    Judge.Outage outage = Judge.Outage.NONE;
    Predicate<StationKey> covered = key -> true;
    UnaryOperator<StationKey> currentId = key -> key;
    long now = START;

    World(String keys) {
      rule = Rules.of(keys);
    }

    void put(String station, long age, Integer tenths) {
      rows.computeIfAbsent(station, key -> new TreeMap<>()).put(now - age, tenths);
    }

    void restart() {
      machine = new RuleMachine("c");
      ledger = AlertLedger.of(ledger.toProto());
    }

    AlertLedger next() {
      return machine.step(rule, ledger, facts());
    }

    Evaluation evaluation() {
      return BlindSpots.of(rule, ledger.firing().keySet(), facts(), List.of());
    }

    RuleMachine.Facts facts() {
      var stations = new ArrayList<Health>();
      var readings = new HashMap<StationKey, Reading>();
      rows.forEach(
          (id, series) -> {
            var key = new StationKey("n", id);
            var health =
                new Health(
                    key,
                    "",
                    series.lastKey(),
                    intervals.getOrDefault(id, 5 * MINUTE),
                    findings.get(id),
                    down.contains(peer),
                    peer);
            stations.add(health);
            if (rule.condition() != null) {
              new Readings(
                      rule.condition(),
                      rule.margin(),
                      List.of(CELSIUS),
                      Map.of(key, health),
                      readings)
                  .add(batch(key, series.tailMap(now - Judge.lookBack(rule, health, now), true)));
            }
          });
      return new RuleMachine.Facts(
          now,
          now,
          outage,
          stations,
          covered,
          currentId,
          readings,
          Set.of(),
          new TreeMap<>(),
          down,
          any -> true);
    }

    void step(long pause) {
      ledger = next();
      messages.addAll(ledger.outbox());
      ledger = ledger.withOutbox(List.of());
      now += pause;
    }

    /** The messages of the next 20 seconds. */
    List<String> settle() {
      int before = messages.size();
      step(10 * SECOND);
      step(10 * SECOND);
      return messages.stream().skip(before).map(RuleMachineTest::brief).toList();
    }
  }

  private static String brief(AlertMessage message) {
    return message.getStationsList().stream()
        .map(AlertStation::getStation)
        .collect(Collectors.joining(" ", message.getState() + " ", ""));
  }

  private static ObservationBatch batch(StationKey key, Map<Long, Integer> series) {
    int size = series.size();
    var states = new byte[size];
    var digits = new long[size];
    int row = 0;
    for (Integer tenths : series.values()) {
      states[row] = tenths == null ? CellState.ABSENT : 1;
      digits[row++] = tenths == null ? 0 : tenths;
    }
    return new ObservationBatch(
        size,
        List.of(key),
        new int[size],
        series.keySet().stream().mapToLong(time -> time).toArray(),
        List.of(new ColumnVector.Decimals(CELSIUS, size, states, digits)));
  }

  /** The documented rule, on the whole history. */
  private static boolean fires(
      boolean before, NavigableMap<Long, Integer> series, long now, long lasting) {
    var values = new TreeMap<>(series);
    values.values().removeIf(value -> value == null);
    if (values.isEmpty() || now - values.lastKey() > HOUR) {
      return before;
    }
    int latest = values.lastEntry().getValue();
    long since = values.lastKey();
    for (var value : values.descendingMap().entrySet()) {
      if (value.getValue() < 0 != latest < 0 || since - value.getKey() > HOUR) {
        break;
      }
      since = value.getKey();
    }
    long held = values.lastKey() - since;
    return latest < 0 ? before || held >= lasting : before && latest < 10 && held < HOUR;
  }

  @Test
  void messages_follow_the_oracle_through_gaps_backfills_restarts_and_failed_writes() {
    int transitions = 0;
    for (int seed = 0; seed < 12; seed++) {
      var random = new Random(seed);
      int minutes = seed % 3 * 20;
      var world = new World(FROST + ", for: " + minutes + "m");
      int tenths = 0;
      boolean firing = false;
      for (int report = 0; report < 250; report++) {
        tenths = Math.max(-25, Math.min(30, tenths + random.nextInt(41) - 20));
        long age = random.nextInt(10) == 0 ? random.nextInt(200) * MINUTE : 0;
        world.put("A", age, random.nextInt(8) == 0 ? null : tenths);
        if (random.nextInt(10) == 0) {
          world.restart();
        }
        boolean expected = fires(firing, world.rows.get("A"), world.now, minutes * MINUTE);
        world.step(10 * SECOND);
        if (random.nextBoolean()) {
          world.next(); // and not stored
        }
        assertThat(world.settle())
            .as("seed %d, report %d", seed, report)
            .isEqualTo(
                expected == firing ? List.of() : List.of(expected ? "firing A" : "resolved A"));
        firing = expected;
        world.now += (random.nextInt(40) == 0 ? 95 : 5) * MINUTE - 29 * SECOND;
      }
      assertThat(world.messages).extracting(AlertMessage::getId).doesNotHaveDuplicates();
      transitions += world.messages.size();
    }
    assertThat(transitions).isGreaterThan(100);
  }

  @Test
  void a_peers_outage_is_one_alert_and_its_stations_get_time_to_report_afterwards() {
    var world = new World("when: silent, scope: all");
    world.peer = "lab";
    world.put("OLD", 2 * HOUR, 0);
    world.put("BACK", 0, 0);
    world.put("DEAD", 0, 0);
    assertThat(world.settle()).containsExactly("firing OLD");

    world.down = Set.of("lab");
    assertThat(world.settle()).isEmpty();
    world.now += 3 * HOUR;
    world.settle();
    world.restart();
    assertThat(world.settle()).isEmpty();

    world.down = Set.of();
    world.settle();
    world.put("BACK", 0, 0);
    assertThat(world.settle()).isEmpty();
    world.now += 6 * MINUTE;
    world.settle();
    assertThat(world.messages)
        .map(MessageText::subject)
        .containsExactly(
            "r firing: n/OLD at lab",
            "unreachable firing: cluster lab",
            "unreachable resolved: cluster lab",
            "r firing: n/DEAD at lab");
  }

  @Test
  void a_hovering_value_fires_once_and_resolves_once() {
    var world = new World(FROST);
    for (int i = 0; i < 60; i++) {
      world.put("A", 0, i < 40 && i % 4 == 0 ? -2 : 8);
      world.settle();
      world.now += 280 * SECOND;
    }
    assertThat(world.messages)
        .map(RuleMachineTest::brief)
        .containsExactly("firing A", "resolved A");
  }

  @Test
  void a_value_that_passes_while_its_message_waits_is_reported_in_the_unit_of_the_rule() {
    var world = new World("when: TMPF < 32");
    world.put("A", 0, -50);
    world.step(2 * SECOND);
    world.put("A", 0, 50);

    assertThat(world.settle()).containsExactly("firing A");
    assertThat(world.settle()).containsExactly("resolved A");
    assertThat(MessageText.text(world.messages.get(0)))
        .matches(
            """
            r firing: n/A
            n/A: 23\\.0+ \\[degF] at 2023-11-14T22:13:20Z
            Rule: TMPF < 32 \\[degF]\\. Checked at 2023-11-14T22:13:32Z\\.""");
  }

  @Test
  void staggered_stations_that_fail_together_make_one_message_and_another_on_their_return() {
    for (String keys : List.of("when: silent", "when: silent, for: 2h")) {
      var world = new World(keys);
      var random = new Random(1);
      for (int i = 0; i < 40; i++) {
        world.put("S" + i, random.nextInt(300) * SECOND, 0);
      }
      world.now += world.rule.lasting().isZero() ? 54 * MINUTE : 114 * MINUTE;
      for (int i = 0; i < 100; i++) {
        world.put("LIVE", 0, 0);
        world.step(4 * SECOND);
      }
      assertThat(world.messages).extracting(AlertMessage::getCount).containsExactly(40);

      for (int i = 0; i < 60; i++) {
        world.put(i < 40 ? "S" + i : "LIVE", 0, 0);
        world.step(7 * SECOND);
      }
      assertThat(world.messages).extracting(AlertMessage::getCount).containsExactly(40, 40);
      assertThat(world.ledger.firing()).isEmpty();
    }
  }

  @Test
  void a_short_silence_waits_neither_for_a_lagging_station_nor_for_a_slow_one() {
    var world = new World("when: silent, for: 20s");
    world.intervals.putAll(Map.of("A", 2 * SECOND, "LAGS", 2 * SECOND));
    world.put("A", 0, 0);
    world.put("SLOW", 290 * SECOND, 0);
    for (int second = 0; second <= 30; second += 2) {
      world.put("LAGS", 3 * SECOND, 0);
      world.step(2 * SECOND);
    }
    assertThat(world.messages).map(RuleMachineTest::brief).containsExactly("firing A");
  }

  @Test
  void a_rule_explains_the_stations_that_cannot_fire_or_resolve() {
    var world = new World(FROST);
    assertThat(world.evaluation().state()).isEqualTo("idle");
    world.put("OLD", 9 * 24 * HOUR, -30);
    for (String keys : List.of("when: silent", "when: suspect", FROST)) {
      world.rule = Rules.of(keys);
      assertThat(world.evaluation().state()).isEqualTo("idle");
      assertThat(world.evaluation().warnings()).singleElement().asString().startsWith("1 of 1 ");
    }

    world.put("A", 0, -30);
    world.settle();
    world.put("A", 0, 5);
    assertThat(world.settle()).isEmpty();
    assertThat(world.evaluation().warnings()).isEmpty();
    assertThat(world.evaluation().note())
        .startsWith("1 of 2 selected stations cannot fire")
        .endsWith("after 1h of such values or past the threshold by 1 Cel");
    world.put("A", 0, 10);
    assertThat(world.settle()).containsExactly("resolved A");
    assertThat(world.evaluation().state()).isEqualTo("ok");
  }

  @Test
  void silence_ignores_archives_and_ends_only_with_a_current_row() {
    var world = new World("when: silent, for: 2h");
    world.put("ARCHIVE", 8 * 24 * HOUR, 0);
    world.put("DEAD", 48 * HOUR, 0);
    world.put("LATER", 115 * MINUTE, 0);
    assertThat(world.settle()).containsExactly("firing DEAD");

    world.rows.remove("LATER");
    world.put("DEAD", 90 * MINUTE, 0);
    for (int i = 0; i < 20; i++) {
      world.step(10 * MINUTE);
    }
    assertThat(world.messages).hasSize(1);

    world.restart();
    world.put("DEAD", MINUTE, 0);
    assertThat(world.settle()).containsExactly("resolved DEAD");

    world.now += 30 * 24 * HOUR;
    assertThat(world.settle()).containsExactly("firing DEAD");
  }

  @Test
  void a_feed_that_always_lags_resolves_once_it_has_kept_the_silence_away() {
    var world = new World("when: silent, for: 2h");
    world.put("A", 3 * HOUR, 0);
    for (int i = 0; i < 30; i++) {
      world.settle();
      world.now += 5 * MINUTE;
      world.put("A", 90 * MINUTE, 0);
    }
    assertThat(world.messages)
        .map(RuleMachineTest::brief)
        .containsExactly("firing A", "resolved A");
  }

  @Test
  void a_short_duration_still_needs_two_missed_reports() {
    var world = new World("when: silent, for: 1m");
    world.put("A", 9 * MINUTE, 0);
    assertThat(world.settle()).isEmpty();
    world.now += MINUTE;
    assertThat(world.settle()).containsExactly("firing A");
  }

  @Test
  void stations_get_one_interval_after_an_outage_of_the_cluster() {
    var world = new World("when: silent");
    long[] clock = {START};
    var time = new Timeline(() -> clock[0], () -> 0, start -> START - 3 * HOUR);
    world.put("BACK", 3 * HOUR, 0);
    world.put("DEAD", 3 * HOUR, 0);
    world.put("EARLIER", 5 * HOUR, 0);
    for (int minute = 0; minute < 8; minute++) {
      assertThat(world.messages).hasSize(minute < 2 ? 0 : 1);
      if (minute == 4) {
        world.put("BACK", 0, 0);
      }
      clock[0] = world.now;
      time.advance(true);
      world.outage = time.outage();
      world.step(MINUTE);
    }
    assertThat(world.messages)
        .map(RuleMachineTest::brief)
        .containsExactly("firing EARLIER", "firing DEAD");
  }

  @Test
  void unchecked_or_silent_stations_neither_become_suspect_nor_cease_to_be() {
    var world = new World("when: suspect, for: 1m");
    world.put("A", 0, 0);
    world.put("OLD", 5 * HOUR, 0);
    world.findings.putAll(Map.of("A", List.of("stuck"), "OLD", List.of("stuck")));
    assertThat(world.settle()).isEmpty();
    world.now += MINUTE;
    assertThat(world.settle()).containsExactly("firing A");

    world.findings.remove("A");
    assertThat(world.settle()).isEmpty();
    world.findings.put("A", List.of());
    assertThat(world.settle()).containsExactly("resolved A");
  }

  @Test
  void an_alert_follows_a_renamed_station_and_ends_with_its_cause() {
    var world = new World(FROST);
    Arrays.asList("A", "B", "C").forEach(id -> world.put(id, 0, -30));
    assertThat(world.settle()).containsExactly("firing A B C");

    world.rows.put("Z", world.rows.remove("A"));
    world.currentId = key -> key.station().equals("A") ? new StationKey("n", "Z") : key;
    world.rule = Rules.of("when: air_temperature < -1 Cel");
    assertThat(world.settle()).isEmpty();

    world.rows.remove("B");
    world.covered = key -> !key.station().equals("C");
    world.settle();
    world.rule = Rules.of("when: silent");
    world.settle();
    assertThat(world.messages.stream().skip(1).flatMap(one -> one.getStationsList().stream()))
        .map(one -> one.getStation() + " " + one.getDetail())
        .containsExactly(
            "B retired or deleted", "C no longer covered by the rule", "Z the rule was changed");
  }

  @Test
  void a_long_list_is_cut_with_its_count() {
    var world = new World("when: silent");
    for (int i = 0; i < 6_000; i++) {
      world.put("S" + i, 3 * HOUR, 0);
    }
    world.settle();

    var json = MessageText.json(world.messages.get(0), "c");
    assertThat(json.getInteger("count")).isEqualTo(6_000);
    assertThat(json.getJsonArray("stations")).hasSize(5_000);
    assertThat(json.getString("text"))
        .hasLineCount(53)
        .startsWith("r firing: 6000 stations\nn/S0: silent for 3 h, last report 2023-11-14T19:13")
        .contains("\nand 5950 more\n");
  }
}
