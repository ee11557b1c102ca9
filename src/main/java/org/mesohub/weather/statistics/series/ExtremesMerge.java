package org.mesohub.weather.statistics.series;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Units;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.time.Periods;

/** Gives the results of samples the extremes that were reported in their periods. */
final class ExtremesMerge {
  private static final String BASIS = "reported_extremes";

  /** A series of reported minima or maxima. */
  static final class Source {
    private final int sign;
    private final Supplier<@Nullable PeriodResult> results;
    private final Units.@Nullable Conversion conversion;
    private @Nullable PeriodResult head;

    /**
     * @param sign 1 for maxima, -1 for minima
     * @param conversion null for the extremes of the summary, which has their unit and the samples
     */
    Source(
        int sign, Supplier<@Nullable PeriodResult> results, Units.@Nullable Conversion conversion) {
      this.sign = sign;
      this.results = results;
      this.conversion = conversion;
      this.head = results.get();
    }
  }

  private final List<Statistic> statistics;
  private final Supplier<@Nullable PeriodResult> samples;
  private final List<Source> sources;
  private final Periods periods;
  private final boolean addsPeriods;

  /** The signs of the extremes that the statistics need; none if some need the samples. */
  private final int[] coveringSigns;

  private @Nullable PeriodResult sampled;

  /**
   * @param addsPeriods whether a period without samples gets a result too
   */
  ExtremesMerge(
      List<Statistic> statistics,
      Supplier<@Nullable PeriodResult> samples,
      List<Source> sources,
      Periods periods,
      boolean addsPeriods) {
    this.statistics = statistics;
    this.samples = samples;
    this.sources = sources;
    this.periods = periods;
    this.addsPeriods = addsPeriods;
    List<Measure> measures = statistics.stream().map(Statistic::measure).toList();
    this.coveringSigns =
        IntStream.of(-1, 1)
            .filter(sign -> measures.stream().allMatch(Measure::needsExtremes))
            .filter(sign -> measures.stream().anyMatch(one -> one.is(side(sign))))
            .toArray();
    this.sampled = samples.get();
  }

  private static Measure.Trait side(int sign) {
    return sign > 0 ? Measure.Trait.OF_MAXIMA : Measure.Trait.OF_MINIMA;
  }

  @Nullable PeriodResult next() {
    while (true) {
      PeriodResult first = sampled;
      boolean hasSamples = true;
      for (Source source : sources) {
        if (source.head != null && (first == null || compare(source.head, first) < 0)) {
          first = source.head;
          hasSamples = false;
        }
      }
      if (first == null) {
        return null;
      }
      if (hasSamples) {
        sampled = samples.get();
      }
      PeriodResult result = completed(hasSamples ? first : empty(first));
      if (hasSamples || addsPeriods) {
        return result;
      }
    }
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

  /** Takes each source's result for the period of the samples. */
  private PeriodResult completed(PeriodResult own) {
    double[] values = own.values();
    boolean isReported = false;
    double minima = own.coverage();
    double maxima = own.coverage();
    for (Source source : sources) {
      PeriodResult extreme = source.head;
      if (extreme != null && compare(own, extreme) == 0) {
        source.head = source.results.get();
        isReported |= take(source, extreme.values(), values);
        if (source.sign > 0) {
          maxima = Math.max(maxima, extreme.coverage());
        } else {
          minima = Math.max(minima, extreme.coverage());
        }
      }
    }
    String basis =
        !isReported || own.basis().contains(BASIS)
            ? own.basis()
            : (own.basis() + " " + BASIS).strip();
    return new PeriodResult(
        own.period(), values, coverage(own, minima, maxima), basis, own.label(), own.bounds());
  }

  /** A result of extremes alone has the coverage of the least complete one that it has. */
  private double coverage(PeriodResult own, double minima, double maxima) {
    double least = 0;
    for (int sign : coveringSigns) {
      double one = sign > 0 ? maxima : minima;
      least = least == 0 || (one > 0 && one < least) ? one : least;
    }
    return Math.max(own.coverage(), least);
  }

  /**
   * Replaces the values of a source's side if the reported ones prevail; returns whether they do.
   */
  private boolean take(Source source, double[] reported, double[] values) {
    Units.Conversion conversion = source.conversion;
    if (conversion != null && !exceeds(source.sign, conversion, reported, values)) {
      return false;
    }
    for (int i = 0; i < values.length; i++) {
      Measure measure = statistics.get(i).measure();
      if (measure.is(side(source.sign)) && !measure.isDegreeDays() && !Double.isNaN(reported[i])) {
        values[i] =
            conversion == null || measure.isTime()
                ? reported[i]
                : Digits.round(conversion.apply(reported[i]));
      }
    }
    return true;
  }

  /** Whether the reported extreme is beyond the samples; false if that is not computed. */
  private boolean exceeds(
      int sign, Units.Conversion conversion, double[] reported, double[] values) {
    int at =
        statistics.stream()
            .map(Statistic::measure)
            .toList()
            .indexOf(sign > 0 ? Measure.MAX : Measure.MIN);
    return at >= 0 && !(sign * values[at] >= sign * conversion.apply(reported[at]));
  }
}
