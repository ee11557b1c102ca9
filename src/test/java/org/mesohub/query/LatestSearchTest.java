package org.mesohub.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.segment.Chunk;
import org.mesohub.segment.ChunkId;
import org.mesohub.segment.Manifest;
import org.mesohub.segment.RowKey;

/** The latest rows of stations that are named with their networks, which are planned backwards. */
class LatestSearchTest {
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
        var query = new Query(selection, random.variables(), random.units(), 0, false, 0);
        Answer latest = engine.latest(world.state(), query);
        List<OracleRow> rows = QueryEngineTest.rows(latest);
        assertThat(latest.header().columns())
            .as("seed %d: %s", seed, query)
            .hasSameElementsAs(
                rows.stream().flatMap(row -> row.cells().keySet().stream()).toList());
        assertThat(rows)
            .as("seed %d: %s", seed, query)
            .isEqualTo(
                new Oracle(world, Set.of(), (box, station) -> false)
                    .latest(selection, query.variables(), query.units()));
      }
    }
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
