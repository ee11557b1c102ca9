package org.mesohub.statistics.series;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.statistics.Measure;
import org.mesohub.statistics.Statistic;
import org.mesohub.statistics.precipitation.Amounts;
import org.mesohub.statistics.time.Micros;
import org.mesohub.statistics.time.Periods;

/** Adds up the amounts of one kind of report by period. */
final class PeriodTotals implements Amounts {
  private final List<Statistic> statistics;
  private final Units.Conversion conversion;
  private final Periods periods;
  private final SummaryStore.Log log;
  private TimeRange period = new TimeRange(0, Long.MIN_VALUE);
  private long count;
  private long first;
  private long last;
  private long covered;
  private long wetStart = Long.MAX_VALUE;
  private long wetEnd = Long.MIN_VALUE;
  private double millimetres;
  private boolean trace;
  private TimeRange day = period;
  private double dayTotal;
  private int wetDays;
  private double wettest;
  private long wettestStart;

  /** Whether every amount of the period belongs to one day. */
  private boolean daily = true;

  /** A finished period. */
  record Total(Summary summary, TimeRange period) {
    /** From the start of the first amount above zero to the end of the last. */
    TimeRange wet() {
      return new TimeRange(summary.timing()[1], summary.timing()[2]);
    }

    /** Time outside the period that is in the total, beyond the hour by which reports may lag. */
    long overhang() {
      long before = period.fromMicros() - summary.first();
      long after = summary.last() - period.toMicros();
      long slack = Micros.HOUR + Micros.MINUTE;
      return (before > slack ? before : 0) + (after > slack ? after : 0);
    }

    double millimetres() {
      return summary.timing()[3] / 1e3;
    }

    double coverage() {
      return Digits.share(
          (double) (summary.timing()[0] - overhang()) / (Micros.length(period) + overhang()));
    }

    /** Prefers reports that fit the period to more complete ones that straddle it. */
    double rank() {
      return coverage() - (double) overhang() / Micros.length(period);
    }
  }

  PeriodTotals(List<Statistic> statistics, String unit, Periods periods, SummaryStore.Log log) {
    this.statistics = statistics;
    this.conversion = Units.conversion("mm", unit);
    this.periods = periods;
    this.log = log;
  }

  @Override
  public void add(long start, long end, double amount) {
    long anchor = Micros.anchor(start, end);
    if (!periods.range().contains(anchor)) {
      return;
    }
    if (anchor >= period.toMicros()) {
      close();
      period = periods.at(anchor);
    }
    if (end - start > Micros.length(period) * 3 / 2) {
      return; // nobody knows in which period it fell
    }
    covered += end - (count == 0 ? start : Math.max(start, last));
    first = count++ == 0 ? start : first;
    last = end;
    if (amount == TRACE) {
      trace = true;
    } else if (amount != 0) {
      millimetres += amount;
      wetStart = Math.min(wetStart, start);
      wetEnd = end;
      addToDay(anchor, amount);
    }
    daily &= amount <= TRACE || end - start <= Micros.DAY * 3 / 2;
  }

  private void addToDay(long anchor, double amount) {
    if (wetDays == 0 || anchor >= day.toMicros()) {
      day = periods.day(anchor);
      dayTotal = 0;
      wetDays++;
    }
    dayTotal += amount;
    if (Digits.round(dayTotal) > Digits.round(wettest)) {
      wettest = dayTotal;
      wettestStart = Math.max(day.fromMicros(), period.fromMicros());
    }
  }

  private void close() {
    if (count == 0) {
      return;
    }
    var values = new double[statistics.size()];
    Arrays.setAll(values, i -> value(statistics.get(i).measure()));
    log.append(
        new Summary(
            period,
            first,
            last,
            false,
            new long[] {covered, wetStart, wetEnd, Math.round(millimetres * 1e3)},
            values));
    count = 0;
    covered = 0;
    wetStart = Long.MAX_VALUE;
    wetEnd = Long.MIN_VALUE;
    millimetres = 0;
    trace = false;
    wetDays = 0;
    wettest = 0;
    daily = true;
  }

  private double value(Measure measure) {
    return switch (measure) {
      case SUM -> Digits.round(conversion.apply(millimetres));
      case TRACE -> trace && millimetres == 0 ? 1 : 0;
      case DAYS -> daily ? wetDays : Double.NaN;
      case MAX -> daily ? Digits.round(conversion.apply(wettest)) : Double.NaN;
      case MAX_TIME -> daily && wettest > 0 ? (double) wettestStart : Double.NaN;
      case COUNT -> (double) count;
      case FIRST_TIME -> (double) first;
      case LAST_TIME -> (double) last;
      default -> Double.NaN;
    };
  }

  /** Supplies the totals in time order, then null. */
  Supplier<@Nullable Total> finish() {
    close();
    Supplier<@Nullable Summary> summaries = log.read();
    return () -> {
      Summary next = summaries.get();
      return next == null
          ? null
          : new Total(next, periods.closed(next.period(), next.first(), next.last()));
    };
  }
}
