package org.mesohub.input.ingest.session;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutPreview;
import org.mesohub.api.PutSession;
import org.mesohub.api.Remembered;
import org.mesohub.format.Answers;
import org.mesohub.format.ContractText;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReaders;
import org.mesohub.format.KnownStations;
import org.mesohub.format.Question;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.profile.Profiles;
import org.mesohub.input.ingest.buffer.PreviewCollector;
import org.mesohub.input.ingest.buffer.PutCollector;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.commit.EarlierReading;
import org.mesohub.input.ingest.commit.PutFootprint;
import org.mesohub.input.ingest.commit.PutInfo;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Origin;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.support.hash.Sha256;

/**
 * A put in progress, of a file or of batches. Input is buffered into pieces large enough to hand to
 * a worker; while one is parsed the next is filled and a third waits. That provides back-pressure
 * and bounds the input that a put holds in memory.
 */
public final class StreamingPutSession implements PutSession {
  /** Input that is buffered before a worker parses it. */
  private static final int PIECE_BYTES = 256 << 10;

  /**
   * Replaces {@link #PIECE_BYTES} in a series, whose next file is received only after this one's
   * last piece.
   */
  private static final int SERIES_PIECE_BYTES = 1 << 20;

  /** Largest put that is parsed on the receiving thread, since a thread switch would cost more. */
  private static final int SMALL_BYTES = 16 << 10;

  /** Estimated size of the station and time of a row in a batch. */
  private static final int ROW_KEY_BYTES = 12;

  /** Estimated size of a cell in a batch. */
  private static final int CELL_BYTES = 9;

  /**
   * The services that all puts of a node share.
   *
   * @param workers threads that delete spill files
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
  private final LargePutLimiter.Slot slot;
  private final @Nullable MessageDigest digest;
  private final ReaderOptions readerOptions;
  private final @Nullable PutAnswers answers;
  private final @Nullable EarlierFiles earlierFiles;
  private final @Nullable PreviewCollector preview;

  /** Null unless the put belongs to a series. */
  private final PutSeries.@Nullable Ticket ticket;

  /** A refusal that the response reports; the remaining input is then skipped. */
  private @Nullable FormatException refusal;

  private @Nullable KnownStations stations;
  private @Nullable PulledInput file;
  private @Nullable ContractText contract;
  private String format = "";
  private Set<String> networks = Set.of();
  private List<EarlierReading> earlier = List.of();
  private EarlierColumns earlierColumns = EarlierColumns.NONE;
  private List<String> otherReadings = List.of();
  private List<Piece> buffered = new ArrayList<>();
  private int bufferedBytes;
  private Future<Void> running = Future.succeededFuture();
  private long bytes;
  private boolean inputClosed;

  /** Whether the input so far has only messages and small batches, whose parsed size is bounded. */
  private boolean parsableInline = true;

  public StreamingPutSession(
      Shared shared,
      PutOptions options,
      ReaderOptions readerOptions,
      String putId,
      PutCollector collector,
      PutSeries.@Nullable Ticket ticket,
      @Nullable PutAnswers answers,
      @Nullable EarlierFiles earlierFiles) {
    this.answers = answers;
    this.earlierFiles = earlierFiles;
    this.ticket = ticket;
    this.shared = shared;
    this.options = options;
    this.putId = putId;
    this.collector = collector;
    this.caller = FairScheduler.callerOf(options);
    this.guard = new ParseGuard(collector);
    collector.chargeTo(caller);
    collector.limitTo(options.scope());
    collector.checkOwners(options.ownerCheck());
    if (replaces()) {
      collector.replaceSource();
    }
    this.slot = shared.largePuts.newSlot(caller, options.token());
    this.digest = options.token() == null ? null : Sha256.newDigest();
    this.readerOptions =
        readerOptions.withAnswers(options.answering().addTo(readerOptions.answers()));
    this.preview =
        isPreview()
                || options.answering().mode() == Answers.Mode.ASK
                || options.answering().confirmsChanges()
            ? collector.startPreview()
            : null;
  }

