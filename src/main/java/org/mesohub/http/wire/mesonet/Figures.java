package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.mesohub.observation.Column;
import org.mesohub.observation.Compass;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.weather.statistics.StatisticsRow;

/**
 * A row of statistics, by the names of its values.
 *
 * @param window see {@link Aggregate.Span}
 */
record Figures(int window, List<String> names, StatisticsRow row) {
  /** NaN if the statistic does not apply. */
  double get(String statistic) {
    int index = names.indexOf(statistic);
    return index < 0 ? Double.NaN : row.values()[index];
  }

  /** Whether its basis has a word. */
  boolean is(String word) {
    return row.basis().contains(word) && List.of(row.basis().split(" ", -1)).contains(word);
  }

  /** The same in another unit. */
  Figures in(String unit) {
    if (unit.equals(row.unit())) {
      return this;
    }
    Units.Conversion conversion = Units.conversion(row.unit(), unit);
    ToDoubleFunction<String> converted =
        name ->
            switch (name) {
              case "min", "max", "mean", "median" -> conversion.apply(get(name));
              case "std" -> conversion.apply(get(name)) - conversion.apply(0);
              default -> get(name);
            };
    return with(converted, unit, row.range(), row.coverage(), row.basis());
  }

  /**
   * One row for a period that has several, such as those of each year of a climatology. Of rows
   * whose times overlap, that with the most values counts.
   */
  static Figures join(List<Figures> parts) {
    var apart = new ArrayList<Figures>();
    parts.stream()
        .sorted(Comparator.comparingDouble(one -> -one.get("count")))
        .forEachOrdered(one -> {
          if (apart.stream().noneMatch(one::overlaps)) {
            apart.add(one);
          }
        });
    apart.sort(Comparator.comparingDouble(one -> one.get("first_time")));
    return apart.stream().reduce(Figures::followedBy).orElseThrow();
  }

  private boolean overlaps(Figures other) {
    return get("first_time") <= other.get("last_time")
        && other.get("first_time") <= get("last_time");
  }

  /** A median and the mean of directions do not follow from those of the parts, and are NaN. */
  Figures followedBy(Figures later) {
    Figures lowest = later.get("min") < get("min") || Double.isNaN(get("min")) ? later : this;
    Figures highest = later.get("max") > get("max") || Double.isNaN(get("max")) ? later : this;
    double own = get("count");
    double other = later.get("count");
    double count = own + other;
    double shift = later.get("mean") - get("mean");
    ToDoubleFunction<String> joined =
        name ->
            switch (name) {
              case "min", "min_time" -> lowest.get(name);
              case "max", "max_time" -> highest.get(name);
              case "first_time" -> get(name);
              case "last_time" -> later.get(name);
              case "count", "sum", "doubt" ->
                  DoubleStream.of(get(name), later.get(name))
                      .filter(Double::isFinite)
                      .reduce(Double::sum)
                      .orElse(Double.NaN);
              case "mean" -> isDirection() ? Double.NaN : get(name) + shift * other / count;
              case "std" ->
                  Math.sqrt(
                      (squares() + later.squares() + shift * shift * own * other / count)
                          / (count - 1));
              default -> Double.NaN;
            };
    TimeRange range = row.range().span(later.row.range());
    return with(
        joined,
        row.unit(),
        range,
        share(coveredMicros() + later.coveredMicros(), range),
        row.basis() + " " + later.row.basis());
  }

  /** The sum of the squared deviations from the mean. */
  private double squares() {
    return get("count") == 1 ? 0 : get("std") * get("std") * (get("count") - 1);
  }

  /** Synoptic divides by n, and {@code std} by n - 1. */
  double populationDeviation() {
    return isDirection() ? Double.NaN : rounded(Math.sqrt(squares() / get("count")));
  }

  boolean isDirection() {
    return row.variable().contains("_from_direction")
        || Compass.isDirection(Column.decimal(row.variable(), 0, row.unit()));
  }

  private double coveredMicros() {
    return row.coverage() * (double) (row.range().toMicros() - row.range().fromMicros());
  }

  /** The share of a period that has data; the row may be that of a part of it. */
  double coverageOf(TimeRange period) {
    return period.equals(row.range()) ? row.coverage() : share(coveredMicros(), period);
  }

  private static double share(double micros, TimeRange period) {
    double share = micros / (double) (period.toMicros() - period.fromMicros());
    return Math.min(1, Math.rint(share * 1e4) / 1e4);
  }

  /** To the six decimals of statistics. */
  static double rounded(double value) {
    return Math.abs(value) < 1e9 ? Math.rint(value * 1e6) / 1e6 : value;
  }

  private Figures with(
      ToDoubleFunction<String> value, String unit, TimeRange range, double coverage, String basis) {
    double[] values = names.stream().mapToDouble(value).map(Figures::rounded).toArray();
    return new Figures(
        window,
        names,
        new StatisticsRow(
            row.station(),
            row.period(),
            row.zone(),
            range,
            row.variable(),
            unit,
            values,
            coverage,
            basis));
  }
}
