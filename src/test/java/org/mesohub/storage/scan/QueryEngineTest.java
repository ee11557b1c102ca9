package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.segment.FoldedBatch;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.storage.segment.VersionRank;

/** Random queries on random catalogues against an oracle that goes through a list row by row. */
@Tag("long")
public class QueryEngineTest {
  private static final ExecutorService WORKERS = Executors.newFixedThreadPool(2);
  private static final Set<String> OWNED = Set.of("8\tthere", "1\t");

  @AfterAll
  static void stop() {
    WORKERS.shutdown();
  }

  @Test
  void smallCatalogues() {
    for (long seed = 0; seed < 20; seed++) {
      check(
          seed, new World(seed, 1 + (int) (seed % 17), 60, 60 * World.MINUTE), Seeds.count(8, 40));
    }
  }

  /** Many blocks per chunk. */
  @Test
  @Tag("thorough")
  void largeCatalogues() {
    check(0, new World(1_000_000, 4, 20_000, World.MINUTE), 12);
  }

  /** What one query decodes is there for the next. */
  @Test
  void decodedPartsKept() {
    for (long seed = 0; seed < 12; seed++) {
      var world = new World(2_000_000 + seed, 1 + (int) (seed % 17), 60, 60 * World.MINUTE);
      world.keepsDecoded = true;
      check(2_000_000 + seed, world, Seeds.count(5, 20));
    }
    var large = new World(2_500_000, 3, 9_000, World.MINUTE);
    large.keepsDecoded = true;
    check(2_500_000, large, 6);
  }

  /** Hours that meet only in a few late rows, filtered before they are merged. */
  @Test
  void filesOfAnHour() {
    for (long seed = 3_000_000; seed < 3_000_006; seed++) {
      World world = World.hourly(seed, 4, 400);
      world.keepsDecoded = seed % 2 == 0;
      check(seed, world, 10);
    }
  }

  @Test
  void renamesFlagsAndAdjustments() {
    for (long seed = 0; seed < Seeds.count(12, 120); seed++) {
      World world =
          seed % 8 == 7
              ? World.hourly(seed, 4, 200)
              : new World(seed, 1 + (int) (seed % 17), 60, 60 * World.MINUTE);
      world.keepsDecoded = seed % 4 < 2;
      checkCurated(
          seed, world.curated((int) (seed % 3 * (1 + seed % 7)), (int) (seed % 5 * 12)), 14);
    }
  }

  @Test
  @Tag("thorough")
  void renamesFlagsAndAdjustmentsInManyBlocks() {
    checkCurated(0, new World(1_000_000, 4, 20_000, World.MINUTE).curated(9, 30), 12);
    checkCurated(1, World.deep(0, 4_000, 3).curated(9, 30), 12);
  }

  private static void checkCurated(long seed, World world, int queries) {
    Set<String> owned = seed % 4 == 0 ? OWNED : Set.of();
    var engine =
        new QueryEngine(
            world, new VersionRank(owned), ListedStations.NONE, seed % 2 == 0 ? WORKERS : null, 3);
    var oracle = new OracleAdapter(world, owned, (box, station) -> false);
    CatalogueState at = world.state();
    for (int i = 0; i < queries; i++) {
      Query query = new RandomQueries(world).query();
      String what = "seed " + seed + ", query " + i + ": " + query;
      assertThat(rows(engine.open(at, query))).as(what).isEqualTo(oracle.query(query));
      assertThat(engine.count(at, query))
          .as("count, %s", what)
          .isEqualTo(oracle.rows(query, asOf(query)).size());
      if (!query.history()) {
        assertThat(rows(engine.latest(at, query)))
            .as("latest, %s", what)
            .isEqualTo(oracle.latest(query));
      }
    }
  }

  @Test
  void versionsOfAKeyInSeveralBlocks() {
    check(0, World.deep(0, 4_000, 3), 12);
  }

