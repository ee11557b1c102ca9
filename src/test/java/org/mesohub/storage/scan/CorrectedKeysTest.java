package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.storage.scan.QueryEngineTest.rows;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.plan.BlockRows;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.OpenSlice;
import org.mesohub.storage.scan.plan.Planner;
import org.mesohub.storage.segment.FoldedBatch;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionRank;

/** Reads of keys with many versions, of which they skip most, against the row-by-row oracle. */
@Tag("long")
class CorrectedKeysTest {
  private static final Set<String> OWNED = Set.of("8\tthere", "1\tthere", "10\t");
  private static final RowKey KEY =
      new RowKey(World.STATIONS.get(0), World.DAYS.get(0) * Day.MICROS);

  @Test
  void correctionsAmidDeletionsAndCompactions() {
    checkCatalogues(0, Seeds.count(4, 8));
  }

  @Test
  @Tag("slow")
  void manyCatalogues() {
    checkCatalogues(100, 250);
  }

  private static void checkCatalogues(long from, long to) {
    long skipped = 0;
    for (long seed = from; seed < to; seed++) {
      var world = new World(seed, 120, 100, Day.MICROS);
      check(seed, world, 15);
      skipped += versionsRead(world, Long.MIN_VALUE) - versionsRead(world, Long.MAX_VALUE);
    }
    assertThat(skipped).as("versions that the fast path skips").isGreaterThan(100 * (to - from));
  }

  @Test
  @Tag("slow")
  void versionsOfAKeyInSeveralBlocksAndRuns() {
    World world = World.deep(1, 7, 1_300);
    check(1, world, 10);
    for (int i = 0; i < 12; i++) {
      world.put(
          world
              .pick(world.of(world.days.firstEntry().getValue().get(0), world.days.firstKey()))
              .key());
      world.change(20);
    }
    check(2, world, 10);
  }

  @Test
  void aCurrentReadTouchesAFewOfTenThousandVersions() {
    Column corrected = Column.decimal("air_temperature", 0, "Cel");
    Column kept = Column.decimal("relative_humidity", 0, "%");
    var versions = new ArrayList<Version>();
    for (int commit = 1; commit <= 10_001; commit++) {
      versions.add(
          new Version(
              KEY,
              Map.of(commit == 1 ? kept : corrected, new Decimal(commit, 0)),
              new Origin(commit, "", commit, commit, "file " + commit, "")));
    }
    World world = World.of(versions);
    world.commit = 10_001;
    world.keepsDecoded = true;
    int blocks = world.chunks.values().stream().mapToInt(chunk -> chunk.blocks()).sum();

    assertThat(versionsRead(world, Long.MAX_VALUE)).isLessThan(blocks + 10);
    assertThat(versionsRead(world, Long.MIN_VALUE)).isEqualTo(10_001);
    Answer answer = new QueryEngine(world).open(world.state(), Query.of(Selection.ALL));
    assertThat(rows(answer))
        .singleElement()
        .extracting(ResultRow::cells)
        .isEqualTo(Map.of(kept, new Decimal(1, 0), corrected, new Decimal(10_001, 0)));
    assertThat(answer.sources().list())
        .extracting(AnswerSources.Source::source)
        .containsExactlyInAnyOrder("file 1", "file 10001");
  }

  /**
   * Versions that arrive out of order, clusters that reuse commit numbers and deletions with an
   * author, which the oracle does not model: compared with a read that skips nothing.
   */
  @Test
  void disorderedVersionsOfSeveralClusters() {
    for (long seed = 0; seed < 400; seed++) {
      var random = new Random(seed);
      int commits = 20 + random.nextInt(60);
      World world =
          World.of(IntStream.rangeClosed(2, commits).mapToObj(c -> disordered(random, c)).toList());
      world.commit = commits + 1;
      for (int i = random.nextInt(3); i > 0; i--) {
        var author =
            new Tombstone.Author(
                cluster(random), 1 + random.nextInt(2 * commits), 1 + random.nextInt(2 * commits));
        long commit = random.nextBoolean() ? commits + 1 : 1 + random.nextInt(commits);
        world.tombstones.add(new Tombstone(commit, TimeRange.ALL, Set.of(), List.of(), author));
      }
      QueryEngine engine = engine(world, seed % 2 == 0 ? OWNED : Set.of());
      Query query = Query.of(Selection.ALL).stamp();
      Answer full = engine.open(world.state(), query);
      List<ResultRow> expected = rows(full);

      world.keepsDecoded = true;
      Answer fast = engine.open(world.state(), query);

      assertThat(rows(fast)).as("seed %d", seed).isEqualTo(expected);
      assertThat(fast.sources().list()).as("seed %d", seed).isEqualTo(full.sources().list());
    }
  }

