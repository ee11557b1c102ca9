package org.mesohub.weather.statistics.index;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.weather.statistics.series.Digits;

/**
 * Compares days with percentiles of a base period, as ETCCDI defines them: of Hyndman and Fan's
 * type 8, and for temperatures from five days around each calendar day. 29 February is not sampled,
 * and has the percentile of the 28th. As in climdex, a window wraps around within its calendar
 * year.
 */
final class BasePercentiles {
  private static final int DAYS = 365;
  private static final int WINDOW = 5;
  private static final int MARGIN = WINDOW / 2;

  /** The heap that it takes for each year of the base period. */
  static final int YEAR_BYTES = DAYS * (WINDOW + 1) * Double.BYTES;

  private static final double WET = 1;

  /** By year of the base period, its 365 values with the wrapped margin at both ends. */
  private final double[][] sampled;

  private final BasePeriod base;

  /** By calendar day, the values of its windows in all years, ascending. */
  private final double[][] sorted = new double[DAYS][];

  BasePercentiles(Daily values, BasePeriod base) {

    this.base = base;
    this.sampled = new double[base.years()][DAYS + 2 * MARGIN];
    for (int year = 0; year < base.years(); year++) {
      Span days = Span.ofYears(base.first() + year, base.first() + year);
      for (int at = days.length() - 1; at >= 0; at--) { // 28 February overwrites the 29th
        sampled[year][MARGIN + calendarDay(at, days)] = values.get(days.from() + at);
      }
      System.arraycopy(sampled[year], DAYS, sampled[year], 0, MARGIN);
      System.arraycopy(sampled[year], MARGIN, sampled[year], MARGIN + DAYS, MARGIN);
    }
    var columns = new double[DAYS + 2 * MARGIN][];
    double[] window = {};
    for (int at = 0; at < columns.length; at++) {
      columns[at] = column(at);
      window = exchange(window, at < WINDOW ? new double[0] : columns[at - WINDOW], columns[at]);
      sorted[Math.max(0, at - 2 * MARGIN)] = window;
    }
  }

  /** The known values at one position of {@link #sampled} in all years, ascending. */
  private double[] column(int at) {
    var found = new double[base.years()];
    int count = 0;
    for (int year = 0; year < found.length; year++) {
      found[count] = sampled[year][at];
      count += Double.isNaN(found[count]) ? 0 : 1;
    }
    Arrays.sort(found, 0, count);
    return count == found.length ? found : Arrays.copyOf(found, count);
  }

  /** Replaces some values by others. All arrays ascend. */
  private static double[] exchange(double[] all, double[] leaving, double[] entering) {
    var result = new double[all.length - leaving.length + entering.length];
    int left = 0;
    int entered = 0;
    int count = 0;
    for (double value : all) {
      if (left < leaving.length && value == leaving[left]) {
        left++;
        continue;
      }
      while (entered < entering.length && entering[entered] < value) {
        result[count++] = entering[entered++];
      }
      result[count++] = value;
    }
    System.arraycopy(entering, entered, result, count, entering.length - entered);
    return result;
  }

  /** One percentile of the days with at least 1 mm; NaN if too many days are missing. */
  static double ofWetDays(Daily amounts, Criterion criterion, BasePeriod base) {
    Span days = base.days();
    double[] wet =
        IntStream.range(days.from(), days.to())
            .mapToDouble(amounts::get)
            .filter(amount -> amount >= WET)
            .sorted()
            .toArray();
    boolean isKnown =
        wet.length > 0 && BasePeriod.suffices(days.length() - amounts.missing(days), days.length());
    return isKnown ? percentile(wet.length, rank -> wet[rank], criterion.threshold()) : Double.NaN;
  }

  /** Against the percentile of each calendar day. */
  Daily hits(Daily values, Criterion criterion, boolean bootstrap) {
    var ranks = new int[base.years() * WINDOW + 1];
    Arrays.setAll(ranks, count -> (int) position(count, criterion.threshold()));
    @Nullable Limit[] limits = new Limit[DAYS];
    for (int day = 0; day < DAYS; day++) {
      if (BasePeriod.suffices(sorted[day].length, (long) base.years() * WINDOW)) {
        limits[day] = new Limit(criterion, day, ranks);
      }
    }
    var hits = new Daily(values.span);
    for (int year = hits.span.first().getYear(); year <= hits.span.last().getYear(); year++) {
      Span days = Span.ofYears(year, year);
      int resampled = bootstrap && year <= base.last() ? year - base.first() : -1;
      for (int at = 0; at < days.length(); at++) {
        Limit limit = limits[calendarDay(at, days)];
        double value = values.get(days.from() + at);
        if (limit != null && !Double.isNaN(value)) {
          hits.offer(days.from() + at, limit.share(value, resampled), 0);
        }
      }
    }
    return hits;
  }

