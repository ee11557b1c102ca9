package org.mesohub.query.question;

import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.StationEdits;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.statistics.StationFacts;
import org.mesohub.weather.statistics.StationZones;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.precipitation.EarlierReadings;

/**
 * A request with the stations that it needs. Statistics aggregate the rows of one ordinary read, so
 * they see one snapshot, and each row once however many clusters store it.
 */
record StatisticsReads(
    ReadContext context, StatisticsRequest request, List<StationFacts> stations) {
  /**
   * Resolves the names of the variables, which changes {@code options}. The result is independent
   * of the clock, and so stays cached, unless a period in progress has rows.
   */
  static Future<StatisticsReads> of(
      ReadContext context, StatisticsOptions options, long nowMicros) {
    return StoredNames.resolveSubjects(context, options)
        .compose(resolved ->
            hasRows(context, new StatisticsRequest(resolved, nowMicros).rowsInProgress()))
        .compose(untilNow -> of(context, new StatisticsRequest(options, nowMicros, untilNow)));
  }

  /** Also true if that is unknown, or would take a request to peers. */
  private static Future<Boolean> hasRows(ReadContext context, @Nullable Query rows) {
    if (rows == null) {
      return Future.succeededFuture(false);
    }
    return context
        .hasPeers()
        .compose(hasPeers ->
            !hasPeers
                ? context
                    .query(rows)
                    .compose(result -> result.next(batch -> true).andThen(done -> result.close()))
                    .map(first -> first != null)
                : Future.succeededFuture(true))
        // The read of the statistics reports a failure, if it affects their rows.
        .otherwise(true);
  }

  /** Fails if the result would be too large. */
  static Future<StatisticsReads> of(ReadContext context, StatisticsRequest request) {
    return of(context, request, request.selection());
  }

  /** A plan for the stations of {@code rows}. */
  static Future<StatisticsReads> of(
      ReadContext context, StatisticsRequest request, Selection rows) {
    if (!request.needsStations()) {
      return withSchedules(context, request, rows);
    }
    return listed(context, rows, request.query().asOfCommit(), TimeRange.ALL)
        .map(listed -> {
          List<StationFacts> facts = facts(request, listed).toList();
          request.checkSize(facts);
          return new StatisticsReads(context, request, facts);
        });
  }

  /**
   * A plan with the stations whose records say when they report, or how their rain gauges work.
   * Listing is costly, so it is done only if a peer may have rows in the range, or if a local
   * record says either.
   */
  private static Future<StatisticsReads> withSchedules(
      ReadContext context, StatisticsRequest request, Selection rows) {
    long commit = request.query().asOfCommit();
    TimeRange range = request.query().selection().range();
    boolean readsCounters = request.query().variables().contains(PlainNames.SINCE_LOCAL_MIDNIGHT);
    boolean readsRain = request.totalsRain();
    Predicate<StationFacts> isScheduled =
        one ->
            !one.intervals().isEmpty()
                || (readsRain && !one.gauges().isEmpty())
                || (readsCounters && hasCounterZone(one));
    Function<ReadContext, Future<StatisticsReads>> list =
        view ->
            listed(view, rows, commit, range)
                .map(all ->
                    new StatisticsReads(
                        context, request, facts(request, all).filter(isScheduled).toList()));
    Function<Map<StationKey, RecordHistory>, Future<StatisticsReads>> own =
        histories ->
            histories.values().stream()
                    .anyMatch(one ->
                        hasSchedule(one, readsCounters)
                            || (readsRain && !GaugeRecord.of(one).isEmpty()))
                ? list.apply(context.local())
                : Future.succeededFuture(new StatisticsReads(context, request, List.of()));
    return (commit == 0 ? context.asksPeers(rows.withRange(range)) : Future.succeededFuture(false))
        .compose(asks ->
            asks
                ? list.apply(context.tentative(ReadCode.NO_INTERVALS))
                : histories(context, rows, commit).compose(own));
  }

  /** Skips lost chunks: the read of the rows reports those that concern it. */
  private static Future<List<SelectedStations.Entry>> listed(
      ReadContext context, Selection rows, long commit, TimeRange range) {
    return SelectedStations.of(context, rows, commit, range)
        .recover(e -> SelectedStations.of(context.skippingDamage(), rows, commit, range));
  }

  /** None for a node without station records. */
  private static Future<Map<StationKey, RecordHistory>> histories(
      ReadContext context, Selection rows, long commit) {
    return context
        .histories(new StationEdits.Filter(rows, Set.of(), false, commit, network -> true))
        .<Map<StationKey, RecordHistory>>map(all -> all)
        .recover(e ->
            StoredNames.isInvalid(e) ? Future.succeededFuture(Map.of()) : Future.failedFuture(e));
  }

  private static Stream<StationFacts> facts(
      StatisticsRequest request, List<SelectedStations.Entry> listed) {
    return listed.stream().filter(one -> one.info().rows() > 0).map(one -> facts(request, one));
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
        request, station.key(), entry.timeline(), rows, station.variables(), station.history());
  }

  /** The query of the rows to aggregate. */
  Future<Query> resolve() {
    // The query also names a possible own column, such as precip, which may not exist.
    return StoredNames.resolveVariables(context, request.query())
        .compose(query -> StoredNames.resolveConditions(context, query, request.derived()));
  }

  /**
   * @param query from {@link #resolve}
   */
  Future<PreparedRead> prepare(Query query) {
    return earlier(query).compose(earlier -> prepare(query, earlier));
  }

  private Future<RainReads> earlier(Query query) {
    boolean listsNoTotal =
        request.needsStations()
            && context.notices().isComplete()
            && query.asOfCommit() == 0
            && stations.stream().noneMatch(one -> EarlierReadings.appliesTo(one.variables()));
    return listsNoTotal || !request.totalsRain()
        ? Future.succeededFuture(RainReads.NONE)
        : RainReads.of(context, query);
  }

  private Future<PreparedRead> prepare(Query query, RainReads earlier) {
    String variant =
        DependentRead.hash(
            Stream.concat(
                Stream.of(request.cacheKey()),
                stations.stream()
                    .map(one ->
                        List.of(
                            one.key(),
                            one.zone(),
                            one.longitude(),
                            one.zoneChanged(),
                            one.intervals(),
                            one.gauges(),
                            one.variables()))));
    Future<PreparedRead> read =
        DerivedReads.prepareResolved(context, query, request.widestRange(), request.derived());
    return read.map(rows -> new DependentRead(earlier.before(rows), variant, null));
  }
}
