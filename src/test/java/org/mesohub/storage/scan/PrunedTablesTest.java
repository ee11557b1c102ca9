package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.storage.scan.Tables.read;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.http.wire.erddap.Places;
import org.mesohub.http.wire.erddap.TableRequest;
import org.mesohub.http.wire.table.GeoJsonWriter;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Trace;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Tables.Table;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionRank;

/** Tables whose scans filter, rank or deduplicate rows, against the same tables of all rows. */
@Tag("long")
class PrunedTablesTest {
  private static final Column FAHRENHEIT = Column.decimal("air_temperature", 0, "[degF]");
  private static final Column RAIN = Column.decimal(PlainNames.PRECIPITATION, 3_600, "[in_i]");

  /** With the plain name of precipitation, for which {@link #RAIN} substitutes. */
  private static final List<TableColumn> COLUMNS =
      TableColumns.of(
          TableColumns.union(World.COLUMNS, List.of(Column.decimal(RAIN.variable(), 3_600, "mm"))));

  private static final List<String> VALUES =
      List.of(
          "air_temperature", "air_temperature", "air_temperature_2m", RAIN.variable(), "latitude");
  private static final List<String> GROUPS =
      List.of(
          "",
          "",
          "station,",
          "station,",
          "network,",
          "network,station,",
          "time,",
          "time/1day,",
          "station,time/6hours,",
          "time/1week,station,");
  private static final List<String> CONSTRAINTS =
      List.of(
          "&station=\"KSLC\"",
          "&station=~\"K.*|L|0\"",
          "&station!=\"A\"",
          "&station>\"B\"",
          "&network!=\"8\"",
          "&network=\"1\"",
          "&$>20",
          "&$>0",
          "&$<=20.0",
          "&$=20",
          "&$!=20",
          "&$!=NaN",
          "&$=NaN",
          "&$>NaN",
          "&air_temperature>=19&air_temperature_2m<23",
          "&latitude>=38&latitude<41&longitude>0",
          "&latitude!=40",
          "&altitude>40",
          "&present_weather_text=\"RA\"",
          "&time>=2020-02-29T05:30:00Z",
          "&.qc=keep",
          "&.units=english",
          "&.raw=true");

  private final MemoryTiles tiles = new MemoryTiles();

  private static TableRequest request(String query) {
    return TableRequest.parse(Dataset.ANY, COLUMNS, query, 0);
  }

  private static QueryEngine engine(World world) {
    return engine(world, List.of());
  }

  /** Every third station moves into or out of the latitudes that queries test. */
  private static List<Edit> moves(World world) {
    var moves = new ArrayList<Edit>();
    for (int i = 0; i < World.STATIONS.size(); i += 3) {
      var site = Description.of(i % 2 == 0 ? "39.5" : "89", "10", "900");
      moves.add(
          new Edit(
              World.STATIONS.get(i),
              new TimeRange(world.time(), TimeRange.TIME_END_MICROS),
              Change.Describe.listed(site),
              ""));
    }
    return moves;
  }

  private static QueryEngine engine(World world, List<Edit> moves) {
    // As in the node's index, a renamed station is inside under all its ids.
    ListedStations listed =
        new ListedStations() {
          @Override
          public List<Edit> moves(
              CatalogueState at, long commit, Selection selection, StoredStations rows) {
            return moves;
          }

          @Override
          public Set<StationKey> inside(CatalogueState at, BoundingBox box) {
            var renames = at.edits().ledger().renames();
            return Set.copyOf(
                World.STATIONS.subList(0, 14).stream()
                    .flatMap(key -> renames.idsOf(renames.current(key)).stream())
                    .toList());
          }
        };
    return new QueryEngine(world, new VersionRank(Set.of()), listed, ForkJoinPool.commonPool(), 2)
        .withStations(StoredStationsTest.unsaved(world, new ConcurrentHashMap<>()));
  }