  private static Version disordered(Random random, int commit) {
    var cells = new TreeMap<Column, Object>();
    for (Column column : World.COLUMNS) {
      if (column.kind() != ValueKind.FLOAT32 && random.nextInt(8) == 0) {
        Object value = column.kind() == ValueKind.TEXT ? "'" + commit : new Decimal(commit, 0);
        cells.put(column, random.nextInt(5) == 0 ? Cell.MISSING : value);
      }
    }
    long there = random.nextInt(6) == 0 ? 1 + random.nextInt(commit) : commit;
    long time = random.nextInt(6) == 0 ? 1 + random.nextInt(commit) : commit;
    return new Version(
        KEY, cells, new Origin(commit, cluster(random), there, time, "" + commit, ""));
  }

  private static String cluster(Random random) {
    return List.of("", "there", "there", "yonder").get(random.nextInt(4));
  }

  private static QueryEngine engine(World world, Set<String> owned) {
    return new QueryEngine(world, new VersionRank(owned), (at, box) -> Set.of(), null, 0);
  }

  private static void check(long seed, World world, int queries) {
    Set<String> owned = seed % 2 == 0 ? OWNED : Set.of();
    QueryEngine engine = engine(world, owned);
    var oracle = new OracleAdapter(world, owned, (box, station) -> false);
    var random = new RandomQueries(world);
    CatalogueState at = world.state();
    for (int i = 0; i < queries; i++) {
      Query query = i == 0 ? Query.of(Selection.ALL) : random.query();
      Selection selection = query.selection();
      String what = "seed " + seed + ", query " + i + ": " + query;
      world.keepsDecoded = false;
      Answer full = engine.open(at, query);
      rows(full);
      world.keepsDecoded = true;

      Answer fast = engine.open(at, query);
      assertThat(rows(fast)).as(what).isEqualTo(oracle.query(query));
      assertThat(fast.sources().list()).as("sources, %s", what).isEqualTo(full.sources().list());
      assertThat(engine.count(at, selection, 0))
          .as("count, %s", what)
          .isEqualTo(oracle.rows(selection, Long.MAX_VALUE).size());
      assertThat(
              rows(
                  engine.latest(
                      at,
                      Query.builder(selection)
                          .variables(query.variables())
                          .units(query.units())
                          .build())))
          .as("latest, %s", what)
          .isEqualTo(oracle.latest(selection, query.variables(), query.units()));
      // The merge decides whether rows without coordinates are in a box.
      Selection anywhere = selection.filteredBy(null, selection.where());
      checkVersionRead(engine, at, anywhere, oracle, owned, what);
    }
    checkStored(engine, at, oracle, "seed " + seed);
  }

  /** The versions that another cluster is sent resolve to the same cells. */
  private static void checkVersionRead(
      QueryEngine engine,
      CatalogueState at,
      Selection selection,
      OracleAdapter oracle,
      Set<String> owned,
      String what) {
    Query query = Query.of(selection).asVersions(new VersionRead(List.of()));
    var byKey = new TreeMap<RowKey, List<ResultRow>>();
    for (ResultRow row : rows(engine.open(at, query))) {
      byKey.computeIfAbsent(row.key(), key -> new ArrayList<>()).add(row);
    }
    var rank = new VersionRank(owned);
    var resolved = new ArrayList<Map<Column, Object>>();
    byKey.forEach((key, versions) -> {
      Set<String> owners = rank.owners(key.station().network());
      versions.sort((a, b) -> rank.compare(a.origin(), b.origin(), owners));
      var cells = new TreeMap<Column, Object>();
      versions.forEach(version -> OracleAdapter.lay(version.cells(), cells));
      resolved.add(cells);
    });
    assertThat(resolved)
        .as("versions, %s", what)
        .isEqualTo(oracle.rows(selection, Long.MAX_VALUE).stream().map(ResultRow::cells).toList());
  }

  /** What a put is compared with. */
  private static void checkStored(
      QueryEngine engine, CatalogueState at, OracleAdapter oracle, String what) {
    var keys = new KeyFilter(Version.batch(oracle.versions()).rows());
    var found = new ArrayList<ResultRow>();
    try (var cursor = engine.stored(at, keys, World.COLUMNS)) {
      for (FoldedBatch batch = cursor.next(); batch != null; batch = cursor.next()) {
        found.addAll(ResultRow.of(new AnswerBatch(batch.rows(), batch.flags(), List.of(), null)));
      }
    }
    found.sort(Comparator.comparing(ResultRow::key)); // batches come in no order
    assertThat(found).as("stored, %s", what).isEqualTo(oracle.rows(Selection.ALL, Long.MAX_VALUE));
  }

  private static long versionsRead(World world, long asOfCommit) {
    KeyScope scope = KeyScope.of(TimeRange.ALL);
    long count = 0;
    for (var group : new Planner(world).plan(world.state(), scope).units()) {
      for (ChunkSlice slice : group.slices()) {
        var open = new OpenSlice(slice, world, scope, true, asOfCommit);
        for (int block = 0; block < open.chunk().blocks(); block++) {
          BlockRows rows = open.rows(block);
          if (rows != null) {
            count += rows.station(rows.picks()).length;
          }
        }
      }
    }
    return count;
  }
}
