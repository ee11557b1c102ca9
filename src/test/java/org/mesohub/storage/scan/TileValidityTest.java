package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.tile.PeriodManifest;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Manifest;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionRank;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/** Which changes outdate tile files, and how much of them is rebuilt. */
@Tag("long")
class TileValidityTest {
  private static final int FIRST_DAY = 18_000;
  private static final StationKey STATION = new StationKey("1", "A");
  private static final Column CELSIUS = Column.decimal("air_temperature", 0, "Cel");
  private static final Column REMARK = new Column("remark", "", 0, 0, "", ValueKind.TEXT);

  /** Slabs of a day or two. */
  private static final TileSettings SETTINGS =
      new TileSettings("", 1, 7, 1, 50, 3, 1 << 18, 1 << 20);

  private static final Query ALL =
      Query.of(
          Selection.ALL.withStations(
              World.STATIONS.stream().map(key -> new StationSelector("", key.station())).toList()));

  private final MemoryTiles tiles = new MemoryTiles();
  private final List<ChunkId> opened = new ArrayList<>();

  /** As after a start of the node. */
  private QueryEngine tiled(World world, Set<String> owned) {
    world.nowMicros = 20_000 * Day.MICROS;
    var source =
        new ChunkSource() {
          @Override
          public Manifest manifest(ChunkId id) {
            return world.manifest(id);
          }

          @Override
          public synchronized Chunk chunk(ChunkId id) {
            opened.add(id);
            return world.chunk(id);
          }
        };
    return new QueryEngine(source, new VersionRank(owned), ListedStations.NONE, null, 0)
        .withTiles(tiles, SETTINGS);
  }

  /** Rows, each followed by its sources. */
  private static List<Object> read(QueryEngine engine, CatalogueState at, Query query) {
    var rows = new ArrayList<Object>();
    Answer answer = engine.open(at, query);
    for (AnswerBatch batch; (batch = answer.next()) != null; ) {
      List<ResultRow> own = ResultRow.of(batch);
      for (int row = 0; row < own.size(); row++) {
        rows.add(List.of(own.get(row), batch.sources().of(row)));
      }
    }
    return rows;
  }

  private static void check(QueryEngine engine, World world, CatalogueState at) {
    assertThat(read(engine, at, ALL)).isEqualTo(read(new QueryEngine(world), at, ALL));
  }

  /** Gives the days of a world the versions of a node: those of their last visible change. */
  private static final class Versions {
    private final Map<Day, List<Object>> rows = new HashMap<>();
    private final Map<Day, Long> versions = new HashMap<>();
    boolean changed;

    CatalogueState of(World world) {
      CatalogueState state = world.state();
      changed = false;
      return withDays(
          state,
          (day, entry) -> {
            var one = new Selection(day.range(), List.of(), Set.of(), null, List.of());
            List<Object> now = read(new QueryEngine(world), state, Query.of(one));
            if (!now.equals(rows.put(day, now))) {
              versions.put(day, state.commit());
              changed = true;
            }
            return new DayEntry(versions.get(day), entry.runs(), 1, entry.networks());
          });
    }
  }

  private static CatalogueState withDays(
      CatalogueState state, BiFunction<Day, DayEntry, DayEntry> change) {
    var days = new TreeMap<>(state.days());
    days.replaceAll(change);
    return new CatalogueState(
        state.clusterId(),
        state.commit(),
        state.timeMicros(),
        TreePMap.from(days),
        state.tombstones(),
        state.tokens(),
        state.condemned(),
        state.condemnEpoch(),
        state.runsEpoch());
  }

  @Test
  void filesFollowPutsDeletionsCompactionsAndRestarts() throws IOException {
    int compactions = 0;
    for (long seed = 0; seed < Seeds.count(6, 60); seed++) {
      var world = new World(seed, 2, 100, 60 * World.MINUTE);
      var versions = new Versions();
      tiles.files.clear();
      QueryEngine engine = tiled(world, Set.of());
      CatalogueState at = versions.of(world);
      tiles.build(at);
      for (int i = 0; i < 12; i++) {
        CatalogueState before = at;
        world.change(2);
        at = versions.of(world);
        check(engine, world, at);
        List<TileStore.Job> builds = tiles.build(at);
        if (!versions.changed && at.tombstones().equals(before.tombstones())) {
          assertThat(builds).as("seed %d: after a compaction", seed).isEmpty();
          compactions++;
        }
        if (i % 3 == 0) {
          engine = tiled(world, Set.of());
        }
        assertThat(tiles.build(at)).as("seed %d", seed).isEmpty();
        check(engine, world, at);
        check(engine, world, before);
        for (long commit = Math.max(1, at.commit() - 3); commit < at.commit(); commit++) {
          Query past = ALL.toBuilder().asOfCommit(commit).build();
          assertThat(read(engine, at, past))
              .as("seed %d as of %d", seed, commit)
              .isEqualTo(read(new QueryEngine(world), at, past));
        }
      }
    }
    assertThat(compactions).isGreaterThan(3);
    assertThat(tiles.discarded).hasValue(0);
  }

