package org.mesohub.node.model.oracle;

import java.util.List;
import java.util.stream.DoubleStream;

/** The daily summary of temperature, from the rows of one UTC day. An unknown figure is NaN. */
public record StationDay(List<Row> rows) {
  /** They cover 80 % of a day. */
  private static final int SAMPLES_MIN = 7;

  /**
   * @param first the first slot of the day
   */
  public static StationDay of(Station station, int first) {
    var day = new Span(first, first + Span.SLOTS_PER_DAY);
    return new StationDay(station.rows().stream().filter(row -> day.contains(row.slot())).toList());
  }

  public DoubleStream values(Variable variable) {
    return rows.stream()
        .filter(row -> row.good().containsKey(variable))
        .mapToDouble(row -> row.good().get(variable));
  }

  /** Of the samples and the reported {@code HIGH} or {@code LOW}, however many are missing. */
  public double extreme(Variable reported) {
    DoubleStream all = DoubleStream.concat(values(Variable.TEMPERATURE), values(reported));
    return (reported == Variable.HIGH ? all.max() : all.min()).orElse(Double.NaN);
  }

  public boolean isComplete(Variable reported) {
    return values(reported).count() > 0 || values(Variable.TEMPERATURE).count() >= SAMPLES_MIN;
  }

  public double mean() {
    return isComplete(Variable.HIGH) && isComplete(Variable.LOW)
        ? (extreme(Variable.HIGH) + extreme(Variable.LOW)) / 2
        : Double.NaN;
  }

  /** Below 18 °C. */
  public double heatingDegrees() {
    return Math.max(0, 18 - mean());
  }
}
