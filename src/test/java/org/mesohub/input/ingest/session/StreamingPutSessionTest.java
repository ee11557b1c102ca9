package org.mesohub.input.ingest.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.format.profile.Profiles;
import org.mesohub.input.ingest.Ingest;
import org.mesohub.input.ingest.IngestLimits;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.input.ingest.Space;
import org.mesohub.input.ingest.buffer.PutCollector;
import org.mesohub.input.ingest.buffer.PutMemory;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.local.Pins;
import org.mesohub.query.local.StationRegister;
import org.mesohub.storage.segment.Origin;

/** What a put takes in while nobody reads it: every worker is kept busy with something else. */
class StreamingPutSessionTest {
  private static final int SMALL_BATCHES = 100;
  private static final int SPILLED_ROWS = 100_000;
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final PutOptions WITH_TOKEN =
      PutOptions.builder("somebody").source("s").token(new PutOptions.Token("client", 1)).build();

  /** Too many to be read without a worker. */
  private static final ObservationBatch ROWS =
      IngestWorld.batch(
          IntStream.range(0, 3_000)
              .mapToObj(i -> new IngestWorld.Row("S" + i, 0, i))
              .toArray(IngestWorld.Row[]::new));

  @TempDir Path spill;

  private final IngestWorld world = new IngestWorld();
  private final Vertx vertx = Vertx.vertx();
  private final WorkerExecutor workers = vertx.createSharedWorkerExecutor("put-test", 1);
  private final CountDownLatch busy = new CountDownLatch(1);
  private Ingest ingest;

