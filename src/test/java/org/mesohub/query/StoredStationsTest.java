package org.mesohub.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.catalog.RunRef;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.segment.Chunk;
import org.mesohub.segment.ChunkId;
import org.mesohub.segment.Manifest;
import org.mesohub.segment.RowKey;

/** The station list of a catalogue with more chunks than segments, while it changes. */
class StoredStationsTest {
  private static final StationKey STATION = World.STATIONS.get(0);

  private record Watched(World world, Set<ChunkId> read, Set<ChunkId> lost) implements ChunkSource {
    Watched(World world) {
      this(world, new HashSet<>(), new HashSet<>());
    }

    @Override
    public Manifest manifest(ChunkId id) {
      read.add(id);
      return world.manifest(id);
    }

    @Override
    public Chunk chunk(ChunkId id) {
      read.add(id);
      if (lost.contains(id)) {
        throw new IllegalStateException("lost");
      }
      return world.chunk(id);
    }
  }

  private static Map<StationKey, List<Object>> expected(World world, Selection selection) {
    var times = new HashMap<StationKey, LongSummaryStatistics>();
    var variables = new HashMap<StationKey, Set<String>>();
    world.days.forEach(
        (day, runs) -> {
          for (RunRef run : runs) {
            for (Version version : world.of(run, day)) {
              StationKey key = version.key().station();
              if (selection.covers(key)
                  && StationDirectoryTest.exists(version, run, world.tombstones)) {
                times
                    .computeIfAbsent(key, any -> new LongSummaryStatistics())
                    .accept(version.key().timeMicros());
                variables.computeIfAbsent(key, any -> new TreeSet<>()).addAll(variables(version));
              }
            }
          }
        });
    var facts = new HashMap<StationKey, List<Object>>();
    times.forEach(
        (key, own) ->
            facts.put(
                key,
                List.of(
                    own.getMin(), own.getMax(), own.getCount(), List.copyOf(variables.get(key)))));
    return facts;
  }

  private static List<String> variables(Version version) {
    return version.cells().entrySet().stream()
        .filter(cell -> cell.getValue() != Cell.MISSING)
        .map(cell -> cell.getKey().variable())
        .filter(id -> !id.endsWith("itude") && !id.endsWith("_qc"))
        .toList();
  }

  @Test
  void theListFollowsPutsDeletionsCompactionsAndExpiry() {
    var network = new Selection(TimeRange.ALL, List.of(), Set.of("10"), null, List.of());
    var station =
        new Selection(
            TimeRange.ALL, List.of(new StationSelector("", "A")), Set.of(), null, List.of());
    for (long seed = 0; seed < Seeds.count(7, 20); seed++) {
      var world = new World(seed, 10, 40, World.MINUTE);
      var stored = new StoredStations(world, new ConcurrentHashMap<>(), ForkJoinPool.commonPool());
      for (int step = 0; step < 40; step++) {
        world.change(20);
        for (int i = 0; i < 6; i++) {
          world.put(
              new RowKey(
                  world.pick(World.STATIONS),
                  world.time() + world.random.nextInt(50) * Day.MICROS));
        }
        if (step % 13 == 12) {
          world.days.pollFirstEntry();
        }
        Selection selection = world.pick(List.of(Selection.ALL, Selection.ALL, network, station));

        var actual = new HashMap<StationKey, List<Object>>();
        stored
            .of(world.state(), selection)
            .forEach(
                (key, one) ->
                    actual.put(
                        key,
                        List.of(one.firstMicros(), one.lastMicros(), one.rows(), one.variables())));

        assertThat(actual).as("seed %d, step %d", seed, step).isEqualTo(expected(world, selection));
      }
    }
  }

  private static World archive() {
    var world = new World(0, 0, 0, World.MINUTE);
    for (int day = 0; day < 1_000; day++) {
      world.put(new RowKey(STATION, day * Day.MICROS));
    }
    return world;
  }

  @Test
  void aPutReadsItsOwnChunkAndALateOneASegment() {
    World world = archive();
    var source = new Watched(world);
    var stored = new StoredStations(source, new ConcurrentHashMap<>());
    stored.of(world.state(), Selection.ALL);

    for (int day = 1_000; day < 1_060; day++) {
      source.read.clear();
      world.put(new RowKey(STATION, day * Day.MICROS));
      assertThat(stored.of(world.state(), Selection.ALL).get(STATION).rows()).isEqualTo(day + 1);
      assertThat(source.read).as("a manifest and a chunk").hasSize(2);
    }
    world.put(new RowKey(STATION, 3 * Day.MICROS + 1));
    assertThat(stored.of(world.state(), Selection.ALL).get(STATION).rows()).isEqualTo(1_061);
    assertThat(source.read).hasSizeLessThan(100);
  }

  @Test
  void aLostChunkIsReportedUntilItIsBack() {
    World world = archive();
    var source = new Watched(world);
    var run = (RunRef.Body.Stored) world.days.get(new Day(10)).get(0).body();
    source.lost.add(world.manifest(run.manifest()).runs().get(0).get(0).id());
    var stored = new StoredStations(source, new ConcurrentHashMap<>());

    for (int again = 0; again < 2; again++) {
      var gaps = new HashSet<Day>();
      assertThatThrownBy(() -> stored.of(world.state(), Selection.ALL)).hasMessage("lost");
      assertThat(
              stored
                  .of(world.state(), Selection.ALL, (failure, days) -> gaps.addAll(days))
                  .get(STATION)
                  .rows())
          .isEqualTo(999);
      assertThat(gaps).containsExactly(new Day(10));
    }
    source.lost.clear();
    assertThat(stored.of(world.state(), Selection.ALL).get(STATION).rows()).isEqualTo(1_000);
  }
}