  /** What was corrected in another unit may be forgotten here, and come again from elsewhere. */
  @Test
  void versionsThatCameBeforeWhatIsStoredChangeNothingInWhateverUnit() {
    var key = new RowKey(World.STATIONS.get(0), World.DAYS.get(0) * Day.MICROS);
    Column celsius = Column.decimal("air_temperature", 0, "Cel");
    Column fahrenheit = Column.decimal("air_temperature", 0, "[degF]");
    var stored = new Version(key, Map.of(celsius, new Decimal(10, 0)), there(0, 2));
    World world = World.of(List.of(stored));
    var engine = new QueryEngine(world, new VersionRank(Set.of()), (at, box) -> Set.of(), null, 0);
    for (long commit : List.of(1L, 3L)) {
      var passed =
          new Version(key, Map.of(fahrenheit, new Decimal(80, 0)), there(Origin.OWN, commit));

      try (var difference = engine.difference(world.state(), Version.batch(List.of(passed)))) {
        PutChanges result = difference.next();

        VersionBatch changed = result.changed();
        assertThat(result.counts().get(0).unchanged()).isEqualTo(commit == 1 ? 1 : 0);
        assertThat(changed == null).isEqualTo(commit == 1);
        if (changed != null) {
          assertThat(changed.rows().columns())
              .extracting(ColumnVector::column)
              .containsExactly(fahrenheit);
        }
      }
    }
  }

  private static Origin there(long commit, long originCommit) {
    return new Origin(commit, "there", originCommit, originCommit, "feed", "");
  }

  @Test
  @Tag("slow")
  void manyCatalogues() {
    for (long seed = 10_000; seed < 13_000; seed++) {
      check(seed, new World(seed, 1 + (int) (seed % 23), 60, 60 * World.MINUTE), 12);
    }
    for (long seed = 1; seed < 30; seed++) {
      check(seed, new World(1_000_000 + seed, 4, 20_000, World.MINUTE), 12);
      check(seed, World.deep(seed, 4_000, 3), 12);
    }
  }

  private void check(long seed, World world, int queries) {
    Set<String> owned = seed % 3 == 0 ? OWNED : Set.of();
    boolean parallel = seed % 2 == 0;
    var engine =
        new QueryEngine(
            world,
            new VersionRank(owned),
            (at, box) ->
                World.STATIONS.stream()
                    .filter(station -> isListed(seed, box, station))
                    .collect(Collectors.toSet()),
            parallel ? WORKERS : null,
            parallel ? 3 : 0);
    var oracle = new OracleAdapter(world, owned, (box, station) -> isListed(seed, box, station));
    var random = new RandomQueries(world);
    for (int i = 0; i < queries; i++) {
      Query query = random.query();
      String what = "seed " + seed + ", query " + i + ": " + query;
      try {
        checkRows(engine.open(world.state(), query), query, oracle, what);
        assertThat(engine.count(world.state(), query.selection(), query.asOfCommit()))
            .as("count, %s", what)
            .isEqualTo(oracle.rows(query.selection(), asOf(query)).size());
        List<ResultRow> latest = oracle.latest(query.selection(), query.variables(), query.units());
        assertThat(
                rows(
                    engine.latest(
                        world.state(),
                        Query.builder(query.selection())
                            .variables(query.variables())
                            .units(query.units())
                            .build())))
            .as("latest, %s", what)
            .isEqualTo(latest);
        var now =
            Query.builder(query.selection())
                .variables(query.variables())
                .units(query.units())
                .build()
                .stamp();
        assertThat(rows(engine.latest(world.state(), now)))
            .as("latest, stamped, %s", what)
            .isEqualTo(oracle.stamped(latest, Long.MAX_VALUE));
      } catch (RuntimeException e) {
        throw new AssertionError(what, e);
      }
    }
    checkStored(engine, world, oracle, "seed " + seed);
    checkVersions(engine, world, "seed " + seed);
    checkRunsByDay(engine, world, "seed " + seed);
  }

  /** Whether a list has a station in a box: a third of all stations, for half of the seeds. */
  private static boolean isListed(long seed, BoundingBox box, StationKey station) {
    int i = World.STATIONS.indexOf(station);
    return seed % 4 < 2 && i % 3 == 0 && box.contains(36 + i % 8, 36 + i % 5);
  }

