package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.precipitation.Amount;
import org.mesohub.weather.statistics.precipitation.Amounts;
import org.mesohub.weather.statistics.precipitation.BadAmounts;
import org.mesohub.weather.statistics.precipitation.Doubt;
import org.mesohub.weather.statistics.precipitation.Gauge;
import org.mesohub.weather.statistics.precipitation.Reconciliation;
import org.mesohub.weather.statistics.precipitation.RegularRun;
import org.mesohub.weather.statistics.precipitation.Reports;
import org.mesohub.weather.statistics.series.ReportMaxima.Maximum;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/**
 * Turns a station's consecutive reports into amounts without overlap. Those of a single kind of
 * report are passed on as they come. Otherwise the amounts of each kind are logged, and reconciled
 * when all rows are read.
 */
@Internal
public final class StationAmounts {
  private static final int BYTES = 400;

  private final AmountInput input;
  private final List<Column> kinds;
  private final Periods periods;
  private final PeriodStore store;
  private final @Nullable Channel[] channels;

  private final @Nullable Consumer<Amount> reported;

  /** Null if the amounts are logged. */
  private final @Nullable AmountSink direct;

  private final BadAmounts bad;

  /** By the start of each part of a day, its reports that a flag or a check has left out here. */
  private final NavigableMap<Long, Long> removed = new TreeMap<>();

  private final PeriodDoubts doubts = new PeriodDoubts();

  /** Whether some row had gauge rules. */
  private boolean hasRules;

  /** The reports of one kind. */
  private final class Channel implements Amounts {
    final int kind;
    final long interval;
    final Gauge gauge;

    /** Two for each class of length: the second is for rolling totals. */
    final @Nullable AmountLog[] logs = new AmountLog[2 * Reconciliation.LENGTH_CLASSES];

    int logCount;
    final @Nullable ReportMaxima maxima;
    long lastTime = Long.MIN_VALUE / 2;

    /** The UTC days with reports, from that of the first one on. */
    private final BitSet days = new BitSet(0);

    private int firstDay;

    Channel(int kind) {
      this.kind = kind;
      this.interval = kinds.get(kind).intervalSeconds() * Micros.SECOND;

      this.gauge = new Gauge(kinds.get(kind), periods, this);
      this.maxima =
          input.needsReportMaxima() ? new ReportMaxima(interval, periods, store.new Log()) : null;
    }

    void report(long rowTime, long time, double millimetres, String rules) {
      if (time <= lastTime) {
        return;
      }
      if (!gauge.add(rowTime, time, millimetres, rules)) {
        countFlagged(time);
        return;
      }
      noteDays(time, time);
      lastTime = time;
      if (isOfBadDay(time - interval, time)) {
        countFlagged(time);
        return;
      }
      if (reported != null && interval > 0) {
        reported.accept(new Amount(time - interval, time, millimetres, kind, null));
      }
      if (maxima != null) {
        maxima.add(time, millimetres);
      }
    }

    /** The rows of a total keep such reports, so no mark in them counts it. */
    private void countFlagged(long time) {
      countRemoved(instant(time - interval, time));
    }

    private void noteDays(long first, long last) {
      if (direct == null) {
        firstDay = days.isEmpty() ? Day.epochDayOf(first) : firstDay;
        days.set(Day.epochDayOf(first) - firstDay, Day.epochDayOf(last) - firstDay + 1);
      }
    }

    boolean hasDayOf(long time) {
      return Day.epochDayOf(time) >= firstDay && days.get(Day.epochDayOf(time) - firstDay);
    }

    /** Takes reports that have the times of their rows, and the same rules. */
    void report(RegularRun run, String rules) {
      for (int i = run.from(); i < run.to(); ) {
        long time = run.time(i);
        report(time, time, run.millimetres()[i++], rules);
        if (reported == null && maxima == null && lastTime == time && i < run.to()) {
          i += gauge.addRun(run.slice(i, run.to()));
          lastTime = run.time(i - 1);
          noteDays(time, lastTime);
        }
      }
    }

