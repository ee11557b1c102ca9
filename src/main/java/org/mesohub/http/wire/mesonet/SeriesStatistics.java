package org.mesohub.http.wire.mesonet;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Compass;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Trace;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.statistics.AmountNotices;
import org.mesohub.weather.statistics.PeriodAnchor;
import org.mesohub.weather.statistics.StationStatistics;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.StatisticsRow;

/** Runs the statistics engine over the buffered rows of a response's stations. Not thread-safe. */
final class SeriesStatistics {
  private static final List<String> OF_DIRECTIONS = List.of("mean", "count");

  /** A clock by which every period is over. */
  static final long NO_FUTURE = Long.MAX_VALUE;

  /** The result of one period. */
  record Period(List<String> names, StatisticsRow row) {
    /** NaN if the statistic does not apply. */
    double get(String statistic) {
      int index = names.indexOf(statistic);
      return index < 0 ? Double.NaN : row.values()[index];
    }
  }

  /** Cells that the engines may hold, and what each counts for beside its longest input. */
  private static final int CELLS_MAX = 1 << 16;

  private static final int ENGINE_CELLS = 256;

  /** By options and header: making one costs more than the rows of most stations. */
  private final Map<List<?>, Engine> engines = new HashMap<>();

  private long cells;

  /** Those of the whole response. */
  final AmountNotices notices = new AmountNotices();

  private static final class Engine {
    final StationStatistics statistics;
    long cells;

    Engine(StationStatistics statistics) {
      this.statistics = statistics;
    }
  }

  /** The memory of its engines, as in {@link MesonetAnswer#cells}. */
  long cells() {
    return cells;
  }

  static StatisticsOptions options(
      TimeRange range, String every, ZoneId zone, List<String> statistics) {
    var options = new StatisticsOptions();
    options.selection = Selection.ALL.withRange(range);
    options.every = every;
    options.zone = zone.getId();
    options.statistics = statistics;
    return options;
  }

  /** The periods in which a sensor has values; none for text. Completes the options. */
  List<Period> of(
      Site site,
      StationColumns series,
      int sensor,
      Checks checks,
      StatisticsOptions options,
      long nowMicros) {
    Column own = series.sensors.get(sensor).column();
    if (own.kind() == ValueKind.TEXT || !series.has(sensor)) {
      return List.of();
    }
    ColumnVector.Decimals cells = series.vector(sensor, checks.removedBits());
    int[] intervals = series.intervalsSeconds(sensor, cells::isPresent);
    Column column = subject(own, intervals.length == 1 ? intervals[0] : own.intervalSeconds());
    var vectors = new ArrayList<ColumnVector>();
    if (intervals.length == 1 && intervals[0] >= 86_400) {
      vectors.addAll(extremes(series.inputs(), own, intervals[0], checks));
    }
    if (!vectors.isEmpty()) {
      column = own.withInterval(intervals[0]);
    }
    if (Compass.isDirection(own)) {
      options.statistics = OF_DIRECTIONS;
      if (column.variable().equals(own.variable())) {
        vectors.addAll(series.inputs().vectors(checks));
      }
    }
    vectors.add(new ColumnVector.Decimals(column, series.rows, cells.states(), cells.unscaled()));
    options.variables = List.of(column.variable());
    return intervals.length > 1
        ? runAnchored(
            options,
            series.batch(site, vectors),
            row -> series.intervalSeconds(sensor, row),
            nowMicros)
        : run(options, series.datedBatch(site, vectors), nowMicros);
  }

  /** The extremes that are reported beside a sensor's means of an interval. */
  private static List<ColumnVector> extremes(
      StationColumns inputs, Column sensor, int intervalSeconds, Checks checks) {
    return IntStream.range(0, inputs.sensors.size())
        .filter(i -> inputs.sensors.get(i).column().intervalSeconds() == intervalSeconds)
        .filter(i -> Inputs.isExtremeOf(sensor, inputs.sensors.get(i).column()))
        .<ColumnVector>mapToObj(i -> inputs.vector(i, checks.removedBits()))
        .toList();
  }

