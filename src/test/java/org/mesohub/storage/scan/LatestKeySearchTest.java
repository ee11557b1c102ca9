package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Manifest;
import org.mesohub.storage.segment.RowKey;

/** Searches for latest rows that plan days backwards. */
@Tag("long")
class LatestKeySearchTest {
  private static StationSelector selector(StationKey station) {
    return new StationSelector(station.network(), station.station());
  }

  @Test
  void rowsAreThoseOfAllDaysAndHaveNoEmptyColumns() {
    for (long seed = 0; seed < Seeds.count(20, 60); seed++) {
      var world = new World(seed, 1 + (int) (seed % 17), 1 + (int) (seed % 5) * 9, World.MINUTE);
      var engine = new QueryEngine(world);
      for (int i = 0; i < 30; i++) {
        if (i % 6 == 5) {
          world.change(3);
        }
        Query random = new RandomQueries(world).query();
        var stations = new ArrayList<StationSelector>();
        for (int count = 0; count <= i % 3; count++) {
          stations.add(selector(world.pick(World.STATIONS)));
        }
        Selection some = random.selection();
        var selection = new Selection(some.range(), stations, some.networks(), null, some.where());
        var query =
            Query.builder(selection).variables(random.variables()).units(random.units()).build();
        Answer latest = engine.latest(world.state(), query);
        List<ResultRow> rows = QueryEngineTest.rows(latest);
        assertThat(latest.header().columns())
            .as("seed %d: %s", seed, query)
            .hasSameElementsAs(
                rows.stream().flatMap(row -> row.cells().keySet().stream()).toList());
        assertThat(rows)
            .as("seed %d: %s", seed, query)
            .isEqualTo(
                new OracleAdapter(world, Set.of(), (box, station) -> false)
                    .latest(selection, query.variables(), query.units()));
      }
    }
  }

  /** Each station has rows in a period of its own. */
  private static World staggered(long seed) {
    var world = new World(seed, 6, 30, 60 * World.MINUTE);
    long first = Day.of(world.time()).startMicros();
    for (StationKey station : World.STATIONS) {
      int start = world.random.nextInt(200) - 100;
      for (int i = 0; i < 5; i++) {
        long hours = 24L * start + world.random.nextInt(24 * 40);
        world.put(new RowKey(station, first + hours * 60 * World.MINUTE));
      }
    }
    return world;
  }

  @Test
  void periodsOfRecordChangeNoResult() throws IOException {
    for (long seed = 0; seed < Seeds.count(6, 30); seed++) {
      World world = staggered(seed);
      world.nowMicros = 30_000 * Day.MICROS;
      if (seed % 2 == 1) {
        world.curated(2, 6);
      }
      var stored = StoredStationsTest.unsaved(world, new ConcurrentHashMap<>());
      var tiles = new MemoryTiles();
      QueryEngine engine =
          new QueryEngine(world)
              .withStations(stored)
              .withTiles(tiles, new TileSettings("", 1, 100, 1, 60, 70, 1_000, 0));
      stored.of(world.state(), Selection.ALL);
      for (int i = 0; i < 30; i++) {
        if (i % 3 == 2) {
          world.change(3);
        }
        CatalogueState at = world.state();
        var random = new RandomQueries(world);
        Selection some = random.selection();
        long end = world.time() + (world.random.nextInt(200) - 100) * Day.MICROS;
        var selection =
            new Selection(
                world.pick(List.of(TimeRange.ALL, new TimeRange(end - 150 * Day.MICROS, end))),
                i % 4 == 0 ? List.of(selector(world.pick(World.STATIONS))) : some.stations(),
                some.networks(),
                null,
                i % 2 == 0 ? some.where() : List.of());
        long asOf = i % 5 < 3 ? 0 : world.commit - i % 7;
        var query =
            Query.builder(selection)
                .variables(random.variables())
                .units(random.units())
                .asOfCommit(asOf)
                .build();
        List<ResultRow> expected =
            new OracleAdapter(world, Set.of(), (box, station) -> false).latest(query);

        for (int pass = 0; pass < 2; pass++) {
          assertThat(QueryEngineTest.rows(engine.latest(at, query)))
              .as("seed %d, pass %d: %s", seed, pass, query)
              .isEqualTo(expected);
          tiles.build(at);
        }
      }
    }
  }

