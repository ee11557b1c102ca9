package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.storage.scan.Tables.read;
import static org.mesohub.storage.scan.Tables.request;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ForkJoinPool;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.Seeds;
import org.mesohub.http.wire.erddap.TableRequest;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.scan.Tables.Table;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionRank;

/** Tables that are made of partial sums, against the same tables made of single rows. */
@Tag("long")
class PartialSumsTest {
  private static final Column CELSIUS = Column.decimal("air_temperature", 0, "Cel");
  private static final Column FAHRENHEIT = Column.decimal("air_temperature", 0, "[degF]");
  private static final Column DIRECTION = Column.decimal("wind_from_direction", 0, "deg");
  private static final Column SHELTERED =
      new Column("air_temperature", "2", 0, 0, "Cel", ValueKind.DECIMAL);
  private static final List<String> INTERVALS =
      List.of("1min", "6hours", "1day", "1day:25200", "1week", "1month", "1year");
  private static final List<String> CONSTRAINTS =
      List.of(
          "",
          "",
          "&station=\"KSLC\"",
          "&network=\"8\"",
          "&air_temperature>20",
          "&time>=2020-02-29T05:30:00Z",
          "&.qc=keep",
          "&.qc=keep",
          "&.units=english");

  private final MemoryTiles tiles = new MemoryTiles();

  private static QueryEngine engine(World world) {
    return new QueryEngine(
        world, new VersionRank(Set.of()), ListedStations.NONE, ForkJoinPool.commonPool(), 2);
  }

  static String randomQuery(World world) {
    var columns = new ArrayList<>(List.of("air_temperature"));
    var keys = new ArrayList<String>();
    String function = world.pick(List.of("orderByMean", "orderBySum", "orderByCount"));
    for (String text : List.of("network", "station")) {
      int use = world.random.nextInt(3);
      if (use > 0) {
        columns.add(text);
      }
      if (use > 1) {
        keys.add(text);
      }
    }
    if (keys.contains("station") && !columns.contains("network")) {
      columns.add("network"); // some ids are in two networks
    }
    if (world.random.nextInt(4) > 0) {
      columns.add("time");
      keys.add("time/" + world.pick(INTERVALS));
    }
    if (world.random.nextBoolean()) {
      columns.add(function.equals("orderByMean") ? "air_temperature_2m" : "wind_from_direction");
    }
    Collections.shuffle(columns, world.random);
    Collections.shuffle(keys, world.random);
    return "%s%s&%s(\"%s\")%s"
        .formatted(
            String.join(",", columns),
            world.pick(CONSTRAINTS),
            function,
            String.join(",", keys),
            world.pick(List.of("", "", "&orderByLimit(\"2\")")));
  }

  @Test
  void quantitiesInSeveralStoredColumns() throws IOException {
    compareWithSingleRows(20, seed -> new World(seed, 1 + (int) (seed % 5), 2_000, World.MINUTE));
  }

  /** These are summed straight from the blocks of tiles. */
  @Test
  void quantitiesInOneStoredColumnEach() throws IOException {
    compareWithSingleRows(20, PartialSumsTest::oneColumnEach);
  }

  @Test
  void renamedFlaggedAndAdjustedStations() throws IOException {
    compareWithSingleRows(
        15, seed -> oneColumnEach(seed).curated(seed % 3 == 2 ? 2 : 0, (int) (2 + seed % 4 * 15)));
  }

  /** With mixed scales, gaps, several sources, a few corrections and a few enormous values. */
  static World oneColumnEach(long seed) {
    var random = new World(seed, 0, 0, World.MINUTE);
    var keys = new TreeSet<RowKey>();
    while (keys.size() < 2_000) {
      keys.add(new RowKey(random.pick(World.STATIONS), random.time()));
    }
    var versions = new ArrayList<Version>();
    for (RowKey key : keys) {
      var cells = new HashMap<Column, Object>();
      for (Column column : List.of(FAHRENHEIT, DIRECTION, SHELTERED)) {
        if (random.random.nextInt(8) > 0) {
          cells.put(column, cell(random.random));
        }
      }
      long file = key.timeMicros() / (9 * 60 * World.MINUTE);
      versions.add(new Version(key, cells, Origin.local("file " + file, "licence " + file % 2)));
      if (random.random.nextInt(200) == 0) {
        versions.add(
            new Version(key, Map.of(SHELTERED, cell(random.random)), Origin.local("fix", "")));
      }
    }
    World world = World.of(versions);
    world.random.setSeed(seed);
    return world;
  }

