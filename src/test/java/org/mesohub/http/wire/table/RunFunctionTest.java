package org.mesohub.http.wire.table;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.http.wire.table.Aggregate.Kind;
import org.mesohub.http.wire.table.Grouping.Key;
import org.mesohub.http.wire.table.TableColumn.Source;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;

/** The functions that group rows, against an oracle that sorts single rows into lists. */
@Tag("long")
class RunFunctionTest {
  private static final long HOUR = 3_600_000_000L;
  private static final int TIME = 2;
  private static final int DIRECTION = 3;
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

  /** One row of a batch. */
  private record Row(Rows rows, int at) {
    double number(int column) {
      return rows.cells().get(column).number(at);
    }

    String text(int column) {
      return rows.cells().get(column).text(at);
    }

    double start(Key key) {
      double value = number(key.index());
      boolean exact = key.rounding() == null || Double.isNaN(value);
      return (exact ? value : key.rounding().floor().applyAsDouble(value)) + 0.0;
    }

    List<Object> content() {
      return List.of(text(0), text(1), text(TIME), number(DIRECTION), number(TEMPERATURE));
    }
  }

  private static List<Row> rows(Rows rows) {
    return IntStream.range(0, rows.count()).mapToObj(at -> new Row(rows, at)).toList();
  }

  private static List<Key> keys(Random random) {
    var keys = new ArrayList<>(List.of(new Key(0, null), new Key(1, null)));
    for (int i = 0; i < 2; i++) {
      String interval = INTERVALS.get(random.nextInt(INTERVALS.size()));
      keys.add(new Key(TIME, random.nextInt(8) == 0 ? null : Rounding.parse("", interval, true)));
    }
    keys.add(new Key(DIRECTION, Rounding.parse("", "45:22.5", false)));
    keys.add(new Key(TEMPERATURE, random.nextBoolean() ? null : Rounding.parse("", "0.1", false)));
    Collections.shuffle(keys, random);
    return keys.subList(0, random.nextInt(4));
  }

  /** Adds random rows to a function, and returns them by group in the order of the keys. */
  private static List<List<Row>> feed(Random random, RowFunction function, List<Key> keys) {
    Comparator<Row> order = (a, b) -> 0;
    for (Key key : keys) {
      order =
          key.index() < TIME
              ? order.thenComparing(row -> row.text(key.index()))
              : order.thenComparingDouble(row -> row.start(key));
    }
    var groups = new TreeMap<Row, List<Row>>(order);
    for (int batches = random.nextInt(4); batches > 0; batches--) {
      Rows rows = batch(random);
      function.add(rows);
      rows(rows).forEach(row -> groups.computeIfAbsent(row, any -> new ArrayList<>()).add(row));
    }
    return List.copyOf(groups.values());
  }

  private static double expected(Kind kind, List<Row> group, int column) {
    double[] values =
        group.stream().mapToDouble(row -> row.number(column)).filter(Double::isFinite).toArray();
    if (kind == Kind.COUNT || values.length == 0) {
      return kind == Kind.COUNT ? values.length : Double.NaN;
    }
    if (kind == Kind.MEAN && column == DIRECTION) {
      double east = Arrays.stream(values).map(Math::toRadians).map(Math::sin).sum();
      double north = Arrays.stream(values).map(Math::toRadians).map(Math::cos).sum();
      double degrees = Math.toDegrees(Math.atan2(east, north));
      return Math.hypot(east, north) < 1e-9 ? Double.NaN : degrees + (degrees < 1e-9 ? 360 : 0);
    }
    return Arrays.stream(values).sum() / (kind == Kind.MEAN ? values.length : 1);
  }

  @Test
  void meansSumsAndCountsAreThoseOfTheOracle() {
    for (long seed = 0; seed < 300; seed++) {
      var random = new Random(31 * seed * seed);
      List<Key> keys = keys(random);
      Kind kind = Kind.values()[(int) (seed % 3)];
      if (kind == Kind.SUM && keys.stream().noneMatch(key -> key.index() == TIME)) {
        continue;
      }
      List<String> names = keys.stream().map(key -> COLUMNS.get(key.index()).name()).toList();
      List<TableColumn> columns =
          kind == Kind.COUNT ? RowFunctions.after("orderByCount", COLUMNS, names) : COLUMNS;
      var function = new Aggregate("", kind, columns, keys);
      List<List<Row>> groups = feed(random, function, keys);
      List<Row> result = rows(function.finish());
      assertThat(result).as("seed %d", seed).hasSameSizeAs(groups);
      for (Row row : result) {
        assertGroup("seed " + seed, kind, keys, groups.get(row.at), row);
      }
    }
  }

