package org.mesohub.weather.statistics;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.precipitation.Amount;
import org.mesohub.weather.statistics.precipitation.Amounts;
import org.mesohub.weather.statistics.precipitation.Doubt;
import org.mesohub.weather.statistics.series.AmountInput;
import org.mesohub.weather.statistics.series.PeriodStore;
import org.mesohub.weather.statistics.series.SharedWorkspace;
import org.mesohub.weather.statistics.series.StationAmounts;
import org.mesohub.weather.statistics.time.Micros;

/**
 * Totals of a window that ends at each report, from the amounts that hourly statistics add up.
 * Times are microseconds. Not thread-safe.
 */
public final class WindowTotals {
  /**
   * The bounds of one total. A report is never divided, so one that crosses the window's start
   * counts only for the upper bound.
   *
   * @param step the time that the last report covers
   * @param complete whether the reports cover enough of the window for {@code most} to be a bound
   */
  public record Total(long end, long step, double least, double most, boolean complete) {}

  /**
   * @param reports those that are recent enough to end a window
   * @param counts the number of all reports, by kind
   */
  private record Station(
      StationAmounts series, List<Amount> reports, Map<Integer, Integer> counts) {}

  private static final double COVERAGE_MIN = StatisticsRequest.coverageForNormals("", true);

  private final StatisticsRequest request;
  private final long window;
  private final Function<StationKey, String> zones;
  private final Function<StationKey, GaugeRecord> gauges;
  private final PeriodStore store = new PeriodStore(new SharedWorkspace(new HeapWorkspace(), 1));
  private final Map<StationKey, Station> stations = new HashMap<>();

  /**
   * @param ends the stations, and the range in which the windows end
   * @param zones the recorded zone of a station; empty if it has none
   */
  public WindowTotals(
      String variable,
      Selection ends,
      long window,
      Function<StationKey, String> zones,
      Function<StationKey, GaugeRecord> gauges) {
    this.gauges = gauges;
    var options = new StatisticsOptions();
    TimeRange range = ends.range();
    options.selection =
        ends.withRange(new TimeRange(range.fromMicros() - window, range.toMicros()));
    List<String> meant = VariableNames.common(variable);
    options.variables =
        List.of(
            meant.size() > 1 ? Subject.PRECIPITATION : meant.isEmpty() ? variable : meant.get(0));
    options.statistics = List.of("sum");
    options.every = "hour";
    options.zone = StationZones.OWN;
    this.request = new StatisticsRequest(options, range.toMicros(), false);
    this.window = window;
    this.zones = zones;
  }

  /** See {@link StatisticsRequest#query}. */
  public Query query() {
    return request.query();
  }

  /** The unit of the totals. */
  public String unit() {
    return request.subjects().get(0).amountUnit();
  }

  /** Takes the result of {@link #query}. */
  public Consumer<ObservationBatch> rows(List<Column> header) {
    var input = new AmountInput(request, request.subjects().get(0), header);
    return batch -> add(input, batch);
  }

  private void add(AmountInput input, ObservationBatch batch) {
    input.read(batch);
    for (int row = 0, end; row < batch.rows(); row = end) {
      end = RunBounds.end(batch.station(), row, batch.rows());
      input.select(row, end);
      stations.computeIfAbsent(batch.stationAt(row), key -> open(input, key)).series.add(row, end);
    }
  }

  private Station open(AmountInput input, StationKey key) {
    String zone = zones.apply(key);
    Timing timing = request.timing();
    var periods =
        timing
            .in(timing.zone().of(key, zone, Double.NaN), timing.zone().fallsBack(zone, Double.NaN))
            .withGauges(gauges.apply(key));
    var reports = new ArrayList<Amount>();
    var counts = new HashMap<Integer, Integer>();
    Consumer<Amount> reported =
        report -> {
          counts.merge(report.kind(), 1, Integer::sum);
          if (report.end() - window >= request.selection().range().fromMicros()) {
            reports.add(report);
          }
        };
    return new Station(new StationAmounts(input, periods, store, reported), reports, counts);
  }

