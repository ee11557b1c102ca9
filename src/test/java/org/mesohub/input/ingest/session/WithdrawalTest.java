package org.mesohub.input.ingest.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.Seeds;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatReader;
import org.mesohub.format.FormatReaders;
import org.mesohub.format.ReadSettings;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RealFiles;
import org.mesohub.format.SourceHints;
import org.mesohub.format.profile.Profiles;
import org.mesohub.format.source.bufr.Encoder;
import org.mesohub.input.ingest.Ingest;
import org.mesohub.input.ingest.IngestLimits;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.input.ingest.Space;
import org.mesohub.input.ingest.buffer.PutCollector;
import org.mesohub.input.ingest.buffer.PutMemory;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.ValueKind;
import org.mesohub.query.local.StationRegister;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Withdrawals;

/** Puts that take back stored cells: corrected reports, moved columns and replaced sources. */
@Tag("long")
class WithdrawalTest {
  private static final Object MISSING = new Object();
  private static final long DATE = Timestamps.parse("2024-01-15");
  private static final long HOUR = 60 * IngestWorld.MINUTE;
  private static final IngestLimits LIMITS =
      new IngestLimits(1_000_000, 5_000, 10, Long.MAX_VALUE, 4);
  private static final NetworkRules NETWORKS = new NetworkRules("1", Map.of(), Map.of());

  private static final String ORIGINAL =
      " 151153Z 18005KT 10SM SCT020 BKN040 10/05 A3000 RMK SLP160 P0125";
  private static final String CORRECTION = " 151153Z COR 18005KT 10SM CLR 10/05 A3000";

  private static final Column SAMPLE = Column.decimal("air_temperature", 0, "Cel");
  private static final Column MEAN = Column.decimal("air_temperature", 86_400, "Cel");
  private static final Column WIND = Column.decimal("wind_speed", 0, "m/s");
  private static final Column MEAN_WIND = Column.decimal("wind_speed", 86_400, "m/s");
  private static final Column AS_TEXT = new Column("tmpc", "", 0, 0, "", ValueKind.TEXT);

  @TempDir Path spill;

  private final Vertx vertx = Vertx.vertx();
  private IngestWorld world;
  private Ingest ingest;

  @BeforeEach
  void start() {
    world = new IngestWorld();
    ingest =
        new Ingest(
            vertx,
            vertx.createSharedWorkerExecutor("withdrawal-test", 2),
            world.catalogue,
            world.engine,
            world,
            new StationRegister(world),
            world,
            world.leases,
            world.pins,
            new Ingest.Settings(spill, NETWORKS, LIMITS, Profiles.SHIPPED),
            Space.UNLIMITED,
            () -> IngestWorld.NOON);
  }

  private void restart() {
    ingest.close();
    world.close();
    start();
  }

  @AfterEach
  void stop() throws Exception {
    ingest.close();
    world.close();
    await(vertx.close());
  }

