package org.mesohub.input.ingest.buffer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.mesohub.api.PutOutcome;
import org.mesohub.input.ingest.IngestLimits;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.IngestWorld.Row;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.input.ingest.commit.CommitPreparer;
import org.mesohub.input.ingest.commit.PreparedCommit;
import org.mesohub.input.ingest.commit.PutSource;
import org.mesohub.observation.Meanings;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.ChunkLimits;
import org.mesohub.storage.segment.DecimalCoding;
import org.mesohub.storage.segment.EncodedChunk;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionRows;
import org.mesohub.storage.segment.Withdrawals;

/** A spilled put must commit the very chunks that the same rows make in memory. */
class OrderedSpillTest {
  private static final Origin ORIGIN = Origin.local("s", "").with(Meanings.DEFINED);
  private static final int CHUNK = ChunkLimits.ROWS_MAX;
  private static final int BATCH = 10_000;

  enum Input {
    KEY_ORDER(4),
    TIME_ORDER(4),
    SHUFFLED(0),
    LATE_CORRECTION(0),
    REPEAT_IN_CHUNK(1),
    REPEAT_BETWEEN_CHUNKS(1),
    REPEAT_AFTER_LAST_CHUNK(3),
    PARTLY_STORED(4),
    LICENSED_NETWORK(4);

    final int chunksOffered;

    Input(int chunksOffered) {
      this.chunksOffered = chunksOffered;
    }
  }

  @TempDir Path spill;

  private static Row[] rows(Input input) {
    var random = new Random(1);
    var rows = new Row[28 * BATCH];
    int stations = input == Input.TIME_ORDER ? 7 : 1;
    Arrays.setAll(rows, i -> new Row("S" + i % stations, i / stations - 9_000, random.nextInt(99)));
    switch (input) {
      case SHUFFLED -> Collections.shuffle(Arrays.asList(rows), random);
      case LATE_CORRECTION -> repeat(rows, 5, rows.length - 1);
      case REPEAT_IN_CHUNK -> repeat(rows, CHUNK + 4_095, CHUNK + 4_096);
      case REPEAT_BETWEEN_CHUNKS -> repeat(rows, 2 * CHUNK - 1, 2 * CHUNK);
      case REPEAT_AFTER_LAST_CHUNK -> repeat(rows, 4 * CHUNK - 1, 4 * CHUNK);
      default -> {}
    }
    return rows;
  }

  private static void repeat(Row[] rows, int original, int at) {
    rows[at] = new Row(rows[original].station(), rows[original].minute(), -1);
  }

  private PutRows spilled(Row[] rows) {
    return spilled(
        rows.length, from -> IngestWorld.batch(Arrays.copyOfRange(rows, from, from + BATCH)));
  }

  private PutRows spilled(int rows, IntFunction<ObservationBatch> batchFrom) {
    var collector =
        new PutCollector(
            "put",
            ORIGIN,
            new IngestLimits(1_000_000, 80_000, 10, Long.MAX_VALUE, 1),
            new NetworkRules("1", Map.of(), Map.of()),
            new AtomicLong(),
            new PutMemory(1 << 28),
            spill,
            work -> new Thread(work).start(),
            () -> 0);
    for (int from = 0; from < rows; from += BATCH) {
      collector.batch(batchFrom.apply(from));
    }
    return collector.rowsReady(ORIGIN);
  }

  private static VersionBatch sorted(Row... rows) {
    return Sorter.sort(IngestWorld.batch(rows), ORIGIN).batch();
  }

  private static List<byte[]> chunks(IngestWorld world) {
    return world.stored.values().stream().filter(bytes -> bytes[2] == 'C').toList();
  }