  private static long asOf(Query query) {
    return query.asOfCommit() == 0 ? Long.MAX_VALUE : query.asOfCommit();
  }

  private static void checkRows(Answer answer, Query query, OracleAdapter oracle, String what) {
    List<Column> columns = answer.header().columns();
    List<ResultRow> rows = rows(answer);
    assertThat(rows).as(what).isEqualTo(oracle.query(query));
    assertThat(columns).as("header, %s", what).doesNotHaveDuplicates();
    var seen = new HashSet<Column>();
    rows.forEach(r -> seen.addAll(r.cells().keySet()));
    assertThat(columns).as("header, %s", what).containsAll(seen);
    Selection selection = query.selection();
    boolean isLimited = query.limit() > 1;
    boolean isNamed = !selection.stations().isEmpty() && !query.history();
    if (isLimited || (isNamed && query.limit() == 0 && !selection.hasFilter())) {
      assertThat(seen).as("empty columns, %s", what).containsAll(columns);
    } else if (!isNamed && query.variables().isEmpty() && query.units().equals("source")) {
      assertThat(columns)
          .as("columns of all versions, %s", what)
          .containsExactlyInAnyOrderElementsOf(
              oracle.versions().stream()
                  .filter(v -> selection.covers(v.key().station()))
                  .filter(v -> selection.range().contains(v.key().timeMicros()))
                  .flatMap(v -> v.cells().keySet().stream())
                  .collect(Collectors.toSet()));
    }
    if (query.units().equals("source")) {
      assertThat(columns).as("order of columns, %s", what).isEqualTo(ordered(columns, query));
    }
  }

  private static List<Column> ordered(List<Column> columns, Query query) {
    List<Column> plan = OracleAdapter.inPlanOrder(columns);
    if (query.variables().isEmpty()) {
      return plan;
    }
    var ordered = new LinkedHashSet<Column>();
    for (String name : query.variables()) {
      String id = VariableDictionary.named(name).orElseThrow().variable().id();
      plan.stream().filter(c -> c.variable().equals(id)).forEach(ordered::add);
    }
    return List.copyOf(ordered);
  }

  public static List<ResultRow> rows(Answer answer) {
    var rows = new ArrayList<ResultRow>();
    AnswerBatch batch;
    while ((batch = answer.next()) != null) {
      assertThat(batch.rows().rows()).isBetween(1, 8_192);
      assertThat(batch.rows().columns().stream().map(c -> c.column()).toList())
          .isEqualTo(answer.header().columns());
      assertThat(batch.rows().stations()).isSorted().doesNotHaveDuplicates();
      rows.addAll(ResultRow.of(batch));
    }
    assertThat(answer.next()).isNull();
    answer.close();
    return rows;
  }

  private static void checkStored(
      QueryEngine engine, World world, OracleAdapter oracle, String what) {
    var wanted = new TreeMap<RowKey, Version>();
    for (Version v : oracle.versions()) {
      if (world.random.nextInt(5) == 0) {
        wanted.put(v.key(), new Version(v.key(), Map.of(), v.origin()));
      }
    }
    for (int i = 0; i < 5; i++) {
      var key = new RowKey(world.pick(World.STATIONS), world.time());
      wanted.put(key, new Version(key, Map.of(), oracleOrigin()));
    }
    List<Column> columns = World.COLUMNS.stream().filter(c -> world.random.nextBoolean()).toList();
    List<ResultRow> expected =
        oracle.rows(Selection.ALL, Long.MAX_VALUE).stream()
            .filter(r -> wanted.containsKey(r.key()))
            .map(r -> only(r, columns))
            .toList();
    var rows = new ArrayList<ResultRow>();
    var keys = new KeyFilter(Version.batch(List.copyOf(wanted.values())).rows());
    try (var cursor = engine.stored(world.state(), keys, columns)) {
      FoldedBatch batch;
      while ((batch = cursor.next()) != null) {
        rows.addAll(ResultRow.of(new AnswerBatch(batch.rows(), batch.flags(), List.of(), null)));
      }
    }
    rows.sort(Comparator.comparing(ResultRow::key)); // batches come in no order
    assertThat(rows).as("stored, %s", what).isEqualTo(expected);
    checkParts(engine, world, keys, columns, expected, what);
  }

