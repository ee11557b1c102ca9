package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.Channels;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.time.Periods;

/**
 * A series without rows of its own, which gives some statistics to those of a series of samples.
 *
 * @param sign 1 for the reported maxima, -1 for the minima, 0 for degree days
 */
public record Supplement(SeriesInput input, SeriesInput plain, int sign) {
  private static final String BASIS = "reported_extremes";

  /** Those that a request needs for an input. */
  public static List<Supplement> of(SeriesInput input) {
    if (!(input instanceof ValueInput plain)) {
      return List.of();
    }
    StatisticsRequest request = plain.request;
    Column column = plain.cells.column();
    var all = new ArrayList<Supplement>();
    for (int sign : new int[] {-1, 1}) {
      Optional<Subject> element = request.reportedExtremes(plain.subject(), sign);
      if (element.isPresent() && !plain.holdsMeans) {
        extremes(plain, element.get()).forEach(one -> all.add(new Supplement(one, plain, sign)));
      }
    }
    if (plain.subject().kind() == Subject.Kind.TEMPERATURE && request.has(Measure::isDegreeDays)) {
      all.add(
          new Supplement(
              new DayInput(request, plain.subject().daily(), column, plain.lone), plain, 0));
    }
    return all;
  }

  /** Whole days have the extremes of their summary, and shorter periods those of up to an hour. */
  private static List<? extends SeriesInput> extremes(ValueInput plain, Subject element) {
    StatisticsRequest request = plain.request;
    Column own = plain.cells.column();
    if (request.hasSummaryExtremes()) {
      var summary = new DayInput(request, element, own, plain.lone);
      return summary.reporting == 0 ? List.of() : List.of(summary);
    }
    String variable = element.variables().get(0);
    var subject = new Subject(variable, Subject.Kind.NUMBER, variable, element.intervalSeconds());
    Predicate<Column> isShort =
        column ->
            subject.matches(column)
                && column.intervalSeconds() > 0
                && column.intervalSeconds() <= Math.min(3_600, request.periodSeconds())
                && Channels.feeds(
                    column.withVariable(own.variable()).withInterval(own.intervalSeconds()), own);
    return QuantityCells.of(plain.lone.columns, isShort).stream()
        .map(cells -> new ValueInput(request, subject, cells, plain.lone))
        .toList();
  }

  /**
   * Completes the results of the plain series.
   *
   * @param series of {@link #input}, which has ended; null if the station has none
   * @param unit of the results
   * @param addsPeriods whether a period without samples gets a result too
   */
  public Supplier<@Nullable PeriodResult> complete(
      @Nullable Series series,
      Supplier<@Nullable PeriodResult> results,
      String unit,
      Periods periods,
      boolean addsPeriods) {
    if (sign == 0) {
      DayStatistics days =
          series == null
              ? new DayStatistics((DayInput) input, periods, unit, () -> null)
              : ((DaySeries) series).statistics(unit);
      return () -> {
        PeriodResult next = results.get();
        return next == null ? null : days.withDegreeDays(next);
      };
    }
    if (series instanceof DaySeries days) {
      return new Merge(results, days.statistics(unit)::nextReported, null, periods, addsPeriods)
          ::next;
    }
    return series == null
        ? results
        : new Merge(
                results,
                series.finish(),
                Units.conversion(series.unit(), unit),
                periods,
                addsPeriods)
            ::next;
  }

  /** Gives the results of samples the extremes that were reported in their periods. */
  private final class Merge {
    private final List<Statistic> statistics = ((ValueInput) plain).request.computed();
    private final Supplier<@Nullable PeriodResult> samples;
    private final Supplier<@Nullable PeriodResult> extremes;
    private final Periods periods;
    private final boolean addsPeriods;

    /** Null if the extremes are those of the summary, which has their unit and the samples. */
    private final Units.@Nullable Conversion conversion;

    private @Nullable PeriodResult sampled;
    private @Nullable PeriodResult reported;

    Merge(
        Supplier<@Nullable PeriodResult> samples,
        Supplier<@Nullable PeriodResult> extremes,
        Units.@Nullable Conversion conversion,
        Periods periods,
        boolean addsPeriods) {
      this.samples = samples;
      this.extremes = extremes;
      this.conversion = conversion;
      this.periods = periods;
      this.addsPeriods = addsPeriods;
      this.sampled = samples.get();
      this.reported = extremes.get();
    }

    @Nullable PeriodResult next() {
      while (reported != null) {
        PeriodResult extreme = reported;
        int order = sampled == null ? 1 : compare(sampled, extreme);
        if (order < 0) {
          break;
        }
        reported = extremes.get();
        if (order == 0 || addsPeriods) {
          return merged(
              order == 0 ? Objects.requireNonNull(nextSampled()) : empty(extreme), extreme);
        }
      }
      return nextSampled();
    }

    private @Nullable PeriodResult nextSampled() {
      PeriodResult next = sampled;
      sampled = next == null ? null : samples.get();
      return next;
    }

    private int compare(PeriodResult one, PeriodResult other) {
      if (!one.label().isEmpty() || one.period().equals(other.period())) {
        return one.label().compareTo(other.label());
      }
      return Long.compare(
          periods.at(one.period().fromMicros()).fromMicros(),
          periods.at(other.period().fromMicros()).fromMicros());
    }

    private PeriodResult empty(PeriodResult like) {
      double[] values =
          statistics.stream()
              .mapToDouble(one -> one.measure() == Measure.COUNT ? 0 : Double.NaN)
              .toArray();
      return new PeriodResult(like.period(), values, 0, "", like.label(), like.bounds());
    }

    private PeriodResult merged(PeriodResult own, PeriodResult extreme) {
      double[] values = own.values();
      double[] others = extreme.values();
      Measure.Trait side = sign > 0 ? Measure.Trait.OF_MAXIMA : Measure.Trait.OF_MINIMA;
      boolean prevails = conversion == null || exceeds(others, values);
      boolean isAlone = true;
      for (int i = 0; i < values.length; i++) {
        Measure measure = statistics.get(i).measure();
        isAlone &= measure.needsExtremes();
        if (prevails && measure.is(side) && !measure.isDegreeDays() && !Double.isNaN(others[i])) {
          values[i] =
              conversion == null || measure.isTime()
                  ? others[i]
                  : Digits.round(conversion.apply(others[i]));
        }
      }
      String basis =
          !prevails || own.basis().contains(BASIS)
              ? own.basis()
              : (own.basis() + " " + BASIS).strip();
      double coverage = isAlone ? Math.max(own.coverage(), extreme.coverage()) : own.coverage();
      return new PeriodResult(own.period(), values, coverage, basis, own.label(), own.bounds());
    }

    /** Whether the reported extreme is beyond the samples; false if that is not computed. */
    private boolean exceeds(double[] others, double[] values) {
      int at =
          statistics.stream()
              .map(Statistic::measure)
              .toList()
              .indexOf(sign > 0 ? Measure.MAX : Measure.MIN);
      return at >= 0
          && !(sign * values[at] >= sign * Objects.requireNonNull(conversion).apply(others[at]));
    }
  }
}
