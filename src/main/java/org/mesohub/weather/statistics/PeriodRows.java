package org.mesohub.weather.statistics;

import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.series.PeriodResult;
import org.mesohub.weather.statistics.time.Periods;

/** The result rows of one series, in time order. */
final class PeriodRows implements Iterator<StatisticsRow> {
  private final StationKey station;
  private final Periods periods;
  private final String variable;
  private final String unit;
  private final Supplier<@Nullable PeriodResult> results;
  private final double[] nothing;
  private final boolean listsEmpty;
  private final double minCoverage;
  private @Nullable PeriodResult ahead;

  /** Where the next period begins, if empty ones are listed. */
  private long time;

  PeriodRows(
      StatisticsRequest request,
      StationKey station,
      Periods periods,
      String variable,
      String unit,
      Supplier<@Nullable PeriodResult> results) {
    this.station = station;
    this.periods = periods;
    this.variable = variable;
    this.unit = unit;
    this.results = results;
    this.nothing = new double[request.computed().size()];
    Arrays.setAll(
        nothing, i -> request.computed().get(i).measure() == Measure.COUNT ? 0 : Double.NaN);
    this.listsEmpty = request.listsEmpty() || request.isNormals();
    this.minCoverage = request.isNormals() ? 0 : request.minCoverage();
    this.time = periods.hasStart() ? periods.range().fromMicros() : Long.MAX_VALUE;
    advance();
  }

  private void advance() {
    do {
      ahead = results.get();
    } while (ahead != null && !listsEmpty && ahead.coverage() < minCoverage);
  }

  @Override
  public boolean hasNext() {
    return ahead != null || (listsEmpty && periods.hasEnd() && time < periods.range().toMicros());
  }

  @Override
  public StatisticsRow next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    PeriodResult result = ahead;
    if (result == null || (listsEmpty && time < result.period().fromMicros())) {
      TimeRange empty = periods.at(time);
      return row(empty, empty, "", nothing, 0, "");
    }
    advance();
    double[] values =
        result.coverage() < minCoverage ? countOnly(result.values()) : result.values();
    return row(
        result.period(),
        result.bounds(),
        result.label(),
        values,
        result.coverage(),
        result.basis());
  }

  private double[] countOnly(double[] values) {
    return IntStream.range(0, values.length)
        .mapToDouble(i -> nothing[i] == 0 ? values[i] : Double.NaN)
        .toArray();
  }

  private StatisticsRow row(
      TimeRange period,
      TimeRange bounds,
      String label,
      double[] values,
      double coverage,
      String basis) {
    time = period.toMicros();
    return new StatisticsRow(
        station,
        label.isEmpty() ? periods.label(period) : label,
        periods.zone().getId(),
        bounds,
        variable,
        unit,
        values,
        coverage,
        basis);
  }
}
