package org.mesohub.observation.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Shift;
import org.mesohub.observation.station.Stamp;

class ShiftedRulesTest {
  private static final StationKey STATION = new StationKey("n", "A");
  private static final long SECOND = 1_000_000;

  private static TimeRange seconds(int from, int length) {
    return new TimeRange(from * SECOND, (from + length) * SECOND);
  }

  private static List<Change> at(List<Edit> rules, long time) {
    return rules.stream().filter(one -> one.period().contains(time)).map(Edit::change).toList();
  }

  @Test
  void every_row_keeps_its_rules_in_their_order() {
    for (int seed = 0; seed < 2_000; seed++) {
      var random = new Random(seed);
      TimeRange rows = seconds(20, 1 + random.nextInt(20));
      int by = (random.nextBoolean() ? 1 : -1) * (1 + random.nextInt(30));
      Shift shift = Shift.of(new Edit(STATION, rows, Shift.note(by), "")).orElseThrow();
      TimeRange target = shift.moved(rows);
      var rules = new ArrayList<Edit>();
      for (int i = 1; i <= 5; i++) {
        var flag = new Change.Flag("v" + i, Change.Grade.BAD);
        TimeRange period = seconds(random.nextInt(50), 1 + random.nextInt(30));
        var rule = new Edit(STATION, period, flag, "x", new Stamp("b", "", 1, 1, "", ""), i);
        // The others are taken to speak of the right times.
        if (rule.overlaps(rows) || !rule.overlaps(target)) {
          rules.add(rule);
        }
      }

      var after = new ArrayList<>(rules);
      for (Edit edit : ShiftedRules.plan(shift, rules, rows)) {
        if (edit.change() instanceof Change.Withdraw(String id)) {
          after.removeIf(one -> one.id().equals(id));
        } else {
          after.add(edit);
        }
      }
      for (long time = -20 * SECOND; time < 90 * SECOND; time += SECOND) {
        if (rows.contains(time) || !target.contains(time)) {
          assertThat(at(after, rows.contains(time) ? time + shift.micros() : time))
              .as("seed %d, row %d", seed, time)
              .isEqualTo(at(rules, time));
        }
      }
    }
  }
}
