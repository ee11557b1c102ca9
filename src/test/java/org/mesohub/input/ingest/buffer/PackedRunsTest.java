package org.mesohub.input.ingest.buffer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.observation.CellLimitException;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.storage.segment.VersionRows;
import org.mesohub.storage.segment.VersionRows.Row;

/** The oracle is a stable sort of the rows as plain objects. */
class PackedRunsTest {
  private static final Origin ORIGIN = Origin.local("s", "");

  @TempDir Path folder;

  private static Column column(int number, ValueKind kind) {
    return new Column("v" + number, "", 0, 0, "K", kind);
  }

  private static Row row(long micros, Column column, String cell) {
    var key = new RowKey(new StationKey("1", "A"), micros);
    return new Row(key, ORIGIN, new TreeMap<>(Map.of(column, cell)));
  }

  private static List<Row> rows(int count, IntFunction<Row> row) {
    return IntStream.range(0, count).mapToObj(row).toList();
  }

  /** In spills of random size. */
  private PackedRuns packed(List<Row> rows, int batchRowsMax, Random random) throws IOException {
    var writer = new PackedRunWriter(folder);
    for (int from = 0; from < rows.size(); ) {
      int to = Math.min(rows.size(), from + 1 + random.nextInt(batchRowsMax));
      writer.add(VersionRows.batch(rows.subList(from, to)).rows());
      from = to;
    }
    return writer.finish();
  }

  private static List<VersionBatch> read(PackedRuns runs) {
    List<VersionBatch> batches = new ArrayList<>();
    try (VersionCursor cursor = runs.open(ORIGIN)) {
      for (VersionBatch batch = cursor.next(); batch != null; batch = cursor.next()) {
        batches.add(batch);
      }
    }
    return batches;
  }

  private List<VersionBatch> assertSorted(List<Row> rows, int batchRowsMax, long seed)
      throws IOException {
    List<VersionBatch> batches = read(packed(rows, batchRowsMax, new Random(seed)));
    List<Row> actual = new ArrayList<>();
    for (VersionBatch batch : batches) {
      List<Row> next = VersionRows.of(batch);
      if (!actual.isEmpty()) {
        assertThat(next.get(0).key()).isGreaterThan(actual.get(actual.size() - 1).key());
      }
      assertThat(batch.rows().stations()).isSorted();
      actual.addAll(next);
    }
    assertThat(actual)
        .as("seed %d", seed)
        .isEqualTo(
            rows.stream()
                .map(row -> new Row(row.key(), ORIGIN, row.cells()))
                .sorted(Comparator.comparing(Row::key))
                .toList());
    return batches;
  }

  @Test
  void cells_of_every_kind_come_back_in_key_order_and_then_in_input_order() throws IOException {
    for (int seed = 0; seed < 40; seed++) {
      var random = new Random(seed);
      List<Row> rows = VersionRows.random(random, 1 + random.nextInt(seed < 4 ? 8_000 : 400));
      if (seed % 5 > 0) {
        Collections.shuffle(rows, random);
      }
      assertSorted(rows, 1 + random.nextInt(rows.size()), seed);
    }
  }

  @Test
  void numbers_at_the_ends_of_each_width_and_times_before_the_epoch_are_kept() throws IOException {
    Column column = column(0, ValueKind.DECIMAL);
    assertSorted(
        rows(
            59 * 4,
            i -> {
              long number = ((1L << (i / 4)) - i % 2) * (i % 4 < 2 ? 1 : -1);
              return row(number / 100, column, "18:" + number);
            }),
        20,
        1);
  }

  @Test
  void rows_in_key_order_make_one_run() throws IOException {
    List<Row> rows = VersionRows.random(new Random(1), 200);

    assertThat(packed(rows, 5, new Random(1)).runs()).hasSize(1);
  }

  @Test
  void long_texts_and_wide_rows_end_a_batch_but_not_within_a_key() throws IOException {
    Column text = column(0, ValueKind.TEXT);
    List<Row> texts = rows(3_000, i -> row(i % 300, text, i + "é".repeat(500)));
    List<Row> wide = rows(1_500, i -> row(i % 30, column(i % 600, ValueKind.DECIMAL), "0:" + i));

    assertThat(assertSorted(texts, 500, 1)).hasSizeGreaterThan(1);
    assertThat(assertSorted(wide, 100, 1))
        .hasSizeGreaterThan(1)
        .allMatch(batch -> batch.rows().rows() < CellLimits.BATCH_CELLS_MAX / 600 + 50);
  }

  @Test
  void a_batch_grows_for_the_rows_of_its_last_key() throws IOException {
    Column column = column(0, ValueKind.DECIMAL);

    assertThat(assertSorted(rows(45_000, i -> row(i % 9 / 8, column, "0:" + i)), 9_000, 1))
        .extracting(batch -> batch.rows().rows())
        .containsExactly(40_000, 5_000);
  }

  @Test
  void a_key_with_too_many_cells_is_refused() throws IOException {
    var writer = new PackedRunWriter(folder);
    writer.add(
        VersionRows.batch(rows(1_000, i -> row(0, column(i, ValueKind.FLOAT32), "1"))).rows());
    Row repeated = row(0, column(0, ValueKind.FLOAT32), "1");
    int cellsMax = (int) Math.max(1 << 23, Runtime.getRuntime().maxMemory() / 64);
    writer.add(VersionRows.batch(Collections.nCopies(cellsMax / 1_000, repeated)).rows());
    PackedRuns runs = writer.finish();

    assertThatThrownBy(() -> read(runs))
        .isInstanceOf(CellLimitException.class)
        .hasMessageContaining("1/A has so many versions");
  }

  @Test
  void a_damaged_tag_does_not_end_a_long_run_before_its_checksum() throws IOException {
    Column column = column(0, ValueKind.DECIMAL);
    var writer = new PackedRunWriter(folder);
    writer.add(VersionRows.batch(rows(6_000, i -> row(i, column, "0:" + (1L << 40)))).rows());
    PackedRuns runs = writer.finish();
    byte[] whole = Files.readAllBytes(runs.file());
    int firstCell = 4;
    for (int change = 1; change < 64; change++) {
      byte[] damaged = whole.clone();
      damaged[firstCell] ^= (byte) (change << 2);
      Files.write(runs.file(), damaged);
      assertThatThrownBy(() -> read(runs), "change %d", change)
          .isInstanceOfAny(UncheckedIOException.class, IndexOutOfBoundsException.class);
    }
  }

  @Test
  void any_damaged_byte_and_a_short_file_are_detected() throws IOException {
    Column column = column(0, ValueKind.DECIMAL);
    PackedRuns runs = packed(rows(12, i -> row(-i, column, "1:" + i)), 2, new Random(1));
    byte[] whole = Files.readAllBytes(runs.file());
    for (int at = 0; at < whole.length; at++) {
      byte[] damaged = whole.clone();
      damaged[at] ^= 4;
      Files.write(runs.file(), damaged);
      assertThatThrownBy(() -> read(runs))
          .isInstanceOf(UncheckedIOException.class)
          .hasMessageContaining("checksum mismatch");
    }
    Files.write(runs.file(), Arrays.copyOf(whole, whole.length - 1));
    assertThatThrownBy(() -> read(runs)).hasMessageContaining("ends too early");
  }
}