  /** A file's own variable is renamed, because the engine reserves names such as rain. */
  private static Column subject(Column own, int intervalSeconds) {
    if (Trace.of(own) != null) {
      return Column.decimal(own.variable() + "_value", intervalSeconds, own.unit());
    }
    if (!Compass.isDirection(own)) {
      return Column.decimal("sensor_value", intervalSeconds, "");
    }
    boolean known = VariableDictionary.variable(own.variable()).isPresent();
    String variable = known ? own.variable() : "wind_from_direction";
    return own.withVariable(variable).withInterval(intervalSeconds);
  }

  /**
   * For values of several intervals under one name: each is taken as an instant at its {@link
   * PeriodAnchor}, and the times in the result are those of the rows again.
   */
  private List<Period> runAnchored(
      StatisticsOptions options,
      ObservationBatch rows,
      IntUnaryOperator intervalSeconds,
      long nowMicros) {
    long[] times = rows.timeMicros();
    var byAnchor = new TreeMap<Long, Integer>();
    for (int row = 0; row < rows.rows(); row++) {
      long anchor = PeriodAnchor.of(times[row], intervalSeconds.applyAsInt(row));
      while (byAnchor.putIfAbsent(anchor, row) != null) {
        anchor--;
      }
    }
    int[] order = byAnchor.values().stream().mapToInt(Integer::intValue).toArray();
    long[] anchors = byAnchor.keySet().stream().mapToLong(Long::longValue).toArray();
    List<ColumnVector> columns = rows.columns().stream().map(one -> gather(one, order)).toList();
    var anchored =
        new ObservationBatch(order.length, rows.stations(), rows.station(), anchors, columns);
    List<Period> periods = run(options, anchored, nowMicros);
    for (Period period : periods) {
      double[] values = period.row.values();
      for (int i = 0; i < period.names.size(); i++) {
        if (period.names.get(i).endsWith("_time") && !Double.isNaN(values[i])) {
          values[i] = (double) times[order[Arrays.binarySearch(anchors, (long) values[i])]];
        }
      }
    }
    return periods;
  }

  private static ColumnVector gather(ColumnVector vector, int[] rows) {
    var all = new Cells.Numbers(vector.states(), ((ColumnVector.Decimals) vector).unscaled());
    var picked = (Cells.Numbers) all.gather(rows, rows.length);
    return new ColumnVector.Decimals(
        vector.column(), rows.length, picked.states(), picked.unscaled());
  }

  private List<Period> run(StatisticsOptions options, ObservationBatch rows, long nowMicros) {
    return run(options, rows, "", GaugeRecord.NONE, nowMicros);
  }

  List<Period> run(
      StatisticsOptions options,
      ObservationBatch rows,
      String zone,
      GaugeRecord gauges,
      long nowMicros) {
    if (rows.rows() == 0 || options.selection.range().intersect(TimeRange.ALL).isEmpty()) {
      return List.of();
    }
    var header = new ArrayList<Column>();
    rows.columns().forEach(one -> header.add(one.column()));
    Engine engine =
        engines.computeIfAbsent(
            List.of(
                header,
                options.selection.range(),
                options.variables,
                options.statistics,
                options.every,
                options.zone,
                options.dayStarts,
                options.fromStart,
                options.units,
                nowMicros),
            key ->
                new Engine(
                    new StationStatistics(new StatisticsRequest(options, nowMicros), header)));
    long more = Math.max(0, ENGINE_CELLS + (1L + header.size()) * rows.rows() - engine.cells);
    engine.cells += more;
    cells += more;
    if (cells > CELLS_MAX) {
      engines.clear();
      cells = 0;
    }
    return engine.statistics.of(rows, zone, gauges, notices).stream()
        .map(row -> new Period(options.statistics, row))
        .toList();
  }
}