  /**
   * A station's totals in time order. Once, after its last row. A report that is longer than the
   * window ends none.
   *
   * @param from amounts that begin earlier count as zero
   */
  public Collection<Total> finish(StationKey key, long from) {
    Station station = stations.remove(key);
    if (station == null) {
      return List.of();
    }
    station.series.end();
    var amounts = new TreeMap<Long, Amount>();
    var kinds = new HashSet<Integer>();
    var merged = station.series.amounts();
    for (Amount one; (one = merged.get()) != null; ) {
      amounts.put(one.end(), one);
      kinds.add(one.kind());
    }
    if (!amounts.isEmpty() && lastMayRepeat(amounts, station)) {
      amounts.pollLastEntry(); // its report counts below, with its whole interval
    }
    if (!amounts.isEmpty() && lastMayBeSpike(amounts, station)) {
      amounts.pollLastEntry(); // it waits for the next reading
    }
    amounts.descendingMap().values().stream()
        .filter(Amount::isWet)
        .findFirst()
        .filter(last -> station.series.isOfCounter(last) && mayBeStuck(amounts, last))
        .ifPresent(last -> amounts.remove(last.end())); // it waits until the counter rises again
    var totals = new TreeMap<Long, Total>();
    for (Amount last : amounts.values()) {
      if (endsWindow(last)) {
        totals.put(last.end(), total(last, amounts.headMap(last.end(), false), true, from));
      }
    }
    // Sums skip rolling totals and special reports, which overlap others but may have the peak. An
    // hourly amount may be that of a part of its hour.
    for (Amount last : station.reports) {
      if (endsWindow(last) && kinds.contains(last.kind())) {
        boolean bounded = last.length() == window && window != Micros.HOUR;
        totals.computeIfAbsent(
            last.end(), end -> total(last, amounts.headMap(last.start(), true), bounded, from));
      }
    }
    return totals.values();
  }

  /**
   * Whether the last amount may be a rolling total that was cut to follow the one before. Unlike
   * special reports, rolling totals far outnumber their amounts.
   */
  private static boolean lastMayRepeat(NavigableMap<Long, Amount> amounts, Station station) {
    Amount last = amounts.lastEntry().getValue();
    long used = amounts.values().stream().filter(one -> one.kind() == last.kind()).count();
    return last.isWet()
        && station.counts.getOrDefault(last.kind(), 0) > used * 3 / 2
        && station.reports.stream()
            .filter(one -> one.kind() == last.kind() && one.end() == last.end())
            .anyMatch(one -> one.start() + one.length() / 24 < last.start());
  }

  private static boolean lastMayBeSpike(NavigableMap<Long, Amount> amounts, Station station) {
    Amount last = amounts.lastEntry().getValue();
    return station.series.isOfCounter(last) && Doubt.mayBeSpike(last, followsRain(amounts, last));
  }

  private static boolean mayBeStuck(NavigableMap<Long, Amount> amounts, Amount lastWet) {
    return Doubt.mayBeStuck(lastWet) && !followsRain(amounts, lastWet);
  }

  private static boolean followsRain(NavigableMap<Long, Amount> amounts, Amount amount) {
    Map.Entry<Long, Amount> before = amounts.lowerEntry(amount.end());
    return before != null && before.getValue().isWet();
  }

  private boolean endsWindow(Amount last) {
    TimeRange range = request.selection().range();
    return last.end() - window >= range.fromMicros()
        && last.end() < range.toMicros()
        && last.length() - jitter(last) <= window;
  }

  private Total total(Amount last, NavigableMap<Long, Amount> earlier, boolean bounded, long from) {
    long start = last.end() - window;
    double least = 0;
    double most = bounded ? 0 : Double.POSITIVE_INFINITY;
    long covered = 0;
    var rest = earlier.descendingMap().values().iterator();
    for (Amount one = last;
        one != null && one.end() - jitter(one) > start;
        one = rest.hasNext() ? rest.next() : null) {
      TimeRange spread = one.isEstimate() ? one.spread() : null;
      double depth = one.depthIn(new TimeRange(start, last.end()));
      boolean isRead = (spread == null ? one.start() : spread.fromMicros()) >= from;
      double certain = isRead && depth > Amounts.TRACE ? depth : 0;
      least += one.start() + jitter(one) >= start ? certain : 0;
      most += isRead && Double.isNaN(depth) ? one.measured() : certain;
      covered += Double.isNaN(depth) ? 0 : one.end() - Math.max(start, one.start());
    }
    return new Total(
        last.end(), last.length(), least, most, (double) covered / (double) window >= COVERAGE_MIN);
  }

  /** How far the time of a report may vary: 5 minutes for an hourly one. */
  private long jitter(Amount amount) {
    return Math.min(amount.length(), window) / 12;
  }
}
