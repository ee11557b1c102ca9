package org.mesohub.query.question;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.SplitRead;
import org.mesohub.api.StatisticsPart;
import org.mesohub.api.StatisticsTask;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Notice;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.derived.Derivation;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.weather.statistics.Assumptions;
import org.mesohub.weather.statistics.OverStations;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Workspace;
import org.mesohub.weather.statistics.index.IndexColumn;
import org.mesohub.weather.statistics.index.IndexRequest;

/**
 * A client's request for statistics. Where each network is at one cluster, the clusters compute
 * their own stations; otherwise, and if that fails, this node aggregates the rows of all.
 */
public final class StatisticsQuery implements StatisticsAnswer {
  private final StatisticsReads plan;
  private final Query rows;
  private final @Nullable Split split;

  private final @Nullable Staged staged;
  private boolean isAsked;

  private record Split(SplitRead read, StatisticsTask task) {}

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
      StatisticsReads plan, Query rows, @Nullable Split split, @Nullable Staged staged) {
    this.staged = staged;
    this.plan = plan;
    this.rows = rows;
    this.split = split;
  }

  /** Resolves the names of the variables, which changes {@code options}. */
  public static Future<StatisticsQuery> of(
      ReadContext context, StatisticsOptions options, long nowMicros) {
    if (!options.indices.isEmpty()) {
      return Future.succeededFuture()
          .compose(start -> indices(context, new IndexRequest(options, nowMicros), nowMicros));
    }
    if (!OverStations.isRequested(options.by)) {
      return plain(context, options, nowMicros);
    }
    // Stations can be pooled only in one unit.
    options.units = options.units.isEmpty() ? "metric" : options.units;
    return plain(context, options, nowMicros)
        .map(
            query -> {
              Supplier<OverStations> stage = () -> new OverStations(query.request(), options.by);
              return query.with(
                  new Staged(
                      (workers, bytes) -> stage.get(),
                      stage.get().columns(),
                      List.of(),
                      options.by));
            });
  }

  private static Future<StatisticsQuery> plain(
      ReadContext context, StatisticsOptions options, long nowMicros) {
    return StatisticsReads.of(context, options, nowMicros)
        .compose(
            plan ->
                plan.resolve(plan.request().selection())
                    .compose(
                        rows ->
                            new StatisticsQuery(plan, rows, null, null).split(options, nowMicros)));
  }

  private static Future<StatisticsQuery> indices(
      ReadContext context, IndexRequest request, long nowMicros) {
    StatisticsOptions daily = request.statistics();
    return SelectedStations.of(context, daily.selection, daily.asOfCommit)
        .compose(
            listed -> {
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
              return plain(context, daily, nowMicros).map(query -> query.with(staged));
            });
  }

  private static IndexRequest.Site site(SelectedStations.Entry entry) {
    NodeApi.StationInfo info = entry.info();
    var rows = new TimeRange(info.firstMicros(), info.lastMicros() + 1);
    return new IndexRequest.Site(info.key(), entry.timeline(), rows, info.variables());
  }

  private StatisticsQuery with(Staged made) {
    return new StatisticsQuery(plan, rows, split, made);
  }

  private Future<StatisticsQuery> split(StatisticsOptions options, long nowMicros) {
    return plan.context()
        .hasPeers()
        .compose(hasPeers -> hasPeers ? route() : Future.succeededFuture(Optional.empty()))
        .compose(
            read ->
                read.isEmpty()
                    ? Future.succeededFuture(this)
                    : task(options, nowMicros)
                        .map(
                            task ->
                                new StatisticsQuery(plan, rows, new Split(read.get(), task), null)))
        // The read of the rows reports a failure.
        .otherwise(this);
  }

  private Future<Optional<SplitRead>> route() {
    List<Derived> derived = request().derived();
    return plan.context().split(derived.isEmpty() ? rows : Derivation.inputQuery(rows, derived));
  }

  private Future<StatisticsTask> task(StatisticsOptions options, long nowMicros) {
    boolean untilNow = request().rowsInProgress() != null;
    String hash = StatisticsHashes.ofRequest(request(), rows);
    return StatisticsHashes.ofStations(plan, rows.selection(), options.empty)
        .map(stations -> new StatisticsTask(options, nowMicros, untilNow, hash, stations));
  }

  @Override
  public StatisticsRequest request() {
    return plan.request();
  }

  /**
   * Makes this the question of its request: its assumptions and the notices of its result become
   * the request's.
   *
   * @param named the stations that the request names
   */
  StatisticsQuery asked(
      StatisticsOptions options, List<NodeApi.StationInfo> named, long nowMicros) {
    isAsked = true;
    var stations =
        Stream.concat(plan.described().stream(), named.stream().map(StatisticsReads::described));
    plan.context()
        .notices()
        .addAll(
            options.indices.isEmpty()
                ? Assumptions.of(options, request(), stations.toList())
                : new IndexRequest(options, nowMicros).assumptions());
    return this;
  }

  @Override
  public Future<PreparedRead> prepare() {
    Staged made = staged;
    return made == null
        ? prepareRows()
        : prepareRows().map(read -> new DependentRead(read, made.variant, null));
  }

  private Future<PreparedRead> prepareRows() {
    if (split == null) {
      return plan.prepare(rows);
    }
    AnswerName routed = split.read.name();
    StatisticsTask task = split.task;
    String text =
        DependentRead.hash(
            Stream.of(routed.text(), task.requestHash(), new TreeMap<>(task.stationHashes())));
    return Future.succeededFuture(
        new DeferredRead(
            split.read.commit(),
            new AnswerName(text, false, routed.deadlineNanos(), routed.validator()),
            () -> {
              AnswerName.discard(routed); // the rows have a plan of their own
              return plan.prepare(rows);
            }));
  }

  @Override
  public StatisticsResult open(Vertx vertx, PreparedRead read, Supplier<Workspace> workspaces) {
    return new Result(
        new StatisticsStream(vertx, request(), plan.stations(), read, workspaces.get()),
        split == null
            ? null
            : new MergedStatistics(
                vertx, plan.context().local(), split.read, split.task, workspaces),
        staged == null ? null : new StagedRows(vertx, staged.stage, workspaces.get()));
  }

  /**
   * Fails where a read of the rows would do more: it confirms the digests before it finds nothing,
   * and rejects a variable that it does not find.
   */
  private Future<StatisticsPart> confirmed(StatisticsPart all) {
    for (String name : rows.quality().stored(rows.variables())) {
      if (VariableDictionary.named(name).isEmpty()
          && Derived.named(name).isEmpty()
          && all.columns().stream().noneMatch(column -> column.variable().equals(name))) {
        throw SplitRead.declined("no cluster has values of " + name);
      }
    }
    if (!all.sources().list().isEmpty()) {
      return Future.succeededFuture(all);
    }
    Optional<AnswerName> planned = Optional.ofNullable(split).map(one -> one.read.name());
    planned.ifPresent(AnswerName::discard);
    return plan.context()
        .peerVersions(true)
        .compose(versions -> route())
        .map(
            again -> {
              if (!again.map(one -> one.name().text()).equals(planned.map(AnswerName::text))) {
                throw SplitRead.declined("the digests were stale");
              }
              return all;
            });
  }

  private final class Result implements StatisticsResult {
    private final StatisticsStream fromRows;
    private final @Nullable MergedStatistics merged;
    private final @Nullable StagedRows stage;

    /** Completes with the summary of {@link #merged}, or with null to aggregate rows. */
    private @Nullable Future<@Nullable StatisticsPart> begun;

    private volatile boolean hasRecorded;
    private volatile boolean closed;

    private Result(
        StatisticsStream fromRows, @Nullable MergedStatistics merged, @Nullable StagedRows stage) {
      this.stage = stage;
      this.fromRows = fromRows;
      this.merged = merged;
    }

    @Override
    public <T> Future<T> next(Function<List<StatisticsRow>, T> encode) {
      return stage == null ? nextStatistics(encode) : stage.next(this::nextStatistics, encode);
    }

    /** Runs once all rows are aggregated, and before the first statistics are encoded. */
    private void record() {
      hasRecorded = true;
      StatisticsPart all = summary();
      if (all != null) {
        plan.context().record(all.peers());
      }
      if (isAsked) {
        plan.context().notices().addAll(notices());
      }
    }

    private <T> Future<T> nextStatistics(Function<List<StatisticsRow>, T> take) {
      Function<List<StatisticsRow>, T> encode =
          page -> {
            if (!hasRecorded) {
              record();
            }
            return take.apply(page);
          };
      MergedStatistics parts = merged;
      if (parts == null) {
        return fromRows.next(encode);
      }
      if (begun == null) {
        begun = begin(parts);
      }
      return begun.compose(all -> all == null ? fromRows.next(encode) : parts.next(encode));
    }

    private Future<@Nullable StatisticsPart> begin(MergedStatistics parts) {
      return parts
          .begin()
          .compose(done -> confirmed(parts.summary()))
          .<@Nullable StatisticsPart>transform(
              all -> {
                if (all.succeeded()) {
                  return Future.succeededFuture(all.result());
                }
                parts.close();
                return closed ? Future.failedFuture(all.cause()) : Future.succeededFuture();
              });
    }

    private @Nullable StatisticsPart summary() {
      return begun == null ? null : begun.result();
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
      StatisticsPart all = summary();
      return all == null ? fromRows.input().sources() : all.sources();
    }

    @Override
    public List<PeerOutcome> peers() {
      StatisticsPart all = summary();
      return all == null ? fromRows.input().peers() : plan.context().notices().with(all.peers());
    }

    @Override
    public long removedValues() {
      StatisticsPart all = summary();
      return all == null ? fromRows.removedValues() : all.removedValues();
    }

    @Override
    public List<Notice> notices() {
      StatisticsPart all = summary();
      return all == null ? fromRows.notices() : all.notices();
    }

    @Override
    public void close() {
      closed = true;
      fromRows.close();
      if (stage != null) {
        stage.close();
      }
      if (merged != null) {
        merged.close();
      }
    }
  }
}
