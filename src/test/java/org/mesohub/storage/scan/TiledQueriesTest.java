package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ForkJoinPool;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.station.Change;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionRank;

/** Queries answered from tiles, against the row-by-row oracle and against the scan of chunks. */
@Tag("long")
class TiledQueriesTest {
  private static final long LATER = 20_000 * Day.MICROS;
  private static final Column FAHRENHEIT = Column.decimal("air_temperature", 0, "[degF]");
  private static final Column CELSIUS = Column.decimal("air_temperature", 0, "Cel");
  private static final Set<String> OWNED = Set.of("8\tthere", "1\t");

  private final MemoryTiles tiles = new MemoryTiles();

  private static QueryEngine plain(World world) {
    return new QueryEngine(
        world, new VersionRank(OWNED), ListedStations.NONE, ForkJoinPool.commonPool(), 2);
  }

  /** A world counts one row per day, so the row limit is the length of a period. */
  private QueryEngine tiled(World world) {
    world.nowMicros = LATER;
    tiles.files.clear();
    var settings =
        new TileSettings(
            "",
            1,
            world.pick(List.of(2, 4, 100)),
            1,
            world.pick(List.of(1, 60, 10_000)),
            world.pick(List.of(3, 70, 1_024)),
            world.pick(List.of(200, 1_000, 1 << 18)),
            0);
    return plain(world).withTiles(tiles, settings);
  }

  private static Query query(World world) {
    var random = new RandomQueries(world);
    long asOf =
        world.random.nextInt(3) > 0 ? 0 : Math.max(1, world.commit - world.random.nextInt(4));
    return Query.builder(random.selection())
        .variables(random.variables())
        .units(random.units())
        .asOfCommit(asOf)
        .build()
        .with(world.pick(List.of(Quality.KEEP, Quality.KEEP, Quality.MARK, Quality.REMOVE)))
        .hinting(world.random.nextBoolean() ? ScanHint.NONE : ScanHint.BY_STATION);
  }

  private record Sourced(ResultRow row, List<AnswerSources.Source> sources) {}

  /** By station, a stable sort keeps all of the order that the hint promises. */
  private static List<Sourced> read(Answer answer, Query query) {
    var rows = new ArrayList<Sourced>();
    for (AnswerBatch batch; (batch = answer.next()) != null; ) {
      assertThat(batch.rows().stations()).isSorted().doesNotHaveDuplicates();
      List<ResultRow> own = ResultRow.of(batch);
      for (int row = 0; row < own.size(); row++) {
        rows.add(new Sourced(own.get(row), batch.sources().of(row)));
      }
    }
    if (!query.hint().equals(ScanHint.NONE)) {
      rows.sort(Comparator.comparing(one -> one.row.key().station().station()));
    }
    return rows;
  }

  private static void check(World world, Answer answer, Query query, long seed) {
    Answer expected = plain(world).open(world.state(), query);
    List<Sourced> rows = read(answer, query);
    assertThat(answer.header()).as("seed %d: %s", seed, query).isEqualTo(expected.header());
    assertThat(rows).as("seed %d: %s", seed, query).isEqualTo(read(expected, query));
    assertThat(rows.stream().map(Sourced::row).sorted(Comparator.comparing(ResultRow::key)))
        .as("seed %d: %s", seed, query)
        .isEqualTo(new OracleAdapter(world, OWNED, (box, station) -> false).query(query));
  }

  private Answer openBuilt(QueryEngine engine, World world, Query query) throws IOException {
    CatalogueState at = world.state();
    engine.open(at, query).close();
    tiles.build(at);
    return engine.open(at, query);
  }

