package org.mesohub.ingest.session;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.format.ContractText;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.FormatReaders;
import org.mesohub.format.KnownStations;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.profile.Profiles;
import org.mesohub.ingest.buffer.PreviewCollector;
import org.mesohub.ingest.buffer.PutCollector;
import org.mesohub.ingest.buffer.PutRows;
import org.mesohub.ingest.commit.PutFootprint;
import org.mesohub.ingest.commit.PutInfo;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.segment.ChunkId;
import org.mesohub.segment.Origin;

/**
 * A put in progress, of a file or of batches. Input is buffered into pieces large enough to hand to
 * a worker; while one is parsed the next is filled and a third waits. That provides back-pressure
 * and bounds the input that a put holds in memory.
 */
public final class StreamingPutSession implements PutSession {
  /** Input gathered before a worker reads it, bytes. */
  private static final int PIECE_BYTES = 256 << 10;

  /**
   * Replaces {@link #PIECE_BYTES} in a series, whose next file is received only after this one's
   * last piece.
   */
  private static final int SERIES_PIECE_BYTES = 1 << 20;

  /** A put up to this size is read where it arrives: a change of threads costs more, bytes. */
  private static final int SMALL_BYTES = 16 << 10;

  /** Station and time of a row that comes in a batch, bytes. */
  private static final int ROW_KEY_BYTES = 12;

  /** Cell of a row that comes in a batch, bytes. */
  private static final int CELL_BYTES = 9;

  /**
   * What all puts of a node share.
   *
   * @param workers delete files
   * @param overflow takes the puts that {@code target} has no space for
   */
  public record Shared(
      Vertx vertx,
      WorkerExecutor workers,
      FairScheduler parsers,
      LargePutLimiter largePuts,
      StationDictionaryPool stations,
      PutTarget target,
      OverflowPut overflow) {}

  private final Shared shared;
  private final PutOptions options;
  private final String caller;
  private final String putId;
  private final PutCollector collector;
  private final ParseGuard guard;
  private final LargePutLimiter.Place place;
  private final @Nullable MessageDigest digest;
  private final ReaderOptions readerOptions;
  private final @Nullable PreviewCollector preview;

  /** Null unless the put belongs to a series. */
  private final PutSeries.@Nullable Turn turn;

  /** Why the input of a preview cannot be read; the rest of it is then skipped. */
  private @Nullable FormatException refusal;

  private @Nullable KnownStations stations;
  private @Nullable FormatReader reader;
  private @Nullable ContractText contract;
  private String format = "";
  private List<Piece> gathered = new ArrayList<>();
  private int gatheredBytes;
  private Future<Void> running = Future.succeededFuture();
  private long bytes;
  private boolean over;

  /** Whether all pieces so far were small batches. */
  private boolean plain = true;

  public StreamingPutSession(
      Shared shared,
      PutOptions options,
      ReaderOptions readerOptions,
      String putId,
      PutCollector collector,
      PutSeries.@Nullable Turn turn) {
    this.turn = turn;
    this.shared = shared;
    this.options = options;
    this.putId = putId;
    this.collector = collector;
    this.caller = FairScheduler.callerOf(options);
    this.guard = new ParseGuard(collector);
    collector.chargeTo(caller);
    collector.limitTo(options.scope());
    if (replaces()) {
      collector.replaceSource();
    }
    this.place = shared.largePuts.place(caller, options.token());
    this.digest = options.token() == null ? null : BatchDigest.begin();
    this.readerOptions = readerOptions;
    this.preview = options.preview() && options.dryRun() ? collector.startPreview() : null;
  }

  @Override
  public Future<Void> bytes(byte[] data, int from, int length) {
    plain = false; // it may be packed, and then there is no telling how much comes of it
    return gather(new Piece.Bytes(data, from, length), length, length);
  }

  @Override
  public Future<Void> message(byte[] data) {
    return gather(new Piece.Message(data), data.length, data.length);
  }