  /** Four rows on each of six days, with a remark and a source that name the day. */
  private static World sixDays(int degrees) {
    return World.of(
        IntStream.range(0, 24)
            .mapToObj(i ->
                new Version(
                    new RowKey(STATION, FIRST_DAY * Day.MICROS + i * Day.MICROS / 4),
                    Map.of(CELSIUS, new Decimal(degrees + i, 0), REMARK, "'remark " + i / 4),
                    Origin.local("file " + i / 4, "")))
            .toList());
  }

  @Test
  void aLateRowLeavesTheOtherDaysOnTilesAndRebuildsOnlyItsSlab() throws IOException {
    World world = sixDays(0);
    QueryEngine engine = tiled(world, Set.of());
    tiles.build(world.state());
    world.put(new RowKey(STATION, FIRST_DAY * Day.MICROS + 1));
    var later = new TimeRange((FIRST_DAY + 1) * Day.MICROS, TimeRange.TIME_END_MICROS);
    Query otherDays =
        Query.of(new Selection(later, ALL.selection().stations(), Set.of(), null, List.of()));
    opened.clear();

    assertThat(read(engine, world.state(), otherDays)).hasSize(20);
    assertThat(opened).isEmpty();

    assertThat(tiles.maintainer.jobs(world.state()))
        .singleElement()
        .matches(TileStore.Job::isPatch);
    tiles.build(world.state());
    int patch = opened.size();
    opened.clear();
    check(engine, world, world.state());
    assertThat(opened).isEmpty();

    tiles.files.clear();
    tiles.build(world.state());
    assertThat(patch).isLessThan(opened.size());
  }

  @Test
  void aLateRowLeavesTheOtherStationsOnTiles() throws IOException {
    World world = sixDays(0);
    QueryEngine engine = tiled(world, Set.of());
    tiles.build(world.state());
    world.put(new RowKey(new StationKey("1", "Z9"), (FIRST_DAY + 2) * Day.MICROS));
    Query one = Query.of(Selection.ALL.withStations(List.of(StationSelector.parse("A"))));
    opened.clear();

    assertThat(read(engine, world.state(), one)).hasSize(24);
    assertThat(opened).isEmpty();
    check(engine, world, world.state());
  }

  @Test
  void anAsOfReadTakesOnlyTheDaysThatLaterCommitsChangedFromChunks() throws IOException {
    World world = sixDays(0);
    QueryEngine engine = tiled(world, Set.of());
    Query first =
        Query.builder(Selection.ALL.withStations(List.of(StationSelector.parse("A"))))
            .asOfCommit(world.commit)
            .build();
    List<Object> expected = read(engine, world.state(), first);
    world.put(new RowKey(STATION, FIRST_DAY * Day.MICROS + 1));
    world.put(new RowKey(new StationKey("1", "Z9"), (FIRST_DAY + 2) * Day.MICROS));
    world.tombstones.add(
        new Tombstone(++world.commit, new Day(FIRST_DAY + 4).range(), Set.of(), List.of()));
    world.tombstones.add(
        new Tombstone(
            ++world.commit, TimeRange.ALL, Set.of(), List.of(StationSelector.parse("Z9"))));
    tiles.build(world.state());
    var counts = new HashMap<ReadProfile.Count, Long>();

    QueryEngine counting =
        engine.counting((count, amount) -> counts.merge(count, amount, Long::sum));

    assertThat(read(counting, world.state(), first)).hasSize(24).isEqualTo(expected);
    assertThat(counts)
        .containsEntry(ReadProfile.Count.TILE_DAYS, 4L)
        .containsEntry(ReadProfile.Count.CHUNK_DAYS, 2L);
  }

