package org.mesohub.query.question;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.report.DailyWorkbook;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Workspace;

/** Reads what a {@link DailyWorkbook} needs. Fails if a cluster is missing. */
public final class WorkbookQuery {
  private final Vertx vertx = Vertx.currentContext().owner();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final ReadContext context;
  private final Supplier<Workspace> spaces;
  private final Function<String, NetworkDescription> networks;
  private final WorkbookReads reads;
  private final Future<Supplier<Future<byte[]>>> parts;
  private boolean ended;

  /** The one that the workbook names; 0 if other clusters contribute. */
  private volatile long commit;

  /**
   * Starts to read, on an event loop. Throws {@link InvalidQueryException}.
   *
   * @param gathered what the owners of the stations have read; null to read rows
   */
  WorkbookQuery(
      ReadContext context,
      Question.Workbook question,
      @Nullable StationResults gathered,
      Supplier<Workspace> spaces,
      Function<String, NetworkDescription> networks) {
    this.context = context;
    this.spaces = spaces;
    this.networks = networks;
    this.reads = new WorkbookReads(context, question, spaces, closed);
    context.notices().addAll(reads.request.assumptions());
    this.parts = gathered == null ? read(question) : finish(question, gathered);
  }

  /** Throws unless the results have every named station; the read of rows knows former ids. */
  private Future<Supplier<Future<byte[]>>> finish(
      Question.Workbook question, StationResults gathered) {
    Selection named = context.canonical(question.selection());
    Set<StationKey> listed = gathered.names.keySet();
    if (!unknown(named, listed.stream()).isEmpty()) {
      throw Owners.declined("the owners lack a named station or network");
    }
    var daily = new Question.Statistics(reads.daily(), question.nowMicros());
    var input = new GatheredStatistics(vertx, daily, gathered, context.notices(), spaces);
    closed.thenRun(input::close);
    return context
        .stations(question.selection())
        .map(stations -> open(reads.book(gathered, stations), input, input.next(rows -> rows)));
  }

  private Future<Supplier<Future<byte[]>>> read(Question.Workbook question) {
    closed.thenRun(context.hold());
    return SelectedStations.ofProduct(context, question.selection(), question.asOfCommit())
        .map(listed -> known(listed, context.canonical(question.selection())))
        .compose(listed -> cite(question, listed).map(listed))
        .compose(listed -> statistics(question.nowMicros()).compose(input -> read(listed, input)));
  }

  private Future<Long> cite(Question.Workbook question, List<StationInfo> listed) {
    long asOf = question.asOfCommit();
    Stream<StationKey> keys = listed.stream().filter(one -> one.rows() > 0).map(StationInfo::key);
    return SelectedStations.isCitable(context, question.selection(), asOf, keys)
        .compose(isCitable ->
            isCitable && asOf == 0
                ? context.version().map(version -> version.commit())
                : Future.succeededFuture(asOf))
        .map(cited -> commit = cited);
  }

  /** The statistics come first: they may be too large, and the checks take much longer. */
  private Future<Supplier<Future<byte[]>>> read(List<StationInfo> listed, StatisticsResult input) {
    Future<List<StatisticsRow>> first = input.next(rows -> rows);
    return first
        .compose(aggregated -> reads.describe(listed, new StationResults()))
        .map(described -> {
          context.notices().addAll(described.notices);
          return open(reads.book(described, listed), input, first);
        });
  }

  /** Refuses an unknown station or network. */
  private List<StationInfo> known(List<StationInfo> listed, Selection named) {
    requireAll();
    Set<String> unknown = unknown(named, listed.stream().flatMap(StationInfo::keys));
    if (!unknown.isEmpty()) {
      throw notFound("no station was found for " + String.join(", ", unknown) + "; check the name");
    }
    return listed;
  }

  private static Set<String> unknown(Selection named, Stream<StationKey> listed) {
    var unknown = new TreeSet<>(named.networks());
    var stations = new ArrayList<>(named.stations());
    listed.forEach(key -> {
      unknown.remove(key.network());
      key.forms().forEach(form -> stations.removeIf(id -> id.matches(form)));
    });
    stations.forEach(id -> unknown.add(id.station()));
    return unknown;
  }

  private Future<StatisticsResult> statistics(long nowMicros) {
    return StatisticsQuery.of(context, new Question.Statistics(reads.daily(), nowMicros))
        .compose(query ->
            query
                .prepare()
                .map(read -> {
                  closed.thenRun(read::close);
                  StatisticsResult input = query.open(vertx, read, spaces);
                  closed.thenRun(input::close);
                  return input;
                }));
  }

  private Supplier<Future<byte[]>> open(
      DailyWorkbook book, StatisticsResult input, Future<List<StatisticsRow>> first) {
    var indices =
        new StagedRows(vertx, (workers, bytes) -> reads.request.stage(List.of()), spaces.get());
    closed.thenRun(indices::close);
    var pending = new ArrayDeque<>(List.of(first));
    StagedRows.Source source =
        take ->
            (pending.isEmpty() ? input.next(rows -> rows) : pending.remove())
                .compose(
                    rows -> vertx.executeBlocking(() -> take.apply(book.noteTraces(rows)), false));
    return () ->
        indices
            .next(source, rows -> rows)
            .compose(rows -> vertx.executeBlocking(() -> write(book, input, rows), false));
  }

  private byte[] write(DailyWorkbook book, StatisticsResult input, List<StatisticsRow> rows)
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
    return book.finish(input.sources(), networks, Notice.texts(context.notices().all()), commit);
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
