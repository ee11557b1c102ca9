package org.mesohub.weather.statistics.series;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.days.DayTable;
import org.mesohub.weather.statistics.precipitation.Amount;
import org.mesohub.weather.statistics.precipitation.Amounts;
import org.mesohub.weather.statistics.precipitation.RegularRun;
import org.mesohub.weather.statistics.precipitation.Reports;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** Adds up amounts, which come in time order and do not overlap, by period. */
final class PeriodTotals implements AmountSink {
  /** An observer reads a gauge every day, give or take this time. */
  private static final long READING_DRIFT = 6 * Micros.HOUR;

  private final List<Column> kinds;
  private final Periods periods;
  private final PeriodStore.Log out;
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

  /** Whether each amount of the open period is that of about one day. */
  private boolean isReadDaily = true;

  /** The length of the shortest amount in the range; 0 while there is none. */
  private long shortest;

  /** The first wet step of a counter in the range that is too long for the periods. */
  private @Nullable Amount leftOver;

  PeriodTotals(
      List<Column> kinds, Periods periods, StatisticsRequest request, PeriodStore.Log out) {
    this.keepsLong = request.has(one -> one.is(Measure.Trait.LONG));
    this.run = request.has(Measure::isRun) ? new LongestRun() : null;
    this.periods = periods;
    this.out = out;
    this.wetByKind = new double[kinds.size()];
    this.timeByKind = new long[kinds.size()];
    this.kinds = kinds;
  }

  /** Most amounts are dry and like the one before, which takes no other test. */
  @Override
  public void add(long start, long end, double amount, int kind) {
    if (amount == 0 && start == last && end - start == lastLength && end <= repeatsUntil) {
      repeat(1, kind);
    } else {
      addWhole(new Amount(start, end, amount, kind, null));
    }
  }

