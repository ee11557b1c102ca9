package org.mesohub.http.wire.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.Seeds;
import org.mesohub.observation.Day;

/** Functions that spill, against the same functions in memory. */
class SpillingFunctionTest {
  private static final List<TableColumn> COLUMNS = RunFunctionTest.COLUMNS;
  private static final List<String> KEYS =
      List.of(
          "network",
          "station",
          "time",
          "time/1day",
          "time/1month",
          "time/0.7s",
          "t",
          "t/0.3",
          "d/90");

  private static List<List<Object>> lines(Rows rows) {
    var lines = new ArrayList<List<Object>>();
    for (int row = 0; row < rows.count(); row++) {
      var line = new ArrayList<Object>();
      for (Cells cells : rows.cells()) {
        line.add(cells.has(row) ? cells.text(row) : "missing");
      }
      line.add(rows.credits().isEmpty() ? Set.of() : rows.credits().get(row));
      lines.add(line);
    }
    return lines;
  }

  private static List<String> arguments(String name, Random random) {
    var keys = new ArrayList<>(KEYS);
    Collections.shuffle(keys, random);
    var arguments = new ArrayList<>(keys.subList(0, random.nextInt(3)));
    switch (name) {
      case "orderByMax", "orderByMin", "orderByMinMax" ->
          arguments.add(random.nextBoolean() ? "t" : "time");
      case "orderByLimit" -> arguments.add("" + (1 + random.nextInt(30)));
      case "orderByClosest", "orderBySum" -> arguments.add("time/1week");
      default -> arguments.add(keys.get(3));
    }
    return arguments;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "distinct",
        "orderBy",
        "orderByDescending",
        "orderByMax",
        "orderByMin",
        "orderByMinMax",
        "orderByLimit",
        "orderByClosest",
        "orderByMean",
        "orderBySum",
        "orderByCount"
      })
  @Tag("long")
  void rowsAndCreditsAreThoseOfTheFunctionInMemory(String name) {
    var space = new MemorySpace();
    int seeds = Seeds.count(100, 300);
    for (long seed = 0; seed < seeds; seed++) {
      var random = new Random(31 * seed * seed);
      List<String> arguments = arguments(name, random);
      var columns = new ArrayList<>(COLUMNS);
      if (random.nextBoolean()) {
        columns.set(3, COLUMNS.get(4).withName("d")); // no direction
      }
      Supplier<RowFunction> functions =
          () ->
              name.equals("distinct")
                  ? RowFunctions.distinct(columns)
                  : RowFunctions.of(name, columns, arguments);
      RowFunction plain = functions.get();
      var spilling = new SpillingFunction(functions, space, 1L << random.nextInt(14));
      for (int batches = random.nextInt(10); batches > 0; batches--) {
        Rows rows = RunFunctionTest.batch(random);
        if (seed % 5 == 0) { // sums overflow, and keys differ beyond the digits that are shown
          long[] values = ((Cells.Numbers) rows.cells().get(4)).unscaled();
          Arrays.setAll(
              values, row -> values[row] * (40_000_000_000_000_000L + 1_000L * (row % 3)));
        }
        rows = seed % 2 == 0 ? rows : new Rows(rows.count(), rows.cells());
        plain.add(rows);
        spilling.add(rows);
        if (random.nextInt(4) == 0) {
          spilling.shrink();
        }
      }

      var actual = new ArrayList<List<Object>>();
      while (!spilling.isDone()) {
        actual.addAll(lines(spilling.next()));
      }

      assertThat(actual).as("seed %d: %s", seed, arguments).isEqualTo(lines(plain.finish()));
      assertThat(space.open).as("seed %d", seed).isEmpty();
    }
    assertThat(space.created).isGreaterThan(seeds / 3);
  }

  @Test
  void manyGroupsStayWithinTheMemoryAndComeInFullPieces() {
    int stations = 2_048;
    String[] ids = IntStream.range(0, stations).mapToObj(i -> "S" + i).toArray(String[]::new);
    var names = new Cells.Texts(IntStream.range(0, stations).toArray(), ids);
    var values = new Cells.Numbers(new byte[stations], new long[stations]);
    var means =
        new SpillingFunction(
            () ->
                RowFunctions.of(
                    "orderByMean", COLUMNS.subList(1, 4), List.of("station", "time/1day")),
            new MemorySpace(),
            100_000);
    for (int day = 0; day < 100; day++) {
      var times = new long[stations];
      Arrays.fill(times, day * Day.MICROS);
      means.add(new Rows(stations, List.of(names, new Cells.Times(times), values)));
      assertThat(means.cells()).isLessThan(130_000);
    }

    int rows = 0;
    while (!means.isDone()) {
      int count = means.next().count();
      rows += count;
      assertThat(count).isIn(0, 8_192);
      assertThat(means.cells()).isLessThan(130_000);
    }
    assertThat(rows).isEqualTo(100 * stations);
  }
}
