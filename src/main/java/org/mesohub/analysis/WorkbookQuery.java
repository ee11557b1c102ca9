package org.mesohub.analysis;

import static java.util.stream.Collectors.groupingBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.ResultDrain;
import org.mesohub.notice.Notice;
import org.mesohub.notice.ReadCode;
import org.mesohub.observation.StationKey;
import org.mesohub.quality.check.CheckSuite;
import org.mesohub.quality.check.Finding;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.query.Quality;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.read.ReadContext;
import org.mesohub.report.DailyWorkbook;
import org.mesohub.report.SuspectTimes;
import org.mesohub.station.NetworkDescription;
import org.mesohub.statistics.StatisticsOptions;
import org.mesohub.statistics.StatisticsRow;
import org.mesohub.statistics.Workspace;
import org.mesohub.statistics.index.IndexRequest;

/** Reads what a {@link DailyWorkbook} needs. Fails if a cluster is missing. */
@Internal(shared = true)
public final class WorkbookQuery {
  private static final long CHECK_SECONDS_MAX = 40;
  private static final List<String> CHECKED =
      CheckSuite.variables().stream()
          .filter(id -> id.matches("air_temperature.*|.*precipitation_(?!rate).*"))
          .toList();

  private final Vertx vertx = Vertx.currentContext().owner();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final Map<StationKey, String> names = new HashMap<>();

  private final SuspectTimes suspects = new SuspectTimes();
  private final ReadContext context;
  private final Supplier<Workspace> spaces;
  private final Function<String, NetworkDescription> networks;
  private final IndexRequest request;
  private final Future<Supplier<Future<byte[]>>> parts;
  private boolean ended;

  /**
   * Starts to read, on an event loop. Throws {@link InvalidQueryException}.
   *
   * @param options the selection, dates and units
   */
  WorkbookQuery(
      ReadContext context,
      StatisticsOptions options,
      long nowMicros,
      Supplier<Workspace> spaces,
      Function<String, NetworkDescription> networks) {
    options.indices = DailyWorkbook.INDICES;
    options.every = "day";
    this.context = context;
    this.spaces = spaces;
    this.networks = networks;
    this.request = new IndexRequest(options, nowMicros);
    context.notices().addAll(request.assumptions());
    Selection rows = request.statistics().selection;
    closed.thenRun(context.hold());
    this.parts =
        context
            .stations(options.selection)
            .map(listed -> name(listed, context.canonical(rows)))
            .compose(named -> check(rows))
            .compose(book -> read(book, nowMicros));
  }

  /** Notes the names, and refuses an unknown station or network. */
  private Selection name(List<StationInfo> listed, Selection named) {
    requireAll();
    var unknown = new TreeSet<>(named.networks());
    var stations = new ArrayList<>(named.stations());
    for (StationInfo one : listed) {
      names.put(one.key(), one.name());
      unknown.remove(one.key().network());
      stations.removeIf(id -> one.keys().anyMatch(id::matches));
    }
    stations.forEach(id -> unknown.add(id.station()));
    if (!unknown.isEmpty()) {
      throw notFound("no station was found for " + String.join(", ", unknown) + "; check the name");
    }
    return named;
  }

  private Future<DailyWorkbook> check(Selection rows) {
    var done = closed.copy().completeOnTimeout(null, CHECK_SECONDS_MAX, TimeUnit.SECONDS);
    Query.Builder values = Query.builder(rows).variables(CHECKED);
    return readSuspects(values.quality(Quality.MARK).build(), done)
        .compose(read -> ReportFindings.events(context, values, spaces, done))
        .map(events -> events.stream().flatMap(event -> event.findings().stream()))
        .map(all -> all.collect(groupingBy(Finding::station)))
        .map(findings -> new DailyWorkbook(request, names, findings, suspects))
        .otherwise(
            e -> {
              context.notices().add(ReportFindings.unchecked(e));
              return new DailyWorkbook(request, names, null, suspects);
            });
  }

  /** Reads marked rows, since neither anonymous readers nor peers can list the flags. */
  private Future<AnswerStream> readSuspects(Query marked, CompletableFuture<Void> done) {
    Consumer<AnswerBatch> take =
        batch -> {
          if (done.isDone()) {
            throw ApiException.unavailable("that took too long");
          }
          suspects.add(batch.rows());
        };
    return context
        .aside(ReadCode.WORKBOOK_INCOMPLETE::of)
        .query(marked)
        .compose(open -> ResultDrain.into(open, take));
  }

  private Future<Supplier<Future<byte[]>>> read(DailyWorkbook book, long nowMicros) {
    StatisticsOptions daily = request.statistics();
    daily.statistics = Stream.concat(daily.statistics.stream(), Stream.of("trace")).toList();
    return StatisticsQuery.of(context, daily, nowMicros)
        .compose(query -> query.prepare().map(read -> open(book, query, read)));
  }

  private Supplier<Future<byte[]>> open(
      DailyWorkbook book, StatisticsQuery query, PreparedRead read) {
    closed.thenRun(read::close);
    StatisticsQuery.Result input = query.open(vertx, read, spaces);
    var indices = new StagedRows(vertx, (workers, bytes) -> request.stage(List.of()), spaces.get());
    closed.thenRun(input::close).thenRun(indices::close);
    StagedRows.Source source = take -> input.next(take.compose(book::noteTraces));
    return () ->
        indices
            .next(source, rows -> rows)
            .compose(rows -> vertx.executeBlocking(() -> write(book, input, rows), false));
  }

  private byte[] write(DailyWorkbook book, StatisticsQuery.Result input, List<StatisticsRow> rows)
      throws IOException {
    requireAll();
    ended = rows.isEmpty();
    if (!ended) {
      return book.add(rows);
    }
    if (book.isEmpty()) {
      throw notFound(
          "these stations have no temperature or rain on a finished day of these dates; choose other dates");
    }
    context.notices().addAll(input.notices());
    return book.finish(input.sources(), networks, Notice.texts(context.notices().all()));
  }

  private void requireAll() {
    List<PeerOutcome> failures = context.notices().failures();
    if (!failures.isEmpty()) {
      throw new ApiException(
          ApiException.Reason.UNAVAILABLE,
          ReadCode.WORKBOOK_INCOMPLETE.of(failures.get(0).cluster()));
    }
  }

  private static ApiException notFound(String message) {
    return new ApiException(ApiException.Reason.NOT_FOUND, message);
  }

  /** The next bytes of the file, encoded; null at its end. At most one call is in flight. */
  public <T> Future<@Nullable T> next(Function<byte[], T> encode) {
    return ended ? Future.succeededFuture() : parts.compose(Supplier::get).map(encode::apply);
  }

  /** Whether the last bytes have been made. */
  public boolean hasEnded() {
    return ended;
  }

  public void close() {
    closed.complete(null);
  }
}
