package org.mesohub.input.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.api.Refusal;
import org.mesohub.format.profile.Profiles;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.query.local.Pins;
import org.mesohub.query.local.StationRegister;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Withdrawals;

/** Wide rows from the put to the answer, against a map: exact, and in batches of bounded size. */
@Tag("long")
class WideRowsTest {
  @TempDir Path spill;
  private final IngestWorld world = new IngestWorld();
  private final Vertx vertx = Vertx.vertx();
  private Ingest ingest;

  /** The cells of each key, by variable. */
  private final Map<RowKey, Map<String, Long>> oracle = new TreeMap<>();

  @BeforeEach
  void start() {
    var limits = new IngestLimits(1_000_000, 16_384, 10, Long.MAX_VALUE, 4);
    ingest =
        new Ingest(
            vertx,
            vertx.createSharedWorkerExecutor("wide-test", 1),
            world.catalogue,
            world.engine,
            world,
            new StationRegister(world),
            world,
            world.leases,
            new Pins(),
            new Ingest.Settings(
                spill, new NetworkRules("1", Map.of(), Map.of()), limits, Profiles.SHIPPED),
            Space.UNLIMITED,
            () -> IngestWorld.NOON);
  }

  @AfterEach
  void stop() {
    ingest.close();
    world.close();
    await(vertx.close());
  }

  @Test
  void dense_sparse_and_scattered_puts_that_correct_each_other_are_read_back_exactly() {
    var random = new Random(1);
    put(rows(1_500, row -> key(row % 30, row / 30), row -> IntStream.range(0, 300), random));
    put(rows(5_000, row -> key(row / 10, row % 10), row -> IntStream.of(200 + row / 10), random));
    List<ObservationBatch> scattered =
        rows(
            5_000,
            row -> key(random.nextInt(600), random.nextInt(60)),
            row -> random.ints(2, 0, 900),
            random);
    put(scattered);

    assertThat(read(world.engine.open(world.state(), Query.of(Selection.ALL)))).isEqualTo(oracle);
    var latest = new TreeMap<StationKey, RowKey>();
    oracle.keySet().forEach(key -> latest.put(key.station(), key));
    Map<RowKey, Map<String, Long>> newest =
        read(world.engine.latest(world.state(), Query.of(Selection.ALL)));
    assertThat(newest.keySet()).containsExactlyElementsOf(latest.values());
    assertThat(oracle).containsAllEntriesOf(newest);
    assertThat(ingest.rowsInMemory()).isZero();
  }

  @Test
  void a_wide_put_that_is_repeated_changes_nothing() {
    List<ObservationBatch> rows =
        rows(2_000, row -> key(row % 7, row / 7), row -> IntStream.range(0, 200), new Random(2));

    assertThat(put(rows).stored()).isEqualTo(2_000);
    assertThat(put(rows).unchanged()).isEqualTo(2_000);
  }

  @Test
  void batches_that_together_exceed_the_column_limit_store_nothing() {
    List<ObservationBatch> rows = rows(4_097, row -> key(row, 0), IntStream::of, new Random(3));

    assertThatThrownBy(() -> put(rows))
        .rootCause()
        .isInstanceOfSatisfying(
            ApiException.class, e -> assertThat(e.reason()).isEqualTo(ApiException.Reason.INVALID))
        .hasMessageContainingAll("4,097", "4,096");
    assertThat(world.state().rows()).isZero();
  }

  @Test
  void a_store_with_more_columns_than_a_result_is_read_by_station_or_variable() {
    for (int put = 0; put < 6; put++) {
      int first = put * 3_000;
      put(
          rows(
              100,
              row -> key(row, 0),
              row -> IntStream.range(0, 30).map(c -> first + row * 30 + c),
              new Random(put)));
    }
    var station =
        new Selection(
            TimeRange.ALL, List.of(new StationSelector("1", "S7")), Set.of(), null, List.of());
    var variable = Query.builder(Selection.ALL).variables(List.of("c0")).build();

    assertThatThrownBy(() -> world.engine.open(world.state(), Query.of(Selection.ALL)))
        .isInstanceOf(InvalidQueryException.class)
        .hasMessageContainingAll("18,000", "16,384", "select specific variables");
    assertThatThrownBy(() -> world.engine.latest(world.state(), Query.of(Selection.ALL)))
        .isInstanceOf(InvalidQueryException.class);
    Map<RowKey, Map<String, Long>> expected = Map.of(key(7, 0), oracle.get(key(7, 0)));
    assertThat(read(world.engine.open(world.state(), Query.of(station)))).isEqualTo(expected);
    assertThat(read(world.engine.latest(world.state(), Query.of(station)))).isEqualTo(expected);
    assertThat(read(world.engine.open(world.state(), variable)).get(key(0, 0)))
        .isEqualTo(Map.of("c0", oracle.get(key(0, 0)).get("c0")));
  }

