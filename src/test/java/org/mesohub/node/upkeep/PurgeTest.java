package org.mesohub.node.upkeep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.mesohub.api.NodeApi.Erased;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.IngestWorld.Row;
import org.mesohub.input.ingest.Space;
import org.mesohub.node.deletion.Deletion;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.storage.store.StoreException;

class PurgeTest {
  private static final int DAY = 24 * 60;
  private static final int HALF_DAY = DAY / 2;

  private record Key(String station, int minute) {}

  private static Upkeep upkeep(IngestWorld world) {
    return new Upkeep(
        world.catalogue,
        world.engine,
        world.chunks,
        world,
        world.leases,
        world.pins,
        ClusterView.alone(world.pins, Space.UNLIMITED),
        world.committer,
        new Rests(() -> false),
        1 << 28,
        new Upkeep.Settings(true, Duration.ZERO, null, null),
        () -> false,
        () -> 0);
  }

  private static Selection selection(String station, int fromMinute, int toMinute) {
    var range =
        new TimeRange(
            IngestWorld.NOON + fromMinute * IngestWorld.MINUTE,
            IngestWorld.NOON + toMinute * IngestWorld.MINUTE);
    return new Selection(
        range, List.of(new StationSelector("1", station)), Set.of(), null, List.of());
  }

  private static void delete(IngestWorld world, Selection selection) {
    new Deletion(world.catalogue, world.engine, world.pins, null).between(selection, null, false);
  }

  private static Erased erase(Upkeep upkeep, Selection selection, boolean dryRun) throws Exception {
    return upkeep.erase(selection, dryRun).get(1, TimeUnit.MINUTES);
  }

  /** The keys in all chunks that the catalogue references, whichever days list them. */
  private static Set<Key> storedKeys(IngestWorld world) {
    List<RunRef> runs =
        world.state().days().values().stream().flatMap(day -> day.runs().stream()).toList();
    Set<Key> keys = new HashSet<>();
    try (VersionCursor versions = world.engine.versions(runs, TimeRange.ALL)) {
      for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
        for (int row = 0; row < batch.rows().rows(); row++) {
          long micros = RowKey.of(batch.rows(), row).timeMicros() - IngestWorld.NOON;
          keys.add(
              new Key(batch.rows().stationAt(row).station(), (int) (micros / IngestWorld.MINUTE)));
        }
      }
    }
    return keys;
  }

  @Test
  void a_purge_removes_the_selected_keys_from_every_commit_and_chunk_and_no_others()
      throws Exception {
    for (int seed = 0; seed < 25; seed++) {
      var random = new Random(seed);
      try (var world = new IngestWorld();
          var upkeep = upkeep(world)) {
        Set<Key> live = new HashSet<>();
        Map<Long, Set<Key>> atCommit = new HashMap<>();
        List<Key> versions = new ArrayList<>();
        for (int step = 0; step < 12; step++) {
          String station = "S" + random.nextInt(2);
          int from = random.nextInt(8) * HALF_DAY;
          int to = from + (1 + random.nextInt(4)) * HALF_DAY;
          Set<Key> keys = new HashSet<>();
          for (int minute = from; minute < to; minute += HALF_DAY) {
            keys.add(new Key(station, minute));
          }
          Selection selected = selection(station, from, to);
          int value = step;
          switch (random.nextInt(7)) {
            case 0 -> upkeep.look();
            case 1 -> {
              delete(world, selected);
              live.removeAll(keys);
            }
            case 2 -> {
              long expected = versions.stream().filter(keys::contains).count();
              assertThat(erase(upkeep, selected, true).versions()).isEqualTo(expected);
              delete(world, selected);
              assertThat(erase(upkeep, selected, false).versions()).isEqualTo(expected);
              live.removeAll(keys);
              versions.removeAll(keys);
              atCommit.values().forEach(rows -> rows.removeAll(keys));
              Inventory referenced = Inventory.readable(world.state(), world.chunks);
              assertThat(world.stored.keySet()).as("seed %d", seed).allMatch(referenced::refersTo);
            }
            default -> {
              world.put(
                  keys.stream().map(k -> new Row(k.station, k.minute, value)).toArray(Row[]::new));
              live.addAll(keys);
              versions.addAll(keys);
            }
          }
          atCommit.put(world.state().commit(), new HashSet<>(live));
          assertThat(storedKeys(world)).as("seed %d", seed).isEqualTo(Set.copyOf(versions));
        }
        for (Map.Entry<Long, Set<Key>> commit : atCommit.entrySet()) {
          if (commit.getKey() > 0) {
            assertThat(world.engine.count(world.state(), Selection.ALL, commit.getKey()))
                .as("seed %d, commit %d", seed, commit.getKey())
                .isEqualTo(commit.getValue().size());
          }
        }
      }
    }
  }

  @Test
  void rows_put_after_the_deletion_survive() throws Exception {
    try (var world = new IngestWorld();
        var upkeep = upkeep(world)) {
      world.put(new Row("A", 0, 1), new Row("A", 1, 1));
      delete(world, selection("A", 0, DAY));
      world.put(new Row("A", 0, 2));

      assertThat(erase(upkeep, selection("A", 0, DAY), false).versions()).isEqualTo(2);

      assertThat(storedKeys(world)).containsExactly(new Key("A", 0));
      assertThat(world.engine.count(world.state(), Selection.ALL, 0)).isOne();
    }
  }

  @Test
  void without_space_compact_and_purge_fail_and_a_repeated_purge_completes() throws Exception {
    try (var world = new IngestWorld();
        var upkeep = upkeep(world)) {
      world.put(new Row("A", 0, 1), new Row("B", 0, 1));
      delete(world, selection("A", 0, DAY));
      world.storing =
          () -> Future.failedFuture(new StoreException(StoreException.Reason.FULL, "full", null));

      assertThatThrownBy(() -> upkeep.compactNow().get(1, TimeUnit.MINUTES))
          .hasMessageContaining(
              "others could not be; repeat the command when this is mended: full");
      assertThatThrownBy(() -> erase(upkeep, selection("A", 0, DAY), false))
          .hasMessageContaining(
              "not completely erased; repeat the command when this is mended: full");

      world.storing = Future::succeededFuture;
      assertThat(erase(upkeep, selection("A", 0, DAY), false).versions()).isOne();
      assertThat(storedKeys(world)).containsExactly(new Key("B", 0));
    }
  }
}
