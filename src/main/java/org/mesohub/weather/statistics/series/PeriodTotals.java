package org.mesohub.weather.statistics.series;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.precipitation.Amount;
import org.mesohub.weather.statistics.precipitation.Amounts;
import org.mesohub.weather.statistics.precipitation.RegularRun;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** Adds up amounts, which come in time order and do not overlap, by period. */
final class PeriodTotals {

  private final List<Column> kinds;
  private final Periods periods;
  private final Consumer<Summary> out;
  private final @Nullable LongestRun run;
  private final boolean keepsLong;

  /** By kind: the millimetres and the time that it contributes. */
  private final double[] wetByKind;

  private final long[] timeByKind;

  private TimeRange period = new TimeRange(0, Long.MIN_VALUE);
  private long count;
  private long first;
  private long last;
  private long lastLength;

  /** Up to this time, further amounts as long as the last belong to the open period. */
  private long repeatsUntil = Long.MIN_VALUE;

  private long covered;
  private double millimetres;
  private boolean trace;

  private TimeRange day = period;
  private double dayTotal;
  private int wetDays;
  private double wettest;
  private long wettestStart;

  /** Whether every amount of the period belongs to one day. */
  private boolean daily = true;

  /** The amounts that are too long for the open period, as one; null unless requested. */
  private @Nullable Amount tooLong;

  /** A finished period. Depths are in millimetres, and NaN stands for unknown. */
  record Total(Summary summary) {
    long count() {
      return summary.timing()[0];
    }

    /** The kind of report that contributes most. */
    int kind() {
      return (int) summary.timing()[1];
    }

    double millimetres() {
      return summary.values()[0];
    }

    /** A statistic of the period, from the positions at which {@link #close} stores it. */
    double value(Measure measure, Units.Conversion conversion) {
      if (count() == 0 && measure != Measure.COUNT && !measure.is(Measure.Trait.LONG)) {
        return Double.NaN;
      }
      return switch (measure) {
        case LONG_SUM -> Digits.round(conversion.apply(summary.values()[5]));
        case LONG_START -> summary.values()[6];
        case LONG_END -> summary.values()[7];
        case SUM -> Digits.round(conversion.apply(millimetres()));
        case TRACE -> summary.values()[1];
        case DAYS -> summary.values()[2];
        case MAX -> Digits.round(conversion.apply(summary.values()[3]));
        case MAX_TIME -> summary.values()[4];
        case COUNT -> (double) count();
        case FIRST_TIME -> (double) summary.first();
        case LAST_TIME -> (double) summary.last();
        case RUN_START -> (double) summary.timing()[4];
        case RUN_END -> (double) summary.timing()[5];
        default -> Double.NaN;
      };
    }

    /** Time outside the period that is in the total counts against it. */
    double coverage(TimeRange period, Periods periods) {
      long before = period.fromMicros() - summary.first();
      long after = summary.last() - period.toMicros();
      long overhang = (before > Micros.LAG ? before : 0) + (after > Micros.LAG ? after : 0);
      long elapsed = periods.elapsed(period, summary.last(), summary.timing()[3]);
      return Digits.share(
          (double) (summary.timing()[2] - overhang) / (double) (elapsed + overhang));
    }
  }

  PeriodTotals(
      List<Column> kinds, Periods periods, StatisticsRequest request, Consumer<Summary> out) {
    this.keepsLong = request.has(one -> one.is(Measure.Trait.LONG));
    this.run = request.has(Measure::isRun) ? new LongestRun() : null;
    this.periods = periods;
    this.out = out;
    this.wetByKind = new double[kinds.size()];
    this.timeByKind = new long[kinds.size()];
    this.kinds = kinds;
  }

  /** Adds a measured amount. Most are dry and like the one before, which takes no other test. */
  void add(long start, long end, double amount, int kind) {
    if (amount == 0 && start == last && end - start == lastLength && end <= repeatsUntil) {
      repeat(1, kind);
    } else {
      addWhole(new Amount(start, end, amount, kind, null));
    }
  }

  /** Adds measured amounts: the first of each period alone, and the others at once. */
  void add(RegularRun amounts, int kind) {
    long step = amounts.step();
    double[] depths = amounts.millimetres();
    for (int i = amounts.from(); i < amounts.to(); ) {
      long end = amounts.time(i);
      add(end - step, end, depths[i++], kind);
      if (last == end && lastLength == step && repeatsUntil > end) {
        int until = amounts.indexAt(repeatsUntil + 1);
        repeat(until - i, kind);
        for (; i < until; i++) {
          if (depths[i] != 0) {
            addDepth(Micros.anchor(amounts.time(i - 1), amounts.time(i)), depths[i], kind, step);
          }
        }
      }
    }
  }

  /** Counts further amounts as long as the last. */
  private void repeat(int amounts, int kind) {
    count += amounts;
    covered += amounts * lastLength;
    timeByKind[kind] += amounts * lastLength;
    last += amounts * lastLength;
  }

