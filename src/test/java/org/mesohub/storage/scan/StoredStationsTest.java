package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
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
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.query.local.StationRegister;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.directory.SummaryCodec;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkSummary;
import org.mesohub.storage.segment.Manifest;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Tombstone;

/** The station list of a catalogue with more chunks than segments, while it changes. */
@Tag("long")
class StoredStationsTest {
  private static final StationKey STATION = World.STATIONS.get(0);

  private record Watched(World world, Set<ChunkId> read, Set<ChunkId> lost) implements ChunkSource {
    Watched(World world) {
      this(world, ConcurrentHashMap.newKeySet(), new HashSet<>());
    }

    @Override
    public Manifest manifest(ChunkId id) {
      read.add(id);
      return new Manifest(
          world.manifest(id).runs().stream()
              .map(run -> run.stream().map(Watched::enlarged).toList())
              .toList());
    }

    /** Only the summaries of large chunks are saved. */
    private static ChunkSummary enlarged(ChunkSummary chunk) {
      return new ChunkSummary(
          chunk.id(),
          chunk.bytes(),
          10_000,
          chunk.first(),
          chunk.last(),
          chunk.timeMinMicros(),
          chunk.timeMaxMicros(),
          chunk.networks(),
          chunk.columns(),
          chunk.singleVersions());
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

  private record Saved(Map<String, byte[]> files) implements SummaryStore {
    Saved() {
      this(new ConcurrentHashMap<>());
    }

    @Override
    public Set<String> names() {
      return files.keySet();
    }

    @Override
    public byte[] read(String name) {
      return files.get(name);
    }

    @Override
    public void write(String name, byte[] content) {
      files.put(name, content);
    }

    @Override
    public void remove(String name) {
      files.remove(name);
    }

    StoredStations start(ChunkSource source, long stationsMax) {
      return new StoredStations(
          source,
          new QueryEngine(source)::open,
          new ConcurrentHashMap<>(),
          Runnable::run,
          this,
          stationsMax);
    }

    boolean mentions(String text) {
      return files.values().stream()
          .anyMatch(bytes -> new String(bytes, StandardCharsets.ISO_8859_1).contains(text));
    }
  }

  private static void save(StoredStations stored, World world) {
    stored.save(
        world.state(),
        failure -> {
          throw failure;
        });
  }

  private static Map<StationKey, List<Object>> expected(World world, Selection selection) {
    var times = new HashMap<StationKey, LongSummaryStatistics>();
    var variables = new HashMap<StationKey, Set<String>>();
    world.days.forEach((day, runs) -> {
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
    times.forEach((key, own) ->
        facts.put(
            key,
            List.of(own.getMin(), own.getMax(), own.getCount(), List.copyOf(variables.get(key)))));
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
  void aFewStationsOfCrowdedChunksAreSummarizedAlone() {
    World world = World.crowded(5_000, 3);
    var named = List.of(new StationSelector("1", "S7"), new StationSelector("", "S4500"));
    var selection = Selection.ALL.withStations(named);
    var range = new TimeRange(0, World.MINUTE);
    for (int deletions = 0; deletions < 2; deletions++) {
      var kept = new ConcurrentHashMap<Object, ChunkStations>();
      var stored =
          new StoredStations(
              world, new QueryEngine(world)::open, kept, Runnable::run, SummaryStore.NONE, 10_000);
      var actual = new HashMap<StationKey, List<Object>>();
      stored
          .of(world.state(), selection)
          .forEach((key, one) ->
              actual.put(
                  key, List.of(one.firstMicros(), one.lastMicros(), one.rows(), one.variables())));

      assertThat(actual).hasSize(2).isEqualTo(expected(world, selection));
      assertThat(kept).isEmpty();
      world.tombstones.add(new Tombstone(++world.commit, range, Set.of(), named.subList(0, 1)));
    }
  }

  @Test
  void theListFollowsPutsDeletionsCompactionsExpiryAndRestarts() {
    var network = new Selection(TimeRange.ALL, List.of(), Set.of("10"), null, List.of());
    var station =
        new Selection(
            TimeRange.ALL, List.of(new StationSelector("", "A")), Set.of(), null, List.of());
    for (long seed = 0; seed < Seeds.count(7, 20); seed++) {
      var world = new World(seed, 10, 40, World.MINUTE);
      var saved = new Saved();
      StoredStations stored = null;
      for (int step = 0; step < 40; step++) {
        if (step % 9 == 0) {
          stored =
              new StoredStations(
                  new Watched(world),
                  new QueryEngine(world)::open,
                  new ConcurrentHashMap<>(),
                  ForkJoinPool.commonPool(),
                  saved,
                  Long.MAX_VALUE);
        } else if (step % 4 == 0) {
          save(stored, world);
        }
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
            .forEach((key, one) ->
                actual.put(
                    key,
                    List.of(one.firstMicros(), one.lastMicros(), one.rows(), one.variables())));

        assertThat(actual).as("seed %d, step %d", seed, step).isEqualTo(expected(world, selection));
      }
    }
  }

  @Test
  void namedStationsAreFoundAmongManyBeforeAndAfterAChange() {
    var world = new World(0, 0, 0, World.MINUTE);
    var ids = new ArrayList<>(List.of("Aa", "BB")); // equal hashes
    IntStream.range(0, 40).forEach(i -> ids.add("S" + i));
    for (String network : List.of("1", "10", "2")) {
      ids.forEach(id -> world.put(new RowKey(new StationKey(network, id), 0)));
    }
    var stored = unsaved(new Watched(world), new ConcurrentHashMap<>());
    var state = world.state();
    stored.of(state, Selection.ALL);
    var named =
        Selection.ALL.withStations(
            Stream.of("Aa", "10/Aa", "2/S7", "S99").map(StationSelector::parse).toList());

    assertThat(stored.of(state, named).values())
        .map(one -> one.key() + " " + one.rows())
        .containsExactly("1/Aa 1", "10/Aa 1", "2/Aa 1", "2/S7 1");

    world.put(new RowKey(new StationKey("3", "Aa"), Day.MICROS));
    world.put(new RowKey(new StationKey("2", "S7"), Day.MICROS));

    assertThat(stored.of(world.state(), named).values())
        .map(one -> one.key() + " " + one.rows())
        .containsExactly("1/Aa 1", "10/Aa 1", "2/Aa 1", "2/S7 2", "3/Aa 1");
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
    var stored = unsaved(source, new ConcurrentHashMap<>());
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
  void movesReadOnlyTheNewChunksOfAFeed() {
    var world = new World(0, 0, 0, World.MINUTE);
    for (int day = 0; day < 10; day++) {
      putAt(world, day, 46);
    }
    world.edit(
        1,
        STATION,
        new TimeRange(5 * Day.MICROS, TimeRange.TIME_END_MICROS),
        new Change.Describe(Description.of("48", "9", ""), Set.of(), Map.of(), Map.of(), false));
    var source = new Watched(world);
    var summaries = new ConcurrentHashMap<Object, ChunkStations>();
    var stored = unsaved(source, summaries);
    var register = new StationRegister(null);
    Supplier<List<Edit>> moves =
        () -> register.moves(world.state(), world.commit, Selection.ALL, stored);
    List<Edit> before = moves.get();
    summaries.clear();
    source.read.clear();

    putAt(world, 10, 46);
    assertThat(moves.get()).isEqualTo(before);
    assertThat(source.read).as("a manifest and a chunk").hasSize(2);

    putAt(world, 11, 30);
    assertThat(moves.get())
        .extracting(Edit::period)
        .containsExactly(new TimeRange(5 * Day.MICROS, 11 * Day.MICROS));
    world.days.pollLastEntry();
    assertThat(moves.get()).isEqualTo(before);
  }

  private static void putAt(World world, int day, int latitude) {
    world.put(
        new RowKey(STATION, day * Day.MICROS),
        Map.of(
            Column.decimal("latitude", 0, "deg"),
            new Decimal(latitude, 0),
            Column.decimal("longitude", 0, "deg"),
            new Decimal(7, 0)));
  }

  @Test
  void savedSummariesSpareEveryChunkButANewOne() {
    World world = archive();
    var source = new Watched(world);
    var saved = new Saved();
    StoredStations first = saved.start(source, 10);
    Map<StationKey, StationSummary> before = first.of(world.state(), Selection.ALL);
    save(first, world);
    source.lost.addAll(world.chunks.keySet());
    StoredStations restarted = saved.start(source, 10);

    assertThat(restarted.of(world.state(), Selection.ALL)).isEqualTo(before);
    world.put(new RowKey(STATION, 3 * Day.MICROS + 1));
    assertThat(restarted.of(world.state(), Selection.ALL).get(STATION).rows()).isEqualTo(1_001);
    world.tombstones.add(new Tombstone(++world.commit, TimeRange.ALL, Set.of(), List.of()));
    assertThat(restarted.of(world.state(), Selection.ALL)).isEmpty();
  }

  @Test
  void savedSegmentsAloneSufficeAfterARestart() {
    World world = archive();
    var source = new Watched(world);
    var saved = new Saved();
    StoredStations first = saved.start(source, 10);
    first.of(world.state(), Selection.ALL);
    save(first, world);
    saved.files.keySet().removeIf(name -> !name.contains("-"));
    source.read.clear();

    assertThat(saved.start(source, 10).of(world.state(), Selection.ALL).get(STATION).rows())
        .isEqualTo(1_000);
    source.read.retainAll(world.chunks.keySet());
    assertThat(source.read).as("those of the smallest segments").hasSizeLessThan(10);
  }

  @Test
  void aPurgedStationLeavesTheSavedSummariesWithoutARequest() {
    World world = archive();
    world.put(new RowKey(new StationKey("1", "SECRET"), 500 * Day.MICROS));
    var saved = new Saved();
    StoredStations first = saved.start(new Watched(world), 10);
    first.of(world.state(), Selection.ALL);
    save(first, world);
    assertThat(saved.mentions("SECRET")).isTrue();
    int files = saved.files.size();

    world.days.get(new Day(500)).remove(1);
    save(saved.start(new Watched(world), 10), world);

    assertThat(saved.mentions("SECRET")).isFalse();
    assertThat(saved.files).as("without a chunk and a segment").hasSize(files - 2);
  }

  @Test
  void aPreparationAdvancesHoweverSoonItIsStopped() {
    var world = new World(3, 60, 20, World.MINUTE);
    var source = new Watched(world);
    StoredStations stored = new Saved().start(source, World.STATIONS.size());
    CatalogueState state = world.state();
    int stops = 0;
    while (catchThrowable(() -> stored.prepare(state, () -> true))
        instanceof CancellationException) {
      assertThat(++stops).isLessThan(1_000);
    }
    source.lost.addAll(world.chunks.keySet());

    assertThat(stops).isPositive();
    assertThat(stored.of(state, Selection.ALL).keySet())
        .isEqualTo(expected(world, Selection.ALL).keySet());
  }

  @Test
  void tooManyStationsAreListedOnlyOnRequest() {
    var world = new World(0, 0, 0, World.MINUTE);
    World.STATIONS.forEach(station -> world.put(new RowKey(station, 0)));
    StoredStations stored = new Saved().start(world, World.STATIONS.size() - 1);

    assertThat(stored.prepare(world.state(), () -> false)).isFalse();
    assertThat(stored.of(world.state(), Selection.ALL)).containsOnlyKeys(World.STATIONS);
  }

  @Test
  void aSummaryIsDecodedAsItWasEncoded() {
    for (Chunk chunk : new World(1, 20, 200, World.MINUTE).chunks.values()) {
      ChunkStations summary = ChunkStations.of(chunk);
      assertThat(SummaryCodec.decode(SummaryCodec.encode(summary))).isEqualTo(summary);
    }
  }

  @Test
  void aLostChunkIsReportedUntilItIsBack() {
    World world = archive();
    var source = new Watched(world);
    var run = (RunRef.Body.Stored) world.days.get(new Day(10)).get(0).body();
    source.lost.add(world.manifest(run.manifest()).runs().get(0).get(0).id());
    var stored = unsaved(source, new ConcurrentHashMap<>());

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

  /** Stations that are read on the calling thread. */
  static StoredStations unsaved(ChunkSource chunks, ConcurrentMap<Object, ChunkStations> kept) {
    return new StoredStations(
        chunks,
        new QueryEngine(chunks)::open,
        kept,
        Runnable::run,
        SummaryStore.NONE,
        Long.MAX_VALUE);
  }
}
