package org.mesohub.http.mesonet;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.Refusal;
import org.mesohub.api.ResultDrain;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.http.body.RowMemory;
import org.mesohub.http.mesonet.MesonetReads.Opened;
import org.mesohub.http.wire.mesonet.MesonetAnswer;
import org.mesohub.http.wire.mesonet.MesonetPlan;
import org.mesohub.http.wire.mesonet.MesonetPlan.Step;
import org.mesohub.http.wire.mesonet.MesonetRequest;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.http.wire.mesonet.StatisticsRead;
import org.mesohub.observation.notice.Notice;
import org.mesohub.query.context.Notices;
import org.mesohub.query.question.StatisticsResult;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.RowSources;

/** The JSON response body of Mesonet observations, streamed from a sequence of queries. */
final class MesonetBody implements BodySource {
  /** Small at first: thousands of requests may wait for a query slot. */
  private static final int BUFFER_BYTES = 1024;

  /** A batch with one row for each station makes megabytes of text; it is sent in pieces. */
  private static final int PIECE_BYTES = 400 << 10;

  /** Cells charged for the text of a station that is held, and for all of them at most. */
  private static final long TEXT_CELLS = 64;

  private static final long TEXT_CELLS_MAX = 1 << 20;

  private final Vertx vertx;
  private final MesonetRequest request;
  private final Deque<PreparedRead> reads;
  private final Deque<Step> steps;
  private final Function<StatisticsRead, Future<Opened>> statistics;
  private final Set<Opened> open = ConcurrentHashMap.newKeySet();
  private final int errorCode;
  private final MesonetAnswer json;
  private final BodyEncoder encoder;
  private final RowMemory.Share memory;
  private final Notices notices;
  private ByteBuilder text = new ByteBuilder(BUFFER_BYTES);

  private final Map<String, PeerOutcome> peers = new LinkedHashMap<>();
  private final Map<String, String> trailers = new LinkedHashMap<>();
  private @Nullable AnswerStream result;

  /** The first batch of {@link #result}, read while the stations of the last step are written. */
  private @Nullable Future<@Nullable AnswerBatch> ahead;

  /** A batch whose rows from {@link #nextRow} on are still to be encoded. */
  private @Nullable AnswerBatch unfinished;

  private int nextRow;

  private boolean ended;
  private volatile boolean closed;
  private boolean begun;
  private @Nullable Throwable truncation;

  /**
   * @param reads begins with one for each step of rows
   * @param errorCode the {@code RESPONSE_CODE} of a failure after the first station
   */
  MesonetBody(
      Vertx vertx,
      MesonetRequest request,
      List<Step> steps,
      List<PreparedRead> reads,
      Function<StatisticsRead, Future<Opened>> statistics,
      int errorCode,
      MesonetAnswer json,
      BodyEncoder encoder,
      RowMemory.Share memory,
      Notices notices) {
    this.notices = notices;
    this.vertx = vertx;
    this.request = request;
    this.reads = new ArrayDeque<>(reads);
    this.steps = new ArrayDeque<>(steps);
    this.statistics = statistics;
    this.errorCode = errorCode;
    this.json = json;
    this.encoder = encoder;
    this.memory = memory;
    json.head(text);
  }

  @Override
  public Future<@Nullable Buffer> next() {
    return truncation == null
        ? nextPart().recover(this::failed)
        : Future.failedFuture(new Truncated(truncation));
  }

  /** Once stations have been sent, an expected failure is reported in the summary. */
  private Future<@Nullable Buffer> failed(Throwable failure) {
    boolean expected = failure instanceof ApiException || failure instanceof InvalidQueryException;
    if (!begun || !expected || !json.hasSummary()) {
      return Future.failedFuture(failure);
    }
    truncation = failure;
    return vertx.executeBlocking(
        () -> {
          json.breakOff(text, errorCode, Refusal.of(failure).text());
          return encoder.finish(text);
        },
        false);
  }

  private Future<@Nullable Buffer> nextPart() {
    AnswerBatch rest = unfinished;
    if (rest != null) {
      return encode(rest, nextRow);
    }
    Future<@Nullable AnswerBatch> first = ahead != null || result != null ? ahead : openNext();
    ahead = null;
    if (first != null) {
      return first.compose(batch -> {
        json.begin(
            Objects.requireNonNull(result).header().columns(), (MesonetPlan.Rows) steps.element());
        return take(batch);
      });
    }
    if (result != null) {
      // Not encoded in the callback, which reads ahead while this batch is still being sent.
      return result.next(batch -> batch).compose(this::take);
    }
    if (!json.isFull() && steps.peek() instanceof MesonetPlan.Statistics step) {
      return Future.all(MesonetReads.together(step.reads(), this::collect))
          .compose(all -> endStep());
    }
    if (ended) {
      return Future.succeededFuture(null);
    }
    ended = true;
    return vertx.executeBlocking(this::tail, false);
  }

  /** Reads statistics to their end. */
  private Future<Void> collect(StatisticsRead read) {
    return statistics
        .apply(read)
        .compose(opened -> {
          open.add(opened);
          return Future.<Void>future(end -> drain(read, opened.result(), end))
              .andThen(done -> {
                open.remove(opened);
                opened.close().run();
              })
              .map(done -> {
                StatisticsResult result = opened.result();
                json.statisticsEnded(read, result.sources(), result.removedValues());
                result.peers().forEach(this::add);
                return done;
              });
        });
  }

