package org.mesohub.query.question;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.Query;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.weather.statistics.Assumptions;
import org.mesohub.weather.statistics.OverStations;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Workspace;
import org.mesohub.weather.statistics.index.IndexColumn;
import org.mesohub.weather.statistics.index.IndexRequest;

/** Statistics or indices that this node aggregates from one read. */
public final class StatisticsQuery implements StatisticsAnswer {

  private final StatisticsReads plan;
  private final Query rows;

  /** With the names of its variables resolved, unless it asks for indices. */
  private final Question.Statistics question;

  private final @Nullable Staged staged;
  private boolean isAsked;

  /**
   * What is made of the statistics.
   *
   * @param variant everything beside them that this depends on
   */
  private record Staged(
      StagedRows.Factory stage,
      List<Statistic> columns,
      List<IndexColumn> indices,
      String variant) {}

  private StatisticsQuery(
      StatisticsReads plan, Query rows, Question.Statistics question, @Nullable Staged staged) {
    this.plan = plan;
    this.rows = rows;
    this.question = question;
    this.staged = staged;
  }

  public static Future<StatisticsQuery> of(ReadContext context, Question.Statistics question) {
    StatisticsOptions options = question.options();
    long now = question.nowMicros();
    if (!options.indices.isEmpty()) {
      return Futures.attempt(() -> indices(context, question));
    }
    if (!OverStations.isRequested(options.by)) {
      return plain(context, options, now);
    }
    options.units = OverStations.units(options.units);
    if (!OverStations.isByAttribute(options.by)) {
      return plain(context, options, now)
          .map(query ->
              query.pooled(() -> new OverStations(query.request(), options.by), options.by));
    }
    return context
        .attributes(options.selection, options.asOfCommit)
        .map(attributes -> OverStations.pools(options.by, attributes))
        .compose(pools -> {
          var unlisted = new StationKey("", Groups.fold(options.by) + "=");
          UnaryOperator<StationKey> poolOf = station -> pools.getOrDefault(station, unlisted);
          String variant = DependentRead.hash(Stream.of(unlisted, pools));
          return plain(context, options, now)
              .map(query -> query.pooled(() -> new OverStations(query.request(), poolOf), variant));
        });
  }

  private StatisticsQuery pooled(Supplier<OverStations> stage, String variant) {
    var pooled =
        new Staged((workers, bytes) -> stage.get(), stage.get().columns(), List.of(), variant);
    return new StatisticsQuery(plan, rows, question, pooled);
  }

  /** Resolves the names of the variables, which changes {@code options}. */
  private static Future<StatisticsQuery> plain(
      ReadContext context, StatisticsOptions options, long nowMicros) {
    return StatisticsReads.of(context, options, nowMicros)
        .compose(plan ->
            plan.resolve()
                .map(rows ->
                    new StatisticsQuery(
                        plan, rows, new Question.Statistics(options, nowMicros), null)));
  }

  private static Future<StatisticsQuery> indices(
      ReadContext context, Question.Statistics question) {
    var request = new IndexRequest(question.options(), question.nowMicros());
    StatisticsOptions daily = request.statistics();
    return SelectedStations.of(context, daily.selection, daily.asOfCommit)
        .compose(listed -> {
          List<IndexRequest.Site> sites =
              listed.stream()
                  .filter(one -> one.info().rows() > 0)
                  .map(StatisticsQuery::site)
                  .toList();
          if (context.notices().isComplete()) {
            request.check(sites);
          }
          String variant =
              DependentRead.hash(
                  Stream.concat(
                      Stream.of(request.cacheKey()),
                      sites.stream().map(one -> List.of(one.key(), one.timeline()))));
          var staged =
              new Staged(
                  (workers, bytes) -> request.stage(sites, workers, bytes),
                  request.statisticColumns(),
                  request.columns(),
                  variant);
          return plain(context, daily, question.nowMicros())
              .map(query -> new StatisticsQuery(query.plan, query.rows, question, staged));
        });
  }

  private static IndexRequest.Site site(SelectedStations.Entry entry) {
    NodeApi.StationInfo info = entry.info();
    var rows = new TimeRange(info.firstMicros(), info.lastMicros() + 1);
    return new IndexRequest.Site(info.key(), entry.timeline(), rows, info.variables());
  }

  @Override
  public StatisticsRequest request() {
    return plan.request();
  }

  /** Those of the question, with everyday names resolved. */
  List<String> variables() {
    return question.variables();
  }

  /**
   * Makes this the question of its request: its assumptions and the notices of its result become
   * the request's.
   */
  StatisticsQuery asked() {
    isAsked = true;
    StatisticsOptions options = question.options();

    plan.context()
        .notices()
        .addAll(
            options.indices.isEmpty()
                ? Assumptions.of(request())
                : new IndexRequest(options, question.nowMicros()).assumptions());
    return this;
  }

  @Override
  public Future<PreparedRead> prepare() {
    Staged made = staged;
    return plan.prepare(rows)
        .map(read -> made == null ? read : new DependentRead(read, made.variant, null));
  }

  @Override
  public StatisticsResult open(Vertx vertx, PreparedRead read, Supplier<Workspace> workspaces) {
    return new Result(
        new StatisticsStream(vertx, request(), plan.stations(), read, workspaces.get()),
        staged == null ? null : new StagedRows(vertx, staged.stage, workspaces.get()));
  }

  private final class Result implements StatisticsResult {
    private final StatisticsStream stream;
    private final @Nullable StagedRows stage;
    private volatile boolean hasRecorded;

    private Result(StatisticsStream stream, @Nullable StagedRows stage) {
      this.stream = stream;
      this.stage = stage;
    }

    @Override
    public <T> Future<T> next(Function<List<StatisticsRow>, T> encode) {
      return stage == null ? nextStatistics(encode) : stage.next(this::nextStatistics, encode);
    }

    private <T> Future<T> nextStatistics(Function<List<StatisticsRow>, T> take) {
      return stream.next(
          page -> {
            // All rows are aggregated before the first statistics are encoded.
            if (isAsked && !hasRecorded) {
              hasRecorded = true;
              plan.context().notices().addAll(notices());
            }
            return take.apply(page);
          },
          stage != null);
    }

    @Override
    public List<Statistic> columns() {
      return staged == null ? request().columns() : staged.columns;
    }

    @Override
    public List<IndexColumn> indexColumns() {
      return staged == null ? List.of() : staged.indices;
    }

    @Override
    public AnswerSources sources() {
      return stream.input().sources();
    }

    @Override
    public List<PeerOutcome> peers() {
      return stream.input().peers();
    }

    @Override
    public long removedValues() {
      return stream.removedValues();
    }

    @Override
    public List<Notice> notices() {
      return stream.notices();
    }

    @Override
    public void close() {
      stream.close();
      if (stage != null) {
        stage.close();
      }
    }
  }
}
