package org.mesohub.input.ingest.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Overflow;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.format.profile.Profiles;
import org.mesohub.input.ingest.Ingest;
import org.mesohub.input.ingest.IngestLimits;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.input.ingest.Space;
import org.mesohub.query.local.Pins;
import org.mesohub.query.local.StationRegister;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/** Puts to a node without room, beside a cluster that has some. */
class OverflowPutTest implements Overflow {
  private static final PutOptions.Token TOKEN = new PutOptions.Token("c", 1);
  private static final String HEADER =
      " PARM = MNET;TMPF\n\n\n    STN    YYMMDD/HHMM     MNET     TMPF     \n";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd/HHmm").withZone(ZoneOffset.UTC);

  @TempDir Path spill;

  private final IngestWorld world = new IngestWorld();
  private final Vertx vertx = Vertx.vertx();
  private final WorkerExecutor workers = vertx.createSharedWorkerExecutor("surplus-test", 2);
  private final List<Long> taken = new ArrayList<>();
  private Ingest ingest;
  private volatile boolean lends = true;
  private volatile @Nullable ApiException refusal;
  private volatile Runnable meanwhile = () -> {};

  @BeforeEach
  void start() {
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
                spill,
                new NetworkRules("1", Map.of(), Map.of()),
                new IngestLimits(1_000_000, 3_000, 10, Long.MAX_VALUE, 1),
                Profiles.SHIPPED),
            new Space() {
              @Override
              public Optional<String> shortage() {
                return world.shortage;
              }

              @Override
              public boolean lends() {
                return lends;
              }
            },
            () -> IngestWorld.NOON);
    ingest.overflowTo(this);
  }

  @AfterEach
  void stop() throws Exception {
    ingest.close();
    world.close();
    await(vertx.close());
  }

  @Override
  public boolean isOpen() {
    return true;
  }

  /** Takes a put, but for a first attempt that reads only some of it. */
  @Override
  public PutOutcome put(Surplus put) {
    ApiException why = refusal;
    if (why != null) {
      throw why;
    }
    try (VersionCursor broken = put.rows().get()) {
      assertThat(broken.next()).isNotNull();
    }
    long rows = 0;
    long last = Long.MIN_VALUE;
    try (VersionCursor all = put.rows().get()) {
      for (VersionBatch batch = all.next(); batch != null; batch = all.next()) {
        for (int row = 0; row < batch.rows().rows(); row++) {
          assertThat(batch.rows().timeMicros()[row]).isGreaterThan(last);
          last = batch.rows().timeMicros()[row];
        }
        rows += batch.rows().rows();
      }
    }
    assertThat(put.networks()).containsExactly("1");
    assertThat(put.columns()).isSorted().isNotEmpty();
    taken.add(rows);
    meanwhile.run();
    return new PutOutcome(
        rows, 0, 0, 0, 0, 9, "there", "columns", false, 1, 1, List.of(), null, "roomy", 0);
  }

  private static <T> T await(Future<T> future) throws Exception {
    try {
      return future.toCompletionStage().toCompletableFuture().get(1, TimeUnit.MINUTES);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }

  private static PutOptions options(PutOptions.@Nullable Token token, boolean passedOn) {
    return PutOptions.builder("somebody").token(token).passedOn(passedOn).build();
  }

  /** Rows of one station, one a minute, ascending. */
  private static byte[] rows(int from, int to) {
    var text = new StringBuilder(from == 0 ? HEADER : "");
    for (int row = from; row < to; row++) {
      text.append("    KFSD ").append(TIME.format(Instant.ofEpochSecond(60L * row)));
      text.append("      1.00    55.00\n");
    }
    return text.toString().getBytes(StandardCharsets.US_ASCII);
  }

  private PutOutcome put(PutOptions options, byte[]... pieces) throws Exception {
    PutSession session = ingest.open(options);
    for (byte[] piece : pieces) {
      await(session.bytes(piece, 0, piece.length));
    }
    return await(session.finish());
  }

  @Test
  void a_put_goes_elsewhere_only_for_lack_of_room_and_is_known_by_its_token() throws Exception {
    byte[] file = rows(0, 10);
    assertThat(put(options(null, false), file).takenBy()).isEmpty();
    world.shortage = Optional.of("no room");
    PutOutcome first = put(options(TOKEN, false), rows(0, 20));
    assertThat(first.takenBy()).isEqualTo("roomy");
    assertThat(first.stored()).isEqualTo(20);
    assertThat(first.commit()).isZero();
    assertThat(first.format()).isEqualTo("mesowest");
    world.shortage = Optional.empty();
    PutOutcome again = put(options(TOKEN, false), rows(0, 20));
    assertThat(again.replayed()).isTrue();
    assertThat(again.takenBy()).isEqualTo("roomy");
    assertThat(again.commit()).isZero();
    assertThat(taken).containsExactly(20L);
    assertThatThrownBy(() -> put(options(TOKEN, false), file))
        .hasMessageContaining("different content");
    assertThat(taken).hasSize(1);
  }

  @Test
  void a_put_that_was_repeated_and_stored_here_meanwhile_gets_that_answer() throws Exception {
    world.shortage = Optional.of("no room");
    var repeated = new ArrayList<PutOutcome>();
    meanwhile =
        () -> {
          world.shortage = Optional.empty();
          try {
            repeated.add(put(options(TOKEN, false), rows(0, 20)));
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
        };
    PutOutcome first = put(options(TOKEN, false), rows(0, 20));
    assertThat(first.putId()).isEqualTo(repeated.get(0).putId());
    assertThat(first.takenBy()).isEmpty();
    assertThat(first.replayed()).isTrue();
    assertThat(taken).hasSize(1);
  }

  @Test
  void a_put_goes_elsewhere_as_a_whole_when_room_ends_while_it_comes() throws Exception {
    byte[] begin = rows(0, 20_000);
    byte[] end = rows(20_000, 50_000);
    PutSession session = ingest.open(options(null, false));
    await(session.bytes(begin, 0, begin.length));
    world.shortage = Optional.of("no room");
    await(session.bytes(end, 0, end.length));
    assertThat(await(session.finish()).stored()).isEqualTo(50_000);
    assertThat(taken).containsExactly(50_000L);
    assertThat(world.state().rows()).isZero();
    await(workers.executeBlocking(() -> 0)); // behind the one that deletes
    for (int wait = 0; wait < 6_000 && spill.toFile().list().length > 0; wait++) {
      Thread.sleep(10);
    }
    assertThat(spill).isEmptyDirectory();
    lends = false;
    assertThatThrownBy(() -> put(options(null, false), begin, end))
        .hasMessageContaining("put it in parts");
    assertThat(taken).hasSize(1);
  }

  @Test
  void who_puts_is_told_why_nobody_has_taken_it() {
    world.shortage = Optional.of("no room");
    refusal = new ApiException(Reason.OVERLOADED, "roomy is full, too");
    assertThatThrownBy(() -> put(options(null, false), rows(0, 1)))
        .hasMessageContaining("no room")
        .hasMessageContaining("roomy is full, too")
        .isInstanceOfSatisfying(
            ApiException.class, e -> assertThat(e.reason()).isEqualTo(Reason.OVERLOADED));
    refusal = new ApiException(Reason.INDETERMINATE, "perhaps");
    assertThatThrownBy(() -> put(options(null, false), rows(0, 1))).isSameAs(refusal);
    refusal = null;
    assertThatThrownBy(() -> put(options(null, true), rows(0, 1))).hasMessageContaining("no room");
    assertThat(taken).isEmpty();
  }
}
