package org.mesohub.observation.station;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change.Describe;
import org.mesohub.observation.station.Change.Sensor;
import org.mesohub.observation.station.Description.Field;

class RecordHistoryTest {
  private static final StationKey ROOF = new StationKey("uni", "ROOF");
  private static final TimeRange FROM_10 = new TimeRange(10, TimeRange.TIME_END_MICROS);

  private static Edit set(TimeRange period, String... texts) {
    return new Edit(
        ROOF, period, new Describe(Description.of(texts), Set.of(), Map.of(), Map.of(), false), "");
  }

  private static Edit listed(String... texts) {
    return new Edit(ROOF, TimeRange.ALL, Describe.listed(Description.of(texts)), "");
  }

  private static RecordHistory history(Edit... edits) {
    RecordHistory history = RecordHistory.NONE;
    for (Edit edit : edits) {
      history = history.with(edit);
    }
    return history;
  }

  private static Edit stamped(Edit edit, int order) {
    return edit.stamped(new Stamp("b" + order, "", order, order, "", ""), 0);
  }

  @Test
  void each_time_has_the_value_of_the_last_edit_that_covers_it() {
    for (int seed = 0; seed < 300; seed++) {
      var random = new Random(seed);
      var names = new String[30];
      Arrays.fill(names, "");
      RecordHistory history = RecordHistory.NONE;
      for (int i = 0; i < 8; i++) {
        int from = random.nextInt(29);
        int to = from + 1 + random.nextInt(30 - from);
        String name = List.of("", "a", "b").get(random.nextInt(3));
        Arrays.fill(names, from, to, name);
        var change =
            new Describe(
                Description.of("", "", "", name),
                name.isEmpty() ? Set.of(Field.NAME) : Set.of(),
                Map.of(),
                Map.of(),
                false);
        history = history.with(new Edit(ROOF, new TimeRange(from, to), change, ""));
      }
      int changes = 0;
      for (int time = 0; time <= 30; time++) {
        String name = time == 30 ? "" : names[time];
        assertThat(history.at(time).name()).as("seed %d", seed).isEqualTo(name);
        changes += name.equals(time == 0 ? "" : names[time - 1]) ? 0 : 1;
      }
      assertThat(history.periods()).as("seed %d", seed).hasSize(changes + 1);
    }
  }

  @Test
  void an_undated_list_neither_undoes_a_move_nor_moves_the_past() {
    RecordHistory moved = history(listed("50", "8", "100", "Roof"), set(FROM_10, "51", "9", "200"));

    assertThat(moved.with(listed("50", "8", "100", "Roof"))).isEqualTo(moved);
    assertThat(moved.with(listed("51", "9", "200", "Roof"))).isEqualTo(moved);
    assertThat(moved.with(listed("51", "9", "200", "Tower")).periods())
        .extracting(period -> period.latitude() + " " + period.name())
        .containsExactly("50 Tower", "51 Tower");
    assertThat(moved.with(set(TimeRange.ALL, "52", "7", "1")).periods()).hasSize(1);
  }

  @Test
  void an_undated_list_fills_unknown_periods_but_gives_no_elevation_to_another_site() {
    RecordHistory history = history(set(FROM_10, "51", "9"), listed("50", "8", "100"));

    assertThat(history.periods())
        .extracting(period -> period.latitude() + " " + period.elevation())
        .containsExactly("50 100", "51 ");
  }

  @Test
  void a_closed_station_is_listed_with_its_last_name_and_position() {
    RecordHistory history =
        history(
            set(new TimeRange(0, 10), "50", "8", "100", "Old"),
            set(new TimeRange(10, 20), "51", "9", "", "New"));

    assertThat(history.at(25).hasPosition()).isFalse();
    assertThat(history.listedAt(25)).isEqualTo(Description.of("51", "9", "", "New"));
    assertThat(history.listedAt(-5)).isEqualTo(Description.of("50", "8", "100", "Old"));
  }

  @Test
  void a_sensor_replaces_the_one_at_its_height() {
    var low = new Sensor("air_temperature", "2", "HMP60", "A");
    var high = new Sensor("air_temperature", "10", "HMP60", "B");
    var swapped = new Sensor("air_temperature", "2.0", "HMP155", "C");
    RecordHistory history =
        history(
            new Edit(ROOF, TimeRange.ALL, low, ""),
            new Edit(ROOF, TimeRange.ALL, high, ""),
            new Edit(ROOF, FROM_10, swapped, ""));

    assertThat(history.at(9).sensors()).containsExactlyInAnyOrder(low, high);
    assertThat(history.at(10).sensors()).containsExactlyInAnyOrder(swapped, high);
  }

  @Test
  void a_ledger_depends_only_on_its_set_of_edits() {
    Edit first = stamped(listed("50", "8"), 1);
    Edit second = stamped(listed("51", "9"), 2);
    var edits =
        new ArrayList<>(
            List.of(
                first,
                first,
                second,
                stamped(Edit.withdrawal("uni", "b1", ""), 3),
                stamped(Edit.withdrawal("uni", "b2", ""), 4),
                stamped(Edit.withdrawal("uni", "b3", ""), 5),
                stamped(Edit.withdrawal("other", "b1", ""), 6)));
    for (int seed = 0; seed < 20; seed++) {
      Collections.shuffle(edits, new Random(seed));
      var ledger = new Ledger(edits);

      assertThat(ledger.inForce()).containsExactly(first);
      assertThat(ledger.asOf(4).inForce()).isEmpty();
      assertThat(ledger.asOf(2).inForce()).containsExactly(first, second);
    }
  }

  @Test
  void renames_chain_join_and_return() {
    var edits = new ArrayList<Edit>();
    for (String step : List.of("AB", "BC", "DC", "CA")) {
      var from = new StationKey("n", step.substring(0, 1));
      edits.add(new Edit(from, TimeRange.ALL, new Change.Rename(step.substring(1)), ""));
    }

    assertThat(new Renames(edits).idsOf(new StationKey("n", "D")))
        .extracting(StationKey::station)
        .containsExactly("A", "B", "C", "D");
    assertThat(new Renames(edits).current(new StationKey("m", "D")))
        .isEqualTo(new StationKey("m", "D"));
  }
}