  @Override
  public Future<Void> bytes(byte[] data, int from, int length) {
    parsableInline = false; // compressed input may expand to any size
    return buffer(new Piece.Bytes(data, from, length), length, length);
  }

  @Override
  public Future<Void> message(byte[] data) {
    return buffer(new Piece.Message(data), data.length, data.length);
  }

  @Override
  public Future<Void> announce(int more) {
    if (ticket != null) {
      return onContext(ticket.admitted());
    }
    return inputClosed || bytes + more < PIECE_BYTES
        ? Future.succeededFuture()
        : slot.awaitEarlierAttempt(context()).compose(ignored -> acquireSlot());
  }

  private Future<Void> acquireSlot() {
    try {
      slot.acquire();
      return Future.succeededFuture();
    } catch (ApiException e) {
      return fail(e);
    }
  }

  @Override
  public Future<Void> batch(ObservationBatch rows) {
    long size = (long) rows.rows() * (ROW_KEY_BYTES + (long) CELL_BYTES * rows.columns().size());
    boolean small = size <= SMALL_BYTES && hasBoundedSize(rows);
    parsableInline &= small;
    return buffer(new Piece.Rows(rows), small ? (int) size : PIECE_BYTES, size);
  }

  /**
   * Whether a batch's memory is bounded by its numbers of rows and columns. Dictionaries of texts
   * or stations may have any size.
   */
  private static boolean hasBoundedSize(ObservationBatch rows) {
    return rows.rows() > 0
        && rows.stations().size() <= rows.rows()
        && rows.columns().stream().noneMatch(ColumnVector.Texts.class::isInstance);
  }

  static ApiException ended() {
    return ApiException.invalid("the put has ended already");
  }

  /** Fails the put permanently: {@link #finish} stores nothing. */
  private Future<Void> fail(ApiException failure) {
    running = running.compose(ignored -> Future.failedFuture(failure));
    return Future.failedFuture(failure);
  }

  /**
   * Buffers a piece, and schedules parsing once enough is buffered.
   *
   * @param workBytes the piece's weight towards that threshold
   * @param size the piece's bytes towards the size limit of the put
   */
  private Future<Void> buffer(Piece piece, int workBytes, long size) {
    if (inputClosed) {
      return Future.failedFuture(ended());
    }
    this.bytes += size;
    if (this.bytes > readerOptions.unpackedBytesMax()) {
      return fail(
          ApiException.invalid(
              "the put is longer than "
                  + readerOptions.unpackedBytesMax()
                  + " bytes (limits.putBytesMax); nothing was stored, put it in parts"));
    }
    Future<Void> acquired = this.bytes < PIECE_BYTES ? Future.succeededFuture() : acquireSlot();
    if (acquired.failed()) {
      return acquired;
    }
    buffered.add(piece);
    bufferedBytes += workBytes;
    if (bufferedBytes < (ticket == null ? PIECE_BYTES : SERIES_PIECE_BYTES)) {
      return running.failed() ? running : Future.succeededFuture();
    }
    if (!options.dryRun()) {
      try {
        shared.target.requireSpace(options);
      } catch (ApiException e) {
        return fail(e);
      }
    }
    if (running.isComplete()) {
      if (running.failed()) {
        return running;
      }
      parseBuffered();
      return Future.succeededFuture();
    }
    Future<Void> before = running;
    parseBuffered();
    return before;
  }

  private void parseBuffered() {
    List<Piece> pieces = buffered;
    buffered = new ArrayList<>();
    bufferedBytes = 0;
    running =
        schedule(
                () -> {
                  read(pieces);
                  if (file != null) {
                    parse(file::readPieces);
                  }
                  return pieces;
                })
            .mapEmpty();
  }