  @Override
  public Future<Void> announce(int more) {
    if (turn != null) {
      return later(turn.admitted());
    }
    return over || bytes + more < PIECE_BYTES
        ? Future.succeededFuture()
        : place.turn(context()).compose(turn -> enter());
  }

  private Future<Void> enter() {
    try {
      place.take();
      return Future.succeededFuture();
    } catch (ApiException e) {
      return broken(e);
    }
  }

  @Override
  public Future<Void> batch(ObservationBatch rows) {
    long size = (long) rows.rows() * (ROW_KEY_BYTES + (long) CELL_BYTES * rows.columns().size());
    boolean small = size <= SMALL_BYTES && isPlain(rows);
    plain &= small;
    return gather(new Piece.Rows(rows), small ? (int) size : PIECE_BYTES, size);
  }

  /** Whether a batch takes no more room than its size tells: dictionaries may be of any length. */
  private static boolean isPlain(ObservationBatch rows) {
    return rows.rows() > 0
        && rows.stations().size() <= rows.rows()
        && rows.columns().stream().noneMatch(ColumnVector.Texts.class::isInstance);
  }

  static ApiException ended() {
    return new ApiException(ApiException.Reason.INVALID, "the put has ended already");
  }

  /** Fails the put for good: {@link #finish} stores nothing. */
  private Future<Void> broken(ApiException failure) {
    running = running.compose(ignored -> Future.failedFuture(failure));
    return Future.failedFuture(failure);
  }

  /**
   * @param bytes what the piece adds to a worker's while
   * @param size what it adds to the length of the put, bytes
   */
  private Future<Void> gather(Piece piece, int bytes, long size) {
    if (over) {
      return Future.failedFuture(ended());
    }
    this.bytes += size;
    if (this.bytes > readerOptions.unpackedBytesMax()) {
      return broken(
          new ApiException(
              ApiException.Reason.INVALID,
              "the put is longer than "
                  + readerOptions.unpackedBytesMax()
                  + " bytes (limits.putBytesMax); nothing was stored, put it in parts"));
    }
    Future<Void> entered = this.bytes < PIECE_BYTES ? Future.succeededFuture() : enter();
    if (entered.failed()) {
      return entered;
    }
    gathered.add(piece);
    gatheredBytes += bytes;
    if (gatheredBytes < (turn == null ? PIECE_BYTES : SERIES_PIECE_BYTES)) {
      return running.failed() ? running : Future.succeededFuture();
    }
    if (!options.dryRun()) {
      try {
        shared.target.requireSpace(options);
      } catch (ApiException e) {
        return broken(e);
      }
    }
    if (running.isComplete()) {
      if (running.failed()) {
        return running;
      }
      readGathered();
      return Future.succeededFuture();
    }
    Future<Void> before = running;
    readGathered();
    return before;
  }

  private void readGathered() {
    List<Piece> pieces = gathered;
    gathered = new ArrayList<>();
    gatheredBytes = 0;
    running =
        schedule(
                () -> {
                  read(pieces);
                  return pieces;
                })
            .mapEmpty();
  }

  /** Runs a task on a parser thread, after the previous one and in the caller's turn. */
  private <T> Future<T> schedule(Supplier<T> task) {
    Context context = context();
    return running.compose(
        ignored ->
            Future.fromCompletionStage(
                shared.parsers.submit(caller, yielding -> guard.run(yielding, task)), context));
  }

  @Override
  public Future<PutOutcome> finish() {
    PreviewCollector collected = preview;
    if (collected == null) {
      return commit();
    }
    return commit()
        .recover(
            failure ->
                refusal == null
                    ? Future.failedFuture(failure)
                    : Future.succeededFuture(
                        new PutOutcome(0, 0, 0, 0, 0, 0, putId, "", false, 0, 0, List.of())))
        .map(outcome -> outcome.withPreview(collected.finish(refusal)));
  }