  /** Alone in a group, sorted in memory, and spilled. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2_100, 6_000})
  void a_correction_replaces_its_report_wholly_and_stays(int stations) throws Exception {
    put("alone", reports(stations, CORRECTION));
    Map<String, Map<Column, String>> expected = values(0);
    restart();

    long first = put("a", reports(stations, ORIGINAL)).commit();
    Map<String, Map<Column, String>> original = values(0);
    assertThat(put("b", reports(stations, CORRECTION)).corrected()).isEqualTo(stations);
    assertThat(values(0)).isEqualTo(expected);
    assertThat(values(first)).isEqualTo(original);

    assertThat(put("b", reports(stations, CORRECTION)).unchanged()).isEqualTo(stations);
    assertThat(put("a", reports(stations, ORIGINAL)).unchanged()).isEqualTo(stations);
    assertThat(values(0)).isEqualTo(expected);
  }

  private static String metarBulletin(String mark, int celsius) {
    return "SAUS70 KWBC 151200%s\nMETAR\nKXYZ 151153Z 18005KT 10SM CLR %d/05 A3000=\n"
        .formatted(mark, celsius);
  }

  private static String bufrBulletin(String mark, int celsius) {
    return "ISMD01 ABCD 151200%s\r\r\n".formatted(mark)
        + new String(Encoder.temperature(27_315 + 100 * celsius), StandardCharsets.ISO_8859_1);
  }

  private static String bulletin(String format, int correction) {
    String mark = List.of("", " CCA", " CCB").get(correction);
    return format.equals("metar")
        ? metarBulletin(mark, 10 + correction)
        : bufrBulletin(mark, 10 + correction);
  }

  @ParameterizedTest
  @ValueSource(strings = {"metar", "bufr"})
  void the_latest_corrected_bulletin_counts_in_any_order(String format) throws Exception {
    for (String order : List.of("0120", "0210", "1021", "1201", "2012", "2101")) {
      restart();
      int latest = 0;
      for (char digit : order.toCharArray()) {
        int correction = digit - '0';
        latest = Math.max(latest, correction);
        put("file" + digit, bulletin(format, correction));
        assertThat(Double.parseDouble(onlyRow().get(SAMPLE))).as(order).isEqualTo(10 + latest);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"metar", "bufr"})
  void a_corrected_bulletin_outranks_an_original_of_the_same_commit(String format)
      throws Exception {
    var busy = new CountDownLatch(1);
    CompletableFuture<Boolean> held =
        ingest.committer().exclusively(() -> busy.await(1, TimeUnit.MINUTES));
    var first = queue(bulletin(format, 1));
    var second = queue(bulletin(format, 0));
    busy.countDown();

    assertThat(held.get()).isTrue();
    assertThat(first.get().stored() + second.get().unchanged()).isEqualTo(2);
    assertThat(world.state().commit()).isEqualTo(1);
    assertThat(Double.parseDouble(onlyRow().get(SAMPLE))).isEqualTo(11);
  }

  @ParameterizedTest
  @ValueSource(strings = {"metar", "bufr"})
  void a_replacement_of_its_file_takes_a_corrected_bulletin_back(String format) throws Exception {
    put("a", bulletin(format, 1));
    put(options("a", true, false), bulletin(format, 0));

    assertThat(Double.parseDouble(onlyRow().get(SAMPLE))).isEqualTo(10);
    assertThat(onlyRow()).doesNotContainKey(Column.text("report_correction"));
  }

  @Test
  void an_original_bufr_message_adds_the_values_that_a_correction_lacks() throws Exception {
    put("a", bufrBulletin(" CCA", 11));
    put("b", new String(Encoder.temperatureAndWind(28_315, 35), StandardCharsets.ISO_8859_1));

    assertThat(onlyRow()).containsEntry(SAMPLE, "11.00").containsEntry(WIND, "3.5");
  }

  @Test
  void a_copy_without_remarks_changes_nothing() throws Exception {
    put("a", "KXYZ" + ORIGINAL);
    assertThat(put("b", "KXYZ" + ORIGINAL.replaceAll(" RMK.*", "")).unchanged()).isEqualTo(1);
  }

  @Test
  void a_correction_keeps_what_other_sources_added() throws Exception {
    Column snow = Column.decimal("surface_snow_thickness", 0, "[in_i]");
    put("a", "KXYZ" + ORIGINAL);
    put("observer", false, row("KXYZ", Timestamps.parse("2024-01-15 11:53"), Map.of(snow, 3)));
    put("b", "KXYZ" + CORRECTION);
    assertThat(onlyRow()).containsEntry(snow, "3");
  }

  @Test
  void cells_that_an_earlier_release_left_under_a_correction_are_withdrawn() throws Exception {
    String both = "KXYZ" + ORIGINAL + "\nKXYZ" + CORRECTION;
    Column pressure = Column.decimal("air_pressure_at_mean_sea_level", 0, "mbar");
    put("a", both);
    put("a", false, row("KXYZ", Timestamps.parse("2024-01-15 11:53"), Map.of(pressure, 1016)));
    assertThat(put("a", both).corrected()).isEqualTo(1);
    assertThat(onlyRow()).doesNotContainKey(pressure);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void reports_that_share_a_commit_replace_each_other(boolean correctionFirst) throws Exception {
    put("alone", "KXYZ" + CORRECTION);
    Map<Column, String> expected = onlyRow();
    restart();

    var busy = new CountDownLatch(1);
    CompletableFuture<Boolean> held =
        ingest.committer().exclusively(() -> busy.await(1, TimeUnit.MINUTES));
    var first = queue("KXYZ" + (correctionFirst ? CORRECTION : ORIGINAL));
    var second = queue("KXYZ" + (correctionFirst ? ORIGINAL : CORRECTION));
    busy.countDown();
    assertThat(held.get()).isTrue();
    assertThat(first.get().stored() + second.get().stored()).isEqualTo(1);
    assertThat(world.state().commit()).isEqualTo(1);
    assertThat(onlyRow()).isEqualTo(expected);
  }

  @Test
  void a_report_stored_while_its_correction_is_prepared_is_replaced() throws Exception {
    put("alone", reports(4_000, CORRECTION));
    Map<String, Map<Column, String>> expected = values(0);
    restart();

    var once = new AtomicBoolean();
    world.storing =
        () ->
            once.getAndSet(true)
                ? Future.succeededFuture()
                : Future.fromCompletionStage(queue(reports(1, ORIGINAL))).mapEmpty();
    var varied = new StringBuilder(reports(4_000, CORRECTION));
    var random = new Random(1);
    // Enough to be uploaded rather than inlined.
    for (int i = 0; i < 500; i++) {
      varied.append("\nZ%03d 151153Z RMK ".formatted(i));
      random.ints(200, 'A', 'Z').forEach(c -> varied.append((char) c));
    }
    assertThat(put("b", varied.toString()).corrected()).isEqualTo(1);
    assertThat(values(0)).containsAllEntriesOf(expected);
  }

  @Test
  void a_real_collective_is_unchanged_the_second_time() throws Exception {
    var text = new String(RealFiles.read("metar_20190701_1200.txt"), StandardCharsets.ISO_8859_1);
    long stored = put("a", text).stored();
    PutOutcome again = put("a", text);
    assertThat(List.of(again.unchanged(), again.corrected())).containsExactly(stored, 0L);
  }

  @Test
  void a_moved_value_is_withdrawn_from_its_former_column() throws Exception {
    put("daily", false, row("A", DATE, Map.of(SAMPLE, 15, AS_TEXT, "-1.0")));
    assertThat(putMoved("daily", Map.of(MEAN, 15, MEAN_WIND, -1)).corrected()).isEqualTo(1);
    assertThat(onlyRow()).isEqualTo(Map.of(MEAN, "15", MEAN_WIND, "-1"));
    assertThat(putMoved("daily", Map.of(MEAN, 15, MEAN_WIND, -1)).unchanged()).isEqualTo(1);
  }

  @Test
  void puts_that_share_a_commit_withdraw_only_values_of_their_own_source() throws Exception {
    put("b", false, row("A", DATE, Map.of(SAMPLE, 15)), row("B", DATE, Map.of(SAMPLE, 15)));
    var queued = new CompletableFuture<Boolean>();
    ingest.committer().exclusively(queued::join);
    var a = queueMoved("a", "A", Map.of(MEAN, 15));
    var b = queueMoved("b", "B", Map.of(MEAN, 15));
    queued.complete(true);
    assertThat(a.get().commit()).isEqualTo(b.get().commit());
    assertThat(values(0).values())
        .containsExactly(Map.of(SAMPLE, "15", MEAN, "15"), Map.of(MEAN, "15"));
  }

  @Test
  void an_overflow_code_that_was_stored_as_a_number_is_withdrawn() throws Exception {
    put("daily", false, row("A", DATE, Map.of(SAMPLE, 7999, WIND, 3)));
    putMoved("daily", Map.of(MEAN, MISSING, MEAN_WIND, 3));
    assertThat(onlyRow()).isEqualTo(Map.of(MEAN_WIND, "3"));
  }

  @Test
  void an_equal_value_of_another_table_stays() throws Exception {
    put("hourly", false, row("A", DATE, Map.of(SAMPLE, 15)));
    putMoved("daily", Map.of(MEAN, 15));
    assertThat(onlyRow()).containsEntry(SAMPLE, "15");

    restart();
    put("stdin", false, row("A", DATE, Map.of(SAMPLE, 15)));
    putMoved("stdin", Map.of(MEAN, 15));
    assertThat(onlyRow()).containsEntry(SAMPLE, "15");

    restart();
    put("logger", false, row("A", DATE, Map.of(SAMPLE, 15, WIND, 3)));
    putMoved("logger", Map.of(MEAN, 15, MEAN_WIND, 4));
    assertThat(onlyRow()).containsEntry(SAMPLE, "15");

    restart();
    put("logger", false, row("A", DATE, Map.of(SAMPLE, 15, MEAN, 14)));
    putMoved("logger", Map.of(MEAN, 15));
    assertThat(onlyRow()).containsEntry(SAMPLE, "15");

    restart();
    put("logger", false, row("A", DATE, Map.of(SAMPLE, 15)));
    putMoved("logger", Map.of(SAMPLE, 15, MEAN, 15));
    assertThat(onlyRow()).containsEntry(SAMPLE, "15");
  }

  /** The oracle is a store that got only the puts of other sources and the new input. */
  @Test
  void a_replaced_source_leaves_what_other_sources_and_the_new_input_have() throws Exception {
    List<Column> columns = List.of(SAMPLE, MEAN, WIND, AS_TEXT);
    for (int seed = 0; seed < Seeds.count(14, 40); seed++) {
      restart();
      var random = new Random(seed);
      Map<String, Map<Column, String>> expected = new TreeMap<>();
      int unique = 0;
      int puts = 2 + random.nextInt(5);
      for (int put = 0; put < puts; put++) {
        boolean last = put == puts - 1;
        String source = last || random.nextBoolean() ? "file" : "other" + put;
        Map<String, ObservationBatch> rows = new TreeMap<>();
        for (int i = random.nextInt(30); i > 0; i--) {
          String station = "S" + random.nextInt(4);
          long time = DATE + random.nextInt(5) * 48 * HOUR + random.nextInt(3) * HOUR;
          Map<Column, Object> cells = new TreeMap<>();
          for (int c = random.nextInt(3); c >= 0; c--) {
            cells.put(columns.get(random.nextInt(columns.size())), ++unique);
          }
          String key = station + " " + time;
          if (rows.putIfAbsent(key, row(station, time, cells)) == null
              && (last || !source.equals("file"))) {
            cells.forEach((column, value) ->
                expected.computeIfAbsent(key, k -> new TreeMap<>()).put(column, "" + value));
          }
        }
        ObservationBatch[] batches = rows.values().toArray(ObservationBatch[]::new);
        long before = world.state().commit();
        Map<String, Map<Column, String>> history = values(0);
        put(source, last, batches);
        if (last) {
          assertThat(values(0)).as("seed %d", seed).isEqualTo(expected);
          assertThat(world.state().rows()).as("seed %d", seed).isEqualTo(expected.size());
          assertThat(before == 0 ? history : values(before)).isEqualTo(history);
          assertThat(put(source, true, batches).commit()).as("seed %d", seed).isZero();
        }
      }
    }
  }