  private static Object cell(Random random) {
    int kind = random.nextInt(400);
    if (kind < 30) {
      return Cell.MISSING;
    }
    long bound = kind == 30 ? Decimal.pow10(18) : kind < 60 ? 1_000_000 : 1_200;
    return new Decimal(random.nextLong(-bound / 3, bound), random.nextInt(kind == 31 ? 19 : 3));
  }

  private void compareWithSingleRows(int reducedMin, LongFunction<World> worlds)
      throws IOException {
    int reduced = 0;
    for (long seed = 0; seed < Seeds.count(8, 16); seed++) {
      World world = worlds.apply(seed);
      world.nowMicros = 20_000 * Day.MICROS;
      tiles.files.clear();
      var settings =
          new TileSettings("", 1, 100, 1, world.pick(List.of(60, 10_000)), 70, 1 << 18, 0);
      QueryEngine engine = engine(world).withTiles(tiles, settings);
      for (int i = 0; i < 12; i++) {
        String query = randomQuery(world);
        TableRequest request = request(query);
        Query rows = request.query().hinting(ScanHint.NONE);
        Table expected = read(request, engine(world).open(world.state(), rows));

        Table ofChunks = read(request, engine.open(world.state(), request.tableQuery()));
        tiles.build(world.state());
        Table ofTiles = read(request, engine.open(world.state(), request.tableQuery()));

        assertThat(List.of(ofChunks.response(), ofTiles.response()))
            .as("seed %d: %s", seed, query)
            .containsOnly(expected.response());
        reduced += ofTiles.rowsRead() < expected.rowsRead() / 2 ? 1 : 0;
      }
    }
    assertThat(reduced).as("results of partial sums").isGreaterThan(reducedMin);
    assertThat(tiles.reads).hasPositiveValue();
  }

  private static World series(Decimal... values) {
    var versions = new ArrayList<Version>();
    for (Decimal value : values) {
      var key = new RowKey(World.STATIONS.get(0), versions.size() * World.MINUTE);
      versions.add(new Version(key, Map.of(CELSIUS, value), Origin.local("", "")));
    }
    return World.of(versions);
  }

  private static Table table(World world, String query) {
    TableRequest request = request(query);
    return read(request, engine(world).open(world.state(), request.tableQuery()));
  }

  @Test
  void aMeanWeightsEachPartByItsValues() {
    var values = new Decimal[100];
    for (int minute = 0; minute < values.length; minute++) {
      values[minute] = minute < 90 ? new Decimal(1, 0) : new Decimal(1_100, 2);
    }

    Table mean = table(series(values), "air_temperature&orderByMean(\"\")");

    assertThat(mean.csv()).isEqualTo("2.0\n");
    assertThat(mean.rowsRead()).isLessThan(10);
  }

  @Test
  void sumsThatNoCellCanHoldStayExact() {
    var huge = new Decimal(900_000_000_000_000_000L, 0);
    for (int count : List.of(4, 40)) {
      var values = Collections.nCopies(count, huge).toArray(Decimal[]::new);
      assertThat(table(series(values), "air_temperature&.qc=keep&orderByMean(\"\")").csv())
          .isEqualTo("900000000000000000.0\n");
    }
    var mixed =
        series(huge, new Decimal(5, 9), new Decimal(-huge.unscaled(), 0), new Decimal(0, 0));
    assertThat(table(mixed, "air_temperature&.qc=keep&orderBySum(\"\")").csv())
        .isEqualTo("0.000000005\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "station,wind_from_direction&orderByMean(\"station\")",
        "station,time,air_temperature&orderByMean(\"station\")",
        "station,time,air_temperature&orderByCount(\"station\")",
        "station,time,air_temperature&orderByMean(\"station,time\")",
        "wind_speed,air_temperature&orderByMean(\"wind_speed/2\")",
        "present_weather_text,air_temperature&orderByMean(\"present_weather_text\")",
        "station,air_temperature&.qc=mark&orderByMean(\"station\")",
        "station,air_temperature&orderByLimit(\"9\")&orderByMean(\"station\")",
        "station,air_temperature&orderByMax(\"station,air_temperature\")"
      })
  void functionsThatNeedSingleRowsGetThem(String query) {
    assertThat(request(query).tableQuery().hint()).isNotInstanceOf(ScanHint.Sums.class);
  }

  @Test
  void equalRequestsShareACacheKeyAndOtherBucketsDoNot() {
    World world = series(new Decimal(1, 0));
    var keys = new ArrayList<String>();
    for (String interval : List.of("1day", "1day", "1hour")) {
      Query query =
          request("time,air_temperature&orderByMean(\"time/" + interval + "\")").tableQuery();
      keys.add(engine(world).fingerprint(world.state(), query, false));
    }
    assertThat(keys.get(0)).isEqualTo(keys.get(1)).isNotEqualTo(keys.get(2));
  }
}