  /** In its constraints and functions, $ stands for a column of values. */
  private static String randomQuery(World world) {
    String groups = world.pick(GROUPS);
    String all = "network,station,time,$";
    String sort = world.pick(List.of("orderBy", "orderByDescending"));
    String limit = "&orderByLimit(\"%s%d\")".formatted(groups, world.pick(List.of(1, 3, 10)));
    String extreme = world.pick(List.of("orderByMax", "orderByMin", "orderByMinMax"));
    String query =
        switch (world.random.nextInt(10)) {
          case 0, 1, 2 ->
              "%s#&%s(\"%s%s\")%s"
                  .formatted(
                      all,
                      sort,
                      world.pick(List.of("", groups)),
                      world.pick(
                          List.of(
                              "$",
                              "$",
                              "$,time",
                              "$,station,time",
                              "$,network",
                              "time",
                              "station,$")),
                      limit);
          case 3, 4 ->
              "%s#&%s(\"%s%s\")"
                  .formatted(all, extreme, groups, world.pick(List.of("$", "$", "time")));
          case 5 ->
              world.random.nextBoolean()
                  ? all + "#" + limit
                  : "%s#&orderByClosest(\"%s%s\")"
                      .formatted(all, groups, world.pick(List.of("time/1day", "time,1month")));
          case 6 ->
              world.pick(
                      List.of(
                          "$",
                          "station",
                          "station,$",
                          "network,$",
                          "station,latitude,altitude",
                          "$,air_temperature_qc"))
                  + "#&distinct()"
                  + world.pick(List.of("", "", "&orderByLimit(\"2\")"));
          case 7, 8 ->
              "%s$#&%s(\"%s\")"
                  .formatted(
                      // Some ids are in two networks.
                      groups.replaceAll("/\\w+", "").replace("station,", "network,station,"),
                      world.pick(List.of("orderByMean", "orderBySum", "orderByCount")),
                      groups);
          default ->
              all
                  + world.pick(
                      List.of(
                          "#",
                          "#&orderBy(\"station,time\")",
                          "#&orderByCount(\"$\")",
                          "#&orderByClosest(\"station,time/1hour\")"));
        };
    var constraints = new StringBuilder();
    for (int left = world.random.nextInt(3); left > 0; left--) {
      constraints.append(world.pick(CONSTRAINTS));
    }
    // The amounts of rain overlap, so that their sum is refused.
    String value = world.pick(VALUES);
    boolean sumsRain = query.contains("orderBySum") && value.equals(RAIN.variable());
    return (sumsRain ? query.replace("orderBySum", "orderByMean") : query)
        .replace("#", constraints)
        .replace("$", value);
  }

  /** Every second station is listed, and moves once. */
  private static Places places(World world) {
    var sites = new ArrayList<Site>();
    for (int i = 0; i < World.STATIONS.size(); i += 2) {
      long move = world.time();
      var periods = new ArrayList<Period>();
      for (TimeRange range :
          List.of(
              new TimeRange(TimeRange.TIME_MIN_MICROS, move),
              new TimeRange(move, TimeRange.TIME_END_MICROS))) {
        Description place =
            Description.of(
                world.pick(List.of("37", "40", "40.5")), "10", world.pick(List.of("", "50")));
        periods.add(new Period(range, place, Map.of(), Map.of(), List.of()));
      }
      var history = new RecordHistory(periods, List.of(), List.of());
      var timeline = new StationTimeline(history, periods, history);
      sites.add(
          new Site(
              World.STATIONS.get(i),
              Description.NONE,
              0,
              0,
              0,
              List.of(),
              timeline,
              GaugeRecord.NONE,
              Map.of()));
    }
    return new Places(sites);
  }