  @Test
  void a_spilled_replacement_shifts_a_long_series_with_one_tombstone() throws Exception {
    put("file", false, series(0, 6_000, 1));
    PutOutcome done = put("file", true, series(6, 6_000, 1));
    assertThat(done.findings().notes())
        .containsExactly("replaced source file: deleted 6 rows and withdrew cells of 0 rows");
    assertThat(values(0)).hasSize(6_000).doesNotContainKey("A " + DATE);
    assertThat(world.state().tombstones()).hasSize(1);
  }

  @Test
  void a_replacement_that_needs_too_many_tombstones_changes_nothing() throws Exception {
    put("file", false, series(0, 1_200, 2));
    assertThatThrownBy(() -> put("file", true, series(1, 1_200, 2)))
        .hasMessageContaining("mesohub delete");
    assertThat(world.state().commit()).isEqualTo(1);
  }

  @Test
  void a_row_stored_during_the_removal_is_not_deleted() throws Exception {
    put(
        "file",
        false,
        row("A", DATE, Map.of(SAMPLE, 1)),
        row("B", DATE, Map.of(SAMPLE, 1, WIND, 1)));
    var once = new AtomicBoolean();
    world.storing =
        () -> {
          if (!once.getAndSet(true)) {
            var late = new PutRows.Few(row("A", DATE + HOUR, Map.of(SAMPLE, 2)), Withdrawals.NONE);
            ingest.put(IngestWorld.info(null, "other", ""), late).join();
          }
          return Future.succeededFuture();
        };
    put("file", true, row("B", DATE, Map.of(SAMPLE, 1)));
    assertThat(once).isTrue();
    assertThat(values(0))
        .isEqualTo(
            Map.of("A " + (DATE + HOUR), Map.of(SAMPLE, "2"), "B " + DATE, Map.of(SAMPLE, "1")));
  }