    @Override
    public void addRun(RegularRun run) {
      if (direct == null || input.mayRemove(kinds.get(kind), run)) {
        Amounts.super.addRun(run);
        return;
      }
      int from = run.indexAt(periods.range().fromMicros());
      int to = run.indexAt(periods.range().toMicros() + run.step());

      direct.add(run.slice(from, to), kind);
    }

    @Override
    public void doubt(Doubt doubt) {
      if (periods.range().contains(doubt.instant())) {
        doubts.add(kind, doubt);
      }
    }

    @Override
    public void add(long start, long end, double millimetres) {
      add(start, end, millimetres, false);
    }

    @Override
    public void addRolling(long start, long end, double millimetres) {
      add(start, end, millimetres, true);
    }

    private boolean isOfBadDay(long start, long end) {
      if (!hasRules || IntervalExtremes.coversDay(kinds.get(kind))) {
        return false;
      }
      long instant = instant(start, end);
      return gauge.rules().hasBadDay(instant, instant);
    }

    private long instant(long start, long end) {
      return Reports.instant(kinds.get(kind), start == end ? start - 1 : start, end);
    }

    private void add(long start, long end, double millimetres, boolean rolls) {
      if (millimetres > 0
          && !gauge.isGood(end)
          && input.isImpossible(kinds.get(kind), start, end, millimetres)) {
        countRemoved(Micros.anchor(start, end));
        return;
      }
      if (direct != null) {
        if (!isOfBadDay(start, end)) {
          direct.add(start, end, millimetres, kind);
        }
        return;
      }
      int layer = 2 * Reconciliation.lengthClass(end - start) + (rolls ? 1 : 0);
      AmountLog amounts = logs[layer];
      if (amounts == null) {
        amounts = new AmountLog(kind, store.new Log());
        logs[layer] = amounts;
        logCount++;
      }
      amounts.add(start, end, millimetres);
    }
  }

  /**
   * For {@link #amounts}.
   *
   * @param reported receives each accepted report that states its interval
   */
  public StationAmounts(
      AmountInput input, Periods periods, PeriodStore store, Consumer<Amount> reported) {
    this(input, periods, store, reported, null);
  }

  /** For {@link #drainTo}, with the same sink. */
  StationAmounts(AmountInput input, Periods periods, PeriodStore store, AmountSink out) {
    this(input, periods, store, null, input.reports.kinds().size() == 1 ? out : null);
  }

  private StationAmounts(
      AmountInput input,
      Periods periods,
      PeriodStore store,
      @Nullable Consumer<Amount> reported,
      @Nullable AmountSink direct) {
    this.reported = reported;
    this.input = input;
    this.kinds = input.reports.kinds();
    this.periods = periods;
    this.store = store;
    this.channels = new Channel[kinds.size()];
    this.direct = direct;
    this.bad = new BadAmounts(kinds);
  }

  private void countRemoved(long instant) {
    if (periods.range().contains(instant)) {
      removed.merge(periods.partOfDay(instant).fromMicros(), 1L, Long::sum);
    }
  }

  /** Takes the rows {@code from} to {@code to - 1} that its input has selected. */
  public void add(int from, int to) {
    hasRules |= input.hasRules(from, to);
    if (direct == null) {
      input.addRemoved(from, to, bad);
    }
    for (int kind = 0; kind < channels.length; kind++) {
      long[] time = input.times(kinds.get(kind));
      double[] values = input.reports.millimetres(kind);
      boolean moves = input.dates.moves(kinds.get(kind), periods);
      long[] rowTime = input.reports.times();
      if (!moves && (time == rowTime || Arrays.equals(time, from, to, rowTime, from, to))) {
        for (int row = from, end; row < to; row = end) {
          end = input.endOfRules(row, to);
          addRuns(kind, time, values, row, end);
        }
        continue;
      }
      Channel channel = null;
      for (int row = from; row < to; row++) {
        if (!Double.isNaN(values[row])) {
          long end = moves ? input.dates.summaryTime(row, time[row], periods) : time[row];
          channel = channel == null ? channel(kind) : channel;
          channel.report(rowTime[row], end, values[row], input.rules(row));
        }
      }
    }
  }

