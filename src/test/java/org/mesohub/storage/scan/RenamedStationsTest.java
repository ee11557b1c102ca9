package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.station.Change;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Tombstone;

/** What the oracle of {@link QueryEngineTest} leaves open about renames and rules. */
class RenamedStationsTest {
  private static final StationKey OLD = new StationKey("1", "OLD");
  private static final StationKey NEW = new StationKey("1", "NEW");
  private static final long DAY = 18_320 * Day.MICROS;

  private final World world = new World(0, 0, 0, World.MINUTE);
  private final QueryEngine engine = new QueryEngine(world);

  private static Selection of(StationKey station) {
    return Selection.ALL.withStations(List.of(StationSelector.parse(station.toString())));
  }

  private void delete(StationKey station) {
    world.tombstones.add(
        new Tombstone(++world.commit, TimeRange.ALL, Set.of(), of(station).stations()));
  }

  private void rename() {
    world.edit(++world.commit, OLD, TimeRange.ALL, new Change.Rename("NEW"));
  }

  @Test
  void aKeyUnderTwoIdsIsOneRowAndTwoStoredKeys() {
    world.put(new RowKey(OLD, DAY));
    world.put(new RowKey(NEW, DAY));
    rename();

    assertThat(engine.count(world.state(), of(OLD), 0, Quality.KEEP)).isEqualTo(1);
    assertThat(engine.count(world.state(), Selection.ALL, 0)).isEqualTo(2);
  }

  @Test
  void aHistoryMarksWhatWasDeletedUnderEachId() {
    world.put(new RowKey(OLD, DAY));
    world.put(new RowKey(NEW, DAY));
    delete(OLD);
    rename();
    Query query = Query.builder(of(NEW)).history(true).deletions(true).build();

    List<ResultRow> rows = QueryEngineTest.rows(engine.open(world.state(), query));

    assertThat(rows).extracting(row -> row.key().station()).containsExactly(NEW, NEW);
    assertThat(rows)
        .extracting(row -> row.cells().get(HistoryColumns.DELETED))
        .containsExactly(new Decimal(3, 0), null);
  }

  @Test
  void theEditsAsOfACommitAreIndexedOnceAndNotUsedForAnother() {
    world.put(new RowKey(OLD, DAY));
    rename();
    var gain = new Change.Adjust("own", Change.Operation.GAIN, BigDecimal.TEN, "");
    world.edit(++world.commit, NEW, TimeRange.ALL, gain);
    world.edit(++world.commit, NEW, TimeRange.ALL, new Change.Rename("LAST"));
    CatalogueState at = world.state();

    for (int commit : List.of(1, 3, 2, 4, 1)) {
      Query query = Query.builder(of(OLD)).asOfCommit(commit).build();
      assertThat(QueryEngineTest.rows(engine.open(at, query)))
          .extracting(row -> row.key().station().station())
          .containsExactly(List.of("OLD", "NEW", "NEW", "LAST").get(commit - 1));
      Rules rules = at.edits().rulesAsOf(commit);
      assertThat(rules.edits()).hasSize(commit < 3 ? 0 : 1);
      assertThat(at.edits().rulesAsOf(commit)).isSameAs(rules);
    }
  }

  @Test
  void aVersionReadKeepsTheStoredIds() {
    world.put(new RowKey(OLD, DAY));
    world.put(new RowKey(NEW, DAY));
    rename();
    Query query = Query.of(of(OLD)).asVersions(VersionRead.UNFILTERED);

    assertThat(QueryEngineTest.rows(engine.open(world.state(), query)))
        .extracting(row -> row.key().station())
        .containsExactly(OLD);
  }

  @Test
  void eachAdjustmentChangesTheCacheKeyUnlessTheQueryIsRaw() {
    world.put(new RowKey(OLD, DAY));
    Query all = Query.of(Selection.ALL);
    var keys = new ArrayList<String>();
    for (int i = 0; i < 3; i++) {
      keys.add(engine.fingerprint(world.state(), all, false));
      world.edit(
          ++world.commit,
          OLD,
          Day.of(DAY).range(),
          new Change.Adjust("own", Change.Operation.GAIN, BigDecimal.TEN, ""));
    }

    assertThat(keys).doesNotHaveDuplicates();
    assertThat(
            engine.fingerprint(world.state(), all.toBuilder().rules(RuleMode.RAW).build(), false))
        .isEqualTo(keys.get(0));
  }

  @Test
  void aRenameChangesOnlyTheCacheKeysOfItsStationAndItsNetworksDays() {
    world.put(new RowKey(OLD, DAY));
    world.put(new RowKey(new StationKey("8", "OLD"), DAY + Day.MICROS));
    Query first = Query.of(Selection.ALL).within(Day.of(DAY).range());
    Query second = Query.of(Selection.ALL).within(Day.of(DAY + Day.MICROS).range());
    List<Query> touched = List.of(first, Query.of(of(OLD)), Query.of(of(NEW)));
    List<Query> others =
        List.of(
            second,
            Query.of(of(new StationKey("1", "A"))),
            first.toBuilder().asOfCommit(2).build());
    CatalogueState before = world.state();
    rename();
    Predicate<Query> changes =
        query ->
            !engine
                .fingerprint(before, query, false)
                .equals(engine.fingerprint(world.state(), query, false));

    assertThat(touched).allMatch(changes);
    assertThat(others).noneMatch(changes);
  }
}