  /** Runs a task on a parser thread, after the previous one and in the caller's fair share. */
  private <T> Future<T> schedule(Supplier<T> task) {
    Context context = context();
    return running.compose(ignored ->
        Future.fromCompletionStage(
            shared.parsers.submit(caller, yielding -> guard.run(yielding, task)), context));
  }

  @Override
  public Future<PutOutcome> finish() {
    return commit()
        .compose(this::warnOfEarlierColumns)
        .compose(this::remember)
        .recover(failure ->
            refusal == null
                ? Future.failedFuture(failure)
                : Future.succeededFuture(
                    new PutOutcome(0, 0, 0, 0, 0, 0, putId, "", false, 0, 0, List.of())))
        .map(this::withQuestions);
  }

  /** The put is committed, so a failed lookup must not fail it. */
  private Future<PutOutcome> warnOfEarlierColumns(PutOutcome outcome) {
    return earlierColumns.suspects(outcome).isEmpty()
        ? Future.succeededFuture(outcome)
        : shared
            .workers
            .executeBlocking(() -> earlierColumns.addTo(outcome, readerOptions.answers()), false)
            .otherwise(outcome);
  }

  private Future<PutOutcome> remember(PutOutcome outcome) {
    PutAnswers own = answers;
    return own == null || !own.isNeeded()
        ? Future.succeededFuture(outcome)
        : shared.workers.executeBlocking(() -> outcome.with(own.finish(networks, outcome)), false);
  }

  private boolean isPreview() {
    return options.preview() && options.dryRun();
  }

  private PutOutcome withQuestions(PutOutcome outcome) {
    if (outcome.replayed() && !isPreview()) {
      return outcome;
    }
    var open = new LinkedHashSet<>(collector.questions());
    PutPreview shown = null;
    if (isPreview() || refusal != null) {
      shown = Objects.requireNonNullElseGet(preview, PreviewCollector::new).finish(refusal);
      open.addAll(shown.questions());
    }
    return outcome.with(
        outcome.findings().with(shown, List.copyOf(open), otherReadings, collector.variables()));
  }

  private Future<PutOutcome> commit() {
    if (inputClosed) {
      return Future.failedFuture(ended());
    }
    inputClosed = true;
    slot.received();
    List<Piece> remaining = buffered;
    buffered = new ArrayList<>();
    boolean small = parsableInline && bytes <= SMALL_BYTES && running.succeeded();
    return (small ? prepareInline(remaining) : schedule(() -> prepare(remaining)))
        .onFailure(failure -> discard())
        .compose(
            prepared -> ticket == null ? commitAlone(prepared) : commitInSeries(ticket, prepared))
        .onComplete(outcome -> {
          collector.end();
          slot.release();
          if (ticket != null) {
            ticket.leave(outcome.succeeded());
          }
        });
  }

  private Future<PutOutcome> commitAlone(Prepared prepared) {
    return shared.overflow.canRedirect(options) && !replaces()
        ? commitOrOverflow(prepared)
        : commitLocally(prepared);
  }

  private Future<PutOutcome> commitInSeries(PutSeries.Ticket position, Prepared prepared) {
    if (!(prepared.rows instanceof PutRows.Spilled)) {
      slot.release(); // the series bounds the rows that wait in memory
    }
    return onContext(position.offer(prepared.info, prepared.rows, prepared.footprint))
        .onFailure(failure -> close(prepared.rows))
        .compose(
            outcome -> outcome.map(Future::succeededFuture).orElseGet(() -> commitAlone(prepared)));
  }

  /** Delivers a result of the series on the caller's context, outside the series' lock. */
  private <T> Future<T> onContext(CompletableFuture<T> result) {
    if (result.isDone() && !result.isCompletedExceptionally()) {
      return Future.succeededFuture(result.join());
    }
    Context context = context();
    Promise<T> promise = Promise.promise();
    result.whenComplete(
        (value, failure) -> context.runOnContext(task -> promise.complete(value, failure)));
    return promise.future();
  }