  private Future<PutOutcome> commit() {
    if (over) {
      return Future.failedFuture(ended());
    }
    over = true;
    place.received();
    List<Piece> rest = gathered;
    gathered = new ArrayList<>();
    boolean small = plain && bytes <= SMALL_BYTES && running.succeeded();
    return (small ? prepareHere(rest) : schedule(() -> prepare(rest)))
        .onFailure(failure -> discard())
        .compose(prepared -> turn == null ? alone(prepared) : inTurn(turn, prepared))
        .onComplete(
            outcome -> {
              collector.end();
              place.leave();
              if (turn != null) {
                turn.leave(outcome.succeeded());
              }
            });
  }

  private Future<PutOutcome> alone(Prepared prepared) {
    return shared.overflow.mayTake(options) && !replaces()
        ? hereOrElsewhere(prepared)
        : here(prepared);
  }

  private Future<PutOutcome> inTurn(PutSeries.Turn own, Prepared prepared) {
    if (!(prepared.rows instanceof PutRows.Spilled)) {
      place.leave(); // the series bounds the rows that wait in memory
    }
    return later(own.offer(prepared.info, prepared.rows, prepared.footprint))
        .onFailure(failure -> close(prepared.rows))
        .compose(outcome -> outcome.map(Future::succeededFuture).orElseGet(() -> alone(prepared)));
  }

  /** A result of the series, delivered outside of its lock. */
  private <T> Future<T> later(CompletableFuture<T> result) {
    if (result.isDone() && !result.isCompletedExceptionally()) {
      return Future.succeededFuture(result.join());
    }
    Context context = context();
    Promise<T> promise = Promise.promise();
    result.whenComplete(
        (value, failure) -> context.runOnContext(task -> promise.complete(value, failure)));
    return promise.future();
  }

  private Future<Prepared> prepareHere(List<Piece> rest) {
    collector.keepInMemory();
    try {
      return Future.succeededFuture(prepare(rest));
    } catch (RuntimeException e) {
      return Future.failedFuture(e);
    }
  }

  private Future<PutOutcome> here(Prepared prepared) {
    return Future.fromCompletionStage(
        shared.target.commit(prepared.info, prepared.rows, collector.described()), context());
  }

  private boolean replaces() {
    return options.hints().settings().replace();
  }

  private Context context() {
    Context current = Vertx.currentContext();
    return current == null ? shared.vertx.getOrCreateContext() : current;
  }

  /** Elsewhere only if there is no room here: what is known by its token is answered here. */
  private Future<PutOutcome> hereOrElsewhere(Prepared prepared) {
    PutRows rows = prepared.rows;
    return here(new Prepared(prepared.info, rows.lend(), null))
        .recover(
            failure ->
                OverflowPut.isShortage(failure) && rows.rows() > 0
                    ? shared.overflow.pass(prepared.info, rows, failure)
                    : Future.failedFuture(failure))
        .onComplete(done -> close(rows));
  }

  /** Where files may be deleted; rows in memory need no thread for that. */
  private void close(PutRows rows) {
    if (rows instanceof PutRows.Spilled) {
      shared.workers.executeBlocking(
          () -> {
            rows.close();
            return null;
          },
          false);
    }
  }

  @Override
  public void cancel() {
    if (over) {
      guard.abandon();
      if (turn != null) {
        turn.abandon();
      }
    } else {
      guard.cancel();
      over = true;
      if (turn != null) {
        turn.leave(false);
      }
      gathered = new ArrayList<>();
      running.onComplete(
          ignored -> {
            discard();
            place.leave();
          });
    }
  }

  /** Only when no worker is reading. */
  private void discard() {
    if (reader != null) {
      reader.close();
    }
    reader = null;
    stations = null;
    collector.discard();
  }

  private record Prepared(PutInfo info, PutRows rows, @Nullable PutFootprint footprint) {}