  @Test
  void a_repeated_replacement_completes_an_interrupted_one() throws Exception {
    put("file", false, row("A", DATE, Map.of(SAMPLE, 1, WIND, 1)));
    world.storing = () -> Future.failedFuture(new IllegalStateException("the store is away"));
    ObservationBatch input = row("A", DATE, Map.of(SAMPLE, 2));
    assertThatThrownBy(() -> put("file", true, input)).hasMessageContaining("put the file again");
    world.storing = Future::succeededFuture;
    put("file", true, input);
    assertThat(onlyRow()).isEqualTo(Map.of(SAMPLE, "2"));
  }

  @Test
  void a_taf_removes_what_was_stored_of_it_after_a_dry_run_has_counted() throws Exception {
    String taf = "FTUS80 KWBC 151130\nTAF\nKXYZ 151130Z 1512/1612 18012KT P6SM=\n";
    put("taf", false, row("KXYZ", DATE, Map.of(WIND, 12)));
    assertThat(put(options("taf", true, true), taf).findings().notes())
        .containsExactly("replacing source taf would delete 1 row and withdraw cells of 0 rows");
    assertThat(values(0)).hasSize(1);
    put(options("taf", true, false), taf);
    assertThat(values(0)).isEmpty();
  }

  @Test
  void unnamed_or_unreadable_input_replaces_nothing() {
    assertThatThrownBy(() -> put(options("stdin", true, false), "KXYZ" + ORIGINAL))
        .hasMessageContaining("--source");
    assertThatThrownBy(() -> put(options("a", true, false), "KXYZ 459999Z 10/05"))
        .hasMessageContaining("no row of the input can be read");
  }

