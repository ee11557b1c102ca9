package org.mesohub.web.mesonet;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.Selection;
import org.mesohub.statistics.Aggregation;
import org.mesohub.statistics.StatisticsOptions;
import org.mesohub.statistics.StatisticsRequest;
import org.mesohub.statistics.StatisticsRow;
import org.mesohub.statistics.Workspace;
import org.mesohub.web.Site;

/** Runs the statistics engine over the buffered rows of one station. */
final class SeriesStatistics {
  private static final List<String> OF_DIRECTIONS = List.of("mean", "count");

  /** The result of one period. */
  record Period(List<String> names, StatisticsRow row) {
    /** NaN if the statistic does not apply. */
    double get(String statistic) {
      int index = names.indexOf(statistic);
      return index < 0 ? Double.NaN : row.values()[index];
    }
  }

  /** Never spills: there are no more periods than rows, whose memory is already charged. */
  private static final class InMemory implements Workspace {
    @Override
    public long bufferBytes() {
      return Long.MAX_VALUE;
    }

    @Override
    public void hold(long bytes) {}

    @Override
    public void append(byte[] bytes) {
      throw new IllegalStateException("an unbounded buffer spilled");
    }

    @Override
    public byte[] read(long offset, int count) {
      throw new IllegalStateException("nothing was spilled");
    }

    @Override
    public void close() {}
  }

  private SeriesStatistics() {}

  static boolean isDirection(String variable) {
    return variable.endsWith("_from_direction")
        && VariableDictionary.variable(variable).isPresent();
  }

  static StatisticsOptions options(
      TimeRange range, String every, ZoneId zone, List<String> statistics) {
    var options = new StatisticsOptions();
    options.selection = new Selection(range, List.of(), Set.of(), null, List.of());
    options.every = every;
    options.zone = zone.getId();
    options.statistics = statistics;
    return options;
  }

  /** The periods in which a sensor has values; none for text. Completes the options. */
  static List<Period> of(
      Site site, Series series, int sensor, Checks checks, StatisticsOptions options) {
    Column column = series.sensors.get(sensor).column();
    if (column.kind() == ValueKind.TEXT || !series.has(sensor)) {
      return List.of();
    }
    var vectors = new ArrayList<ColumnVector>();
    ColumnVector.Decimals cells = series.vector(sensor, checks.removedBits());
    if (isDirection(column.variable())) {
      options.statistics = OF_DIRECTIONS;
      vectors.addAll(series.inputs().vectors(checks));
    } else {
      // A file's own variable may have a name that the engine reserves, such as rain.
      column = Column.decimal("sensor_value", column.intervalSeconds(), column.unit());
    }
    vectors.add(new ColumnVector.Decimals(column, series.rows, cells.states(), cells.unscaled()));
    options.variables = List.of(column.variable());
    return run(options, series.batch(site, vectors));
  }

  static List<Period> run(StatisticsOptions options, ObservationBatch rows) {
    if (rows.rows() == 0 || options.selection.range().intersect(TimeRange.ALL).isEmpty()) {
      return List.of();
    }
    List<Column> header = rows.columns().stream().map(ColumnVector::column).toList();
    var aggregation =
        new Aggregation(new StatisticsRequest(options, 0), header, List.of(), new InMemory());
    aggregation.add(rows);
    return aggregation.next(Integer.MAX_VALUE).stream()
        .map(row -> new Period(options.statistics, row))
        .toList();
  }
}
