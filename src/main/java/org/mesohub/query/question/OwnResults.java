package org.mesohub.query.question;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PreparedRead;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.overview.OverviewRequest;
import org.mesohub.weather.report.ReportRequest;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.Workspace;

/** Answers each kind of question for this cluster's stations. The notices go into the results. */
final class OwnResults {
  private final Answerer answerer;
  private final UnaryOperator<String> shownAs;
  private final CompletableFuture<?> done;

  /** Reaches peers only for the neighbours of checks. */
  private final ReadContext context;

  private final ReadContext local;
  private final Vertx vertx = Vertx.currentContext().owner();

  /** The parameters are those of {@link Gathering}. */
  OwnResults(Answerer answerer, UnaryOperator<String> shownAs, CompletableFuture<?> done) {
    this.answerer = answerer;
    this.shownAs = shownAs;
    this.done = done;
    this.context = answerer.context().aside(Notices.acceptingFailures());
    this.local = context.local();
  }

  Future<StationResults> of(Question question) {
    return compute(question)
        .map(
            results -> {
              results.notices.addAll(context.notices().own());
              results.peers.addAll(context.notices().reported());
              return results;
            });
  }

  private Future<StationResults> compute(Question question) {
    if (question instanceof Question.Statistics statistics) {
      return statistics(statistics.options(), statistics.nowMicros());
    } else if (question instanceof Question.Report report) {
      return report(report.request());
    } else if (question instanceof Question.Workbook workbook) {
      return workbook(workbook);
    } else if (question instanceof Question.Check check) {
      return check.request().run(context, answerer.workspaces(), done);
    } else if (question instanceof Question.Overview overview) {
      return overview(overview.request());
    }
    throw Owners.declined("its result is rows");
  }

  private Future<StationResults> statistics(StatisticsOptions options, long nowMicros) {
    Selection rows = options.selection;
    Future<List<StationInfo>> named =
        rows.stations().isEmpty()
            ? Future.succeededFuture(List.of())
            : local.ownStations(
                Selection.ALL.withStations(rows.stations()).withNetworks(rows.networks()));
    return named
        .compose(
            stations ->
                StatisticsQuery.of(local, options, nowMicros)
                    .map(query -> query.asked(options, stations, nowMicros)))
        .compose(query -> collect(query, options, new StationResults()));
  }

  /**
   * @param options as the query has resolved them
   */
  private Future<StationResults> collect(
      StatisticsQuery query, StatisticsOptions options, StationResults results) {
    Workspace memory = answerer.workspaces().get();
    whenDone(memory::close);
    return query
        .prepare()
        .compose(
            read -> {
              whenDone(read::close);
              StatisticsResult input = query.open(vertx, read, answerer.workspaces());
              whenDone(input::close);
              return drain(input, results, memory).map(input);
            })
        .map(
            input -> {
              results.layout = GatheredStatistics.layout(options, input);
              results.sources.include(input.sources());
              results.removedValues = input.removedValues();
              results.removalNotices.addAll(input.notices());
              return results;
            });
  }

  private void whenDone(Runnable release) {
    done.whenComplete((value, failure) -> release.run());
  }

  private static Future<Void> drain(StatisticsResult input, StationResults into, Workspace memory) {
    return input
        .next(
            rows -> {
              memory.hold(into.statisticsBytes());
              return into.statistics.addAll(StatisticsPage.of(rows));
            })
        .compose(more -> more ? drain(input, into, memory) : Future.succeededFuture());
  }

  private Future<StationResults> report(ReportRequest request) {
    return local
        .stations(request.selection())
        .compose(
            listed ->
                listed.isEmpty()
                    ? Future.succeededFuture(new StationResults())
                    : ReportQuery.of(
                            local, request, listed, answerer.networks(), answerer.workspaces())
                        .compose(query -> query.prepare().compose(read -> report(query, read))));
  }

  private Future<StationResults> report(ReportQuery query, PreparedRead read) {
    whenDone(read::close);
    ReportQuery.Result result = query.open(vertx, read, answerer.workspaces());
    whenDone(result::close);
    var results = new StationResults();
    return result.withoutNotices(shownAs, results.reports::add).map(results);
  }

  private Future<StationResults> workbook(Question.Workbook question) {
    var reads = new WorkbookReads(context, question, answerer.workspaces(), done);
    StatisticsOptions daily = reads.daily();
    var results = new StationResults();
    return local
        .stations(question.selection())
        .compose(listed -> reads.describe(listed, results))
        .compose(described -> StatisticsQuery.of(local, daily, question.nowMicros()))
        .compose(query -> collect(query, daily, results));
  }

  private Future<StationResults> overview(OverviewRequest request) {
    var results = new StationResults();
    return local.states(request, shownAs).map(results.states::addAll).map(results);
  }
}
