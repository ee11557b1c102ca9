package org.mesohub.observation.station;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Description.Field;

class HistoryBuilderTest {
  private static final StationKey KEY = new StationKey("n", "s");

  @Test
  void agrees_with_rewriting_every_period() {
    for (int seed = 0; seed < 400; seed++) {
      var random = new Random(seed);
      var builder = new HistoryBuilder(RecordHistory.NONE);
      HistoryOracle plain = HistoryOracleAdapter.NONE;
      for (int i = 0; i < 20; i++) {
        var edit = new Edit(KEY, range(random), change(random), "");
        HistoryOracle next = HistoryOracleAdapter.apply(plain, edit);
        RecordHistory resumed = builder.build().with(edit);

        assertThat(builder.add(edit)).as("seed %d", seed).isEqualTo(!next.equals(plain));
        assertThat(builder.build())
            .as("seed %d", seed)
            .isEqualTo(HistoryOracleAdapter.expected(next, KEY))
            .isEqualTo(resumed);
        plain = next;
      }
    }
  }

  @Test
  void open_ended_edits_of_one_field_do_not_visit_the_periods_of_another() {
    int count = 2_000;
    var builder = new HistoryBuilder(RecordHistory.NONE);

    for (Field field : List.of(Field.LATITUDE, Field.ELEVATION, Field.LATITUDE)) {
      for (int i = 0; i < count; i++) {
        String text = "0." + i + "1";
        var change =
            new Change.Describe(
                Description.from(one -> one == field ? text : ""),
                Set.of(),
                Map.of(),
                Map.of(),
                false);
        builder.add(new Edit(KEY, new TimeRange(i, TimeRange.TIME_END_MICROS), change, ""));
      }
    }

    assertThat(builder.build().periods()).hasSize(count + 1);
    assertThat(builder.visits()).isLessThan(count);
  }

  private static TimeRange range(Random random) {
    int from = random.nextInt(8);
    return switch (random.nextInt(3)) {
      case 0 -> TimeRange.ALL;
      case 1 -> new TimeRange(from, TimeRange.TIME_END_MICROS);
      default -> new TimeRange(from, from + random.nextInt(4));
    };
  }

  private static Change change(Random random) {
    return switch (random.nextInt(16)) {
      case 0 -> new Change.Remove();
      case 1, 2 -> new Change.Note(text(random));
      case 3, 4, 5, 6 ->
          new Change.Sensor("v" + random.nextInt(2), text(random), text(random), text(random));
      default ->
          new Change.Describe(
              Description.of(text(random), text(random), text(random), text(random)),
              random.nextInt(4) == 0 ? Set.of(Field.values()[random.nextInt(4)]) : Set.of(),
              Map.of("i" + random.nextInt(2), text(random)),
              Map.of("a" + random.nextInt(2), text(random)),
              random.nextBoolean());
    };
  }

  private static String text(Random random) {
    return List.of("", "", "1", "1.0", "2").get(random.nextInt(5));
  }
}