  @Test
  void rowsOrderAndSourcesSurviveCorrectionsDeletionsAndCompaction() throws IOException {
    for (long seed = 0; seed < Seeds.count(17, 40); seed++) {
      var world = new World(seed, 1 + (int) (seed % 17), 150, 60 * World.MINUTE);
      QueryEngine engine = tiled(world);
      for (int i = 0; i < 20; i++) {
        Query query = query(world);
        check(world, openBuilt(engine, world, query), query, seed);
        if (i % 4 == 3) {
          world.change(3);
          check(world, engine.open(world.state(), query), query, seed);
        }
      }
    }
    assertThat(tiles.reads).hasValueGreaterThan(1_000);
    assertThat(tiles.discarded).hasValue(0);
  }

  @Test
  void aHintOfTimesLeavesOutOnlyOtherRows() throws IOException {
    int leftOut = 0;
    for (long seed = 0; seed < Seeds.count(6, 40); seed++) {
      var world = new World(seed, 2 + (int) (seed % 9), 150, 60 * World.MINUTE);
      QueryEngine engine = tiled(world);
      tiles.build(world.state());
      for (int i = 0; i < 10; i++) {
        Query all = query(world).hinting(ScanHint.BY_STATION);
        List<Sourced> expected = read(plain(world).open(world.state(), all), all);
        var ranges = new ArrayList<TimeRange>();
        world.state().days().keySet().stream()
            .filter(day -> world.random.nextBoolean())
            .map(day -> day.range().fromMicros() + world.random.nextInt(720) * World.MINUTE)
            .forEach(from -> ranges.add(new TimeRange(from, from + 600 * World.MINUTE)));
        Predicate<Sourced> isNeeded =
            one -> ranges.stream().anyMatch(range -> range.contains(one.row.key().timeMicros()));

        List<Sourced> rows =
            read(engine.open(world.state(), all.hinting(new ScanHint.During(ranges))), all);

        assertThat(rows.stream().filter(isNeeded))
            .as("seed %d: %s", seed, all)
            .isEqualTo(expected.stream().filter(isNeeded).toList());
        leftOut += expected.size() - rows.size();
      }
    }
    assertThat(leftOut).isPositive();
  }

  @Test
  void renamesFlagsAndAdjustmentsApplyToRawTiles() throws IOException {
    for (long seed = 0; seed < Seeds.count(16, 60); seed++) {
      var world = new World(seed, 1 + (int) (seed % 7), 150, 60 * World.MINUTE);
      QueryEngine engine = tiled(world);
      tiles.build(world.state());
      world.curated((int) (seed % 3 * (1 + seed % 4)), (int) (seed % 5 * 12));
      assertThat(tiles.build(world.state())).isEmpty();
      for (int i = 0; i < 14; i++) {
        Query query = new RandomQueries(world).reviewed(query(world));
        check(world, openBuilt(engine, world, query), query, seed);
      }
    }
    assertThat(tiles.reads).hasValueGreaterThan(1_000);
  }

  @Test
  void aRenamedStationNeedsNoChunksUnlessItsIdsOverlap() throws IOException {
    var old = new StationKey("1", "OLD");
    var current = new StationKey("1", "NEW");
    World world =
        World.of(
            IntStream.range(0, 4)
                .mapToObj(day -> new RowKey(day < 2 ? old : current, (18_320 + day) * Day.MICROS))
                .map(key ->
                    new Version(key, Map.of(CELSIUS, new Decimal(1, 0)), Origin.local("", "")))
                .toList());
    world.nowMicros = LATER;
    world.edit(1, old, TimeRange.ALL, new Change.Rename("NEW"));
    QueryEngine engine =
        plain(world).withTiles(tiles, new TileSettings("", 1, 100, 1, 100, 64, 1 << 18, 0));
    Query query = Query.of(Selection.ALL.withStations(List.of(StationSelector.parse("OLD"))));
    Answer answer = openBuilt(engine, world, query);
    world.chunks.clear();

    assertThat(read(answer, query))
        .hasSize(4)
        .allMatch(one -> one.row.key().station().equals(current));
  }

