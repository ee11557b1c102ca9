package org.mesohub.statistics;

import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.statistics.series.PeriodResult;
import org.mesohub.statistics.series.Series;
import org.mesohub.statistics.series.SeriesInput;
import org.mesohub.statistics.series.SummaryStore;
import org.mesohub.statistics.time.Periods;
import org.mesohub.statistics.time.ZoneChoice;

/**
 * Computes statistics in two passes. The first takes rows, each station's in time order, and holds
 * one open period per series; finished periods spill. The second reads them back by network,
 * station, variable and time. Used by one thread at a time.
 */
public final class Aggregation {
  private static final int STATION_BYTES = 200;

  private final StatisticsRequest request;
  private final Workspace workspace;
  private final SummaryStore store;
  private final List<SeriesInput> inputs;
  private final RemovedValues removed;
  private final AdjustedPeriods adjusted;
  private final Map<StationKey, StationFacts> facts = new HashMap<>();
  private final Map<StationKey, @Nullable Series[]> stations = new HashMap<>();
  private final Map<Calendar, Periods> calendars = new HashMap<>();
  private final Deque<Supplier<Iterator<StatisticsRow>>> pending = new ArrayDeque<>();
  private @Nullable Iterator<StationKey> remaining;
  private Iterator<StatisticsRow> current = Collections.emptyIterator();
  private long stateBytes;

  /**
   * @param columns those of the result of {@link StatisticsRequest#query}
   * @param listed the selected stations, if the request needs them
   */
  public Aggregation(
      StatisticsRequest request,
      List<Column> columns,
      List<StationFacts> listed,
      Workspace workspace) {
    this.request = request;
    this.workspace = workspace;
    this.store = new SummaryStore(workspace);
    var byName = new LinkedHashMap<List<String>, SeriesInput>();
    for (Subject subject : request.subjects()) {
      Stream.concat(Stream.of(subject), subject.namesake().stream())
          .flatMap(one -> SeriesInput.of(request, one, columns).stream())
          .forEach(input -> byName.putIfAbsent(input.identity(), input));
    }
    this.inputs = List.copyOf(byName.values());
    this.removed =
        new RemovedValues(
            columns,
            column ->
                request.subjects().stream().anyMatch(one -> one.reads(column))
                    || inputs.stream().anyMatch(one -> one.readsExtreme(column)),
            !request.removesValues());
    this.adjusted = new AdjustedPeriods(columns, inputs);
    listed.forEach(station -> facts.put(station.key(), station));
  }

  public void add(ObservationBatch batch) {
    inputs.forEach(input -> input.read(batch));
    removed.read(batch);
    int[] station = batch.station();
    for (int from = 0, to; from < batch.rows(); from = to) {
      to = from + 1;
      while (to < batch.rows() && station[to] == station[from]) {
        to++;
      }
      add(batch.stationAt(from), from, to);
      if (removed.isPossible()) {
        removed.add(from, to, periods(batch.stationAt(from)).range());
      }
      if (adjusted.isPossible()) {
        adjusted.add(batch, from, to, periods(batch.stationAt(from)));
      }
    }
    workspace.hold(
        stateBytes
            + store.bytes()
            + adjusted.bytes()
            + stations.size() * (STATION_BYTES + 4L * inputs.size()));
  }

  private void add(StationKey station, int from, int to) {
    @Nullable Series[] all = stations.computeIfAbsent(station, absent -> new Series[inputs.size()]);
    for (int i = 0; i < all.length; i++) {
      Series series = all[i];
      if (series == null) {
        series = inputs.get(i).open(from, to, () -> periods(station), store);
        all[i] = series;
      } else {
        stateBytes -= series.bytes();
      }
      if (series != null) {
        series.add(from, to);
        stateBytes += series.bytes();
      }
    }
  }

  private record Calendar(ZoneId zone, boolean isFallback) {}

