package org.mesohub.web.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.query.aggregate.Extremes;
import org.mesohub.web.table.Aggregate.Kind;
import org.mesohub.web.table.Grouping.Key;
import org.mesohub.web.table.TableColumn.Source;

/** The functions that work on runs, against those that work row by row. */
class RunFunctionTest {
  private static final long HOUR = 3_600_000_000L;
  private static final int TIME = 2;
  private static final int TEMPERATURE = 4;
  static final List<TableColumn> COLUMNS =
      List.of(
          new TableColumn("network", Source.NETWORK, null, ""),
          new TableColumn("station", Source.STATION, null, ""),
          new TableColumn("time", Source.TIME, null, ""),
          new TableColumn("d", Source.VALUE, Column.decimal("wind_from_direction", 0, "deg"), ""),
          new TableColumn("t", Source.VALUE, Column.decimal("air_temperature", 0, "Cel"), ""));
  private static final List<String> INTERVALS =
      List.of("1hour", "1day", "1day:21600", "1week", "1month", "2years", "7min", "0.5s");

  static Rows batch(Random random) {
    int count = 1 + random.nextInt(200);
    var codes = new int[count];
    var times = new long[count];
    var directions = new long[count];
    var directionStates = new byte[count];
    var values = new long[count];
    var states = new byte[count];
    var credits = new ArrayList<Set<Credit>>();
    boolean mixed = random.nextBoolean();
    for (int row = 0; row < count; row++) {
      boolean starts = row == 0 || random.nextInt(12) == 0;
      codes[row] = starts ? random.nextInt(6) - 1 : codes[row - 1];
      times[row] =
          starts || times[row - 1] == Cells.Times.MISSING
              ? (random.nextInt(80) - 40) * 24 * HOUR - random.nextInt(2)
              : times[row - 1] + random.nextInt(4) * HOUR / 2;
      times[row] = random.nextInt(100) == 0 ? Cells.Times.MISSING : times[row];
      directionStates[row] = (byte) (random.nextInt(3) - 1);
      directions[row] = random.nextInt(400);
      int scale = mixed ? random.nextInt(3) : 1;
      values[row] = (random.nextInt(9) - 4) * 5L;
      states[row] =
          random.nextInt(3) == 0
              ? CellState.MISSING
              : (byte) CellState.of(mixed && random.nextBoolean(), values[row], scale);
      credits.add(Set.of(new Credit("n" + random.nextInt(20), List.of())));
    }
    var stations = new ArrayList<>(List.of("A", "B", "A", "", "b"));
    Collections.shuffle(stations, random);
    return new Rows(
        count,
        List.of(
            new Cells.Texts(codes, new String[] {"1", "1", "1", "10", "8"}),
            new Cells.Texts(codes, stations.toArray(String[]::new)),
            new Cells.Times(times),
            new Cells.Numbers(directionStates, directions),
            new Cells.Numbers(states, values)),
        credits);
  }

  private static List<Key> keys(Random random) {
    String interval = INTERVALS.get(random.nextInt(INTERVALS.size()));
    Rounding rounding = random.nextInt(8) == 0 ? null : Rounding.parse("", interval, true);
    var keys =
        new ArrayList<>(List.of(new Key(0, null), new Key(1, null), new Key(TIME, rounding)));
    Collections.shuffle(keys, random);
    return keys.subList(0, random.nextInt(4));
  }

  private static void compare(long seed, RowFunction byRuns, RowFunction byRows, boolean computed) {
    var random = new Random(seed);
    for (int batches = random.nextInt(6); batches > 0; batches--) {
      Rows rows = batch(random);
      byRuns.add(rows);
      byRows.add(rows);
    }
    Rows actual = byRuns.finish();
    Rows expected = byRows.finish();
    assertThat(actual.count()).as("seed %d", seed).isEqualTo(expected.count());
    assertThat(actual.credits()).as("seed %d", seed).isEqualTo(expected.credits());
    for (int column = 0; column < COLUMNS.size(); column++) {
      Cells own = actual.cells().get(column);
      Cells other = expected.cells().get(column);
      for (int row = 0; row < actual.count(); row++) {
        if (own.has(row) == other.has(row) && own.text(row).equals(other.text(row))) {
          continue;
        }
        // Sums of doubles may be off in the last digit.
        assertThat(computed && (column == TIME || column == TEMPERATURE))
            .as("seed %d: %s, not %s", seed, own.text(row), other.text(row))
            .isTrue();
        assertThat(own.number(row))
            .as("seed %d", seed)
            .isCloseTo(other.number(row), within(column == TIME ? 2e-6 : 2e-7));
      }
    }
  }

  @Test
  void meansSumsAndCountsAreThoseOfRowByRow() {
    for (long seed = 0; seed < 600; seed++) {
      List<Key> keys = keys(new Random(31 * seed * seed));
      Kind kind = Kind.values()[(int) (seed % 3)];
      if (kind == Kind.SUM && keys.stream().noneMatch(key -> key.index() == TIME)) {
        continue;
      }
      List<String> names = keys.stream().map(key -> COLUMNS.get(key.index()).name()).toList();
      List<TableColumn> columns =
          kind == Kind.COUNT ? RowFunctions.after("orderByCount", COLUMNS, names) : COLUMNS;
      compare(
          seed,
          new RunAggregate("", kind, columns, keys),
          new Aggregate("", kind, columns, keys),
          kind != Kind.COUNT);
    }
  }

  @Test
  void extremesAndTheirTiesAreThoseOfRowByRow() {
    for (long seed = 0; seed < 600; seed++) {
      List<Key> keys = keys(new Random(31 * seed * seed));
      int last = TIME + (int) (seed % 3);
      int sign = seed % 2 == 0 ? 1 : -1;
      Best.Score score = (rows, row) -> sign * rows.cells().get(last).number(row);
      Extremes extremes = sign > 0 ? Extremes.maximum() : Extremes.minimum();
      compare(
          seed,
          new RunExtreme("", COLUMNS, keys, extremes, last),
          new Best("", COLUMNS, keys, score, last),
          false);
    }
  }

  @Test
  void numbersAndASecondTimeAreNoKeysOfRuns() {
    assertThat(RunGrouping.supports(COLUMNS, List.of(new Key(TEMPERATURE, null)))).isFalse();
    assertThat(RunGrouping.supports(COLUMNS, List.of(new Key(TIME, null), new Key(TIME, null))))
        .isFalse();
  }

  /** Responses may hold a quarter of the heap. */
  @Test
  void dailyMeansOfAContinentForAMonthFitAHeapOfTwoGigabytes() {
    int stations = 19_400;
    String[] ids = IntStream.range(0, stations).mapToObj(i -> "S" + i).toArray(String[]::new);
    int[] codes = IntStream.range(0, stations).toArray();
    RowFunction means =
        RowFunctions.of(
            "orderByMean",
            List.of(COLUMNS.get(1), COLUMNS.get(TIME), COLUMNS.get(TEMPERATURE)),
            List.of("station", "time/1day"));
    for (int day = 0; day < 30; day++) {
      var times = new long[stations];
      Arrays.fill(times, day * 24 * HOUR);
      var values = new Cells.Numbers(new byte[stations], new long[stations]);
      means.add(
          new Rows(stations, List.of(new Cells.Texts(codes, ids), new Cells.Times(times), values)));
    }
    assertThat(means.cells() * RowFunction.CELL_BYTES).isLessThan(256L << 20);
    assertThat(means.finish().count()).isEqualTo(30 * stations);
  }
}