  @Test
  void aVersionReadFindsRowsThatFailItsConditionOnUnfilteredDays() throws IOException {
    StationKey station = World.STATIONS.get(0);
    Column celsius = Column.decimal("air_temperature", 0, "Cel");
    var world = new World(0, 0, 0, World.MINUTE);
    for (int day = 0; day < 8; day++) {
      world.put(new RowKey(station, day * Day.MICROS), Map.of(celsius, new Decimal(day, 0)));
    }
    world.nowMicros = 30_000 * Day.MICROS;
    var tiles = new MemoryTiles();
    QueryEngine engine =
        new QueryEngine(world).withTiles(tiles, new TileSettings("", 1, 100, 7, 60, 70, 1_000, 0));
    tiles.build(world.state());
    var hot = new Condition(celsius.variable(), Condition.Op.GT, List.of("30"), "Cel");
    Query query =
        Query.of(
                new Selection(
                    TimeRange.ALL, List.of(selector(station)), Set.of(), null, List.of(hot)))
            .asVersions(new VersionRead(List.of(new VersionRead.Days(5, 5, Set.of()))));

    assertThat(QueryEngineTest.rows(engine.latest(world.state(), query)))
        .extracting(ResultRow::key)
        .containsExactly(new RowKey(station, 5 * Day.MICROS));
  }

  @Test
  void onlyTheLastDayOfAClosedStationIsRead() {
    var closed = new StationKey("1", "CLOSED");
    var world = new World(0, 0, 0, World.MINUTE);
    for (int day = 0; day < 200; day++) {
      world.put(new RowKey(day < 20 ? closed : World.STATIONS.get(0), day * Day.MICROS));
    }
    var stored = StoredStationsTest.unsaved(world, new ConcurrentHashMap<>());
    CatalogueState state = world.state();
    stored.of(state, Selection.ALL);
    var last = (RunRef.Body.Stored) world.days.get(new Day(19)).get(0).body();
    world
        .chunks
        .keySet()
        .retainAll(Set.of(world.manifest(last.manifest()).runs().get(0).get(0).id()));
    Selection anyNetwork = Selection.ALL.withStations(List.of(new StationSelector("", "CLOSED")));

    Answer latest = new QueryEngine(world).withStations(stored).latest(state, Query.of(anyNetwork));

    assertThat(QueryEngineTest.rows(latest))
        .extracting(ResultRow::key)
        .containsExactly(new RowKey(closed, 19 * Day.MICROS));
  }

  @Test
  void aRepeatedSearchDoesNotReadTheOlderDays() {
    StationKey station = World.STATIONS.get(0);
    var world = new World(0, 0, 0, World.MINUTE);
    for (int day = 0; day < 1_000; day++) {
      world.put(new RowKey(station, day * Day.MICROS));
    }
    var read = new HashSet<ChunkId>();
    var engine =
        new QueryEngine(
            new ChunkSource() {
              @Override
              public Manifest manifest(ChunkId id) {
                read.add(id);
                return world.manifest(id);
              }

              @Override
              public Chunk chunk(ChunkId id) {
                read.add(id);
                return world.chunk(id);
              }

              @Override
              public Chunk inline(ChunkId id, byte[] bytes) {
                read.add(id);
                return Chunk.open(bytes);
              }
            });
    CatalogueState state = world.state();
    Query query =
        Query.of(
            new Selection(TimeRange.ALL, List.of(selector(station)), Set.of(), null, List.of()));
    var first = QueryEngineTest.rows(engine.latest(state, query));
    read.clear();
    assertThat(QueryEngineTest.rows(engine.latest(state, query))).hasSize(1).isEqualTo(first);
    assertThat(read.size()).isBetween(1, 150);
  }
}
