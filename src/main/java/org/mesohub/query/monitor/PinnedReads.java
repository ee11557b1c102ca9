package org.mesohub.query.monitor;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Isolation;
import org.mesohub.api.NodeApi;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.overview.Listing;
import org.mesohub.weather.overview.UsableRows;
import org.mesohub.weather.statistics.Aggregation;
import org.mesohub.weather.statistics.HeapWorkspace;
import org.mesohub.weather.statistics.StationFacts;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.precipitation.EarlierReadings;
import org.mesohub.weather.statistics.precipitation.ExcursionSearch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reads of one pinned state of this cluster. They block.
 *
 * @param latest reads each station's latest row
 * @param directory lists the stations of a state
 * @param errors classifies a failure
 * @param pin releases the state
 */
public record PinnedReads(
    CatalogueState state,
    BiFunction<CatalogueState, Query, Answer> engine,
    BiFunction<CatalogueState, Query, Answer> latest,
    BiFunction<CatalogueState, Selection, NodeApi.ReadableStations> directory,
    Function<Throwable, ApiException> errors,
    Runnable pin)
    implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PinnedReads.class);

  /** The time after which a station that has failed is read again, even if it has not changed. */
  static final long RETRY_MICROS = TimeUnit.MINUTES.toMicros(1);

  /** Receives consecutive rows of one station. */
  interface StationRows {
    void accept(StationKey station, ObservationBatch batch, int from, int to);

    default void split(ObservationBatch batch) {
      for (int from = 0, to; from < batch.rows(); from = to) {
        to = RunBounds.end(batch.station(), from, batch.rows());
        accept(batch.stationAt(from), batch, from, to);
      }
    }
  }

  /** As {@link StationRows}, for a result of {@link TrackReads#values}. */
  interface UsableStationRows {
    void accept(StationKey station, UsableRows rows, int from, int to);

    default void split(ObservationBatch marked) {
      var usable = UsableRows.of(marked);
      StationRows rows = (station, batch, from, to) -> accept(station, usable, from, to);
      rows.split(marked);
    }
  }

  /**
   * @param stations empty for all
   */
  static Selection selection(Collection<StationKey> stations, TimeRange range) {
    return new Selection(
        range.intersect(TimeRange.ALL),
        stations.stream().map(key -> new StationSelector(key.network(), key.station())).toList(),
        Set.of(),
        null,
        List.of());
  }

  boolean concernsStations(RuntimeException failure) {
    return Isolation.concernsStations(errors.apply(failure));
  }

  /**
   * Runs work with {@link Isolation}, and returns the stations that failed, each with a cause for
   * its readers. Only the log has the details, which may name other networks.
   */
  Map<StationKey, String> isolate(
      Collection<StationKey> stations, Consumer<List<StationKey>> work) {
    var failures = Isolation.run(stations, work, this::concernsStations);
    if (!failures.isEmpty()) {
      StationKey first = failures.firstKey();
      LOG.warn(
          "the overview failed for {} stations, the first being {}",
          failures.size(),
          first,
          failures.get(first));
    }
    var causes = new HashMap<StationKey, String>();
    failures.forEach((station, e) ->
        causes.put(
            station,
            errors.apply(e).reason() == ApiException.Reason.CORRUPT
                ? "stored rows are lost, see 'mesohub status'"
                : "its rows cannot be processed, see the node's log"));
    return causes;
  }

  /**
   * The stations of the intact chunks.
   *
   * @param lostUntil receives for each network the end of the last day that could not be listed
   */
  List<Listing> stations(Selection selection, Map<String, Long> lostUntil) {
    NodeApi.ReadableStations listed = directory.apply(state, selection);
    for (Day day : listed.gaps().keySet()) {
      Objects.requireNonNull(state.days().get(day))
          .networks()
          .forEach(network -> lostUntil.merge(network, day.endMicros(), Math::max));
    }
    return listed.stations().stream().map(NodeApi.StationInfo::listing).toList();
  }

  /** Whether at most so many stations have rows in a range. */
  boolean hasAtMost(long stations, TimeRange range) {
    var seen = new HashSet<StationKey>();
    StationRows rows = (station, batch, from, to) -> seen.add(station);
    Query keys =
        Query.builder(selection(List.of(), range))
            .variables(Query.KEYS_ONLY)
            .hint(ScanHint.BY_STATION)
            .build();
    try (Answer answer = engine.apply(state, keys)) {
      for (AnswerBatch batch = answer.next(); batch != null; batch = answer.next()) {
        rows.split(batch.rows());
        if (seen.size() > stations) {
          return false;
        }
      }
    }
    return true;
  }

  void read(Query query, Consumer<AnswerBatch> rows) {
    read(engine, query, rows);
  }

  private void read(
      BiFunction<CatalogueState, Query, Answer> open, Query query, Consumer<AnswerBatch> rows) {
    try (Answer answer = open.apply(state, query)) {
      drain(answer, rows);
    }
  }

  private static void drain(Answer answer, Consumer<AnswerBatch> rows) {
    for (AnswerBatch batch = answer.next(); batch != null; batch = answer.next()) {
      if (Thread.currentThread().isInterrupted()) {
        throw ApiException.shuttingDown(null);
      }
      rows.accept(batch);
    }
  }

  /**
   * Computes statistics.
   *
   * @param input sees the rows that are read
   * @param results also receives the columns that were read
   */
  void aggregate(
      StatisticsRequest request,
      List<StationFacts> stations,
      Consumer<ObservationBatch> input,
      BiConsumer<StatisticsRow, List<Column>> results) {
    Query query = request.query();
    ExcursionSearch distant =
        stations.stream().anyMatch(one -> EarlierReadings.appliesTo(one.variables()))
            ? distantReadings(query)
            : null;
    List<AnswerBatch> earlier = distant == null ? List.of() : distant.before();
    List<AnswerBatch> later = distant == null ? List.of() : distant.after();
    try (Answer answer = engine.apply(state, query)) {
      List<Column> columns =
          EarlierReadings.columns(
              answer.header().columns(), Stream.concat(earlier.stream(), later.stream()).toList());
      var aggregation = new Aggregation(request, columns, stations, new HeapWorkspace());
      earlier.forEach(batch -> aggregation.add(batch.alignedWith(columns).rows()));
      drain(
          answer,
          batch -> input.andThen(aggregation::add).accept(batch.alignedWith(columns).rows()));
      later.forEach(batch -> aggregation.add(batch.alignedWith(columns).rows()));
      for (var rows = aggregation.next(1_024); !rows.isEmpty(); rows = aggregation.next(1_024)) {
        rows.forEach(row -> results.accept(row, columns));
      }
    }
  }

  private ExcursionSearch distantReadings(Query query) {
    var readings = new EarlierReadings(query);
    readings.probes().forEach(step -> read(latest, step.latest(), step.rows()));
    readings.searches().forEach(step -> read(latest, step.latest(), step.rows()));
    var search = new ExcursionSearch(readings);
    for (List<ExcursionSearch.Read> reads; !(reads = search.next()).isEmpty(); ) {
      reads.forEach(one -> read(one.isLatest() ? latest : engine, one.query(), one.rows()));
    }
    return search;
  }

  /** A view of the runs that were added after a commit. It does not own the pin. */
  PinnedReads after(long commit) {
    return new PinnedReads(
        state.withRunsAfter(commit), engine, latest, directory, errors, () -> {});
  }

  @Override
  public void close() {
    pin.run();
  }
}
