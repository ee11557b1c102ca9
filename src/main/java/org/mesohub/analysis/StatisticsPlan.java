package org.mesohub.analysis;

import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.Reach;
import org.mesohub.api.StationEdits;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.station.RecordHistory;
import org.mesohub.statistics.StationFacts;
import org.mesohub.statistics.StationZones;
import org.mesohub.statistics.StatisticsOptions;
import org.mesohub.statistics.StatisticsRequest;
import org.mesohub.statistics.precipitation.OutageSearch;
import org.mesohub.statistics.precipitation.Reports;

/**
 * A request with the stations that it needs. Statistics aggregate the rows of one ordinary read, so
 * they see one snapshot, and each row once however many clusters store it.
 */
public record StatisticsPlan(
    NodeApi node, StatisticsRequest request, Listed<StationFacts> stations) {
  /**
   * Resolves the names of the variables, which changes {@code options}. The result is independent
   * of the clock, and so stays cached, unless a period in progress has rows.
   */
  @Internal(shared = true)
  public static Future<StatisticsPlan> of(NodeApi node, StatisticsOptions options, long nowMicros) {
    return StoredNames.resolveSubjects(node, options)
        .compose(
            resolved -> hasRows(node, new StatisticsRequest(resolved, nowMicros).rowsInProgress()))
        .compose(untilNow -> of(node, new StatisticsRequest(options, nowMicros, untilNow)));
  }

  /** Also true if that is unknown, or would take a request to peers. */
  private static Future<Boolean> hasRows(NodeApi node, @Nullable Query rows) {
    if (rows == null) {
      return Future.succeededFuture(false);
    }
    return node.peerVersions(false)
        .compose(
            peers ->
                peers.isEmpty()
                    ? node.query(rows)
                        .compose(
                            result -> result.next(batch -> true).andThen(done -> result.close()))
                        .map(first -> first != null)
                    : Future.succeededFuture(true))
        // The read of the statistics reports a failure, if it affects their rows.
        .otherwise(true);
  }

  /** Fails if the result would be too large. */
  public static Future<StatisticsPlan> of(NodeApi node, StatisticsRequest request) {
    return of(node, request, request.selection());
  }

  /** A plan for the stations of {@code rows}. */
  static Future<StatisticsPlan> of(NodeApi node, StatisticsRequest request, Selection rows) {
    if (!request.needsStations()) {
      return withSchedules(node, request, rows)
          .map(listed -> new StatisticsPlan(node, request, listed));
    }
    return SelectedStations.of(node, rows, request.query().asOfCommit())
        .map(
            listed -> {
              List<StationFacts> facts =
                  listed.items().stream()
                      .filter(one -> one.info().rows() > 0)
                      .map(one -> facts(request, one))
                      .toList();
              request.checkSize(facts);
              return new StatisticsPlan(node, request, new Listed<>(facts, listed.peers()));
            });
  }

  /**
   * The stations whose records say when they report, or when their rain counters reset. Listing is
   * costly, so it is done only if a peer may have rows in the range, or if a local record says
   * either.
   */
  private static Future<Listed<StationFacts>> withSchedules(
      NodeApi node, StatisticsRequest request, Selection rows) {
    long commit = request.query().asOfCommit();
    TimeRange range = request.query().selection().range();
    boolean readsCounters = request.query().variables().contains(PlainNames.SINCE_LOCAL_MIDNIGHT);
    Function<NodeApi, Future<Listed<SelectedStations.Entry>>> list =
        view ->
            SelectedStations.of(view, rows, commit, range)
                // The read of the rows reports damage within the range.
                .recover(e -> SelectedStations.of(view.skippingDamage(), rows, commit, range));
    return (commit == 0 ? node.asksPeers(rows.withRange(range)) : Future.succeededFuture(false))
        .compose(
            asks ->
                asks
                    ? list.apply(node)
                    : hasSchedules(node, rows, commit, readsCounters)
                        .compose(
                            any ->
                                any
                                    ? list.apply(node.reaching(Reach.LOCAL))
                                    : Future.succeededFuture(
                                        Listed.<SelectedStations.Entry>own(List.of()))))
        .map(
            all ->
                new Listed<>(
                    all.items().stream()
                        .filter(one -> one.info().rows() > 0)
                        .map(one -> facts(request, one))
                        .filter(
                            one ->
                                !one.intervals().isEmpty()
                                    || (readsCounters && hasCounterZone(one)))
                        .toList(),
                    all.peers().stream()
                        .filter(PeerOutcome::isIncomplete)
                        .map(DependentRead::withoutIntervals)
                        .toList()));
  }

  /** False for a node without station records. */
  private static Future<Boolean> hasSchedules(
      NodeApi node, Selection rows, long commit, boolean zones) {
    return node.edits()
        .histories(new StationEdits.Filter(rows, Set.of(), false, commit, network -> true))
        .map(all -> all.values().stream().anyMatch(one -> hasSchedule(one, zones)))
        .recover(
            e -> StoredNames.isInvalid(e) ? Future.succeededFuture(false) : Future.failedFuture(e));
  }

  private static boolean hasSchedule(RecordHistory history, boolean zones) {
    return history.periods().stream()
        .anyMatch(one -> one.intervalMicros() > 0 || (zones && !one.timeZone().isEmpty()));
  }

  private static boolean hasCounterZone(StationFacts station) {
    return !station.zone().isEmpty()
        && station.variables().contains(PlainNames.SINCE_LOCAL_MIDNIGHT);
  }

  private static StationFacts facts(StatisticsRequest request, SelectedStations.Entry entry) {
    NodeApi.StationInfo station = entry.info();
    var rows = new TimeRange(station.firstMicros(), station.lastMicros() + 1);
    return StationZones.facts(
        request,
        station.key(),
        entry.timeline(),
        rows,
        station.variables(),
        station.history().intervals());
  }

  /** The read of the rows to aggregate. Its name is that of the statistics. */
  public Future<PreparedRead> prepare() {
    return resolve(request.selection()).compose(this::prepare);
  }

  /** The query of the rows to aggregate, for the stations and networks of {@code keys}. */
  Future<Query> resolve(Selection keys) {
    Query all = request.query();
    // The query also names a possible own column, such as precip, which may not exist.
    return StoredNames.resolveVariables(
            node, all.of(narrowed(all.selection(), keys), 0).hinting(all.hint()))
        .compose(query -> StoredNames.resolveConditions(node, query, request.derived()));
  }

  /** A selection with the stations and networks of another. */
  static Selection narrowed(Selection all, Selection keys) {
    return new Selection(all.range(), keys.stations(), keys.networks(), all.bbox(), all.where());
  }

  /**
   * @param query from {@link #resolve}
   */
  Future<PreparedRead> prepare(Query query) {
    return margin(query).compose(this::prepare);
  }

  Future<OutageSearch> margin(Query query) {
    TimeRange sufficient = request.query(false).selection().range();
    boolean listsNoCounter =
        request.needsStations()
            && stations.peers().stream().noneMatch(PeerOutcome::isIncomplete)
            && stations.items().stream().noneMatch(one -> Reports.hasCounter(one.variables()));
    return listsNoCounter && query.asOfCommit() == 0
        ? Future.succeededFuture(new OutageSearch(query.within(sufficient)))
        : CounterMargin.fit(node, query, sufficient);
  }

  Future<PreparedRead> prepare(OutageSearch margin) {
    String variant =
        DependentRead.hash(
            Stream.concat(
                Stream.of(request.cacheKey()),
                stations.items().stream()
                    .map(
                        one ->
                            List.of(
                                one.key(),
                                one.zone(),
                                one.longitude(),
                                one.zoneChanged(),
                                one.intervals(),
                                one.variables()))));
    return DerivedReads.prepareResolved(node, margin.query(), false, request.derived())
        .map(rows -> new DependentRead(rows, variant, stations.peers(), null));
  }
}