  /** Parts have every key, and those that come once are whole. */
  private static void checkParts(
      QueryEngine engine,
      World world,
      KeyFilter keys,
      List<Column> columns,
      List<ResultRow> expected,
      String what) {
    var parts = new TreeMap<RowKey, List<ResultRow>>();
    try (var cursor = engine.storedParts(world.state(), keys, columns)) {
      FoldedBatch batch;
      while ((batch = cursor.next()) != null) {
        ResultRow.of(new AnswerBatch(batch.rows(), batch.flags(), List.of(), null))
            .forEach(row -> parts.computeIfAbsent(row.key(), k -> new ArrayList<>()).add(row));
      }
    }
    assertThat(List.copyOf(parts.keySet()))
        .as("parts, %s", what)
        .isEqualTo(expected.stream().map(ResultRow::key).toList());
    for (ResultRow row : expected) {
      List<ResultRow> found = parts.getOrDefault(row.key(), List.of());
      if (found.size() == 1) {
        assertThat(found.get(0)).as("parts, %s", what).isEqualTo(row);
      }
    }
  }

  private static org.mesohub.storage.segment.Origin oracleOrigin() {
    return org.mesohub.storage.segment.Origin.local("", "");
  }

  static ResultRow only(ResultRow row, List<Column> columns) {
    var cells = new TreeMap<>(row.cells());
    cells
        .keySet()
        .removeIf(column ->
            !columns.contains(column)
                && columns.stream().noneMatch(c -> OracleAdapter.replaces(column, c)));
    return new ResultRow(row.key(), cells, row.flags(), null);
  }

  private static void checkVersions(QueryEngine engine, World world, String what) {
    if (world.days.isEmpty()) {
      return;
    }
    Day day = world.pick(List.copyOf(world.days.keySet()));
    TimeRange range =
        new TimeRange(
            day.startMicros(), new Day(day.epochDay() + world.random.nextInt(2)).endMicros());
    List<RunRef> runs = world.days.get(day);
    var expected = new ArrayList<Version>();
    for (RunRef ref : runs) {
      for (Version v : world.rows.get(ref)) {
        if (range.contains(v.key().timeMicros())) {
          expected.add(OracleAdapter.resolved(v, ref));
        }
      }
    }
    check(engine.versions(runs, range), expected, what);
  }

  /** Some newest runs of some days, whatever else lists them. */
  private static void checkRunsByDay(QueryEngine engine, World world, String what) {
    var inputs = new TreeMap<Day, List<RunRef>>();
    var expected = new ArrayList<Version>();
    world.days.forEach((day, all) -> {
      List<RunRef> runs = all.subList(world.random.nextInt(all.size()), all.size());
      if (world.random.nextInt(3) > 0) {
        inputs.put(day, runs);
        for (RunRef ref : runs) {
          for (Version v : world.rows.get(ref)) {
            if (Day.of(v.key().timeMicros()).equals(day)) {
              expected.add(OracleAdapter.resolved(v, ref));
            }
          }
        }
      }
    });
    if (!inputs.isEmpty()) {
      check(engine.keptVersions(world.state(), inputs), expected, what);
    }
  }

  private static void check(VersionCursor versions, List<Version> expected, String what) {
    expected.sort(Comparator.comparing(Version::key).thenComparingLong(v -> v.origin().commit()));
    var found = new ArrayList<Version>();
    RowKey lastOfBatch = null;
    try (versions) {
      VersionBatch batch;
      while ((batch = versions.next()) != null) {
        assertThat(ResultRow.key(batch.rows(), 0)).as(what).isNotEqualTo(lastOfBatch);
        for (int row = 0; row < batch.rows().rows(); row++) {
          lastOfBatch = ResultRow.key(batch.rows(), row);
          found.add(
              new Version(
                  lastOfBatch,
                  ResultRow.cells(batch.rows(), row),
                  batch.origins().get(batch.origin()[row])));
        }
      }
    }
    assertThat(found).as("versions, %s", what).isEqualTo(expected);
  }
}
