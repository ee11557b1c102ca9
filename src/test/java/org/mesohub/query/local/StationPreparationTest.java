package org.mesohub.query.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.StationPages;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.SummaryStore;
import org.mesohub.storage.scan.World;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.CorruptChunkException;
import org.mesohub.storage.segment.Manifest;
import org.mesohub.storage.segment.RowKey;
import org.pcollections.TreePMap;

class StationPreparationTest {
  private World world = new World(1, 10, 20, Day.MICROS / 24);
  private final AtomicInteger reads = new AtomicInteger();
  private final AtomicLong nanos = new AtomicLong();
  private boolean isDamaged;

  private StationDirectory directory(SummaryStore saved) {
    var counted =
        new ChunkSource() {
          @Override
          public Manifest manifest(ChunkId id) {
            return world.manifest(id);
          }

          @Override
          public Chunk chunk(ChunkId id) {
            reads.incrementAndGet();
            if (isDamaged) {
              throw new CorruptChunkException("chunk " + id + " is damaged");
            }
            return world.chunk(id);
          }
        };
    return new StationDirectory(counted, new StationRegister(null), saved);
  }

  private StationPreparation step(StationDirectory directory) {
    return new StationPreparation(directory, new CachedChunks(null, 1), nanos::get);
  }

  /** A new state that claims enough rows to be prepared. */
  private CatalogueState large() {
    CatalogueState small = world.state();
    TreePMap<Day, DayEntry> days = TreePMap.empty();
    for (Map.Entry<Day, DayEntry> day : small.days().entrySet()) {
      DayEntry own = day.getValue();
      days =
          days.plus(
              day.getKey(),
              new DayEntry(own.version(), own.runs(), StationPreparation.ROWS_MIN, own.networks()));
    }
    return new CatalogueState(
        small.clusterId(),
        small.commit(),
        small.timeMicros(),
        days,
        small.tombstones(),
        small.tokens(),
        small.condemned(),
        small.condemnEpoch(),
        small.runsEpoch());
  }

  @Test
  void aLargeStoreIsPreparedOnceForEachChangeAfterAPause() {
    StationDirectory directory = directory(SummaryStore.NONE);
    StationPreparation step = step(directory);
    CatalogueState state = large();
    assertThat(step.isDue(world.state())).isFalse();
    assertThat(step.isDue(state)).isTrue();

    step.advance(state, () -> {});

    assertThat(reads.getAndSet(0)).isPositive();
    assertThat(directory.list(state, Selection.ALL)).isNotEmpty();
    assertThat(reads).hasValue(0);
    assertThat(step.isDue(large())).isFalse();
    nanos.addAndGet(StationPreparation.PAUSE_MIN.toNanos());
    assertThat(step.isDue(large())).isTrue();
    assertThat(step.isDue(state)).isFalse();
  }

  @Test
  void suggestionsTakeTheLastListOfManyStationsAndANewOneOfFew() {
    for (int stations : new int[] {3_000, 30}) {
      world = World.crowded(stations, 1);
      StationDirectory directory = directory(SummaryStore.NONE);
      assertThat(directory.recent(large(), Selection.ALL)).hasSize(stations);

      world.put(new RowKey(new StationKey("1", "NEW"), 0));
      assertThat(directory.recent(large(), Selection.ALL)).hasSize(stations == 30 ? 31 : 3_000);
      assertThat(directory.recent(large(), Selection.ALL.withNetworks(Set.of("2")))).isEmpty();
    }
  }

  @Test
  void requestsKeepTheListOfAnArchiveUntilItsRowsChange() {
    StationDirectory directory = directory(SummaryStore.NONE);
    var list = directory.list(large(), Selection.ALL);
    CatalogueState rewritten = large();

    assertThat(directory.list(rewritten, Selection.ALL)).isSameAs(list);
    assertThat(directory.refresh(rewritten)).isNotSameAs(list).isEqualTo(list);
    assertThat(directory.list(world.state(), Selection.ALL))
        .isNotSameAs(directory.list(rewritten, Selection.ALL));
  }

  @Test
  void aStationListThatExceedsTheBudgetIsNotRead() {
    long pages = StationDirectory.STATIONS_MAX / StationPages.PAGE_STATIONS_MAX + 1;
    CatalogueState rows = large();
    var described =
        new CatalogueState(
            rows.clusterId(),
            rows.commit(),
            rows.timeMicros(),
            rows.days(),
            rows.tombstones(),
            rows.tokens(),
            rows.condemned(),
            rows.condemnEpoch(),
            rows.runsEpoch(),
            rows.retention(),
            Collections.nCopies((int) pages, ChunkId.ofHash(new byte[ChunkId.BYTES])),
            rows.restore(),
            rows.roster(),
            rows.registers(),
            rows.objects(),
            rows.inline(),
            rows.edits());
    StationPreparation step = step(directory(SummaryStore.NONE));

    step.advance(described, () -> {}); // the register has no store, so reading a page would fail

    assertThat(reads.get()).isPositive();
    nanos.addAndGet(StationPreparation.PAUSE_MIN.toNanos());
    assertThat(step.isDue(described)).isFalse();
  }

  @Test
  void aLostChunkIsNotRequestedAfterEveryCommit() {
    StationPreparation step = step(directory(SummaryStore.NONE));
    isDamaged = true;

    step.advance(large(), () -> {});

    nanos.addAndGet(StationPreparation.PAUSE_MIN.toNanos());
    assertThat(step.isDue(large())).isFalse();
    nanos.addAndGet(StationPreparation.PAUSE_AFTER_DAMAGE.toNanos());
    assertThat(step.isDue(large())).isTrue();
  }

  @Test
  void obsoleteFilesAreRemovedAlsoWhereNothingIsPrepared(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("0".repeat(64)), "of a purged chunk");
    StationPreparation step = step(directory(new SummaryFolder(folder, () -> -1)));

    nanos.addAndGet(StationPreparation.SAVE_INTERVAL.toNanos());
    step.observe(world.state());

    assertThat(folder).isEmptyDirectory();
  }
}
