package org.mesohub.storage.scan.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.ListedStations;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.QueryEngineTest;
import org.mesohub.storage.scan.RandomQueries;
import org.mesohub.storage.scan.ResultRow;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.storage.scan.WhereParser;
import org.mesohub.storage.scan.World;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionRank;

class ResultFingerprintTest {
  private static final long HOUR = 60 * World.MINUTE;

  /** Each catalogue is the one before and a commit more: a put, a deletion or a compaction. */
  @Test
  void answersWithOneNameHaveTheSameRows() {
    int same = 0;
    for (long seed = 0; seed < Seeds.count(27, 60); seed++) {
      int commits = 2 + (int) (seed % 9);
      var before = new World(seed, commits - 1, 60, HOUR);
      var after = new World(seed, commits, 60, HOUR);
      var random = new RandomQueries(after);
      for (int i = 0; i < 30; i++) {
        Query query = random.query();
        if (query.asOfCommit() > before.commit) {
          continue;
        }
        boolean latest = i % 5 == 0 && !query.history() && query.asOfCommit() == 0;
        String name = name(before, query, latest);
        if (name.equals(name(after, query, latest))) {
          same++;
          assertThat(rows(after, query, latest))
              .as("seed %d, query %d: %s", seed, i, query)
              .isEqualTo(rows(before, query, latest));
        }
      }
    }
    assertThat(same).as("answers that a commit did not touch").isGreaterThan(100);
  }

  @Test
  void aRecentRowChangesOnlyTheNamesOfItsStation() {
    var world = new World(1, 0, 60, HOUR);
    long time = world.state().timeMicros() + Day.MICROS;
    var stations = List.of(new StationKey("1", "A"), new StationKey("1", "B"));
    stations.forEach(station -> world.put(new RowKey(station, time)));
    Query ofA = Query.of(Selection.ALL.withStations(List.of(new StationSelector("1", "A"))));
    Query ofAll = Query.of(Selection.ALL);
    String own = name(world, ofA, false);
    String all = name(world, ofAll, false);

    world.put(new RowKey(stations.get(1), time + HOUR));
    world.put(new RowKey(stations.get(1), time + Day.MICROS));
    assertThat(name(world, ofAll, false)).isNotEqualTo(all);
    assertThat(name(world, ofA, false)).isEqualTo(own);
    world.compactAll();
    assertThat(name(world, ofA, false)).isEqualTo(own);

    world.put(new RowKey(stations.get(0), time));
    assertThat(name(world, ofA, false)).isNotEqualTo(own);
  }

  private static String name(World world, Query query, boolean latest) {
    return new QueryEngine(world).fingerprint(world.state(), query, latest);
  }

  private static List<ResultRow> rows(World world, Query query, boolean latest) {
    var engine = new QueryEngine(world);
    return QueryEngineTest.rows(
        latest ? engine.latest(world.state(), query) : engine.open(world.state(), query));
  }

  @Test
  void differentQuestionsHaveDifferentNames() {
    var world = new World(1, 5, 60, HOUR);
    var random = new RandomQueries(world);
    Map<String, Query> names = new HashMap<>();
    for (int i = 0; i < 3_000; i++) {
      Query query = random.query();
      Query known = names.put(name(world, query, false), query);
      assertThat(known == null || sorted(known).equals(sorted(query)))
          .as("%s and %s", known, query)
          .isTrue();
    }
    Query all = Query.of(Selection.ALL);
    assertThat(name(world, all, true)).isNotEqualTo(name(world, all, false));
  }

  /** Whoever adds something to a query adds it to the name of its answer, and here. */
  @Test
  void everythingOfAQueryIsInTheName() {
    assertThat(Query.class.getRecordComponents()).hasSize(12);
    assertThat(Selection.class.getRecordComponents()).hasSize(6);
    assertThat(Condition.class.getRecordComponents()).hasSize(4);
    var world = new World(5, 5, 60, HOUR);
    Query all = Query.of(Selection.ALL);
    assertThat(
            List.of(
                name(world, all.stamp(), false),
                name(world, all.asVersions(VersionRead.UNFILTERED), false),
                name(world, all.asVersions(new VersionRead(List.of())), false)))
        .doesNotHaveDuplicates();
    var history = Query.builder(Selection.ALL).history(true).build();
    assertThat(name(world, history.withDeletions(true), false))
        .isNotEqualTo(name(world, history, false));
    for (Quality quality : Quality.values()) {
      assertThat(name(world, all.with(quality), false).equals(name(world, all, false)))
          .as("%s", quality)
          .isEqualTo(quality == Quality.KEEP);
    }
    String unruled = name(world, all, false);
    var offset = new Change.Adjust("air_temperature", Change.Operation.OFFSET, BigDecimal.ONE, "K");
    world.edit(++world.commit, new StationKey("1", "A"), TimeRange.ALL, offset);
    assertThat(RuleMode.values())
        .extracting(mode -> name(world, all.toBuilder().rules(mode).build(), false))
        .doesNotHaveDuplicates()
        .endsWith(unruled);
  }

  /** With what may stand in any order in one order. */
  private static Query sorted(Query query) {
    Selection some = query.selection();
    return query.of(
        new Selection(
            some.range(),
            some.stations().stream()
                .distinct()
                .sorted(java.util.Comparator.comparing(StationSelector::toString))
                .toList(),
            some.networks(),
            some.bbox(),
            some.where().stream()
                .distinct()
                .sorted(java.util.Comparator.comparing(Condition::toString))
                .toList()),
        query.limit());
  }

  @Test
  void theOrderOfStationsAndConditionsDoesNotCount() {
    var world = new World(2, 5, 60, HOUR);
    var stations =
        new ArrayList<>(List.of(StationSelector.parse("KSLC"), StationSelector.parse("1/A")));
    var where =
        new ArrayList<>(List.of(WhereParser.parse("TMPF > 3"), WhereParser.parse("RELH < 9")));
    Query one = query(stations, where);
    java.util.Collections.reverse(stations);
    java.util.Collections.reverse(where);
    assertThat(name(world, query(stations, where), false)).isEqualTo(name(world, one, false));
  }

  private static Query query(List<StationSelector> stations, List<Condition> where) {
    return Query.of(
        new Selection(
            TimeRange.ALL, List.copyOf(stations), Set.of("1", "8"), null, List.copyOf(where)));
  }

  /** Another cluster, or the same name with other rows under the same numbers. */
  @Test
  void tellsClustersApart() {
    var world = new World(3, 5, 60, HOUR);
    CatalogueState state = world.state();
    var engine = new QueryEngine(world);
    Query all = Query.of(Selection.ALL);
    assertThat(engine.fingerprint(CatalogueState.empty("a"), all, false))
        .isNotEqualTo(engine.fingerprint(CatalogueState.empty("b"), all, false));
    assertThat(engine.fingerprint(new World(4, 5, 60, HOUR).state(), all, false))
        .isNotEqualTo(engine.fingerprint(state, all, false));
    assertThat(
            new QueryEngine(world, new VersionRank(Set.of("8\tb")), ListedStations.NONE, null, 0)
                .fingerprint(state, all, false))
        .isNotEqualTo(engine.fingerprint(state, all, false));
  }
}
