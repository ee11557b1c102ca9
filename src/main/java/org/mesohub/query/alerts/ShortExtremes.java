package org.mesohub.query.alerts;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.LoggedStatistic;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.ConditionProbe;

/** The reported minima or maxima of up to an hour that a condition tests beside samples. Pure. */
final class ShortExtremes {
  private static final int SECONDS_MAX = 3_600;

  private final int sign;
  private final String unit;

  /** By position in the header. A query checks no range for a logger's own column. */
  private final Map<Integer, ValueRange> ranges = new HashMap<>();

  ShortExtremes(Rule rule, Condition condition, List<Column> header) {
    this.sign = Readings.sign(condition);
    this.unit = ConditionProbe.unit(condition);
    String variable = variable(rule, condition).orElse("");
    for (Column stored : header) {
      Column column = LoggedStatistic.asExtreme(stored);
      int seconds = column.intervalSeconds();
      if (column.variable().equals(variable)
          && seconds > 0
          && seconds <= SECONDS_MAX
          && Units.convertible(column.unit(), unit)) {
        VariableDictionary.range(column).ifPresent(one -> ranges.put(header.indexOf(stored), one));
      }
    }
  }

  /** An extreme proves no duration, and the maximum of a wind speed is often a gust. */
  static Optional<String> variable(Rule rule, Condition condition) {
    int sign = Readings.sign(condition);
    return ConditionProbe.column(condition)
        .filter(column -> sign != 0 && rule.lasting().isZero() && column.intervalSeconds() == 0)
        .map(column -> column.variable() + (sign < 0 ? "_minimum" : "_maximum"))
        .filter(id -> IntervalExtremes.includes(id) && !id.startsWith("wind_speed"));
  }

  /** A row's extreme over intervals from a time on, in the condition's unit; infinite for none. */
  double at(ObservationBatch batch, int row, long fromMicros) {
    double most = Double.NEGATIVE_INFINITY;
    for (var range : ranges.entrySet()) {
      ColumnVector cells = batch.columns().get(range.getKey());
      Column column = cells.column();
      if (cells.isPresent(row)
          && range.getValue().contains(cells.doubleAt(row))
          && batch.timeMicros()[row] - TimeUnit.SECONDS.toMicros(column.intervalSeconds())
              >= fromMicros) {
        most = Math.max(most, sign * Readings.convert(cells.doubleAt(row), column.unit(), unit));
      }
    }
    return sign * most;
  }
}
