package org.mesohub.analysis;

import io.vertx.core.Future;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.mesohub.Internal;
import org.mesohub.access.NetworkDescriptions;
import org.mesohub.access.NetworkView;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ForwardingRead;
import org.mesohub.api.NodeApi.Counted;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.notice.Notice;
import org.mesohub.overview.Overview;
import org.mesohub.overview.OverviewRequest;
import org.mesohub.query.Condition;
import org.mesohub.query.Conditions;
import org.mesohub.query.Query;
import org.mesohub.read.ReadContext;
import org.mesohub.read.Selected;
import org.mesohub.routing.Scope;
import org.mesohub.statistics.StatisticsOptions;
import org.mesohub.statistics.Workspace;

/**
 * Answers the {@link Question} of one request. Each answer resolves the selection first, and leaves
 * its notices in the context. Call it on a Vert.x context.
 *
 * @param workspaces supplies memory and disk space from the caller's share
 */
@Internal(shared = true)
public record Answerer(
    ReadContext context, Supplier<Workspace> workspaces, NetworkDescriptions networks) {
  private Future<Selected> select(Question question) {
    if (question instanceof Question.OfRows rows && rows.query().history()) {
      // A history is local, and may be that of a station whose rows are all deleted.
      ReadContext local = context.local();
      return (rows.query().deletions() ? local.aside() : local)
          .select(question.selection(), question.asOfCommit());
    }
    return context.select(question.selection(), question.asOfCommit());
  }

  private Future<Query> query(Question.OfRows question) {
    return select(question).map(selected -> selected.confine(question.query()));
  }

  public Future<PreparedRead> rows(Question.Rows question) {
    return query(question).compose(query -> prepare(query, false, question.derive()));
  }

  public Future<PreparedRead> latest(Question.Latest question) {
    return query(question)
        .compose(query -> LatestRange.limit(context, query, question.nowMicros()))
        .compose(query -> prepare(query, true, question.derive()));
  }

  private Future<PreparedRead> prepare(Query query, boolean latest, boolean derive) {
    List<Condition> where = query.selection().where();
    return DerivedReads.prepareNamed(context, query, latest, derive)
        .map(
            read ->
                where.isEmpty()
                    ? read
                    : new ForwardingRead(read) {
                      @Override
                      public Future<AnswerStream> begin() {
                        return read.begin()
                            .map(
                                result -> {
                                  context
                                      .notices()
                                      .addAll(
                                          Conditions.unitNotes(where, result.header().columns()));
                                  return result;
                                });
                      }
                    });
  }

  public Future<Counted> count(Question.Count question) {
    return query(question)
        .compose(
            query ->
                DerivedReads.count(context, query, DerivedReads.derived(query, question.derive())));
  }

  public Future<PreparedRead> table(Question.Table question) {
    return query(question)
        .compose(
            query -> DerivedReads.prepare(context, query, question.latest(), question.derived()));
  }

  /** Changes the question's options: it resolves their names, and fills in defaults. */
  public Future<StatisticsQuery> statistics(Question.Statistics question) {
    StatisticsOptions options = question.options();
    return select(question)
        .compose(
            selected -> {
              options.selection = selected.selection();
              return StatisticsQuery.of(context, options, question.nowMicros())
                  .map(query -> query.asked(options, selected.stations(), question.nowMicros()));
            });
  }

  /** Fails as NOT_FOUND if the station is unknown. */
  public Future<ReportQuery> report(Question.Report question) {
    return select(question)
        .compose(selected -> context.stations(selected.selection()))
        .compose(
            listed -> ReportQuery.of(context, question.request(), listed, networks, workspaces));
  }

  /** The caller closes the result. */
  public Future<WorkbookQuery> workbook(Question.Workbook question) {
    StatisticsOptions options = question.options();
    NetworkView view = context.view();
    return select(question)
        .map(
            selected -> {
              options.selection = selected.selection();
              return new WorkbookQuery(
                  context, options, question.nowMicros(), workspaces, id -> networks.of(id, view));
            });
  }

  /**
   * @param done the caller must complete it; that cancels the check and releases its memory
   */
  public Future<CheckQuery.Result> check(Question.Check question, CompletableFuture<?> done) {
    return select(question)
        .compose(
            selected ->
                question
                    .request()
                    .selecting(selected.selection())
                    .start(context, workspaces, done));
  }

  /**
   * It has the stations of peers only if the request says so, and else a hint if there are peers.
   */
  public Future<Overview> overview(Question.Overview question) {
    OverviewRequest request = question.request();
    return select(question)
        .compose(selected -> context.overview(request.selecting(selected.selection())))
        .compose(
            overview -> {
              context.record(
                  overview.incomplete().stream()
                      .map(peer -> new PeerOutcome(peer, PeerOutcome.State.UNREACHABLE, 0, ""))
                      .toList());
              return context.scope() == Scope.AUTO
                  ? context.hasPeers().map(any -> any ? overview.withoutPeers() : overview)
                  : Future.succeededFuture(overview);
            });
  }

  /**
   * Why a result is empty, or lacks something that its question names.
   *
   * @param zone of the times in the notices
   */
  public Future<List<Notice>> explain(Question.Rows question, ResultSummary result, ZoneId zone) {
    return context
        .meaning(question.selection())
        .compose(
            meant ->
                new MissingData(
                        context, question.query().selecting(meant), question.derive(), result, zone)
                    .explain());
  }
}