  /** One stored column for each variable, with many equal values and traces, and few gaps. */
  private static World ties(long seed) {
    var random = new World(seed, 0, 0, World.MINUTE);
    var versions = new TreeMap<RowKey, Version>();
    while (versions.size() < 1_500) {
      var key = new RowKey(random.pick(World.STATIONS), random.time());
      var cells = new HashMap<Column, Object>();
      if (seed % 2 == 0 || random.random.nextInt(100) > 0) {
        int scale = random.random.nextInt(2);
        cells.put(
            FAHRENHEIT, new Decimal(random.random.nextInt(66, 71) * Decimal.pow10(scale), scale));
      }
      cells.put(
          RAIN,
          random.pick(
              List.of(new Decimal(0, 0), new Decimal(0, 2), Trace.CODE, new Decimal(1, 2))));
      long file = key.timeMicros() / (20 * 60 * World.MINUTE);
      versions.put(
          key, new Version(key, cells, Origin.local("file " + file, "licence " + file % 2)));
    }
    World world = World.of(List.copyOf(versions.values()));
    world.random.setSeed(seed);
    return world;
  }

  @Test
  void variablesInSeveralColumnsWithCorrectionsAndDeletions() throws IOException {
    compare(seed -> new World(seed, 1 + (int) (seed % 6), 800, World.MINUTE));
  }

  @Test
  void manyTiesAndTraces() throws IOException {
    compare(PrunedTablesTest::ties);
  }

  @Test
  void mixedScalesAndEnormousValues() throws IOException {
    compare(PartialSumsTest::oneColumnEach);
  }

  @Test
  void renamedFlaggedAndAdjustedStations() throws IOException {
    compare(seed ->
        (seed % 2 == 0 ? ties(seed) : new World(seed, 3, 800, World.MINUTE))
            .curated((int) (seed % 3), (int) (2 + seed % 4 * 15)));
  }

  private void compare(LongFunction<World> worlds) throws IOException {
    int queries = 0;
    int reduced = 0;
    for (long seed = 0; seed < Seeds.count(3, 40); seed++) {
      World world = worlds.apply(seed);
      world.nowMicros = 20_000 * Day.MICROS;
      tiles.files.clear();
      var settings =
          new TileSettings(
              "",
              1,
              world.pick(List.of(2, 100)),
              1,
              world.pick(List.of(60, 10_000)),
              world.pick(List.of(5, 70)),
              world.pick(List.of(600, 1 << 18, 1 << 18)),
              0);
      List<Edit> moves = seed % 3 == 2 ? moves(world) : List.of();
      QueryEngine engine = engine(world, moves).withTiles(tiles, settings);
      Places places = seed % 3 == 1 ? places(world) : Places.NONE;
      for (int i = 0; i < 40; i++, queries++) {
        String query = randomQuery(world);
        TableRequest request = request(query).at(places);
        // A limit that drops nothing separates a sort from the real limit.
        TableRequest plain =
            request(query.replace(")&orderByLimit", ")&orderByLimit(\"1000000\")&orderByLimit"))
                .at(places);
        Table expected =
            read(
                plain,
                engine(world, moves).open(world.state(), plain.query().hinting(ScanHint.NONE)));
        Table ofChunks = read(request, engine.open(world.state(), request.tableQuery()));
        tiles.build(world.state());
        Table ofTiles = read(request, engine.open(world.state(), request.tableQuery()));

        assertThat(ofChunks.response())
            .as("seed %d: %s", seed, query)
            .isEqualTo(expected.response());
        assertThat(ofTiles.response())
            .as("seed %d: %s", seed, query)
            .isEqualTo(expected.response());
        reduced += ofTiles.rowsRead() < expected.rowsRead() / 2 ? 1 : 0;
      }
    }
    assertThat(reduced).as("scans that dropped most rows").isGreaterThan(queries / 5);
  }

  @Test
  void aSortWithALimitReadsLittleMoreThanItsResult() throws IOException {
    World world = ties(0);
    world.nowMicros = 20_000 * Day.MICROS;
    QueryEngine engine =
        engine(world).withTiles(tiles, new TileSettings("", 1, 100, 1, 60, 70, 1 << 18, 0));
    TableRequest request =
        request("time,air_temperature&orderByDescending(\"air_temperature\")&orderByLimit(\"3\")");
    engine.open(world.state(), request.tableQuery()).close();
    tiles.build(world.state());

    Table table = read(request, engine.open(world.state(), request.tableQuery()));

    assertThat(table.csv().lines()).hasSize(3).allMatch(line -> line.matches(".*,21\\.111?"));
    assertThat(table.rowsRead()).isBetween(3L, 12L);
  }