  @BeforeEach
  void start() {
    var limits = new IngestLimits(1_000_000, SPILLED_ROWS, 10, Long.MAX_VALUE, 1);
    ingest =
        new Ingest(
            vertx,
            workers,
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
    occupyParsers(busy);
  }

  /** Takes all slots of the caller "somebody" with tasks that never yield. */
  private void occupyParsers(CountDownLatch until) {
    for (int slot = 0; slot < ingest.parsers().slots(); slot++) {
      var unused = ingest.parsers().submit("somebody", yielding -> FairSchedulerTest.await(until));
    }
  }

  @AfterEach
  void stop() throws Exception {
    busy.countDown();
    ingest.close();
    world.close();
    vertx.close().toCompletionStage().toCompletableFuture().get(1, TimeUnit.MINUTES);
  }

  @Test
  void many_small_batches_are_taken_without_waiting() {
    PutSession put = put();
    for (int i = 0; i < SMALL_BATCHES; i++) {
      assertThat(put.batch(IngestWorld.batch(new IngestWorld.Row("KFSD", i, i))).isComplete())
          .isTrue();
    }
    assertThat(outcome(put).stored()).isEqualTo(SMALL_BATCHES);
  }

  @Test
  void empty_batches_do_not_pile_up() {
    expectToWait(IngestWorld.batch());
  }

  @Test
  void batches_that_name_stations_without_rows_do_not_pile_up() {
    var builder = new BatchBuilder(16);
    for (int i = 0; i < SMALL_BATCHES; i++) {
      builder.station(new StationKey("1", "S" + i));
    }
    int column = builder.column(VariableDictionary.mesowest().get(4));
    builder.addRow(0, IngestWorld.NOON);
    builder.decimal(column, 1, 0);
    expectToWait(builder.build());
  }

  @Test
  void batches_with_texts_do_not_pile_up() {
    var builder = new BatchBuilder(16);
    int column = builder.column(new Column("raw_report", "", 0, 0, "", ValueKind.TEXT));
    builder.addRow(builder.station(new StationKey("1", "KFSD")), IngestWorld.NOON);
    builder.text(column, "t".repeat(1_000));
    expectToWait(builder.build());
  }

  @Test
  void a_long_batch_without_a_place_is_refused_before_it_is_decoded() {
    PutSession first = put();
    assertThat(first.announce(1 << 20).succeeded()).isTrue();
    assertThat(put().announce(1 << 20).cause()).hasMessageContaining("limits.putsMax");
    assertThat(put().announce(1 << 14).succeeded()).isTrue();

    first.cancel();
    assertThat(first.announce(1 << 20).succeeded()).as("it takes no place again").isTrue();
    assertThat(put().announce(1 << 20).succeeded()).isTrue();
  }

  @Test
  void a_long_repetition_waits_unread_for_the_try_before_and_then_finds_its_place_free() {
    Future<PutOutcome> first = longWithToken().finish();
    PutSession again = ingest.open(WITH_TOKEN);
    Future<Void> announced = again.announce(1 << 20);
    assertThat(announced.isComplete()).isFalse();

    busy.countDown();
    assertThat(announced.toCompletionStage()).succeedsWithin(LONG);
    again.batch(ROWS);
    assertThat(first.toCompletionStage())
        .succeedsWithin(LONG)
        .extracting(PutOutcome::commit)
        .isEqualTo(outcome(again).commit());
  }

  @Test
  void a_repetition_does_not_wait_for_a_try_whose_input_may_never_end() {
    longWithToken();
    assertThat(ingest.open(WITH_TOKEN).announce(1 << 20).cause())
        .hasMessageContaining("limits.putsMax");
  }

  @Test
  void no_more_repetitions_wait_than_there_are_places_and_one_that_is_given_up_makes_room() {
    Future<PutOutcome> first = longWithToken().finish();
    PutSession second = ingest.open(WITH_TOKEN);
    Future<Void> waiting = second.announce(1 << 20);
    assertThat(ingest.open(WITH_TOKEN).announce(1 << 20).cause())
        .hasMessageContaining("limits.putsMax");

    second.cancel();
    assertThat(waiting.toCompletionStage()).failsWithin(LONG);
    Future<Void> next = ingest.open(WITH_TOKEN).announce(1 << 20);
    assertThat(next.isComplete()).isFalse();

    busy.countDown();
    assertThat(Future.all(first, next).toCompletionStage()).succeedsWithin(LONG);
  }

  @Test
  void a_whole_put_goes_on_without_its_client_and_a_repetition_of_it_does_not() {
    PutSession first = longWithToken();
    Future<PutOutcome> stored = first.finish();
    first.cancel();
    busy.countDown();
    assertThat(stored.toCompletionStage()).succeedsWithin(LONG);

    var busyAgain = new CountDownLatch(1);
    occupyParsers(busyAgain);
    PutSession again = longWithToken();
    Future<PutOutcome> given = again.finish();
    again.cancel();
    busyAgain.countDown();
    assertThat(given.toCompletionStage())
        .failsWithin(LONG)
        .withThrowableThat()
        .withMessageContaining("has ended");
    assertThat(outcome(longWithToken()).replayed()).isTrue();
  }

  @Test
  void a_put_on_disk_leaves_the_workers_to_others_while_it_is_drafted() throws Exception {
    var reached = new CountDownLatch(1);
    Promise<Void> stored = Promise.promise();
    world.storing =
        () -> {
          reached.countDown();
          return stored.future();
        };
    var random = new Random(1);
    busy.countDown();
    PutSession put = put();
    put.batch(
        IngestWorld.batch(
            IntStream.range(0, SPILLED_ROWS)
                .mapToObj(i -> new IngestWorld.Row("S" + i % 200, i / 200, random.nextInt(1 << 20)))
                .toArray(IngestWorld.Row[]::new)));
    Future<PutOutcome> outcome = put.finish();

    assertThat(reached.await(1, TimeUnit.MINUTES)).isTrue();
    var allRunning = new CountDownLatch(ingest.parsers().slots());
    for (int slot = 0; slot < ingest.parsers().slots(); slot++) {
      var unused =
          ingest
              .parsers()
              .submit(
                  "somebody",
                  yielding -> {
                    allRunning.countDown();
                    return FairSchedulerTest.await(allRunning);
                  });
    }
    assertThat(allRunning.await(1, TimeUnit.MINUTES)).isTrue();
    assertThat(outcome.isComplete()).isFalse();
    stored.complete();
    assertThat(outcome.map(PutOutcome::stored).toCompletionStage())
        .succeedsWithin(LONG)
        .isEqualTo((long) SPILLED_ROWS);
  }

  @Test
  void another_address_gets_a_slot_and_a_parser_while_one_holds_all_of_its_own() {
    longWithToken();
    PutSession other = ingest.open(PutOptions.builder("somebody").caller("192.0.2.7").build());
    assertThat(other.announce(1 << 20).succeeded()).isTrue();
    other.batch(ROWS);
    assertThat(other.finish().map(PutOutcome::stored).toCompletionStage())
        .succeedsWithin(LONG)
        .isEqualTo(3_000L);
  }

  @Test
  void a_small_file_that_expands_to_blank_lines_is_refused() {
    busy.countDown();
    PutSession put = put();
    String rows = "station,time,air_temperature (degC)\nKSLC,2024-01-01T00:00:00Z,1.5\n";
    byte[] head = Zstd.compress(rows.getBytes(StandardCharsets.UTF_8));
    byte[] blank =
        Zstd.compress((" ".repeat(1_023) + "\n").repeat(1 << 12).getBytes(StandardCharsets.UTF_8));
    put.bytes(head, 0, head.length);
    for (int frame = 0; frame < 100; frame++) {
      put.bytes(blank, 0, blank.length);
    }
    assertThat(put.finish().toCompletionStage())
        .failsWithin(LONG)
        .withThrowableThat()
        .withMessageContaining("without yielding rows; nothing was stored");
  }

  @Test
  void the_station_tables_of_concurrent_puts_are_bounded() {
    var memory = new PutMemory(16 << 20);
    PutCollector first = collector(memory);
    PutCollector second = collector(memory);
    first.reserveStations(130_000);
    ObservationBatch many =
        IngestWorld.batch(
            IntStream.range(0, 10_000)
                .mapToObj(i -> new IngestWorld.Row("S" + i, 0, i))
                .toArray(IngestWorld.Row[]::new));
    assertThatThrownBy(() -> second.batch(many)).hasMessageContaining("other puts hold the memory");

    first.rowsReady(Origin.local("", ""));
    second.batch(many);
    assertThat(second.rowsReady(Origin.local("", "")).rows()).isEqualTo(10_000);
  }

  private PutCollector collector(PutMemory memory) {
    return new PutCollector(
        "put",
        Origin.local("", ""),
        new IngestLimits(1_000_000, SPILLED_ROWS, 10, Long.MAX_VALUE, 1),
        new NetworkRules("1", Map.of(), Map.of()),
        new AtomicLong(),
        memory,
        spill,
        Runnable::run,
        () -> IngestWorld.NOON);
  }

  /** It has the only place. */
  private PutSession longWithToken() {
    PutSession put = ingest.open(WITH_TOKEN);
    assertThat(put.announce(1 << 20).succeeded()).isTrue();
    put.batch(ROWS);
    return put;
  }

  private void expectToWait(ObservationBatch batch) {
    PutSession put = put();
    put.batch(batch);
    Future<Void> second = put.batch(batch);
    Future<Void> third = put.batch(batch);
    assertThat(second.isComplete() && third.isComplete()).isFalse();
    outcome(put);
    assertThat(third.succeeded()).isTrue();
  }

  private PutSession put() {
    return ingest.open(PutOptions.plain("somebody"));
  }

  /** Lets the workers go on. */
  private PutOutcome outcome(PutSession put) {
    busy.countDown();
    try {
      return put.finish().toCompletionStage().toCompletableFuture().get(1, TimeUnit.MINUTES);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }
}