  private void drain(StatisticsRead read, StatisticsResult from, Promise<Void> end) {
    if (closed) {
      end.fail(ResultDrain.cancelled());
      return;
    }
    from.next(
            rows -> {
              json.statistics(read, from.columns(), rows);
              charge();
              return rows.isEmpty();
            })
        .onComplete(
            last -> {
              if (last) {
                end.complete();
              } else {
                drain(read, from, end);
              }
            },
            end::fail);
  }

  private Future<@Nullable Buffer> take(@Nullable AnswerBatch batch) {
    return batch == null ? ended(Objects.requireNonNull(result)) : encode(batch, 0);
  }

  private Future<@Nullable Buffer> encode(AnswerBatch batch, int from) {
    return vertx.executeBlocking(() -> rows(batch, from), false).compose(this::emit);
  }

  private Future<@Nullable Buffer> emit(Buffer part) {
    begun |= hasOutput();
    return Future.succeededFuture(part);
  }

  /** Begins the next read, and returns its first batch; null unless the next step reads rows. */
  private @Nullable Future<@Nullable AnswerBatch> openNext() {
    PreparedRead read =
        !json.isFull() && steps.peek() instanceof MesonetPlan.Rows ? reads.poll() : null;
    if (read == null) {
      return null;
    }
    return read.begin()
        .compose(opened -> {
          if (closed) {
            opened.close();
            return Future.failedFuture(new CancellationException("the response was closed"));
          }
          result = opened;
          return opened.next(batch -> batch);
        });
  }

  /** Runs on a worker. */
  private Buffer rows(AnswerBatch batch, int from) {
    RowSources sources = batch.sources();
    nextRow =
        json.rows(
            json.rowsOf(batch),
            from,
            row -> sources == null ? List.of() : sources.of(row),
            text,
            PIECE_BYTES);
    unfinished = nextRow < batch.rows().rows() ? batch : null;
    charge();
    return flush();
  }

  /** Held stations are written all at once, so their text is charged in advance. */
  private void charge() {
    memory.hold(json.cells(), Math.min(TEXT_CELLS_MAX, TEXT_CELLS * json.heldStations()));
  }

  /** Until the first station, or the end of a CSV, a failure can still set the status. */
  private boolean hasOutput() {
    return json.objects() > 0 && !request.isTable();
  }

  private Buffer flush() {
    if (!hasOutput()) {
      return Buffer.buffer();
    }
    Buffer part = encoder.encode(text);
    if (text.size() > 2 * PIECE_BYTES) {
      text = new ByteBuilder(BUFFER_BYTES);
    } else {
      text.clear();
    }
    return part;
  }

  private Future<@Nullable Buffer> ended(AnswerStream done) {
    result = null;

    done.peers().forEach(this::add);
    return endStep();
  }

  private Future<@Nullable Buffer> endStep() {
    List<Found> completed = steps.remove().completes();
    // With a limit, it is not yet known whether another read is needed.
    ahead = request.filter().limit() == 0 ? openNext() : null;
    return vertx
        .executeBlocking(
            () -> {
              if (completed == null) {
                json.flush(text);
              } else {
                json.complete(completed, text);
              }
              charge();
              return flush();
            },
            false)
        .compose(this::emit);
  }

  /** The summary lists each cluster once, with the rows of all steps. */
  private synchronized void add(PeerOutcome ofStep) {
    peers.merge(
        ofStep.cluster(),
        ofStep,
        (before, next) -> before.merge(next).withRows(before.rows() + next.rows()));
  }

  private Buffer tail() {
    json.finish(text);
    AnswerSources sources = json.sources();
    List<PeerOutcome> outcomes = notices.with(List.copyOf(peers.values()));
    trailers.putAll(ResponseMetadata.trailers(sources, outcomes));
    if (request.isTable() && json.objects() == 0) {
      throw new ApiException(
          ApiException.Reason.NOT_FOUND, "no observations of this station in the requested period");
    }
    Map<String, String> notes = new LinkedHashMap<>();
    notes.put("SOURCES", ResponseMetadata.sources(sources.list()).encode());
    notes.put("LICENCES", ResponseMetadata.licences(sources.licences()).encode());
    if (!outcomes.isEmpty()) {
      notes.put("CLUSTERS", ResponseMetadata.peers(outcomes).encode());
    }
    notices.addAll(json.notices());
    List<Notice> own = notices.own();
    if (!own.isEmpty()) {
      notes.put("NOTICES", new JsonArray(ResponseMetadata.texts(own)).encode());
      ResponseMetadata.addNotices(own, trailers, new HashMap<>());
    }
    json.tail(text, notes);
    return encoder.finish(text);
  }

  @Override
  public Map<String, String> trailers() {
    return trailers;
  }

  @Override
  public void close() {
    closed = true;
    memory.close();
    open.forEach(one -> one.close().run());
    AnswerStream current = result;
    if (current != null) {
      current.close();
    }
  }
}