  @Test
  void aCutoffHoldsWithEditsAndOnChangedDays() throws IOException {
    for (long seed = 0; seed < Seeds.count(4, 40); seed++) {
      World world = new World(seed, 3, 400, World.MINUTE).curated((int) (seed % 3), 12);
      world.nowMicros = 20_000 * Day.MICROS;
      tiles.files.clear();
      QueryEngine engine =
          engine(world).withTiles(tiles, new TileSettings("", 1, 100, 1, 60, 5, 1 << 18, 0));
      tiles.build(world.state());
      tiles.reads.set(0);
      for (int i = 0; i < 15; i++) {
        if (i % 5 == 0) {
          world.change(2);
        }
        String query =
            "network,station,time,$"
                + world.pick(List.of("", "&.qc=keep", "&.units=english", "&network=\"1\""))
                + world.pick(
                    List.of(
                        "&orderByMinMax(\"$\")",
                        "&orderBy(\"$\")&orderByLimit(\"5\")",
                        "&$!=NaN&orderByDescending(\"$\")&orderByLimit(\"5\")"));
        TableRequest request = request(query.replace("$", world.pick(VALUES)));
        Answer all = engine(world).open(world.state(), request.query().hinting(ScanHint.NONE));

        assertThat(read(request, engine.open(world.state(), request.tableQuery())).response())
            .as("seed %d: %s", seed, query)
            .isEqualTo(read(request, all).response());
      }
      assertThat(tiles.reads).as("seed %d", seed).hasPositiveValue();
    }
  }

  @Test
  void theBoundsInFootersSpareMostTiles() throws IOException {
    var versions = new ArrayList<Version>();
    for (int row = 0; row < 1_000; row++) {
      var key = new RowKey(new StationKey("1", "S" + (1_000 + row % 500)), row / 500 * Day.MICROS);
      versions.add(
          new Version(key, Map.of(FAHRENHEIT, new Decimal(row % 500, 1)), Origin.local("", "")));
    }
    World world = World.of(versions);
    world.nowMicros = 20_000 * Day.MICROS;
    QueryEngine engine =
        engine(world).withTiles(tiles, new TileSettings("", 1, 100, 7, 1, 70, 1 << 18, 1 << 20));
    tiles.build(world.state());
    for (String rest :
        List.of(
            "&$!=NaN&orderByDescending(\"$\")&orderByLimit(\"3\")",
            "&orderByMinMax(\"$\")",
            "&$>8&orderByCount(\"station\")")) {
      TableRequest request = request(("station,$" + rest).replace("$", "air_temperature"));
      Table expected =
          read(request, engine(world).open(world.state(), request.query().hinting(ScanHint.NONE)));
      tiles.reads.set(0);

      Table table = read(request, engine.open(world.state(), request.tableQuery()));

      assertThat(table.response()).as(rest).isEqualTo(expected.response());
      assertThat(tiles.reads).as("of 1,000 tiles: %s", rest).hasValueBetween(1, 80);
    }
  }

  @Test
  void aDistinctRowThatIsPickedCreditsAllItsSources() throws IOException {
    var versions = new ArrayList<Version>();
    for (int row = 0; row < 4; row++) { // two files, each with the values 0 and 1
      versions.add(
          new Version(
              new RowKey(World.STATIONS.get(0), row * Day.MICROS),
              Map.of(FAHRENHEIT, new Decimal(row % 2, 0)),
              Origin.local("file " + row / 2, "")));
    }
    World world = World.of(versions);
    world.nowMicros = 20_000 * Day.MICROS;
    QueryEngine engine =
        engine(world).withTiles(tiles, new TileSettings("", 1, 100, 1, 10_000, 70, 1 << 18, 0));
    TableRequest request = request("air_temperature&distinct()&orderByMax(\"air_temperature\")");
    Table expected =
        read(request, engine(world).open(world.state(), request.query().hinting(ScanHint.NONE)));
    engine.open(world.state(), request.tableQuery()).close();
    tiles.build(world.state());

    Table table = read(request, engine.open(world.state(), request.tableQuery()));

    assertThat(expected.sources()).hasSize(2);
    assertThat(table.response()).isEqualTo(expected.response());
  }