  /** Only a spread amount is divided between periods. */
  void add(Amount amount) {
    if (amount.spread() == null) {
      add(amount.start(), amount.end(), amount.millimetres(), amount.kind());
      return;
    }
    long start = amount.start();
    while (start + Amount.EDGE < periods.range().toMicros()) {
      long bound = periods.boundAfter(start + Amount.EDGE);
      if (bound >= amount.end() - Amount.EDGE) {
        break;
      }
      addWhole(amount.part(start, bound));
      start = bound;
    }
    addWhole(start == amount.start() ? amount : amount.part(start, amount.end()));
  }

  private void addWhole(Amount amount) {
    long anchor = amount.instant(kinds);
    if (!periods.range().contains(anchor)) {
      return;
    }
    if (anchor >= period.toMicros()) {
      close();
      period = periods.at(anchor);
    }
    TimeRange spread = amount.isWet() ? amount.spread() : null;
    long span = spread == null ? amount.length() : Micros.length(spread);
    if (span > Micros.length(period) / 2 * 3) {
      if (keepsLong) {
        addLong(amount, spread == null ? new TimeRange(amount.start(), amount.end()) : spread);
      }
      return; // nobody knows in which period it fell
    }
    long added = amount.end() - (count == 0 ? amount.start() : Math.max(amount.start(), last));
    boolean certain = spread == null || contains(period.intersect(periods.range()), spread);
    covered += certain ? added : (long) ((double) added * amount.agreement());
    first = count++ == 0 ? amount.start() : first;
    last = amount.end();
    lastLength = amount.length();
    if (run != null) {
      run.addAmount(amount.start(), amount.end());
    }
    repeatsUntil =
        run == null && lastLength > 0 && lastLength <= span
            ? Math.min(period.toMicros(), periods.range().toMicros())
            : Long.MIN_VALUE;
    timeByKind[amount.kind()] += lastLength;
    addDepth(anchor, amount.millimetres(), amount.kind(), span);
  }

  private void addDepth(long anchor, double depth, int kind, long span) {
    trace |= depth == Amounts.TRACE;
    if (depth != 0 && depth != Amounts.TRACE) {
      millimetres += depth;
      wetByKind[kind] += depth;
      addToDay(anchor, depth);
      daily &= span <= Micros.DAY * 3 / 2;
    }
  }

  private void addLong(Amount amount, TimeRange time) {
    long start = tooLong == null ? time.fromMicros() : tooLong.start();
    double sum = amount.measured() + (tooLong == null ? 0 : tooLong.measured());
    tooLong = new Amount(start, time.toMicros(), sum, amount.kind(), null);
  }

  private static boolean contains(TimeRange period, TimeRange spread) {
    return spread.fromMicros() + Amount.EDGE >= period.fromMicros()
        && spread.toMicros() - Amount.EDGE <= period.toMicros();
  }

  private void addToDay(long anchor, double amount) {
    if (wetDays == 0 || anchor >= day.toMicros()) {
      day = periods.day(anchor);
      dayTotal = 0;
      wetDays++;
    }
    dayTotal += amount;
    if (Digits.exceeds(dayTotal, wettest)) {
      wettest = dayTotal;
      wettestStart = Math.max(day.fromMicros(), period.fromMicros());
    }
  }

  /** Ends the open period. */
  void close() {
    int kind = 0;
    if (count == 0) {
      if (tooLong == null) {
        return;
      }
      kind = tooLong.kind();
      first = period.fromMicros();
      last = first;
    }
    for (int other = 1; other < wetByKind.length; other++) {
      int order = Double.compare(wetByKind[other], wetByKind[kind]);
      kind = order > 0 || (order == 0 && timeByKind[other] > timeByKind[kind]) ? other : kind;
    }
    out.accept(
        new Summary(
            period,
            first,
            last,
            false,
            run == null
                ? new long[] {count, kind, covered, lastLength}
                : new long[] {count, kind, covered, lastLength, run.start(), run.end()},
            new double[] {
              millimetres,
              trace && millimetres == 0 ? 1 : 0,
              daily ? wetDays : Double.NaN,
              daily ? wettest : Double.NaN,
              daily && wettest > 0 ? (double) wettestStart : Double.NaN,
              tooLong == null ? Double.NaN : tooLong.millimetres(),
              tooLong == null ? Double.NaN : (double) tooLong.start(),
              tooLong == null ? Double.NaN : (double) tooLong.end()
            }));
    if (run != null) {
      run.clear();
    }
    Arrays.fill(wetByKind, 0);
    Arrays.fill(timeByKind, 0);
    count = 0;
    repeatsUntil = Long.MIN_VALUE;
    covered = 0;
    millimetres = 0;
    trace = false;
    wetDays = 0;
    wettest = 0;
    tooLong = null;
    daily = true;
  }
}
