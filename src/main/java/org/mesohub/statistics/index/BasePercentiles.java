package org.mesohub.statistics.index;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.mesohub.statistics.series.Digits;

/**
 * Compares days with percentiles of a base period, as ETCCDI defines them: of Hyndman and Fan's
 * type 8, and for temperatures from five days around each calendar day. 29 February is not sampled,
 * and has the percentile of the 28th.
 */
final class BasePercentiles {
  private static final int DAYS = 365;
  private static final int WINDOW = 5;

  /** The heap that it takes for each year of the base period. */
  static final int YEAR_BYTES = DAYS * (WINDOW + 1) * Double.BYTES;

  private static final double WET = 1;

  /** The base period's values, 365 a year. */
  private final double[] sampled;

  private final BasePeriod base;
  private final Daily values;

  /** By calendar day, the values of its windows in all years, ascending. */
  private final double[][] sorted = new double[DAYS][];

  BasePercentiles(Daily values, BasePeriod base) {
    this.values = values;
    this.base = base;
    this.sampled = new double[base.years() * DAYS];
    for (int year = 0; year < base.years(); year++) {
      Span days = Span.ofYears(base.first() + year, base.first() + year);
      for (int at = days.length() - 1; at >= 0; at--) { // 28 February overwrites the 29th
        sampled[year * DAYS + calendarDay(at, days)] = values.get(days.from() + at);
      }
    }
    Arrays.setAll(sorted, day -> windows(day, 0, base.years()));
  }

  /** The values around a calendar day in some years of the base period, ascending. */
  private double[] windows(int calendarDay, int fromYear, int toYear) {
    var found = new double[(toYear - fromYear) * WINDOW];
    int count = 0;
    for (int year = fromYear; year < toYear; year++) {
      int centre = year * DAYS + calendarDay;
      int end = Math.min(sampled.length, centre + WINDOW / 2 + 1);
      for (int at = Math.max(0, centre - WINDOW / 2); at < end; at++) {
        if (!Double.isNaN(sampled[at])) {
          found[count++] = sampled[at];
        }
      }
    }
    Arrays.sort(found, 0, count);
    return count == found.length ? found : Arrays.copyOf(found, count);
  }

  /** Against one percentile of the days with at least 1 mm. */
  static Daily ofWetDays(Daily amounts, Criterion criterion, BasePeriod base) {
    Span days = base.days();
    double[] wet =
        IntStream.range(days.from(), days.to())
            .mapToDouble(amounts::get)
            .filter(amount -> amount >= WET)
            .sorted()
            .toArray();
    boolean isKnown =
        wet.length > 0 && BasePeriod.suffices(days.length() - amounts.missing(days), days.length());
    return criterion.against(
        amounts,
        isKnown ? percentile(wet.length, rank -> wet[rank], criterion.threshold()) : Double.NaN);
  }

  /** Against the percentile of each calendar day. */
  Daily hits(Criterion criterion, boolean bootstrap) {
    var hits = new Daily(values.span);
    List<Span> years =
        IntStream.rangeClosed(hits.span.first().getYear(), hits.span.last().getYear())
            .mapToObj(year -> Span.ofYears(year, year))
            .toList();
    int firstYear = hits.span.first().getYear() - base.first();
    for (int calendarDay = 0; calendarDay < DAYS; calendarDay++) {
      // The windows of the first and the last day lack the two days beyond the base period.
      if (!BasePeriod.suffices(
          sorted[calendarDay].length + WINDOW / 2, (long) base.years() * WINDOW)) {
        continue;
      }
      var limit = new Limit(criterion, calendarDay);
      for (int i = 0; i < years.size(); i++) {
        Span year = years.get(i);
        int resampled = bootstrap && firstYear + i < base.years() ? firstYear + i : -1;
        for (int at = calendarDay; at <= calendarDay + 1; at++) {
          if (calendarDay(at, year) == calendarDay && values.has(year.from() + at)) {
            hits.offer(year.from() + at, limit.share(values.get(year.from() + at), resampled), 0);
          }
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

    /** By year of the base period; empty until a value needs them. */
    private double[][] windows = {};

    Limit(Criterion criterion, int calendarDay) {
      this.criterion = criterion;
      this.calendarDay = calendarDay;
      this.all = sorted[calendarDay];
      this.percentile = percentile(all.length, rank -> all[rank], criterion.threshold());
    }

    /**
     * A year of the base period is compared with the percentiles in which each other year replaces
     * it (Zhang et al. 2005), or its exceedances would be rarer than those of later years.
     *
     * @param year its position in the base period; negative for no such comparison
     */
    double share(double value, int year) {
      // Exchanging one window moves the percentile by less than this many ranks.
      int reach = WINDOW + 2;
      int rank = (int) position(all.length, criterion.threshold());
      boolean isFar =
          (rank >= reach && value < all[rank - reach])
              || (rank + reach < all.length && value > all[rank + reach]);
      if (year < 0 || isFar) {
        return criterion.holds(value, percentile) ? 1 : 0;
      }
      if (windows.length == 0) {
        windows = new double[base.years()][];
        Arrays.setAll(windows, one -> windows(calendarDay, one, one + 1));
      }
      double[] rest = without(all, windows[year]);
      int met = 0;
      for (int other = 0; other < windows.length; other++) {
        double[] added = windows[other];
        int count = rest.length + added.length;
        if (other != year && count > 0) {
          double limit = percentile(count, at -> ranked(rest, added, at), criterion.threshold());
          met += criterion.holds(value, limit) ? 1 : 0;
        }
      }
      return (double) met / (windows.length - 1);
    }
  }

  private static double[] without(double[] all, double[] some) {
    var rest = new double[all.length - some.length];
    for (int i = 0, removed = 0; i < all.length; i++) {
      if (removed < some.length && all[i] == some[removed]) {
        removed++;
      } else {
        rest[i - removed] = all[i];
      }
    }
    return rest;
  }

  /** The value of a rank, from 0, among those of a long and a short ascending array. */
  private static double ranked(double[] many, double[] few, int rank) {
    int below = 0;
    while (below < few.length
        && below <= rank
        && (rank - below >= many.length || few[below] < many[rank - below])) {
      below++;
    }
    double ofMany = below <= rank ? many[rank - below] : Double.NEGATIVE_INFINITY;
    return below == 0 ? ofMany : Math.max(ofMany, few[below - 1]);
  }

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