  private Future<Prepared> prepareInline(List<Piece> remaining) {
    collector.disableSpilling();
    return Futures.attempt(() -> {
      readToEnd(remaining);
      return collector.mustLookUpIds()
          ? schedule(this::collected)
          : Future.succeededFuture(collected());
    });
  }

  private Future<PutOutcome> commitLocally(Prepared prepared) {
    List<EarlierReading> begun =
        earlier.stream().filter(one -> collector.fingerprint().beginsWith(one.reading())).toList();
    return Future.fromCompletionStage(
        shared.target.commit(prepared.info, prepared.rows, collector.stationEdits(), begun),
        context());
  }

  private boolean replaces() {
    return options.hints().settings().replace();
  }

  private Context context() {
    Context current = Vertx.currentContext();
    return current == null ? shared.vertx.getOrCreateContext() : current;
  }

  /**
   * Tries the local commit first, which replays a recorded outcome, and redirects the put only if
   * storage is full.
   */
  private Future<PutOutcome> commitOrOverflow(Prepared prepared) {
    PutRows rows = prepared.rows;
    return commitLocally(new Prepared(prepared.info, rows.borrow(), null))
        .recover(failure ->
            OverflowPut.isShortage(failure) && rows.rows() > 0
                ? shared.overflow.redirect(prepared.info, rows, failure)
                : Future.failedFuture(failure))
        .onComplete(done -> close(rows));
  }

  /** Deletes a spill file on a worker thread; in-memory rows need no closing. */
  private void close(PutRows rows) {
    if (rows instanceof PutRows.Spilled) {
      shared.workers.executeBlocking(Executors.callable(rows::close), false);
    }
  }

  @Override
  public void cancel() {
    if (inputClosed) {
      guard.abandon();
      if (ticket != null) {
        ticket.abandon();
      }
    } else {
      guard.cancel();
      inputClosed = true;
      if (ticket != null) {
        ticket.leave(false);
      }
      buffered = new ArrayList<>();
      running.onComplete(ignored -> {
        discard();
        slot.release();
      });
    }
  }

  /** Releases the reader and the rows. Must not be called while a worker is parsing. */
  private void discard() {
    if (file != null) {
      file.abandon();
    }
    file = null;
    stations = null;
    collector.discard();
  }

  private record Prepared(PutInfo info, PutRows rows, @Nullable PutFootprint footprint) {}

  private Prepared prepare(List<Piece> remaining) {
    readToEnd(remaining);
    return collected();
  }