  private static int calendarDay(int dayOfYear, Span year) {
    return year.length() > DAYS && dayOfYear >= 31 + 28 ? dayOfYear - 1 : dayOfYear;
  }

  /** The percentile of one calendar day. */
  private final class Limit {
    private final Criterion criterion;
    private final int calendarDay;
    private final double[] all;
    private final double percentile;

    /** Bounds of the percentile when one year replaces another. */
    private final double lowest;

    private final double highest;

    /** By size of the sample, the rank at or below the percentile. */
    private final int[] ranks;

    Limit(Criterion criterion, int calendarDay, int[] ranks) {
      this.ranks = ranks;
      this.criterion = criterion;
      this.calendarDay = calendarDay;
      this.all = sorted[calendarDay];
      this.percentile = percentile(all.length, rank -> all[rank], criterion.threshold());
      int rank = ranks[all.length];
      int reach = WINDOW + 2;
      this.lowest = rank >= reach ? all[rank - reach] : Double.NEGATIVE_INFINITY;
      this.highest = rank + reach < all.length ? all[rank + reach] : Double.POSITIVE_INFINITY;
    }

    /**
     * A year of the base period is compared with the percentiles in which each other year replaces
     * it (Zhang et al. 2005), or its exceedances would be rarer than those of later years.
     *
     * @param year its position in the base period; negative for no such comparison
     */
    double share(double value, int year) {
      if (year < 0 || value < lowest || value > highest) {
        return criterion.holds(value, percentile) ? 1 : 0;
      }
      return resampledShare(value, year);
    }

    /**
     * The comparison depends only on the value's rank and on its two neighbours. The neighbours are
     * the same in all resamples, because these only repeat values, so none is sorted.
     */
    private double resampledShare(double value, int year) {
      int below = 0;
      while (below < all.length && all[below] < value) {
        below++;
      }
      int upTo = below;
      while (upTo < all.length && all[upTo] == value) {
        upTo++;
      }
      double before = neighbour(below - 1, -1, year);
      double after = neighbour(upTo, 1, year);
      Rank own = rank(value, year);
      int met = 0;
      for (int other = 0; other < base.years(); other++) {
        Rank added = rank(value, other);
        int count = all.length - own.count + added.count;
        int less = below - own.below + added.below;
        int most = upTo - own.upTo + added.upTo;
        if (other == year || count == 0) {
          continue;
        }
        int rank = ranks[count];
        double limit =
            rank + 1 < less
                ? before
                : rank >= most
                    ? after
                    : percentile(
                        count,
                        at -> at < less ? before : at < most ? value : after,
                        criterion.threshold());
        met += criterion.holds(value, limit) ? 1 : 0;
      }
      return (double) met / (base.years() - 1);
    }

    /** The first value from a position on that also occurs outside a year; NaN if there is none. */
    private double neighbour(int from, int direction, int year) {
      for (int at = from, equal = 0; at >= 0 && at < all.length; at += direction) {
        equal = at != from && all[at] == all[at - direction] ? equal + 1 : 1;
        Rank own = rank(all[at], year);
        if (equal > own.upTo - own.below) {
          return all[at];
        }
      }
      return Double.NaN;
    }

    private Rank rank(double value, int year) {
      int below = 0;
      int upTo = 0;
      int count = 0;
      for (int i = 0; i < WINDOW; i++) {
        double other = sampled[year][calendarDay + i];
        below += other < value ? 1 : 0;
        upTo += other <= value ? 1 : 0;
        count += Double.isNaN(other) ? 0 : 1;
      }
      return new Rank(below, upTo, count);
    }
  }

  /** How many values of one year's window are below a value, not above it, and known. */
  private record Rank(int below, int upTo, int count) {}

  private static double position(int count, double percent) {
    return Math.max(0, Math.min(count - 1, (count + 1.0 / 3) * percent / 100 - 2.0 / 3));
  }

  /** Rounded as the values are, so that a tie stays one. */
  private static double percentile(int count, IntToDoubleFunction ascending, double percent) {
    double position = position(count, percent);
    int rank = (int) position;
    double lower = ascending.applyAsDouble(rank);
    double upper = ascending.applyAsDouble(Math.min(count - 1, rank + 1));
    return Digits.round(lower + (position - rank) * (upper - lower));
  }
}