  private static void assertGroup(
      String seed, Kind kind, List<Key> keys, List<Row> group, Row actual) {
    for (int column : List.of(0, 1)) {
      List<String> texts = group.stream().map(row -> row.text(column)).distinct().toList();
      assertThat(actual.text(column)).as(seed).isEqualTo(texts.size() == 1 ? texts.get(0) : "");
    }
    for (int column : List.of(TIME, DIRECTION, TEMPERATURE)) {
      double expected =
          keys.stream()
              .filter(key -> key.index() == column)
              .findFirst()
              .map(group.get(0)::start)
              .orElseGet(() -> expected(kind, group, column));
      assertThat(actual.number(column)).as(seed).isCloseTo(expected, within(1e-5));
    }
    assertThat(actual.rows.credits().get(actual.at))
        .as(seed)
        .isEqualTo(
            group.stream()
                .flatMap(row -> row.rows.credits().get(row.at).stream())
                .collect(toSet()));
  }

  private static void assertSelects(
      long seed, RowFunction function, List<Key> keys, Function<List<Row>, Stream<Row>> select) {
    List<List<Row>> groups = feed(new Random(seed), function, keys);
    assertThat(rows(function.finish()).stream().map(Row::content).toList())
        .as("seed %d", seed)
        .isEqualTo(groups.stream().flatMap(select).map(Row::content).toList());
  }

  /** The last of the rows with the highest score. */
  private static Function<List<Row>, Stream<Row>> best(ToDoubleFunction<Row> score) {
    return group ->
        group.stream()
            .filter(row -> !Double.isNaN(score.applyAsDouble(row)))
            .reduce((a, b) -> score.applyAsDouble(b) >= score.applyAsDouble(a) ? b : a)
            .stream();
  }

  @Test
  void selectedRowsAndTheirTiesAreThoseOfTheOracle() {
    List<Key> all = IntStream.range(0, COLUMNS.size()).mapToObj(i -> new Key(i, null)).toList();
    for (long seed = 0; seed < 200; seed++) {
      List<Key> keys = keys(new Random(31 * seed * seed));
      int last = TIME + (int) (seed % 3);
      int sign = seed % 2 == 0 ? 1 : -1;
      RowFunction extreme = RowFunction.extreme("", COLUMNS, keys, last, sign < 0, sign > 0);
      assertSelects(seed, extreme, keys, best(row -> sign * row.number(last)));
      assertSelects(
          seed, RowFunction.limited("", COLUMNS, keys, 3), keys, g -> g.stream().limit(3));
      assertSelects(seed, RowFunction.distinct(COLUMNS), all, group -> group.stream().limit(1));

      double step = last == TIME ? 7_200 : 2;
      Rounding rounding = Rounding.parse("", "" + step, last == TIME);
      var nearest = new Key(last, new Rounding(x -> Math.floor(x / step + 0.5) * step, step));
      assertSelects(
          seed,
          RowFunction.closest("", COLUMNS, keys, last, rounding),
          Stream.concat(keys.stream(), Stream.of(nearest)).toList(),
          best(row -> -Math.abs(row.number(last) - row.start(nearest))));
    }
  }

  @Test
  void partialSumsServeNeitherNumericKeysNorTwoTimes() {
    List<TableColumn> columns =
        List.of(COLUMNS.get(1), COLUMNS.get(TIME), COLUMNS.get(TEMPERATURE));
    assertThat(RowFunctions.partialSums("orderByMean", columns, List.of("time/1day"))).isNotNull();
    for (String second : List.of("time/1hour", "t/5")) {
      assertThat(RowFunctions.partialSums("orderByMean", columns, List.of("time/1day", second)))
          .isNull();
    }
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