  @Test
  @Tag("thorough")
  void longSeriesAndDeepHistories() throws IOException {
    for (World world :
        List.of(new World(1_000_000, 4, 20_000, World.MINUTE), World.deep(0, 1_000, 9))) {
      QueryEngine engine = tiled(world);
      for (int i = 0; i < 10; i++) {
        Query query = query(world);
        check(world, openBuilt(engine, world, query), query, i);
      }
    }
    assertThat(tiles.reads).hasPositiveValue();
  }

  @Test
  void filesThatAreDamagedDuringAQueryChangeNoResult() throws IOException {
    for (long seed = 100; seed < 100 + Seeds.count(10, 20); seed++) {
      var world = new World(seed, 5, 150, 60 * World.MINUTE);
      QueryEngine engine = tiled(world);
      for (int i = 0; i < 15; i++) {
        Query query = query(world);
        Answer answer = openBuilt(engine, world, query);
        tiles.files.replaceAll((name, bytes) -> damaged(bytes, world));
        check(world, answer, query, seed);
        tiles.files.clear();
      }
    }
    assertThat(tiles.discarded).hasValueGreaterThan(50);
  }

  private byte[] damaged(byte[] bytes, World world) {
    int at = world.random.nextInt(bytes.length);
    return switch (world.random.nextInt(12)) {
      case 0 -> Arrays.copyOf(bytes, at);
      case 1 -> world.pick(List.copyOf(tiles.files.values()));
      case 2, 3, 4 -> {
        byte[] flipped = bytes.clone();
        flipped[at] ^= 1;
        yield flipped;
      }
      default -> bytes;
    };
  }

  /** Values of several scales, so close that rounding to Celsius ties and reorders them. */
  private static World temperatures(long seed) {
    var random = new World(seed, 0, 0, World.MINUTE);
    var rows = new TreeMap<RowKey, Version>();
    while (rows.size() < 3_000) {
      var key = new RowKey(random.pick(World.STATIONS), random.time());
      int scale = random.pick(List.of(0, 3, 4));
      long digits =
          (random.random.nextInt(12) - 6) * Decimal.pow10(scale)
              + (scale == 0 ? 0 : random.random.nextInt(17) - 8);
      Object cell = random.random.nextInt(9) == 0 ? Cell.MISSING : new Decimal(digits, scale);
      rows.put(key, new Version(key, Map.of(FAHRENHEIT, cell), Origin.local("", "")));
    }
    World world = World.of(List.copyOf(rows.values()));
    world.random.setSeed(seed);
    return world;
  }

  private static Map<StationKey, Sourced> extremes(List<Sourced> rows, int sign) {
    Comparator<Sourced> order =
        Comparator.comparingDouble(one -> {
          Decimal value =
              Units.conversion("[degF]", "Cel").apply((Decimal) one.row.cells().get(FAHRENHEIT));
          return sign * Decimal.toDouble(value.unscaled(), value.state());
        });
    return rows.stream()
        .filter(one -> one.row.cells().get(FAHRENHEIT) instanceof Decimal)
        .collect(
            Collectors.toMap(
                one -> one.row.key().station(),
                one -> one,
                (a, b) -> order.compare(a, b) > 0 ? a : b));
  }

  @Test
  void theExtremeHintDropsRowsButNeverAWinner() throws IOException {
    checkExtremes(TiledQueriesTest::temperatures);
  }

  @Test
  void theExtremeHintKeepsTheWinnersAmongAdjustedValues() throws IOException {
    checkExtremes(seed -> temperatures(seed).curated((int) (seed % 2), (int) (3 + seed % 3 * 12)));
  }

