package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.query.local.StationDirectory;
import org.mesohub.query.local.StationRegister;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.store.ChunkStore;

@Tag("long")
class StationDirectoryTest {
  /** No station list is stored, so that nothing is read there. */
  private static final ChunkStore EMPTY =
      (ChunkStore)
          Proxy.newProxyInstance(
              ChunkStore.class.getClassLoader(),
              new Class<?>[] {ChunkStore.class},
              (proxy, method, args) -> {
                throw new AssertionError(method);
              });

  @Test
  void the_list_is_made_again_only_when_rows_or_deletions_change() {
    var world = new World(11, 5, 40, 60 * World.MINUTE);
    var directory = new StationDirectory(world, new StationRegister(EMPTY), SummaryStore.NONE);
    CatalogueState state = world.state();

    List<StationInfo> first = directory.list(state, Selection.ALL);

    assertThat(first).isNotEmpty();
    assertThat(directory.list(state, Selection.ALL)).isSameAs(first);
    world.tombstones.add(
        new Tombstone(world.commit + 1, Selection.ALL.range(), Set.of(), List.of()));
    assertThat(directory.list(world.state(), Selection.ALL)).isEmpty();
    world.tombstones.clear();
    assertThat(directory.list(world.state(), Selection.ALL)).isEqualTo(first);
    world.days.clear();
    assertThat(directory.list(world.state(), Selection.ALL)).isEmpty();
  }

  /** First and last time and the number of versions, of a station in a list. */
  private record Seen(long firstMicros, long lastMicros, long rows) {
    Seen plus(Seen other) {
      return new Seen(
          Math.min(firstMicros, other.firstMicros),
          Math.max(lastMicros, other.lastMicros),
          rows + other.rows);
    }
  }

  @Test
  void rows_count_that_are_in_a_day_and_not_deleted() {
    int stations = 0;
    for (long seed = 0; seed < Seeds.count(100, 300); seed++) {
      var world = new World(seed, 12, 40, 60 * World.MINUTE);
      var expected = new TreeMap<StationKey, Seen>();
      world.days.forEach((day, runs) ->
          runs.forEach(run ->
              world.of(run, day).stream()
                  .filter(version -> exists(version, run, world.tombstones))
                  .map(Version::key)
                  .forEach(key ->
                      expected.merge(
                          key.station(),
                          new Seen(key.timeMicros(), key.timeMicros(), 1),
                          Seen::plus))));
      var directory = new StationDirectory(world, new StationRegister(EMPTY), SummaryStore.NONE);

      var listed = new TreeMap<StationKey, Seen>();
      directory
          .list(world.state(), Selection.ALL)
          .forEach(s -> listed.put(s.key(), new Seen(s.firstMicros(), s.lastMicros(), s.rows())));

      assertThat(listed).as("seed %d", seed).isEqualTo(expected);
      stations += listed.size();
    }
    assertThat(stations).isGreaterThan(1_000);
  }

  @Test
  void a_renamed_station_has_one_entry_under_either_id() {
    var world = new World(0, 0, 0, World.MINUTE);
    var old = new StationKey("1", "OLD");
    var current = new StationKey("1", "NEW");
    world.put(new RowKey(old, 1));
    world.put(new RowKey(current, 9));
    world.edit(++world.commit, old, TimeRange.ALL, new Change.Rename("NEW"));
    var directory = new StationDirectory(world, new StationRegister(EMPTY), SummaryStore.NONE);

    for (List<String> named : List.of(List.<String>of(), List.of("OLD"), List.of("1/NEW"))) {
      Selection selection =
          Selection.ALL.withStations(named.stream().map(StationSelector::parse).toList());
      assertThat(directory.list(world.state(), selection))
          .map(s -> Map.entry(s.key(), new Seen(s.firstMicros(), s.lastMicros(), s.rows())))
          .containsExactly(Map.entry(current, new Seen(1, 9, 2)));
    }
  }

  static boolean exists(Version version, RunRef run, List<Tombstone> tombstones) {
    long commit = version.origin().resolve(run.commit(), run.commitTimeMicros()).commit();
    return tombstones.stream()
        .noneMatch(t ->
            t.commit() > commit
                && t.covers(version.key().station())
                && t.range().contains(version.key().timeMicros()));
  }
}
