package org.mesohub.input.ingest.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.input.ingest.IngestLimits;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

class PutCollectorTest {
  /** Each is a spill, so there are hundreds of runs. */
  private static final int BATCHES = 700;

  private static final long START = 1_521_158_400_000_000L;
  private static final Origin ORIGIN = Origin.local("test", "");

  @TempDir Path spill;

  private record Row(RowKey key, long value) {}

  private final List<Runnable> background = new ArrayList<>();

  private PutCollector collector(AtomicLong inMemory, int rowsPerRun) {
    var limits = new IngestLimits(1_000_000, rowsPerRun, 10, Long.MAX_VALUE, 1);
    var rules = new NetworkRules("1", Map.of(), Map.of());
    return new PutCollector(
        "put",
        ORIGIN,
        limits,
        rules,
        inMemory,
        new PutMemory(limits.readerBytesMax()),
        spill,
        background::add,
        () -> START);
  }

  @Test
  void a_small_put_stays_in_memory_while_large_ones_exceed_the_limit() {
    assertThat(oneRowBeside(1_500_000)).isEqualTo(PutRows.Few.class);
    assertThat(oneRowBeside(2_000_000)).isEqualTo(PutRows.Spilled.class);
  }

  private Class<?> oneRowBeside(long rowsOfOthers) {
    PutCollector collector = collector(new AtomicLong(rowsOfOthers), 100_000);
    collector.batch(IngestWorld.batch(new IngestWorld.Row("KSLC", 0, 1)));
    try (PutRows rows = collector.rowsReady(ORIGIN)) {
      return rows.getClass();
    }
  }

  /** Rows of few keys, so that most come several times: of equal keys the later must stay later. */
  @Test
  void rows_spilled_in_many_runs_come_back_in_key_order_and_then_in_input_order() {
    var inMemory = new AtomicLong();
    PutCollector collector = collector(inMemory, 2);
    var random = new Random(5);
    Column column = VariableDictionary.mesowest().get(4);
    List<Row> expected = new ArrayList<>();
    for (int i = 0; i < BATCHES; i++) {
      var batch = new BatchBuilder(16);
      int cells = batch.column(column);
      for (int row = 0; row < 2; row++) {
        var station = new StationKey("1", "S" + random.nextInt(20));
        long time = START + random.nextInt(40) * 3_600_000_000L;
        batch.addRow(batch.station(station), time);
        batch.decimal(cells, expected.size(), 0);
        expected.add(new Row(new RowKey(station, time), expected.size()));
      }
      collector.batch(batch.build());
    }
    expected.sort(Comparator.comparing(Row::key));

    try (PutRows rows = collector.rowsReady(ORIGIN)) {
      assertThat(rows).isInstanceOf(PutRows.Spilled.class);
      assertThat(spill.toFile().list()).hasSize(1);
      assertThat(read(rows)).isEqualTo(expected);
      assertThat(read(rows)).as("read again").isEqualTo(expected);
    }
    assertThat(spill).as("temporary files afterwards").isEmptyDirectory();
    assertThat(inMemory).as("rows that count as held").hasValue(0);
  }

  @Test
  void rows_that_weigh_more_than_their_number_are_spilled_in_the_background_too() {
    PutCollector collector = collector(new AtomicLong(), 100);
    for (int minute = 0; minute < 60; minute++) {
      var batch = new BatchBuilder(16);
      batch.addRow(batch.station(new StationKey("1", "A")), START + minute * IngestWorld.MINUTE);
      for (int c = 0; c < 30; c++) {
        batch.decimal(batch.column(new Column("v" + c, "", 0, 0, "", ValueKind.DECIMAL)), c, 0);
      }
      collector.batch(batch.build());
    }

    assertThat(background).hasSize(1);
    try (PutRows rows = collector.rowsReady(ORIGIN)) {
      assertThat(read(rows)).hasSize(60);
    }
  }

  @Test
  void a_put_that_is_discarded_when_its_rows_are_ready_leaves_no_file_behind() {
    PutCollector collector = collector(new AtomicLong(), 1);
    collector.batch(IngestWorld.batch(new IngestWorld.Row("A", 0, 1)));
    assertThat(collector.rowsReady(ORIGIN)).isInstanceOf(PutRows.Spilled.class);

    collector.discard();

    assertThat(spill).isEmptyDirectory();
  }

  private static List<Row> read(PutRows rows) {
    List<Row> read = new ArrayList<>();
    try (VersionCursor windows = rows.windows(ORIGIN)) {
      for (VersionBatch w = windows.next(); w != null; w = windows.next()) {
        var cells = (ColumnVector.Decimals) w.rows().columns().get(0);
        for (int row = 0; row < w.rows().rows(); row++) {
          StationKey station = w.rows().stations().get(w.rows().station()[row]);
          read.add(new Row(new RowKey(station, w.rows().timeMicros()[row]), cells.unscaled()[row]));
        }
      }
    }
    return read;
  }
}