  private static String reports(int stations, String report) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < stations; i++) {
      lines.add("%c%03d%s".formatted('A' + i / 1_000, i % 1_000, report));
    }
    return String.join("\n", lines);
  }

  private static ObservationBatch series(int firstHour, int rows, int stepHours) {
    var builder = new BatchBuilder(rows);
    for (int i = 0; i < rows; i++) {
      builder.addRow(
          builder.station(new StationKey("1", "A")),
          DATE + (firstHour + (long) i * stepHours) * HOUR);
      builder.decimal(builder.column(SAMPLE), i, 0);
    }
    return builder.build();
  }

  private static ObservationBatch row(String station, long time, Map<Column, Object> cells) {
    var builder = new BatchBuilder(1);
    builder.addRow(builder.station(new StationKey("1", station)), time);
    cells.forEach((column, value) -> {
      if (value == MISSING) {
        builder.missing(builder.column(column));
      } else if (column.kind() == ValueKind.TEXT) {
        builder.text(builder.column(column), value.toString());
      } else {
        builder.decimal(builder.column(column), (Integer) value, 0);
      }
    });
    return builder.build();
  }

  /** A replacement takes every put of its source; {@code ReplacementIT} tells files apart. */
  private static PutOptions options(String source, boolean replace, boolean dryRun) {
    var hints =
        new PutOptions.Hints(
            DATE, null, "", new ReadSettings("", "", "", 0, 0, replace, "", replace, null));
    return PutOptions.builder("somebody").source(source).dryRun(dryRun).hints(hints).build();
  }

  private PutOutcome put(String source, String text) throws Exception {
    return put(options(source, false, false), text);
  }

  private PutOutcome put(PutOptions options, String text) throws Exception {
    PutSession put = ingest.open(options);
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    await(put.bytes(bytes, 0, bytes.length));
    return await(put.finish());
  }

  private PutOutcome put(String source, boolean replace, ObservationBatch... batches)
      throws Exception {
    PutSession put = ingest.open(options(source, replace, false));
    for (ObservationBatch batch : batches) {
      await(put.batch(batch));
    }
    return await(put.finish());
  }

  private PutCollector collector(String source) {
    return new PutCollector(
        "id",
        Origin.local(source, ""),
        LIMITS,
        NETWORKS,
        new AtomicLong(),
        new PutMemory(1 << 28),
        spill,
        Runnable::run,
        () -> 0);
  }

  private CompletableFuture<PutOutcome> queue(String source, PutCollector collector) {
    PutRows rows = collector.rowsReady(Origin.local(source, ""));
    return ingest.put(IngestWorld.info(null, source, ""), rows);
  }

  /** Returns once the put waits for its commit. */
  private CompletableFuture<PutOutcome> queue(String text) {
    PutCollector collector = collector("feed");
    ReaderOptions options = ReaderOptions.DEFAULTS.withDefaultNetwork("1");
    FormatReader reader =
        FormatReaders.detect(options.withHints(SourceHints.NONE.withAbout(DATE)), collector);
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    reader.read(bytes);
    return queue("feed", collector);
  }

  private PutOutcome putMoved(String source, Map<Column, Object> cells) throws Exception {
    return queueMoved(source, "A", cells).get(1, TimeUnit.MINUTES);
  }

  private CompletableFuture<PutOutcome> queueMoved(
      String source, String station, Map<Column, Object> cells) {
    PutCollector collector = collector(source);
    collector.moved(SAMPLE, MEAN);
    collector.moved(WIND, MEAN_WIND);
    collector.moved(AS_TEXT, MEAN_WIND);
    collector.batch(row(station, DATE, cells));
    return queue(source, collector);
  }

  private Map<Column, String> onlyRow() {
    Map<String, Map<Column, String>> rows = values(0);
    assertThat(rows).hasSize(1);
    return rows.values().iterator().next();
  }

  /** The values of every row as of a commit; 0 for the latest. */
  private Map<String, Map<Column, String>> values(long commit) {
    Map<String, Map<Column, String>> all = new TreeMap<>();
    var query = Query.builder(Selection.ALL).asOfCommit(commit).build();
    try (Answer answer = world.engine.open(world.state(), query)) {
      for (AnswerBatch batch = answer.next(); batch != null; batch = answer.next()) {
        ObservationBatch rows = batch.rows();
        for (int row = 0; row < rows.rows(); row++) {
          Map<Column, String> cells = new TreeMap<>();
          for (ColumnVector vector : rows.columns()) {
            if (vector.isPresent(row)) {
              cells.put(vector.column(), Collected.cell(vector, row));
            }
          }
          all.put(rows.stationAt(row).station() + " " + rows.timeMicros()[row], cells);
        }
      }
    }
    return all;
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(1, TimeUnit.MINUTES);
  }
}