  private Periods periods(StationKey station) {
    StationFacts known = facts.get(station);
    ZoneChoice choice = request.timing().zone();
    String listed = known == null ? "" : known.zone();
    double longitude = known == null ? Double.NaN : known.longitude();
    return calendars.computeIfAbsent(
        new Calendar(choice.of(station, listed, longitude), choice.fallsBack(listed, longitude)),
        key -> request.timing().in(key.zone, key.isFallback));
  }

  /** The next result rows, once all input was added; fewer than {@code count} only at the end. */
  public List<StatisticsRow> next(int count) {
    Iterator<StationKey> keys = remaining == null ? sortedStations() : remaining;
    remaining = keys;
    var rows = new ArrayList<StatisticsRow>();
    while (rows.size() < count) {
      if (current.hasNext()) {
        rows.add(current.next());
      } else if (!pending.isEmpty()) {
        current = pending.remove().get();
      } else if (keys.hasNext()) {
        enqueue(keys.next());
      } else {
        break;
      }
    }
    return rows;
  }

  /** The values in the range that failed a check and were left out; valid after {@link #next}. */
  @Internal(shared = true)
  public long removedValues() {
    return removed.count() + inputs.stream().mapToLong(SeriesInput::removed).sum();
  }

  private Iterator<StationKey> sortedStations() {
    stations.values().stream()
        .flatMap(Arrays::stream)
        .filter(Objects::nonNull)
        .forEach(Series::end);
    var keys = new TreeSet<>(stations.keySet());
    for (StationKey listed : facts.keySet()) {
      if (request.subjects().stream().anyMatch(subject -> isExpected(listed, subject))) {
        periods(listed); // a missing zone must fail before the first row
        keys.add(listed);
      }
    }
    return keys.iterator();
  }

  /** Whether a station is listed even if it has no values in the range. */
  private boolean isExpected(StationKey station, Subject subject) {
    StationFacts known = facts.get(station);
    return request.listsEmpty()
        && known != null
        && !Collections.disjoint(known.variables(), subject.variables());
  }

  private void enqueue(StationKey station) {
    @Nullable Series[] all = stations.remove(station);
    var found = new HashSet<String>();
    for (int i = 0; all != null && i < all.length; i++) {
      Series series = all[i];
      SeriesInput input = inputs.get(i);
      if (series != null && !(series.hasOnlyExtremes() && hasValues(all, input.subject()))) {
        found.add(input.subject().variable());
        int index = i;
        pending.add(
            () -> rows(station, input.name(), series.unit(), results(station, index, series)));
      }
    }
    for (Subject subject : request.subjects()) {
      if (isExpected(station, subject) && found.add(subject.variable())) {
        pending.add(() -> rows(station, subject.label(), "", Collections.emptyIterator()));
      }
    }
  }

  private Iterator<PeriodResult> results(StationKey station, int input, Series series) {
    Iterator<PeriodResult> results = series.finish();
    return !adjusted.isPossible()
        ? results
        : StreamSupport.stream(
                Spliterators.spliteratorUnknownSize(results, Spliterator.ORDERED), false)
            .map(
                one ->
                    adjusted.has(station, input, one.period())
                        ? new PeriodResult(
                            one.period(),
                            one.values(),
                            one.coverage(),
                            AdjustedPeriods.marked(one.basis()))
                        : one)
            .iterator();
  }

  /** Whether some series of a station has values of the subject itself. */
  private boolean hasValues(@Nullable Series[] all, Subject subject) {
    return IntStream.range(0, all.length)
        .filter(i -> inputs.get(i).subject().variable().equals(subject.variable()))
        .mapToObj(i -> all[i])
        .anyMatch(series -> series != null && !series.hasOnlyExtremes());
  }

  private Iterator<StatisticsRow> rows(
      StationKey station, String variable, String unit, Iterator<PeriodResult> results) {
    var rows = new PeriodRows(request, station, periods(station), variable, unit, results);
    return request.isNormals() ? Normals.of(rows, request.minCoverage()).iterator() : rows;
  }
}
