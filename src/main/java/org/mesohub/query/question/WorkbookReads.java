package org.mesohub.query.question;

import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Edit;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.weather.check.CheckSuite;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.check.Finding;
import org.mesohub.weather.report.DailyWorkbook;
import org.mesohub.weather.report.SuspectTimes;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.Workspace;
import org.mesohub.weather.statistics.index.IndexRequest;

/** Reads what a {@link DailyWorkbook} needs beside its statistics. */
final class WorkbookReads {
  private static final long CHECK_SECONDS_MAX = 40;
  private static final List<String> CHECKED =
      CheckSuite.variables().stream()
          .filter(id -> id.matches("air_temperature.*|.*precipitation_(?!rate).*"))
          .toList();

  final IndexRequest request;
  private final ReadContext context;
  private final Supplier<Workspace> spaces;
  private final CompletableFuture<?> closed;

  /**
   * Throws {@link InvalidQueryException}.
   *
   * @param closed cancels the reads when it completes
   */
  WorkbookReads(
      ReadContext context,
      Question.Workbook question,
      Supplier<Workspace> spaces,
      CompletableFuture<?> closed) {
    StatisticsOptions options = question.options();
    options.indices = DailyWorkbook.INDICES;
    options.every = "day";
    this.request = new IndexRequest(options, question.nowMicros());
    this.context = context;
    this.spaces = spaces;
    this.closed = closed;
  }

  /** The statistics of which the workbook makes its indices. */
  StatisticsOptions daily() {
    StatisticsOptions daily = request.statistics();
    daily.statistics = Stream.concat(daily.statistics.stream(), Stream.of("trace")).toList();
    return daily;
  }

  /**
   * Adds the names, the final periods, the suspect times and the unreviewed events of some
   * stations. If the checks fail, it adds a notice instead.
   */
  Future<StationResults> describe(List<StationInfo> listed, StationResults into) {
    listed.forEach(station -> into.names.put(station.key(), station.name()));
    var done =
        new CompletableFuture<Void>().completeOnTimeout(null, CHECK_SECONDS_MAX, TimeUnit.SECONDS);
    closed.whenComplete((value, failure) -> done.complete(null));
    StatisticsOptions daily = request.statistics();
    Query.Builder values =
        Query.builder(daily.selection).variables(CHECKED).asOfCommit(daily.asOfCommit);
    Query marked = values.quality(Quality.MARK).build();
    Supplier<Future<List<Event>>> check =
        () -> ReportFindings.events(context, values.units("dictionary"), spaces, done);
    String variant = "workbook " + context.view().key() + " " + daily.asOfCommit;
    return readSuspects(marked, into.suspects, done)
        .compose(read -> context.hasPeers())
        .compose(hasPeers ->
            hasPeers ? check.get() : RecentFindings.of(context, marked.selection(), variant, check))
        .andThen(ended -> done.complete(null))
        .map(into.events::addAll)
        .otherwise(e -> into.notices.add(ReportFindings.unchecked(e)))
        .compose(checked -> addFinalPeriods(listed, daily, into));
  }

  private Future<StationResults> addFinalPeriods(
      List<StationInfo> listed, StatisticsOptions daily, StationResults into) {
    if (listed.stream().allMatch(station -> Approval.in(station.history()).isEmpty())) {
      return Future.succeededFuture(into);
    }
    return context
        .rules(daily.asOfCommit)
        .map(rules -> {
          var byStation = rules.stream().collect(Collectors.groupingBy(Edit::station));
          for (StationInfo station : listed) {
            List<Edit> own = byStation.getOrDefault(station.key(), List.of());
            into.finalPeriods.put(
                station.key(),
                Approval.finalPeriods(Approval.unaltered(Approval.in(station.history()), own)));
          }
          return into;
        });
  }

  /** Reads marked rows, since neither anonymous readers nor peers can list the flags. */
  private Future<AnswerStream> readSuspects(
      Query marked, SuspectTimes into, CompletableFuture<Void> done) {
    Consumer<AnswerBatch> take =
        batch -> {
          if (done.isDone()) {
            throw ApiException.unavailable("that took too long");
          }
          into.add(batch.rows());
        };
    return context
        .aside(ReadCode.WORKBOOK_INCOMPLETE::of)
        .query(marked)
        .compose(open -> ResultDrain.into(open, take));
  }

  DailyWorkbook book(StationResults described, List<StationInfo> listed) {
    var records = new HashMap<StationKey, TimeRange>();
    listed.forEach(
        one -> records.put(one.key(), new TimeRange(one.firstMicros(), one.lastMicros() + 1)));
    boolean isChecked =
        described.notices.stream().noneMatch(one -> one.code() == ReadCode.REPORT_NOT_CHECKED);
    Stream<Finding> findings =
        described.events.stream().flatMap(event -> event.findings().stream());
    return new DailyWorkbook(
        request,
        described.names,
        records,
        isChecked ? findings.collect(Collectors.groupingBy(Finding::station)) : null,
        described.suspects,
        described.finalPeriods);
  }
}
