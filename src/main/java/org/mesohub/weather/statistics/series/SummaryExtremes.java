package org.mesohub.weather.statistics.series;

import java.util.List;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.Statistic;

/**
 * The extremes of one period of daily or monthly summaries. A summary's mean stands in for an
 * extreme that it lacks, and the basis says so where that decides the result.
 */
final class SummaryExtremes {
  private static final List<String> BASES =
      List.of("", "reported_extremes", "min_of_means", "max_of_means", "extremes_of_means");

  private final Side low = new Side(-1);
  private final Side high = new Side(1);
  private long means;

  private static final class Side {
    private final int sign;
    private double value = Double.NaN;
    private long time;
    private boolean isMean;
    private long reported;

    Side(int sign) {
      this.sign = sign;
    }

    void add(long at, double extreme, double mean) {
      boolean lacks = Double.isNaN(extreme);
      double candidate = lacks ? mean : extreme;
      reported += lacks ? 0 : 1;
      if (!Double.isNaN(candidate) && (Double.isNaN(value) || sign * candidate > sign * value)) {
        value = candidate;
        time = at;
        isMean = lacks;
      }
    }

    void clear() {
      value = Double.NaN;
      isMean = false;
      reported = 0;
    }
  }

  /** Any of the values may be NaN. */
  void add(long time, double minimum, double mean, double maximum) {
    means += Double.isNaN(mean) ? 0 : 1;
    low.add(time, minimum, mean);
    high.add(time, maximum, mean);
  }

  long means() {
    return means;
  }

  /** Replaces the extremes of the means. */
  void applyTo(Scalars scalars) {
    scalars.setExtremes(low.time, low.value, high.time, high.value);
  }

  /** The fewest summaries that one of some statistics is computed from, of those that have any. */
  long fewest(List<Statistic> statistics, long summaries) {
    return statistics.stream()
        .mapToLong(one -> used(one.measure()))
        .filter(count -> count > 0)
        .min()
        .orElse(summaries);
  }

  private long used(Measure measure) {
    if (!measure.needsExtremes()) {
      return measure.is(Measure.Trait.OF_TIMES) ? 0 : means;
    }
    boolean ofMinima = measure.is(Measure.Trait.OF_MINIMA);
    if (ofMinima && measure.is(Measure.Trait.OF_MAXIMA)) {
      return Math.max(means, Math.min(low.reported, high.reported));
    }
    long reported = ofMinima ? low.reported : high.reported;
    return reported > 0 ? reported : means;
  }

  /** The argument of {@link #basis} for the extremes among some statistics. */
  int basisCode(List<Statistic> statistics) {
    boolean min = has(statistics, Measure.MIN, Measure.MIN_TIME);
    boolean max = has(statistics, Measure.MAX, Measure.MAX_TIME);
    return min || max ? 1 + (min && low.isMean ? 1 : 0) + (max && high.isMean ? 2 : 0) : 0;
  }

  static String basis(int code) {
    return BASES.get(code);
  }

  private static boolean has(List<Statistic> statistics, Measure value, Measure time) {
    return statistics.stream().anyMatch(one -> one.measure() == value || one.measure() == time);
  }

  void clear() {
    means = 0;
    low.clear();
    high.clear();
  }
}
