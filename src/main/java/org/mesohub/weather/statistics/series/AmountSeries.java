package org.mesohub.weather.statistics.series;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySummaries.Skipped;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.precipitation.Amount;
import org.mesohub.weather.statistics.precipitation.Amounts;
import org.mesohub.weather.statistics.precipitation.Doubt;
import org.mesohub.weather.statistics.precipitation.Gauge;
import org.mesohub.weather.statistics.precipitation.Reconciliation;
import org.mesohub.weather.statistics.precipitation.RegularRun;
import org.mesohub.weather.statistics.precipitation.Reports;
import org.mesohub.weather.statistics.series.ReportMaxima.Maximum;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/**
 * The totals of a station. If the result has one kind of report, its amounts are added up as they
 * come. Otherwise those of each kind are logged, and reconciled when the station's rows are read.
 */
@Internal
public final class AmountSeries implements Series {
  private static final int BYTES = 400;

  private final AmountInput input;
  private final List<Column> kinds;
  private final Periods periods;
  private final PeriodStore store;
  private final @Nullable Channel[] channels;
  private final PeriodStore.Log log;

  private final @Nullable Consumer<Amount> reported;

  /** Null if the amounts are logged. */
  private final @Nullable PeriodTotals direct;

  /** Null while the station has only the dry hours that METAR texts imply. */
  private @Nullable String storedUnit;

  /** The length of the shortest amount in the range; 0 while there is none. */
  private long shortest;

  /** The first wet step of a counter in the range that is too long for the periods. */
  private @Nullable Amount leftOver;

  private final PeriodDoubts doubts = new PeriodDoubts();

  /** Whether some row had gauge rules. */
  private boolean hasRules;

