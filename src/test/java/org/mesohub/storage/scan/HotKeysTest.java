package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.FoldedBatch;
import org.mesohub.storage.segment.FoldedCursor;
import org.mesohub.storage.segment.Manifest;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionRank;

class HotKeysTest {
  private static final Set<String> OWNED = Set.of("8\tthere", "1\t");

  @Test
  @Tag("long")
  void rows_are_the_oracles_whatever_is_put_deleted_and_compacted_between() {
    long askedKeys = 0;
    var coldKeys = new long[1];
    for (int seed = 0; seed < Seeds.count(15, 40); seed++) {
      var world = new World(seed, 0, 0, Day.MICROS);
      Set<String> owned = seed % 2 == 0 ? OWNED : Set.of();
      var engine = new QueryEngine(world, new VersionRank(owned), ListedStations.NONE, null, 0);
      var hot =
          new HotKeys(
              engine,
              HotKeysTest::unexpected,
              1,
              seed % 5 == 0 ? 12 : 1_000,
              seed % 7 == 0 ? 200 : 1 << 18);
      var pool = new ArrayList<RowKey>();
      while (pool.size() < 20) {
        pool.add(new RowKey(world.pick(World.STATIONS.subList(0, 15)), world.time()));
      }
      for (int step = 0; step < 30; step++) {
        world.change(200);
        if (world.random.nextInt(3) == 0) {
          continue;
        }
        var keys = new TreeSet<>(pool.stream().filter(k -> world.random.nextBoolean()).toList());
        List<Column> columns =
            World.COLUMNS.stream().filter(c -> world.random.nextBoolean()).toList();
        VersionBatch asked = batch(keys, columns);
        hot.count(
            corrected(
                batch(keys.stream().filter(k -> world.random.nextInt(3) > 0).toList(), columns)));
        List<ResultRow> rows =
            rows(
                hot.stored(
                    world.state(),
                    asked.rows(),
                    cold -> {
                      coldKeys[0] += cold.rows();
                      return engine.stored(world.state(), new KeyFilter(cold), columns);
                    }));
        askedKeys += keys.size();

        assertThat(rows.stream().filter(row -> keys.contains(row.key())))
            .as("seed %d, step %d", seed, step)
            .containsExactlyElementsOf(
                new OracleAdapter(world, owned, (box, station) -> false)
                    .rows(keys::contains, Long.MAX_VALUE).stream()
                        .map(row -> unflagged(QueryEngineTest.only(row, columns)))
                        .toList());
      }
    }
    assertThat(coldKeys[0]).as("most keys were hot").isLessThan(askedKeys / 2);
  }

  @Test
  void of_a_hot_key_no_run_is_read_twice() {
    World world = World.deep(1, 10, 20);
    var read = new HashSet<ChunkId>();
    var engine =
        new QueryEngine(
            new ChunkSource() {
              @Override
              public Manifest manifest(ChunkId id) {
                return world.manifest(id);
              }

              @Override
              public Chunk chunk(ChunkId id) {
                read.add(id);
                return world.chunk(id);
              }
            });
    List<RowKey> keys =
        world.rows.values().iterator().next().stream().map(Version::key).limit(3).toList();
    VersionBatch asked = batch(keys, World.COLUMNS);
    var hot = new HotKeys(engine, HotKeysTest::unexpected, 2, 100, 1 << 18);
    var reads = new ArrayList<Boolean>();
    for (int put = 0; put < 5; put++) {
      read.clear();
      assertThat(
              rows(
                  hot.stored(
                      world.state(),
                      asked.rows(),
                      cold -> engine.stored(world.state(), new KeyFilter(cold), World.COLUMNS))))
          .hasSize(3);
      reads.add(!read.isEmpty());
      hot.count(corrected(asked));
    }
    assertThat(reads).containsExactly(true, true, true, false, false);
  }

  @Test
  void an_unreadable_run_of_other_hot_keys_fails_no_put() {
    var world = new World(3, 0, 0, Day.MICROS);
    var engine = new QueryEngine(world);
    var told = new ArrayList<RuntimeException>();
    var hot = new HotKeys(engine, told::add, 1, 100, 1 << 18);
    var healthy = new RowKey(World.STATIONS.get(0), World.DAYS.get(0) * Day.MICROS);
    var damaged = new RowKey(World.STATIONS.get(0), World.DAYS.get(1) * Day.MICROS);
    Function<ObservationBatch, FoldedCursor> cold =
        keys -> engine.stored(world.state(), new KeyFilter(keys), World.COLUMNS);
    world.put(healthy);
    VersionBatch both = batch(List.of(healthy, damaged), World.COLUMNS);
    hot.count(corrected(both));
    assertThat(rows(hot.stored(world.state(), both.rows(), cold))).hasSize(1);

    Set<ChunkId> readable = Set.copyOf(world.chunks.keySet());
    world.put(damaged);
    world.chunks.keySet().retainAll(readable);

    ObservationBatch one = batch(List.of(healthy), World.COLUMNS).rows();
    assertThat(rows(hot.stored(world.state(), one, cold))).hasSize(1);
    assertThat(told).hasSize(1);
  }

  private static void unexpected(RuntimeException failure) {
    throw failure;
  }

  private static VersionBatch batch(Collection<RowKey> keys, List<Column> columns) {
    Map<Column, Object> cells = new TreeMap<>();
    columns.forEach(column -> cells.put(column, Cell.MISSING));
    return Version.batch(
        keys.stream().map(key -> new Version(key, cells, Origin.local("", ""))).toList());
  }

  private static PutChanges corrected(VersionBatch rows) {
    return new PutChanges(rows, new boolean[rows.rows().rows()], List.of());
  }

  private static List<ResultRow> rows(FoldedCursor cursor) {
    var rows = new ArrayList<ResultRow>();
    try (cursor) {
      for (FoldedBatch batch = cursor.next(); batch != null; batch = cursor.next()) {
        ObservationBatch some = batch.rows();
        rows.addAll(ResultRow.of(new AnswerBatch(some, null, List.of(), null)));
      }
    }
    rows.sort(Comparator.comparing(ResultRow::key));
    return rows;
  }

  private static ResultRow unflagged(ResultRow row) {
    return new ResultRow(row.key(), row.cells(), 0, null);
  }
}