  @Test
  void aWriterThatDropsRowsGetsRepeatedOnes() {
    TableRequest request = request("latitude,longitude&distinct()");

    assertThat(request.tableQuery().hint()).isInstanceOf(ScanHint.Distinct.class);
    assertThat(request.tableQuery(new GeoJsonWriter(request.written())).hint())
        .isEqualTo(ScanHint.BY_STATION);
  }

  @Test
  void aPatternBeyondItsBudgetFailsTheScan() throws IOException {
    World world = ties(0);
    world.nowMicros = 20_000 * Day.MICROS;
    QueryEngine tiled =
        engine(world).withTiles(tiles, new TileSettings("", 1, 100, 1, 60, 70, 1 << 18, 0));
    tiled.open(world.state(), request("station,time&station!=\"A\"").tableQuery()).close();
    tiles.build(world.state());

    for (QueryEngine engine : List.of(engine(world), tiled)) {
      Query query =
          request("station,time&station=~\"%s\\\\1q\"".formatted("(.?)".repeat(200))).tableQuery();
      assertThatThrownBy(() -> rows(engine.open(world.state(), query)))
          .isInstanceOf(InvalidQueryException.class)
          .hasMessageContaining("takes too long");
    }
  }

  @Test
  void aLimitedQueryHasTheRowsAndColumnsOfChunks() throws IOException {
    for (long seed = 0; seed < Seeds.count(5, 20); seed++) {
      var world = new World(seed, 4, 150, 60 * World.MINUTE);
      world.nowMicros = 20_000 * Day.MICROS;
      tiles.files.clear();
      QueryEngine engine =
          engine(world).withTiles(tiles, new TileSettings("", 1, 4, 1, 60, 70, 1 << 18, 0));
      for (int i = 0; i < 20; i++) {
        var random = new RandomQueries(world);
        Query query =
            Query.builder(random.selection())
                .variables(random.variables())
                .limit(world.pick(List.of(1, 2, 7, 100_000)))
                .build();
        engine.open(world.state(), query).close();
        tiles.build(world.state());
        Answer expected = engine(world).open(world.state(), query);
        Answer answer = engine.open(world.state(), query);

        assertThat(answer.header()).as("seed %d: %s", seed, query).isEqualTo(expected.header());
        assertThat(rows(answer)).as("seed %d: %s", seed, query).isEqualTo(rows(expected));
      }
    }
    assertThat(tiles.reads).hasPositiveValue();
  }

  private static List<ResultRow> rows(Answer answer) {
    var rows = new ArrayList<ResultRow>();
    for (AnswerBatch batch; (batch = answer.next()) != null; ) {
      rows.addAll(ResultRow.of(batch));
    }
    return rows;
  }

  @Test
  void differentConstraintsAndRankingsHaveDifferentCacheKeys() {
    World world = ties(0);
    List<String> keys =
        Stream.of(
                "&station=~\"K.*\"",
                "&station=~\"A.*\"",
                "&station!=\"K.*\"",
                "&air_temperature>20",
                "&air_temperature>=20",
                "&orderByLimit(\"1\")",
                "&orderByLimit(\"2\")",
                "&orderByLimit(\"time/1day,2\")",
                "&orderByLimit(\"time/1hour,2\")")
            .map(rest -> request("station,time,air_temperature" + rest).tableQuery())
            .map(query -> engine(world).fingerprint(world.state(), query, false))
            .toList();
    assertThat(keys).doesNotHaveDuplicates();
  }
}