  @ParameterizedTest
  @CsvSource({"24, 4", "25, 5"})
  @Tag("long")
  void chunks_have_a_version_that_every_voter_reads(int level, byte version) throws Exception {
    var rows = VersionRows.hourly(new Random(1), 16 * BATCH, 0);
    try (var world = new IngestWorld();
        PutRows spilled =
            spilled(
                rows.size(), from -> VersionRows.batch(rows.subList(from, from + BATCH)).rows())) {
      world.committer.limitTo(() -> level);
      List<EncodedChunk> offered = new ArrayList<>();
      spilled.windows(ORIGIN, chunk -> true, offered::add).close();
      assertThat(offered).isNotEmpty();

      world.drafter.prepare(world.state(), spilled, PutSource.of(ORIGIN), false);

      assertThat(chunks(world)).extracting(bytes -> bytes[4]).containsOnly(version);
    }
  }

  @Test
  @Tag("long")
  void a_repeated_put_restores_a_lost_chunk_of_an_earlier_version() throws Exception {
    var rows = VersionRows.batch(VersionRows.hourly(new Random(1), 3 * BATCH, 0)).rows();
    try (var world = new IngestWorld()) {
      Callable<PutOutcome> put =
          () ->
              world
                  .committer
                  .put(
                      IngestWorld.info(null, "s", "?"),
                      new PutRows.Sorted(Sorter.sort(rows, ORIGIN).batch(), Withdrawals.NONE),
                      null)
                  .get();
      world.committer.limitTo(() -> 24);
      put.call();
      List<byte[]> lost = chunks(world);
      assertThat(world.stored.values().removeAll(lost)).isTrue();
      world.committer.limitTo(() -> 25);

      assertThat(put.call().unchanged()).isEqualTo(rows.rows());
      assertThat(chunks(world)).containsAll(lost);
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void the_commit_is_that_of_the_same_rows_in_memory(Input input) throws Exception {
    Row[] rows = rows(input);
    try (var world = new IngestWorld();
        PutRows spilled = spilled(rows)) {
      if (input == Input.PARTLY_STORED) {
        world.put(rows[2 * CHUNK - 1]);
      }
      var preparer =
          new CommitPreparer(
              world.engine,
              world,
              world.leases,
              world.pins,
              world::state,
              Runnable::run,
              () -> DecimalCoding.COMPACT,
              () -> input == Input.LICENSED_NETWORK ? Map.of("1", "CC0") : Map.of(),
              () -> IngestWorld.NOON);

      PreparedCommit actual = preparer.prepare(world.state(), spilled, PutSource.of(ORIGIN), false);
      var uploaded = Map.copyOf(world.stored);
      PreparedCommit expected =
          preparer.prepare(
              world.state(),
              new PutRows.Sorted(sorted(rows), Withdrawals.NONE),
              PutSource.of(ORIGIN),
              false);

      assertThat(actual.body()).isEqualTo(expected.body());
      assertThat(actual.days()).isEqualTo(expected.days());
      assertThat(actual.tallies()).isEqualTo(expected.tallies());
      assertThat(actual.conflicts()).isEqualTo(expected.conflicts());
      assertThat(actual.conflicts().get(0).rows())
          .isEqualTo(Arrays.stream(rows).filter(row -> row.value() == -1).count());
      assertThat(uploaded.keySet()).isEqualTo(world.stored.keySet());
      List<EncodedChunk> offered = new ArrayList<>();
      spilled.windows(ORIGIN, chunk -> true, offered::add).close();
      assertThat(offered).hasSize(input.chunksOffered);
    }
    assertThat(spill).isEmptyDirectory();
  }

  @Test
  void a_failed_background_write_fails_the_put() {
    var writer = new SpillWriter(spill.resolve("absent"), Runnable::run);

    writer.writeSorted(sorted(new Row("A", 0, 1)), false);

    assertThatThrownBy(() -> writer.finish()).isInstanceOf(UncheckedIOException.class);
  }

  @Test
  void a_discarded_put_leaves_no_file_though_a_write_was_queued() {
    List<Runnable> queued = new ArrayList<>();
    var writer = new SpillWriter(spill, queued::add);
    writer.writeSorted(sorted(new Row("A", 0, 1)), false);
    writer.writeSorted(sorted(new Row("A", 1, 1)), false);

    writer.discard();
    queued.forEach(Runnable::run);

    assertThat(spill).isEmptyDirectory();
  }
}