  private void readToEnd(List<Piece> remaining) {
    read(remaining);
    PulledInput input = file;
    if (input != null) {
      parse(() -> format = input.readToEnd());
      compareWithEarlierFiles();
      if (refusal != null) {
        throw refusal;
      }
      file = null; // its tables are not counted while the put waits for its commit
      if (!options.format().isEmpty() && !Profiles.yields(options.format(), format)) {
        throw ApiException.invalid(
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
      shared.stations.release(known);
    }
  }

  /** Runs before the commit, which changes the records. */
  private void compareWithEarlierFiles() {
    boolean confirms = options.answering().confirmsChanges() && refusal == null;
    if (earlierFiles == null || preview == null || !(isPreview() || confirms)) {
      return;
    }
    List<Remembered> remembered = earlierFiles.compare(collector);
    preview.earlier(isPreview() ? earlierFiles.stations(refusal) : List.of(), remembered);
    if (confirms && remembered.stream().anyMatch(Remembered::isChanged)) {
      parse(() -> {
        String reason = "this file would be read differently from the station's earlier files";
        throw new Question(Question.CHANGES, reason, List.of())
            .refusal("nothing was stored: correct the answers, or confirm the changes");
      });
    }
  }

  private Prepared collected() {
    PutRows rows = collector.rowsReady(Origin.local(options.source(), options.licence()));
    PutOptions read =
        options.toBuilder().meanings(collector.meanings(options.meanings(), rows)).build();
    networks = answers != null && answers.isNeeded() ? Set.copyOf(rows.networks()) : networks;
    var info =
        new PutInfo(
            putId,
            read,
            digest == null ? null : ChunkId.ofHash(digest.digest()),
            format,
            collector.rejected(),
            collector.firstRejects(),
            collector.withoutPosition(),
            collector.stations(),
            collector.days(),
            collector.span(),
            collector.findings(),
            collector.fingerprint().toProto(options));
    List<EarlierReading> others =
        uncorrected(
            earlier.stream()
                .filter(one -> !replaces() && !one.isReplaced())
                .filter(one -> collector.fingerprint().differsFrom(one.reading()))
                .toList());
    if (!others.isEmpty()) {
      otherReadings = EarlierReading.toRevert(others);
      info = info.with(List.of(EarlierReading.warning(others)));
    } else if (info.reading().getRows() > 0 && !replaces() && rows.rows() > 0) {
      earlierColumns = EarlierColumns.of(rows, options.answering());
      others =
          uncorrected(
              shared.target.conflictingReadings(collector.fingerprint(), rows.networks(), options));
      if (!others.isEmpty()) {
        info = info.with(List.of(EarlierReading.conflictWarning(others)));
      }
    }
    return new Prepared(info, rows, ticket == null ? null : PutFootprint.of(info, rows));
  }

  private List<EarlierReading> uncorrected(List<EarlierReading> puts) {
    PutAnswers own = answers;
    return puts.stream().filter(put -> own == null || !own.isCorrected(put)).toList();
  }

  private void read(List<Piece> pieces) {
    PutOptions.Token token = options.token();
    if (!guard.hasClient() && token != null && shared.target.hasOutcome(token)) {
      throw ended(); // a retry whose client no longer awaits the recorded outcome
    }
    for (Piece piece : pieces) {
      if (piece instanceof Piece.Bytes bytes) {
        digest(bytes.data(), bytes.from(), bytes.length());
        guard.received(bytes.length());
        if (file == null) {
          file = new PulledInput(FormatReaders.detect(readerOptions(), guard), guard::restartClock);
          if (options.hints().settings().contextBytes() == 0) {
            earlier = shared.target.earlierReadings(options);
            earlier.forEach(one -> collector.fingerprint().compareWith(one.reading()));
          }
        }
        collector.fingerprint().add(bytes.data(), bytes.from(), bytes.length());
        if (refusal == null) {
          file.add(bytes.data(), bytes.from(), bytes.length());
        }
      } else if (piece instanceof Piece.Message message) {
        digest(message.data(), 0, message.data().length);
        guard.received(message.data().length);
        if (contract == null) {
          contract = new ContractText(readerOptions, guard);
          format = "contract";
        }
        ContractText feeding = contract;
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
      if (!(e.getCause() instanceof FormatException cause) || !reports(cause)) {
        throw e;
      }
      refusal = cause;
    }
    collector.reserveStations(stations == null ? 0 : stations.size());
  }

  private boolean reports(FormatException cause) {
    return isPreview()
        || (options.answering().report() && ticket == null && !cause.questions().isEmpty());
  }

  /**
   * Returns the reader's options, with a pooled station dictionary for a large put. A small put
   * builds its few stations faster than it would look them up.
   */
  private ReaderOptions readerOptions() {
    if (!slot.isHeld()) {
      return readerOptions;
    }
    KnownStations known = shared.stations.acquire(readerOptions.defaultNetwork());
    stations = known;
    return readerOptions.withKnown(known);
  }

  private void digest(byte[] data, int from, int length) {
    if (digest != null) {
      digest.update(data, from, length);
    }
  }

  private sealed interface Piece {
    @SuppressWarnings("ArrayRecordComponent")
    record Bytes(byte[] data, int from, int length) implements Piece {}

    @SuppressWarnings("ArrayRecordComponent")
    record Message(byte[] data) implements Piece {}

    record Rows(ObservationBatch rows) implements Piece {}
  }
}
