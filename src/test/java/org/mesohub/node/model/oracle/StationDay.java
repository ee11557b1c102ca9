package org.mesohub.node.model.oracle;

import java.util.Collections;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The daily summary of temperature, from the rows of one UTC day. An unknown figure is NaN.
 *
 * @param gaps the slots between consecutive samples of this day and the two beside it
 */
public record StationDay(List<Row> rows, List<Integer> gaps) {
  /** They cover 80 % of a day. */
  private static final int SAMPLES_MIN = 7;

  /**
   * @param first the first slot of the day
   */
  public static StationDay of(Station station, int first) {
    var day = new Span(first, first + Span.SLOTS_PER_DAY);
    var window = new Span(first - Span.SLOTS_PER_DAY, day.to() + Span.SLOTS_PER_DAY);
    int[] slots = samples(station.rows()).filter(window::contains).sorted().toArray();
    return new StationDay(
        station.rows().stream().filter(row -> day.contains(row.slot())).toList(),
        IntStream.range(1, slots.length).mapToObj(i -> slots[i] - slots[i - 1]).toList());
  }

  private static IntStream samples(List<Row> rows) {
    return rows.stream()
        .filter(row -> row.good().containsKey(Variable.TEMPERATURE))
        .mapToInt(Row::slot);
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

  public boolean hasCompleteExtremes() {
    return isComplete(Variable.HIGH) && isComplete(Variable.LOW);
  }

  /**
   * Whether fewer samples may give a mean: a recurring longer gap can be the estimated interval,
   * and the running day need only be covered up to the clock.
   */
  private boolean mayBeSpanned() {
    int[] slots = samples(rows).sorted().toArray();
    boolean isSparse =
        gaps.stream().anyMatch(gap -> gap > 1 && Collections.frequency(gaps, gap) > 1);
    var running = new Span(Span.NOW - Span.SLOTS_PER_DAY, Span.NOW - 1);
    return (isSparse && slots.length >= 3)
        || (slots.length == SAMPLES_MIN - 1 && running.contains(slots[slots.length - 1]));
  }

  public double mean() {
    return hasCompleteExtremes() || mayBeSpanned()
        ? (extreme(Variable.HIGH) + extreme(Variable.LOW)) / 2
        : Double.NaN;
  }

  /** Below 18 °C. */
  public double heatingDegrees() {
    return Math.max(0, 18 - mean());
  }
}