  @Test
  void small_puts_with_different_columns_are_not_joined_into_one_large_batch() throws Exception {
    var go = new CountDownLatch(1);
    world.committer.exclusively(() -> go.await(30, TimeUnit.SECONDS));
    var puts = new ArrayList<CompletableFuture<PutOutcome>>();
    for (int put = 0; put < 30; put++) {
      int first = put * 100;
      ObservationBatch rows =
          rows(100, row -> key(first + row, 0), row -> IntStream.of(first + row), new Random(put))
              .get(0);
      puts.add(
          world.committer.put(
              IngestWorld.info(null, "s", "" + put),
              new PutRows.Few(rows, Withdrawals.NONE),
              null));
    }
    go.countDown();

    for (CompletableFuture<PutOutcome> put : puts) {
      assertThat(put.get(1, TimeUnit.MINUTES).stored()).isEqualTo(100);
    }
    // Seven puts are 700 rows by 700 columns; an eighth exceeds GROUP_CELLS_MAX.
    assertThat(world.entries).hasSize(5);
    assertThat(read(world.engine.open(world.state(), Query.of(Selection.ALL)))).isEqualTo(oracle);
  }

  @Test
  void a_row_too_large_for_a_chunk_is_the_fault_of_its_put() {
    var random = new Random(4);
    var builder = new BatchBuilder(1);
    builder.addRow(builder.station(new StationKey("1", "S")), IngestWorld.NOON);
    for (int c = 0; c < 2_000; c++) {
      String text =
          random.ints(1_000, '!', '~').mapToObj(Character::toString).collect(Collectors.joining());
      builder.text(builder.column(new Column("t" + c, "", 0, 0, "", ValueKind.TEXT)), text);
    }

    assertThatThrownBy(() -> put(List.of(builder.build())))
        .rootCause()
        .satisfies(failure ->
            assertThat(Refusal.of(failure).reason()).isEqualTo(ApiException.Reason.TOO_LARGE));
  }

  private static RowKey key(int station, int minute) {
    return new RowKey(
        new StationKey("1", "S" + station), IngestWorld.NOON + minute * IngestWorld.MINUTE);
  }

  /** Batches of 250 rows with random values, which the oracle gets too. */
  private List<ObservationBatch> rows(
      int count, IntFunction<RowKey> keys, IntFunction<IntStream> columns, Random random) {
    var batches = new ArrayList<ObservationBatch>();
    var known = new HashMap<Integer, Column>();
    for (int from = 0; from < count; from += 250) {
      var builder = new BatchBuilder(250);
      for (int row = from; row < Math.min(count, from + 250); row++) {
        RowKey key = keys.apply(row);
        builder.addRow(builder.station(key.station()), key.timeMicros());
        Map<String, Long> cells = oracle.computeIfAbsent(key, added -> new HashMap<>());
        for (int c : columns.apply(row).toArray()) {
          Column column = known.computeIfAbsent(c, i -> Column.decimal("c" + i, 0, ""));
          long value = random.nextInt(1_000);
          builder.decimal(builder.column(column), value, 0);
          cells.put(column.variable(), value);
        }
      }
      batches.add(builder.build());
    }
    return batches;
  }

  private PutOutcome put(List<ObservationBatch> batches) {
    PutSession session = ingest.open(PutOptions.plain("somebody"));
    batches.forEach(batch -> await(session.batch(batch)));
    return await(session.finish());
  }

  private static Map<RowKey, Map<String, Long>> read(Answer answer) {
    var rows = new LinkedHashMap<RowKey, Map<String, Long>>();
    try (answer) {
      for (AnswerBatch next = answer.next(); next != null; next = answer.next()) {
        ObservationBatch batch = next.rows();
        assertThat(batch.rows() * batch.columns().size())
            .isLessThanOrEqualTo(CellLimits.BATCH_CELLS_MAX);
        for (int row = 0; row < batch.rows(); row++) {
          var cells = new HashMap<String, Long>();
          for (ColumnVector vector : batch.columns()) {
            if (vector.isPresent(row)) {
              cells.put(
                  vector.column().variable(), ((ColumnVector.Decimals) vector).unscaled()[row]);
            }
          }
          assertThat(rows.put(RowKey.of(batch, row), cells)).isNull();
        }
      }
    }
    return rows;
  }

  private static <T> T await(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().orTimeout(2, TimeUnit.MINUTES).join();
  }
}