  /** For rows with the same rules. */
  private void addRuns(int kind, long[] time, double[] values, int from, int to) {
    for (int row = from, end; row < to; row = end) {
      end = row + 1;
      if (!Double.isNaN(values[row])) {
        long step = end < to ? time[end] - time[row] : 0;
        while (step > 0
            && end < to
            && time[end] - time[end - 1] == step
            && !Double.isNaN(values[end])) {
          end++;
        }
        channel(kind).report(new RegularRun(time[row], step, values, row, end), input.rules(row));
      }
    }
  }

  private Channel channel(int kind) {
    Channel channel = channels[kind];
    if (channel == null) {
      channel = new Channel(kind);
      channels[kind] = channel;
    }
    return channel;
  }

  long bytes() {
    long bytes = BYTES + doubts.bytes() + bad.bytes() + 64L * removed.size();
    for (Channel channel : channels) {
      bytes +=
          channel == null
              ? 4
              : BYTES
                  + channel.gauge.bytes()
                  + channel.days.size() / Byte.SIZE
                  + (long) channel.logCount * AmountLog.BYTES;
    }
    return bytes;
  }

  /** After the last row. */
  public void end() {
    for (Channel channel : channels) {
      if (channel != null) {
        channel.gauge.finish();
      }
    }
    doubts.end();
  }

  /** Ends it, and passes on the amounts that its sink has not had. */
  void drainTo(AmountSink out) {
    end();
    Supplier<@Nullable Amount> rest = direct == null ? amounts() : () -> null;
    for (Amount one; (one = rest.get()) != null; ) {
      out.add(one);
    }
  }

  /** Adds the doubtful steps of some days to others; valid after {@link #end}. */
  void addDoubts(TimeRange days, PeriodDoubts to) {
    to.addAll(
        doubts,
        days,
        (kind, doubt) ->
            Arrays.stream(channels, 0, kind)
                .noneMatch(one -> one != null && one.hasDayOf(doubt.end())));
  }

  /** By the start of a day, the reports that it has left out although the rows have them. */
  NavigableMap<Long, Long> removed() {
    return removed;
  }

  /**
   * Whether the amounts of some days may depend on rows outside the margins of their read, or on
   * the range; valid after {@link #end}.
   */
  boolean dependsOnRead(TimeRange days, boolean isConstant) {
    return Arrays.stream(channels)
        .filter(Objects::nonNull)
        .anyMatch(one ->
            one.gauge.needsDistantReadings(days, isConstant)
                || (one.interval > 0 && Micros.DAY % one.interval != 0));
  }

  /** The kinds that have had reports. */
  IntStream usedKinds() {
    return IntStream.range(0, channels.length).filter(kind -> channels[kind] != null);
  }

  /** Whether one of its {@link #amounts} is the step of a counter. */
  public boolean isOfCounter(Amount amount) {
    return Reports.isCounter(kinds.get(amount.kind()));
  }

  /** The merged amounts in time order, then null. Once, after {@link #end}. */
  public Supplier<@Nullable Amount> amounts() {
    var layers = new ArrayList<Reconciliation.Layer>();
    for (Channel channel : channels) {
      for (int i = 0; channel != null && i < channel.logs.length; i++) {
        AmountLog amounts = channel.logs[i];
        if (amounts != null) {
          layers.add(
              new Reconciliation.Layer(
                  amounts.read(), i / 2, i % 2 == 1, channel.kind, channel.gauge.rules()));
        }
      }
    }
    return Reconciliation.of(kinds, layers, bad, periods);
  }

  /** Periods must ascend. */
  @Nullable Maximum greatestReport(TimeRange period) {
    Maximum greatest = null;
    for (Channel channel : channels) {
      Maximum one = channel == null || channel.maxima == null ? null : channel.maxima.of(period);
      if (one != null && (greatest == null || one.millimetres() > greatest.millimetres())) {
        greatest = one;
      }
    }
    return greatest;
  }
}