  private void checkExtremes(LongFunction<World> worlds) throws IOException {
    long all = 0;
    long passed = 0;
    for (long seed = 0; seed < Seeds.count(10, 30); seed++) {
      World world = worlds.apply(seed);
      QueryEngine engine = tiled(world);
      for (int sign : List.of(-1, 1)) {
        Query query =
            Query.builder(new RandomQueries(world).selection().filteredBy(null, List.of()))
                .rules(sign < 0 ? RuleMode.APPLY : RuleMode.WITHOUT_BAD)
                .build()
                .hinting(new ScanHint.Extreme(CELSIUS, sign < 0, sign > 0 || seed % 2 == 0));
        List<Sourced> expected = read(plain(world).open(world.state(), query), query);
        List<Sourced> rows = read(openBuilt(engine, world, query), query);
        assertThat(extremes(rows, sign)).as("seed %d", seed).isEqualTo(extremes(expected, sign));
        all += expected.size();
        passed += rows.size();
      }
    }
    assertThat(passed).isPositive().isLessThan(all * 3 / 4);
  }

  @Test
  void builtTilesNeedNoChunks() throws IOException {
    World world = temperatures(1);
    world.nowMicros = LATER;
    QueryEngine engine =
        plain(world).withTiles(tiles, new TileSettings("", 1, 100, 1, 100, 64, 1 << 18, 0));
    var days = new TimeRange(0, 18_400 * Day.MICROS);
    Query query =
        Query.of(
            new Selection(days, List.of(StationSelector.parse("KSLC")), Set.of(), null, List.of()));
    List<Sourced> expected = read(plain(world).open(world.state(), query), query);
    Answer answer = openBuilt(engine, world, query);

    world.chunks.clear();

    assertThat(read(answer, query)).isNotEmpty().isEqualTo(expected);
  }

  /** Three days of all stations, each with more rows a day than a window of 400 cells holds. */
  private static World busyDays() {
    var rows = new TreeMap<RowKey, Version>();
    for (StationKey station : World.STATIONS) {
      for (int step = 0; step < 3 * 144; step++) {
        var key = new RowKey(station, 18_000 * Day.MICROS + step * 10 * World.MINUTE);
        var value = new Decimal(step + station.hashCode() % 100, 1);
        rows.put(key, new Version(key, Map.of(FAHRENHEIT, value), Origin.local("", "")));
      }
    }
    World world = World.of(List.copyOf(rows.values()));
    world.nowMicros = LATER;
    return world;
  }

  @Test
  void daysThatAreTooLargeToSortComeFromTilesOrContinueFromChunks() throws IOException {
    World world = busyDays();
    Query query =
        Query.of(
            Selection.ALL.withStations(
                Stream.of("A", "1/KSLC", "8/Z9", "10/m").map(StationSelector::parse).toList()));
    List<Sourced> expected = read(plain(world).open(world.state(), query), query);
    assertThat(expected).hasSize(7 * 3 * 144);
    var settings = new TileSettings("", 1, 100, 1, 100, 200, 400, 1 << 20);

    for (int tenth = 0; tenth < 10; tenth++) {
      tiles.files.clear();
      Answer answer = openBuilt(plain(world).withTiles(tiles, settings), world, query);
      for (var file : tiles.files.entrySet()) {
        if (!file.getKey().endsWith(".keys")) {
          file.getValue()[file.getValue().length * tenth / 10] ^= 1;
        }
      }
      assertThat(read(answer, query)).as("damage at %d/10", tenth).isEqualTo(expected);
    }
    assertThat(tiles.discarded).hasValueGreaterThan(2);

    tiles.files.clear();
    Answer answer = openBuilt(plain(world).withTiles(tiles, settings), world, query);
    world.chunks.clear();
    assertThat(read(answer, query)).isEqualTo(expected);
  }

  @Test
  void todayAndYesterdayAreNotTiled() throws IOException {
    World world = temperatures(3);
    QueryEngine engine = tiled(world);
    world.days.tailMap(new Day(18_324)).clear();
    world.days.headMap(new Day(18_322)).clear();

    world.nowMicros = 18_325 * Day.MICROS - 1;
    assertThat(tiles.build(world.state())).isEmpty();
    world.nowMicros++;
    tiles.build(world.state());
    assertThat(engine.tilePeriods(world.state())).hasSize(1);
  }
}
