package org.mesohub.query.question;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.ResultDrain;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Reduction;
import org.mesohub.weather.overview.OverviewRequest;
import org.mesohub.weather.report.ReportRequest;
import org.mesohub.weather.statistics.Workspace;

/**
 * Answers each kind of question for the networks that a plan leaves to this cluster. The notices go
 * into the results.
 */
final class OwnResults {
  private final Answerer answerer;
  private final UnaryOperator<String> shownAs;
  private final CompletableFuture<?> done;

  /** Reaches peers, also for the neighbours of checks. */
  private final ReadContext context;

  /** Reaches peers only if rows are to be fetched. */
  private final ReadContext rows;

  private final Vertx vertx = Vertx.currentContext().owner();

  /** The parameters are those of {@link Gathering}. */
  OwnResults(
      Answerer answerer, Plan plan, UnaryOperator<String> shownAs, CompletableFuture<?> done) {
    this.answerer = answerer;
    this.shownAs = shownAs;
    this.done = done;
    this.context = answerer.context().aside(Notices.acceptingFailures());
    this.rows = plan.fetched().isEmpty() ? context.local() : context;
  }

  Future<StationResults> of(Question question) {
    return compute(question)
        .map(results -> {
          results.notices.addAll(context.notices().own());
          results.peers.addAll(context.notices().reported());
          return results;
        });
  }

  private Future<StationResults> compute(Question question) {
    return switch (question) {
      case Question.Statistics statistics -> statistics(statistics);
      case Question.Report report -> report(report.request());
      case Question.Workbook workbook -> workbook(workbook);
      case Question.Check check -> check.request().run(context, answerer.workspaces(), done);
      case Question.Overview overview -> overview(overview.request());
      case Question.Table table -> table(table.query());
      case Question.Rows _, Question.Latest _, Question.Count _ ->
          throw Owners.declined("its result is rows");
    };
  }

  private Future<StationResults> statistics(Question.Statistics question) {
    return StatisticsQuery.of(rows, question)
        .map(StatisticsQuery::asked)
        .compose(query -> collect(query, new StationResults()));
  }

  private Future<StationResults> collect(StatisticsQuery query, StationResults results) {
    Workspace memory = answerer.workspaces().get();
    whenDone(memory::close);
    return query
        .prepare()
        .compose(read -> {
          whenDone(read::close);
          StatisticsResult input = query.open(vertx, read, answerer.workspaces());
          whenDone(input::close);
          return drain(input, results, memory).map(input);
        })
        .map(input -> {
          results.layout = GatheredStatistics.layout(query, input);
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
        .next(page -> {
          memory.hold(into.statisticsBytes());
          return into.statistics.addAll(StatisticsPage.of(page));
        })
        .compose(more -> more ? drain(input, into, memory) : Future.succeededFuture());
  }

  private Future<StationResults> report(ReportRequest request) {
    return rows.stations(request.selection())
        .compose(listed ->
            listed.isEmpty()
                ? Future.succeededFuture(new StationResults())
                : ReportQuery.of(rows, request, listed, answerer.networks(), answerer.workspaces())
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
    var daily = new Question.Statistics(reads.daily(), question.nowMicros());
    var results = new StationResults();
    return rows.stations(question.selection())
        .compose(listed -> reads.describe(listed, results))
        .compose(described -> StatisticsQuery.of(rows, daily))
        .compose(query -> collect(query, results));
  }

  private Future<StationResults> overview(OverviewRequest request) {
    var results = new StationResults();
    return rows.states(request, shownAs).map(results.states::addAll).map(results);
  }

  private Future<StationResults> table(Query asked) {
    Query query = asked.hinting(Objects.requireNonNull(Reduction.portable(asked.hint())));
    Workspace memory = answerer.workspaces().get();
    whenDone(memory::close);
    return DerivedReads.prepare(rows, query, false, List.of())
        .compose(read -> read.begin().andThen(begun -> read.close()))
        .compose(input -> {
          whenDone(input::close);
          Reduction reduction = Reduction.of(query.hint(), input.header().columns());
          Consumer<AnswerBatch> take =
              batch -> {
                reduction.add(batch);
                memory.hold(reduction.bytes());
              };
          return ResultDrain.into(input, take)
              .compose(read -> vertx.executeBlocking(reduction::rows, false))
              .map(needed -> {
                var results = new StationResults();
                results.columns = input.header().columns();
                results.rows.addAll(needed);
                results.sources.include(input.sources());
                return results;
              });
        });
  }
}
