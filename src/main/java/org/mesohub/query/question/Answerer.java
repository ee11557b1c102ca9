package org.mesohub.query.question;

import io.vertx.core.Future;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.mesohub.api.NodeApi.Counted;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.access.NetworkDescriptions;
import org.mesohub.api.access.NetworkView;
import org.mesohub.api.routing.Scope;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.context.Selected;
import org.mesohub.storage.scan.Query;
import org.mesohub.weather.overview.Overview;
import org.mesohub.weather.overview.OverviewRequest;
import org.mesohub.weather.overview.StationStatus;
import org.mesohub.weather.statistics.Workspace;

/**
 * Answers the {@link Question} of one request. Each answer resolves the selection first, and leaves
 * its notices in the context. Call it on a Vert.x context.
 *
 * @param workspaces supplies memory and disk space from the caller's share
 */
public record Answerer(
    ReadContext context,
    Supplier<Workspace> workspaces,
    NetworkDescriptions networks,
    Owners owners) {

  private Future<Selected> select(Question question) {
    if (question instanceof Question.OfRows rows && rows.query().history()) {
      // A history is local, and may be that of a station whose rows are all deleted.
      ReadContext local = context.local();
      return (rows.query().deletions() ? local.aside() : local)
          .select(question.selection(), question.asOfCommit())
          .compose(this::warnOfWithheldHistory);
    }
    return context.select(question.selection(), question.asOfCommit());
  }

  private Future<Selected> warnOfWithheldHistory(Selected selected) {
    return context
        .local()
        .withoutEarlierValues(selected.selection())
        .map(withheld -> {
          if (!withheld.isEmpty()) {
            context
                .notices()
                .add(ReadCode.HISTORY_WITHHELD.of(withheld.stream().sorted().toList()));
          }
          return selected;
        });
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
    return DerivedReads.prepareNamed(context, query, latest, derive);
  }

  public Future<Counted> count(Question.Count question) {
    return query(question)
        .compose(query ->
            DerivedReads.count(context, query, DerivedReads.derived(query, question.derive())));
  }

  public Future<PreparedRead> table(Question.Table question) {
    return query(question)
        .compose(query -> {
          Supplier<Future<PreparedRead>> fromRows =
              () -> DerivedReads.prepare(context, query, question.latest(), question.derived());
          var confined = new Question.Table(query, question.latest(), question.derived());
          return confined.isReducible()
              ? Gathering.forClient(
                  this, confined, divided -> OwnersTable.of(divided, query, fromRows), fromRows)
              : fromRows.get();
        });
  }

  /** See {@link Gathering#answer}. */
  private <T> Future<T> gather(
      Question question,
      CompletableFuture<?> done,
      Function<StationResults, T> finish,
      Supplier<Future<T>> fromRows) {
    return Gathering.forClient(
        this, question, divided -> divided.answer(done, finish, fromRows), fromRows);
  }

  /** Completes when the client is known to have gone. */
  private CompletableFuture<Void> gone() {
    var gone = new CompletableFuture<Void>();
    context.reach().whenGone().accept(() -> gone.complete(null));
    return gone;
  }

  public Future<StatisticsAnswer> statistics(Question.Statistics asked) {
    return select(asked)
        .compose(selected -> {
          Question.Statistics question = asked.selecting(selected.selection());
          Supplier<Future<StatisticsAnswer>> fromRows =
              () -> StatisticsQuery.of(context, question).map(StatisticsQuery::asked);
          return Gathering.forClient(
              this,
              question,
              divided ->
                  Future.succeededFuture(
                      new OwnersStatistics(question, divided, context.notices(), fromRows)),
              fromRows);
        });
  }

  /** Fails as NOT_FOUND if the station is unknown. */
  public Future<ReportAnswer> report(Question.Report question) {
    return select(question)
        .compose(selected -> {
          Supplier<Future<ReportQuery>> fromRows =
              () ->
                  SelectedStations.ofProduct(context, selected.selection(), question.asOfCommit())
                      .compose(listed ->
                          ReportQuery.of(
                              context, question.request(), listed, networks, workspaces));
          // An owner would describe its network in its own words, and not in this cluster's.
          Supplier<Future<ReportAnswer>> read = () -> fromRows.get().map(query -> query);
          List<?> variant = List.of(question.request(), networks.key());
          return selected.ownIds().isEmpty() && !networks.describesForeign()
              ? Gathering.forClient(
                  this,
                  question,
                  divided ->
                      Future.succeededFuture(
                          new OwnersReport(divided, variant, context.notices(), fromRows)),
                  read)
              : read.get();
        });
  }

  /** The caller closes the result. */
  public Future<WorkbookQuery> workbook(Question.Workbook asked) {
    NetworkView view = context.view();
    Function<String, NetworkDescription> described = id -> networks.of(id, view);
    return select(asked)
        .map(selected -> asked.selecting(selected.selection()))
        .compose(question ->
            gather(
                question,
                gone(),
                results -> new WorkbookQuery(context, question, results, workspaces, described),
                () ->
                    Future.succeededFuture(
                        new WorkbookQuery(context, question, null, workspaces, described))));
  }

  /**
   * @param done the caller must complete it; that cancels the check and releases its memory
   */
  public Future<CheckQuery.Result> check(Question.Check asked, CompletableFuture<?> done) {
    return select(asked)
        .map(selected -> asked.selecting(selected.selection()))
        .compose(question ->
            gather(
                    question,
                    done,
                    Answerer::withRows,
                    () -> question.request().run(context, workspaces, done))
                .compose(results -> CheckSummary.finish(context, question.request(), results)));
  }

  /** An empty result is left to the read of rows, which confirms the digests of peers. */
  private static StationResults withRows(StationResults results) {
    if (results.reporting.isEmpty()) {
      throw Owners.declined("the owners have no rows");
    }
    return results;
  }

  /**
   * It has the stations of peers if the request says so or names a partner's, and else a hint if
   * there are peers.
   */
  public Future<Overview> overview(Question.Overview question) {
    return select(question)
        .compose(selected -> {
          OverviewRequest own = question.request().selecting(selected.selection());
          boolean withPeers =
              own.federated() || (context.scope() == Scope.AUTO && selected.namesPartners());
          return withPeers ? federated(own.withPeers()) : context.overview(own, null);
        })
        .compose(overview -> {
          context.record(
              overview.incomplete().stream()
                  .map(peer -> new PeerOutcome(peer, PeerOutcome.State.UNREACHABLE, 0, ""))
                  .toList());
          return context.scope() == Scope.AUTO && overview.cluster().isEmpty()
              ? context.hasPeers().map(any -> any ? overview.withoutPeers() : overview)
              : Future.succeededFuture(overview);
        });
  }

  private Future<Overview> federated(OverviewRequest request) {
    return gather(
            new Question.Overview(request),
            gone(),
            results -> Optional.of(results.states),
            () -> Future.succeededFuture(Optional.<List<StationStatus>>empty()))
        .compose(gathered -> context.overview(request, gathered.orElse(null)));
  }

  /**
   * Why a result is empty, or lacks something that its question names.
   *
   * @param zone of the times in the notices
   */
  public Future<List<Notice>> explain(Question.Rows question, ResultSummary result, ZoneId zone) {
    return context
        .meaning(question.selection())
        .compose(meant ->
            new MissingData(
                    context, question.query().selecting(meant), question.derive(), result, zone)
                .explain());
  }
}