  private Prepared prepare(List<Piece> rest) {
    read(rest);
    if (reader != null) {
      parse(reader::finish);
      if (refusal != null) {
        throw refusal;
      }
      format = reader.format();
      reader = null; // its tables are not counted while the put waits for its commit
      if (!options.format().isEmpty() && !Profiles.yields(options.format(), format)) {
        throw new ApiException(
            ApiException.Reason.INVALID,
            "the input is "
                + format
                + ", not "
                + options.format()
                + "; nothing was stored: specify the correct format, or none to have it detected");
      }
    }
    if (contract != null) {
      guard.read(contract::finish);
    }
    KnownStations known = stations;
    if (known != null) {
      stations = null;
      shared.stations.giveBack(known);
    }
    PutRows rows = collector.rowsReady(Origin.local(options.source(), options.licence()));
    var info =
        new PutInfo(
            putId,
            options,
            digest == null ? null : ChunkId.ofHash(digest.digest()),
            format,
            collector.rejected(),
            collector.firstRejects(),
            collector.withoutPosition(),
            collector.stations(),
            collector.days(),
            collector.span(),
            collector.findings());
    return new Prepared(info, rows, turn == null ? null : PutFootprint.of(info, rows));
  }

  private void read(List<Piece> pieces) {
    PutOptions.Token token = options.token();
    if (!guard.hasClient() && token != null && shared.target.hasOutcome(token)) {
      throw ended(); // a repetition, which is read for its answer alone
    }
    for (Piece piece : pieces) {
      if (piece instanceof Piece.Bytes bytes) {
        digest(bytes.data(), bytes.from(), bytes.length());
        guard.received(bytes.length());
        FormatReader current = reader;
        if (current == null) {
          current = FormatReaders.detect(readerOptions(), guard);
          reader = current;
        }
        FormatReader feeding = current;
        parse(() -> feeding.feed(bytes.data(), bytes.from(), bytes.length()));
        collector.reserveStations(stations == null ? 0 : stations.size());
      } else if (piece instanceof Piece.Message message) {
        digest(message.data(), 0, message.data().length);
        guard.received(message.data().length);
        ContractText current = contract;
        if (current == null) {
          current = new ContractText(readerOptions, guard);
          contract = current;
          format = "contract";
        }
        ContractText feeding = current;
        guard.read(() -> feeding.message(message.data(), 0, message.data().length));
      } else {
        ObservationBatch rows = ((Piece.Rows) piece).rows();
        format = "columns";
        if (digest != null) {
          BatchDigest.update(digest, rows);
        }
        if (rows.rows() > 0) {
          collector.batch(rows);
        }
      }
    }
  }

  /** Calls the file's reader. A preview reports unreadable input instead of failing. */
  private void parse(Runnable call) {
    if (refusal != null) {
      return;
    }
    try {
      guard.read(call);
    } catch (ApiException e) {
      if (preview == null || !(e.getCause() instanceof FormatException cause)) {
        throw e;
      }
      refusal = cause;
    }
  }

  /** Of a large put: small ones know their few stations sooner than they could look them up. */
  private ReaderOptions readerOptions() {
    if (!place.isTaken()) {
      return readerOptions;
    }
    KnownStations known = shared.stations.take(readerOptions.defaultNetwork());
    stations = known;
    return readerOptions.withKnown(known);
  }

  private void digest(byte[] data, int from, int length) {
    if (digest != null) {
      digest.update(data, from, length);
    }
  }

  /** A piece of the input of a put. */
  private sealed interface Piece {
    @SuppressWarnings("ArrayRecordComponent")
    record Bytes(byte[] data, int from, int length) implements Piece {}

    @SuppressWarnings("ArrayRecordComponent")
    record Message(byte[] data) implements Piece {}

    record Rows(ObservationBatch rows) implements Piece {}
  }
}