  @Test
  void filesOfAnotherHistoryWithTheSameCommitsAreNotRead() throws IOException {
    World lost = sixDays(0);
    tiled(lost, Set.of());
    tiles.build(lost.state());
    World world = sixDays(50);
    QueryEngine engine = tiled(world, Set.of());
    // A world names its manifests by their commits, a node by their content.
    var id = ChunkId.of(new byte[] {50});
    world.manifests.put(id, List.copyOf(world.manifests.values()).get(0));
    var run = new RunRef(1, World.commitTime(1), new RunRef.Body.Stored(id));
    CatalogueState at =
        withDays(
            world.state(),
            (day, entry) -> new DayEntry(1, TreePVector.singleton(run), 1, entry.networks()));

    tiles.maintainer.observe(at);

    assertThat(engine.tilePeriods(at)).isNotEmpty();
    check(engine, world, at);
  }

  @Test
  void theFormatNumberChangesWithTheContentOfFiles() throws IOException {
    World world = sixDays(0);
    for (int i = 0; i < 12; i++) {
      world.put(new RowKey(STATION, FIRST_DAY * Day.MICROS + i % 8 * Day.MICROS / 2));
    }
    world.tombstones.add(new Tombstone(5, new Day(FIRST_DAY + 1).range(), Set.of(), List.of()));
    tiled(world, Set.of());
    tiles.maintainer.observe(world.state());
    for (TileStore.Job job : tiles.maintainer.jobs(world.state())) {
      job.run(true, Runnable::run, () -> {});
    }
    var all = new CRC32C();
    tiles.files.values().forEach(all::update);

    assertThat(PeriodManifest.FORMAT + " " + all.getValue())
        .as(
            "files survive upgrades: increment FORMAT if their layout, or the rows that they hold, changed")
        .isEqualTo("4 3822171222");
  }

  @Test
  void otherOwnersNeedOtherFiles() throws IOException {
    World world = sixDays(0);
    tiled(world, Set.of());
    tiles.build(world.state());

    QueryEngine engine = tiled(world, Set.of("1\tthere"));
    tiles.maintainer.observe(world.state());

    assertThat(engine.tilePeriods(world.state())).isEmpty();
  }

  private String currentFiles(QueryEngine engine, World world) {
    Set<String> names = engine.tilePeriods(world.state());
    var all = new StringBuilder();
    tiles.files.forEach((file, bytes) -> {
      if (names.contains(file.substring(0, file.indexOf('.')))) {
        all.append(new String(bytes, StandardCharsets.ISO_8859_1));
      }
    });
    return all.toString();
  }

  @Test
  void deletedTextsAndSourcesLeaveTheDictionaries() throws IOException {
    World world = sixDays(0);
    QueryEngine engine = tiled(world, Set.of());
    tiles.build(world.state());
    assertThat(currentFiles(engine, world)).contains("remark 2", "file 2");

    world.tombstones.add(
        new Tombstone(++world.commit, new Day(FIRST_DAY + 2).range(), Set.of(), List.of()));
    tiles.build(world.state());

    assertThat(currentFiles(engine, world))
        .contains("remark 0", "file 0", "remark 5", "file 5")
        .doesNotContain("remark 2", "file 2");
    check(engine, world, world.state());
  }

  @Test
  void withLittleSpaceOnlyRequestedColumnsAreBuilt() throws IOException {
    World world = sixDays(0);
    QueryEngine engine = tiled(world, Set.of());
    tiles.maintainer.observe(world.state());
    Query one = Query.builder(ALL.selection()).variables(List.of("air_temperature")).build();
    List<Object> expected = read(engine, world.state(), one);

    tiles.build(world.state(), false);
    opened.clear();

    assertThat(read(engine, world.state(), one)).isEqualTo(expected);
    assertThat(opened).isEmpty();
    assertThat(currentFiles(engine, world)).doesNotContain("remark");
  }

  @Test
  void freeTextIsLeftToTheChunksAndNotTriedAgain() throws IOException {
    World world =
        World.of(
            IntStream.range(0, 40_000)
                .mapToObj(i ->
                    new Version(
                        new RowKey(STATION, FIRST_DAY * Day.MICROS + i * 5_000_000L),
                        Map.of(CELSIUS, new Decimal(i, 0), REMARK, "'" + "x".repeat(50) + i),
                        Origin.local("", "")))
                .toList());
    tiled(world, Set.of());
    tiles.build(world.state());
    assertThat(tiles.files).as("manifest, keys and temperatures").hasSize(3);

    QueryEngine engine = tiled(world, Set.of());
    tiles.maintainer.observe(world.state());
    engine.open(world.state(), ALL).close();
    assertThat(tiles.build(world.state())).isEmpty();
  }
}