  /** Takes the rows instead of the channels while a block is built. */
  private final @Nullable StoredReports recording;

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
      if (periods.range().contains(instant(time - interval, time))) {
        input.countRemoved();
      }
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
      while (from < to && (shortest == 0 || run.step() < shortest)) {
        run.emit(from++, this);
      }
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
          && input.removes(kinds.get(kind), start, end, millimetres, periods.range())) {
        return;
      }
      if (end > start
          && (shortest == 0 || end - start < shortest)
          && periods.range().contains(Micros.anchor(start, end))) {
        shortest = end - start;
      }
      if (millimetres > TRACE && end - start > 1.5 * (double) periods.usualMicros()) {
        noteLeftOver(new Amount(start, end, millimetres, kind, null));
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

  AmountSeries(AmountInput input, Periods periods, PeriodStore store) {
    this(input, periods, store, null);
  }

  /**
   * @param reported receives each accepted report that states its interval. Needed for {@link
   *     #amounts}
   */
  public AmountSeries(
      AmountInput input, Periods periods, PeriodStore store, @Nullable Consumer<Amount> reported) {
    this.reported = reported;
    this.recording = input.isRecording ? new StoredReports(input) : null;
    this.input = input;
    this.kinds = input.reports.kinds();
    this.periods = periods;
    this.store = store;
    this.channels = new Channel[kinds.size()];
    this.log = store.new Log();
    this.direct = kinds.size() == 1 && reported == null ? totals(log::append) : null;
  }

  /** Long reports beside shorter ones are usual, and leave nothing over. */
  private void noteLeftOver(Amount amount) {
    if (leftOver == null
        && isOfCounter(amount)
        && periods.range().contains(amount.instant(kinds))) {
      leftOver = amount;
    }
  }

  private PeriodTotals totals(Consumer<Summary> out) {
    return new PeriodTotals(kinds, periods, input.request, out);
  }

  @Override
  public void add(int from, int to) {
    if (recording != null) {
      recording.add(from, to);
      return;
    }
    hasRules |= input.hasRules(from, to);
    if (storedUnit == null) {
      // A running total's readings from before the margin do not decide the unit.
      long start = input.request.widestRange().fromMicros() - Reports.MARGIN;
      storedUnit =
          input.reports.storedUnitOfFirst(
              RunBounds.after(input.reports.times(), from, to, start - 1), to);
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

  @Nullable DayBlock block() {
    return Objects.requireNonNull(recording).block();
  }

  boolean accepts(DayBlock block) {
    return storedUnit != null || !StoredReports.unit(block).isEmpty();
  }

  /** Takes the reports of some days from a block; false if it has had none so far. */
  boolean replay(DayBlock block, Skipped rows) {
    hasRules |= !rows.gaugeRules().isEmpty();
    List<String> keys = StoredReports.kindKeys(block);
    StoredReports.replay(
        block,
        rows.days(),
        (run, stored) -> {
          storedUnit = storedUnit == null ? StoredReports.unit(block) : storedUnit;
          channel(input.kindKeys.indexOf(keys.get(stored))).report(run, rows.gaugeRules());
        });
    return storedUnit != null;
  }

  private Channel channel(int kind) {
    Channel channel = channels[kind];
    if (channel == null) {
      channel = new Channel(kind);
      channels[kind] = channel;
    }
    return channel;
  }

  @Override
  public long bytes() {
    long bytes = BYTES + doubts.bytes() + (recording == null ? 0 : recording.bytes());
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

  @Override
  public String unit() {
    return input
        .request
        .units()
        .unit(
            input.subject().variable(),
            Objects.requireNonNullElse(storedUnit, Reports.METAR_HOUR.unit()));
  }

  @Override
  public void end() {
    for (Channel channel : channels) {
      if (channel != null) {
        channel.gauge.finish();
      }
    }
    doubts.end();
  }

  @Override
  public Supplier<@Nullable PeriodResult> finish() {
    Supplier<@Nullable Summary> totals;
    if (direct == null) {
      totals = reconciled();
    } else {
      direct.close();
      totals = log.read();
    }
    Units.Conversion conversion = Units.conversion(input.subject().amountUnit(), unit());
    return () -> {
      Summary next = totals.get();
      return next == null ? null : result(new PeriodTotals.Total(next), conversion);
    };
  }

  /** Whether all its amounts are too long for the periods; valid after {@link #end}. */
  public boolean isTooCoarse() {
    return shortest > 1.5 * (double) periods.usualMicros()
        && !input.request.has(one -> one.is(Measure.Trait.LONG));
  }

  /**
   * The first wet step of a counter that is too long for the periods, unless the request shows such
   * amounts; valid after {@link #end}.
   */
  public @Nullable Amount leftOver() {
    return input.request.has(one -> one.is(Measure.Trait.LONG)) ? null : leftOver;
  }

  /**
   * The doubtful steps in the range, unless a preferred kind of report has their days; valid after
   * {@link #end}.
   */
  public List<Doubt> doubts() {
    return doubts.all(
        (kind, doubt) ->
            Arrays.stream(channels, 0, kind)
                .noneMatch(one -> one != null && one.hasDayOf(doubt.end())));
  }

  /** Whether one of its {@link #amounts} is the step of a counter. */
  public boolean isOfCounter(Amount amount) {
    return Reports.isCounter(kinds.get(amount.kind()));
  }

  /** The merged amounts in time order, then null. Once, instead of {@link #finish}. */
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
    return Reconciliation.of(kinds, layers, periods);
  }

  private Supplier<@Nullable Summary> reconciled() {
    Supplier<@Nullable Amount> amounts = amounts();
    var finished = new ArrayDeque<Summary>();
    PeriodTotals totals = totals(finished::add);
    return () -> {
      while (finished.isEmpty()) {
        Amount amount = amounts.get();
        if (amount == null) {
          totals.close();
          break;
        }
        totals.add(amount);
      }
      return finished.poll();
    };
  }

  private PeriodResult result(PeriodTotals.Total total, Units.Conversion conversion) {
    Summary summary = total.summary();
    TimeRange period = periods.closed(summary.period(), summary.first(), summary.last());
    Maximum report = greatestReport(summary.period());
    List<Statistic> statistics = input.request.computed();
    List<Doubt> doubtful = doubts.of(total.kind(), summary.period());
    var values = new double[statistics.size()];
    for (int i = 0; i < values.length; i++) {
      Measure measure = statistics.get(i).measure();
      values[i] =
          measure.is(Measure.Trait.DOUBT)
              ? PeriodDoubts.value(measure, doubtful, conversion)
              : value(measure, total, report, conversion);
    }
    return new PeriodResult(
        period,
        values,
        total.coverage(period, periods),
        input.kindName(total.kind()).concat(PeriodDoubts.words(doubtful)));
  }

  private @Nullable Maximum greatestReport(TimeRange period) {
    Maximum greatest = null;
    for (Channel channel : channels) {
      Maximum one = channel == null || channel.maxima == null ? null : channel.maxima.of(period);
      if (one != null && (greatest == null || one.millimetres() > greatest.millimetres())) {
        greatest = one;
      }
    }
    return greatest;
  }

  private double value(
      Measure measure,
      PeriodTotals.Total total,
      @Nullable Maximum report,
      Units.Conversion conversion) {
    if (input.needsReportMaxima() && AmountInput.isMaximum(measure)) {
      return report == null ? Double.NaN : value(measure, report, conversion);
    }
    return measure == Measure.MAX_HOURS
        ? hours(Math.min(Micros.DAY, periods.usualMicros()))
        : total.value(measure, conversion);
  }

  private double value(Measure measure, Maximum report, Units.Conversion conversion) {
    return switch (measure) {
      case MAX_TIME -> (double) report.time();
      case MAX_HOURS -> hours(report.intervalMicros());
      default ->
          report.millimetres() == Amounts.TRACE
              ? trace()
              : Digits.round(conversion.apply(report.millimetres()));
    };
  }

  /** Zero in a unit that has no code for it. */
  private double trace() {
    Trace trace = Trace.of(input.subject().variable(), unit());
    return trace == null ? 0 : trace.code().toDouble();
  }

  private static double hours(long micros) {
    return micros == 0 ? Double.NaN : Digits.round((double) micros / Micros.HOUR);
  }
}