  /** Adds the first of each period alone, and the others at once. */
  @Override
  public void add(RegularRun amounts, int kind) {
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

  @Override
  public void add(Amount amount) {
    if (amount.spread() == null) {
      add(amount.start(), amount.end(), amount.millimetres(), amount.kind());
    } else {
      long end = periods.range().toMicros();
      AmountSink.divide(
          amount, time -> time < end ? periods.boundAfter(time) : Long.MAX_VALUE, this::addWhole);
    }
  }

  /**
   * Adds the rows {@code from} to {@code to - 1} of finished days.
   *
   * @param kindOf by a kind of the table, its position here; null if they are the same
   */
  void add(DayTable days, int from, int to, int @Nullable [] kindOf) {
    long[] instants = days.get(DayColumn.INSTANT);
    long[] firsts = days.get(DayColumn.FIRST);
    long[] lasts = days.get(DayColumn.LAST);
    long[] counts = days.get(DayColumn.COUNT);
    long[] times = days.get(DayColumn.COVERED);
    long[] lengths = days.get(DayColumn.STEP);
    long[] sums = days.get(DayColumn.SUM);
    long[] traces = days.get(DayColumn.TRACE);
    long[] sources = days.get(DayColumn.SOURCES);
    long[] spreadFirsts = days.get(DayColumn.SPREAD_FIRST);
    long[] spreadLasts = days.get(DayColumn.SPREAD_LAST);
    for (int row = from; row < to; row++) {
      long instant = instants[row];
      long start = instant + firsts[row];
      long end = instant + lasts[row];
      int kind = kindOf == null ? (int) sources[row] : kindOf[(int) sources[row]];
      double depth =
          traces[row] != 0 ? Amounts.TRACE : sums[row] == 0 ? 0 : DayTable.number(sums[row]);
      if (spreadFirsts[row] != spreadLasts[row]) {
        var spread = new TimeRange(instant + spreadFirsts[row], instant + spreadLasts[row]);
        double finer = DayTable.number(days.get(DayColumn.FINER)[row]);
        addWhole(instant, new Amount(start, end, depth, kind, spread, finer));
      } else if (counts[row] == 1) {
        addWhole(instant, new Amount(start, end, depth, kind, null));
      } else if (enter(instant)) {
        cover(start, end, counts[row], times[row], lengths[row], kind);
        addDepth(instant, depth, kind, lengths[row]);
      }
    }
  }

  /** Opens the period of an instant; false if that lies outside the range. */
  private boolean enter(long instant) {
    if (!periods.range().contains(instant)) {
      return false;
    }
    if (instant >= period.toMicros()) {
      close();
      period = periods.at(instant);
    }
    return true;
  }

  private void addWhole(Amount amount) {
    addWhole(amount.instant(kinds), amount);
  }

  private void addWhole(long instant, Amount amount) {
    if (!enter(instant)) {
      return;
    }
    TimeRange spread = amount.isEstimate() ? amount.spread() : null;
    double depth =
        spread == null ? amount.millimetres() : amount.depthIn(period.intersect(periods.range()));
    long span = spread == null || depth == amount.finer() ? amount.length() : Micros.length(spread);
    if (span > Micros.length(period) / 2 * 3) {
      addLong(amount, spread == null ? new TimeRange(amount.start(), amount.end()) : spread);
      return; // nobody knows in which period it fell
    }
    if (Double.isNaN(depth)) {
      return; // nor on which side of the bound
    }
    cover(amount.start(), amount.end(), 1, amount.length(), amount.length(), amount.kind());
    if (depth == amount.finer()) {
      // The longer report disagrees, so that share of the time counts as unknown.
      double agreement =
          Math.min(depth, amount.millimetres()) / Math.max(depth, amount.millimetres());
      covered -= agreement < 1 ? (long) ((1 - agreement) * (double) amount.length()) : 0;
    }
    repeatsUntil =
        run == null && lastLength > 0 && lastLength <= span
            ? Math.min(period.toMicros(), periods.range().toMicros())
            : Long.MIN_VALUE;
    addDepth(instant, depth, amount.kind(), span);
  }

  /**
   * Counts some amounts of the open period.
   *
   * @param time that they cover
   * @param length of the last of them
   */
  private void cover(long start, long end, long amounts, long time, long length, int kind) {
    covered += count == 0 ? time : time - Math.max(0, last - start);
    first = count == 0 ? start : first;
    count += amounts;
    last = end;
    lastLength = length;
    timeByKind[kind] += time;
    isReadDaily &= amounts == 1 && Math.abs(length - Micros.DAY) <= READING_DRIFT;
    noteLength(time / amounts);
    if (run != null) {
      run.addAmount(start, end);
    }
  }

  private void noteLength(long length) {
    shortest = length > 0 && (shortest == 0 || length < shortest) ? length : shortest;
  }

  /** Whether all its amounts are too long for the periods. */
  boolean isTooCoarse() {
    return shortest > 1.5 * (double) periods.usualMicros();
  }

  /** The first wet step of a counter that is too long for its period. */
  @Nullable Amount leftOver() {
    return leftOver;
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
    noteLength(amount.length());
    // Long reports beside shorter ones are usual, and leave nothing over.
    if (leftOver == null && amount.isWet() && Reports.isCounter(kinds.get(amount.kind()))) {
      leftOver = amount;
    }
    if (!keepsLong) {
      return;
    }
    long start = tooLong == null ? time.fromMicros() : tooLong.start();
    double sum = amount.measured() + (tooLong == null ? 0 : tooLong.measured());
    tooLong = new Amount(start, time.toMicros(), sum, amount.kind(), null);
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
    write(kind);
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
    isReadDaily = true;
  }

  /** In the order in which {@link PeriodTotal} reads. */
  private void write(int kind) {
    PeriodEntry entry = out.begin(period, first, last);
    entry.accept(count);
    entry.accept(kind);
    entry.accept(covered);
    entry.accept(lastLength);
    entry.accept(isReadDaily ? 1 : 0);
    entry.accept(run == null ? 0 : run.start());
    entry.accept(run == null ? 0 : run.end());
    entry.add(millimetres);
    entry.add(trace && millimetres == 0 ? 1 : 0);
    entry.add(daily ? wetDays : Double.NaN);
    entry.add(daily ? wettest : Double.NaN);
    entry.add(daily && wettest > 0 ? (double) wettestStart : Double.NaN);
    entry.add(tooLong == null ? Double.NaN : tooLong.millimetres());
    entry.add(tooLong == null ? Double.NaN : (double) tooLong.start());
    entry.add(tooLong == null ? Double.NaN : (double) tooLong.end());
    out.end();
  }
}
