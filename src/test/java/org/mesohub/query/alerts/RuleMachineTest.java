package org.mesohub.query.alerts;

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
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.api.Alerts.Evaluation;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.proto.internal.v1.AlertMessage;
import org.mesohub.proto.internal.v1.AlertStation;
import org.mesohub.query.alerts.Readings.Reading;
import org.mesohub.storage.scan.ConditionProbe;
import org.mesohub.weather.check.Check;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.check.Finding;
import org.mesohub.weather.overview.Health;
import org.mesohub.weather.overview.OpenFindings;

@Tag("long")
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
    long maintenanceEnd = Long.MIN_VALUE;
    long noticed;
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

    /** Rows every 5 minutes until now. */
    void upload(String station, int... tenths) {
      for (int i = 0; i < tenths.length; i++) {
        put(station, (tenths.length - 1 - i) * 5 * MINUTE, tenths[i]);
      }
    }

    /** The messages until no further one follows. */
    List<String> drain() {
      var all = new ArrayList<String>();
      while (all.addAll(settle())) {
        assertThat(all).hasSizeLessThan(100);
      }
      return all;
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
      rows.forEach((id, series) -> {
        var key = new StationKey("n", id);
        var health =
            new Health(
                key,
                "",
                series.lastKey(),
                intervals.getOrDefault(id, 5 * MINUTE),
                findings.get(id),
                down.contains(peer),
                peer,
                series.lastKey(),
                maintenanceEnd,
                "",
                0,
                null,
                noticed,
                GaugeRecord.NONE);
        stations.add(health);
      });
      var position = machine.position(rule, ledger, stations, currentId, now);
      for (Health health : rule.condition() == null ? List.<Health>of() : stations) {
        StationKey key = health.station();
        long from = now - Judge.lookBack(rule, health, position.progress(), now);
        new Readings(position, rule.condition(), Map.of(key, health), readings)
            .rows(List.of(CELSIUS))
            .accept(batch(key, rows.get(key.station()).tailMap(from, true)));
      }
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

  @Test
  void a_new_rule_reports_only_the_frost_that_still_lasts() {
    var world = new World(FROST);
    world.upload("A", 50, -10, 50, -10, 50, -10);
    world.upload("B", 50, -10, 50);

    assertThat(world.drain()).containsExactly("firing A");
  }

  @Test
  void a_changed_threshold_reports_nothing_that_has_ended() {
    var world = new World("when: air_temperature < -5 Cel");
    world.upload("A", 50, -10, 50);
    assertThat(world.drain()).isEmpty();
    world.rule = Rules.of(FROST);

    assertThat(world.drain()).isEmpty();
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
        long age = random.nextInt(10) == 0 ? (70 + random.nextInt(130)) * MINUTE : 0;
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
    AlertStation entry = world.messages.get(0).getStations(0);
    assertThat(entry.getValue() + entry.getUnit()).matches("23\\.0+\\[degF]");
    assertThat(entry.getTimeUs()).isEqualTo(START);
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

    assertThat(world.messages.get(0).getCount()).isEqualTo(6_000);
    assertThat(world.messages.get(0).getStationsList()).hasSize(5_000);
  }

  @Test
  void each_episode_of_an_upload_fires_and_resolves_once_through_restarts_and_renames() {
    int transitions = 0;
    for (int seed = 0; seed < 20; seed++) {
      var random = new Random(seed);
      int minutes = seed % 2 * 10;
      var world = new World(FROST + ", for: " + minutes + "m");
      String id = "A";
      world.put(id, 0, 50);
      var expected = new ArrayList<Boolean>();
      boolean firing = false;
      int tenths = 30;
      for (int upload = 0; upload < 15; upload++) {
        var series = world.rows.get(id);
        long end = world.now + (5 + random.nextInt(300)) * MINUTE;
        boolean stopped = upload > 0 && random.nextInt(4) == 0;
        while (!stopped && world.now < end) {
          world.step(3 * MINUTE);
        }
        world.now = Math.max(world.now, end);
        for (long time = series.lastKey() + 5 * MINUTE; time <= end; time += 5 * MINUTE) {
          tenths = Math.max(-25, Math.min(40, tenths + random.nextInt(41) - 20));
          series.put(time, tenths);
          if (fires(firing, series, time, minutes * MINUTE) != firing) {
            firing = !firing;
            expected.add(firing);
          }
        }
        for (int round = 0; round < 6; round++) {
          switch (random.nextInt(5)) {
            case 0 -> world.restart();
            case 1 -> world.next(); // and not stored
            case 2 -> {
              var renamed = new StationKey("n", id + "'");
              world.rows.put(renamed.station(), world.rows.remove(id));
              world.currentId = key -> renamed;
              id = renamed.station();
            }
            default -> {}
          }
          world.step(10 * SECOND);
        }
        world.drain();
        assertThat(world.messages)
            .as("seed %d, upload %d", seed, upload)
            .map(one -> one.getState().equals("firing"))
            .isEqualTo(expected);
      }
      transitions += expected.size();
    }
    assertThat(transitions).isGreaterThan(300);
  }

  @Test
  void a_late_row_fires_while_it_is_current_and_history_never() {
    var world = new World(FROST);
    world.put("A", 6 * HOUR, 50);
    world.drain();
    world.put("A", 7 * HOUR, -50);
    assertThat(world.drain()).isEmpty();
    world.upload("A", 50, 50, 50);
    assertThat(world.drain()).isEmpty();
    world.put("A", 2 * HOUR, -50);
    assertThat(world.drain()).isEmpty();

    world.put("A", 20 * MINUTE, -50);
    world.put("A", 15 * MINUTE, -20);
    assertThat(world.drain()).containsExactly("firing A", "resolved A");
    assertThat(world.messages.get(0).getStations(0).getValue()).isEqualTo("-5.0");
  }

  @Test
  void a_late_row_does_not_split_an_episode() {
    var world = new World(FROST);
    world.upload("A", -50, -20, -20, -20);
    assertThat(world.drain()).containsExactly("firing A");
    world.put("A", 7 * MINUTE, 50);
    assertThat(world.drain()).isEmpty();
  }

  @Test
  void a_ledger_without_progress_repeats_no_episode() {
    var world = new World(FROST);
    world.put("A", 15 * MINUTE, 50);
    world.settle();
    world.upload("A", 50, -50, 50);
    assertThat(world.drain()).hasSize(2);
    world.ledger = AlertLedger.of(world.ledger.toProto().toBuilder().clearProgress().build());
    world.restart();
    assertThat(world.drain()).isEmpty();
  }

  @Test
  void after_maintenance_only_what_still_holds_fires() {
    for (String keys : List.of(FROST, "when: silent", "when: suspect")) {
      var world = new World(keys);
      long age = keys.contains("silent") ? 2 * HOUR : 0;
      Consumer<String> fail =
          id -> {
            world.put(id, age, -50);
            world.findings.put(id, List.of("stuck"));
          };
      fail.accept("EARLIER");
      assertThat(world.drain()).containsExactly("firing EARLIER");
      world.maintenanceEnd = world.now + 10 * MINUTE;
      List.of("REPAIRED", "STILL").forEach(fail);
      assertThat(world.drain()).isEmpty();

      world.now = world.maintenanceEnd;
      world.put("REPAIRED", 0, 50);
      world.findings.put("REPAIRED", List.of());
      assertThat(world.drain()).containsExactly("firing STILL");
    }
  }

  @Test
  void a_further_event_at_a_suspect_station_is_reported_once() {
    var world = new World("when: suspect");
    world.put("A", 0, 0);
    world.findings.put("A", List.of("stuck"));
    for (long age : List.of(5 * HOUR, HOUR)) {
      world.noticed = START - age;
      assertThat(world.drain()).containsExactly("firing A");
      world.restart();
      assertThat(world.drain()).isEmpty();
    }
  }

  @Test
  void an_assumed_unit_does_not_apply_to_an_own_column() {
    Rule rule = Rules.of("when: temperature < 2");
    for (String unit : List.of("", "[degF]")) {
      Column own = Column.decimal("temperature", 0, unit);
      var cells = new ColumnVector.Decimals(own, 2, new byte[] {1, 1}, new long[] {10, 30});
      var rows =
          new ObservationBatch(
              2, List.of(new StationKey("n", "A")), new int[2], new long[] {1, 2}, List.of(cells));
      var probe = ConditionProbe.of(rule.condition(), List.of(own), rule.assumesUnit());
      assertThat(probe.matches(rows)).containsExactly(true, false);
      assertThat(probe.value(rows, 0)).isEqualTo(new ConditionProbe.Value("1.0", unit));
    }
  }

  @Test
  void an_earlier_event_of_another_sensor_is_reported_once() {
    var world = new World("when: suspect");
    world.put("A", 0, 0);
    world.noticed = START - HOUR;
    var events = new ArrayList<Event>();
    world.findings.put("A", new OpenFindings(List.of(), events));
    for (Column column : List.of(CELSIUS, Column.decimal("wind_speed", 0, "m/s"))) {
      var finding =
          new Finding(
              new StationKey("n", "A"),
              column,
              Check.STEP,
              0,
              START,
              1,
              0,
              0,
              Double.NaN,
              List.of(),
              "",
              null);
      events.add(new Event(List.of(finding), true, "stuck", Notice.warning("stuck")));
      assertThat(world.drain()).containsExactly("firing A");
      world.restart();
      assertThat(world.drain()).isEmpty();
    }
  }

  @Test
  void a_variable_that_is_too_rare_to_last_gets_a_warning() {
    var world = new World(FROST + ", for: 3h");
    world.put("A", 185 * MINUTE, -50);
    world.put("A", 5 * MINUTE, -50);
    world.put("A", 0, null);
    assertThat(world.evaluation().warnings()).anyMatch(one -> one.contains("too rarely"));
  }

  @Test
  void a_backlog_in_two_files_is_tested_whole() {
    var world = new World(FROST);
    world.put("A", 6 * HOUR, 50);
    world.drain();
    world.put("A", 5 * HOUR, -50);
    world.put("A", 3 * HOUR, 50);
    assertThat(world.drain()).isEmpty();
    world.upload("A", 50, 50);
    assertThat(world.drain()).containsExactly("firing A", "resolved A");
  }

  @Test
  void a_peers_station_that_vanishes_is_no_all_clear() {
    var world = new World(FROST);
    world.peer = "lab";
    world.put("A", 0, -50);
    world.drain();
    world.rows.clear();
    assertThat(world.drain()).containsExactly("resolved A");
    assertThat(world.messages.get(1).getStations(0).getDetail())
        .contains("renamed", "no longer shared", "may still hold");
  }

  @Test
  void a_rule_is_idle_for_a_caller_whose_stations_cannot_fire() {
    var world = new World(FROST);
    world.put("A", 0, 50);
    world.put("B", 0, null);
    assertThat(world.evaluation().stateOf(key -> true)).isEqualTo("ok");
    assertThat(world.evaluation().stateOf(key -> key.station().equals("B"))).isEqualTo("idle");
    assertThat(Evaluation.UNKNOWN.stateOf(key -> true)).isEqualTo("unknown");
  }

  @Test
  void a_short_extreme_counts_on_the_side_of_the_condition() {
    Column hourly = Column.decimal("air_temperature_minimum", 3_600, "Cel");
    Column logged = Column.decimal("AirTC_Min", 600, "[degF]");
    Column maximum = hourly.withVariable("air_temperature_maximum");
    assertThat(tested(FROST, 30, hourly, -10)).isEqualTo("-1.0");
    assertThat(tested(FROST, 30, logged, 230)).isEqualTo("-5.0");
    assertThat(tested("when: temp > 31 Cel", 30, maximum, 332)).isEqualTo("33.2");
    assertThat(
            List.of(
                tested(FROST, 30, logged, -79_990),
                tested(FROST, 30, hourly.withInterval(21_600), -10),
                tested(FROST, 30, hourly.withInterval(0), -10),
                tested(FROST, 30, maximum, -10),
                tested(FROST + ", for: 1h", 30, hourly, -10),
                tested(FROST, -10, hourly, -10)))
        .containsOnly("3.0");
    Rule wind = Rules.of("when: wind_speed > 20");
    assertThat(ShortExtremes.variable(wind, wind.condition())).isEmpty();
  }

  /**
   * The value that counts for a row with 3 °C and an extreme, after an earlier sample and one of 3
   * °C.
   */
  private static String tested(String keys, int earlier, Column extreme, int tenths) {
    var world = new World(keys);
    world.upload("A", earlier, 30, 30);
    Health station = world.facts().stations().get(0);
    StationKey key = station.station();
    var rows = batch(key, world.rows.get("A"));
    var cells =
        new ColumnVector.Decimals(
            extreme,
            3,
            new byte[] {CellState.ABSENT, CellState.ABSENT, 1},
            new long[] {0, 0, tenths});
    var position =
        new Readings.Position(world.rule, new Progress(START, Map.of()), Set.of(), START);
    var latest = new HashMap<StationKey, Reading>();
    new Readings(position, world.rule.condition(), Map.of(key, station), latest)
        .rows(List.of(CELSIUS, extreme))
        .accept(rows.withColumns(List.of(rows.columns().get(0), cells)));
    return latest.get(key).value().text();
  }
}
