package org.mesohub.weather.statistics.series;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.PeriodResults;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.precipitation.Amount;
import org.mesohub.weather.statistics.precipitation.Amounts;
import org.mesohub.weather.statistics.precipitation.Doubt;
import org.mesohub.weather.statistics.precipitation.Reports;
import org.mesohub.weather.statistics.series.ReportMaxima.Maximum;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** The totals of a station. Periods of whole days are made of finished days. */
@Internal
public final class AmountSeries implements Series {
  private static final int BYTES = 400;

  final GaugeLevel level = new GaugeLevel();

  private final AmountInput input;
  private final Periods periods;
  private final PeriodStore store;
  private final PeriodStore.Log log;
  private final PeriodTotals totals;
  private final @Nullable AmountDays byDays;
  private final boolean hasOwnDays;
  private final PeriodDoubts doubts = new PeriodDoubts();

  /** Takes the rows since the last stored days; null while there are none. */
  private @Nullable StationAmounts amounts;

  /** The days that start earlier are finished. */
  private long finishedUntil = Long.MIN_VALUE;

  /** Null while the station has only the dry hours that METAR texts imply. */
  private @Nullable String storedUnit;

  AmountSeries(AmountInput input, Periods periods, PeriodStore store) {
    List<Column> kinds = input.reports.kinds();
    this.input = input;
    this.periods = periods;
    this.store = store;
    this.log = store.new Log();
    this.totals = new PeriodTotals(kinds, periods, input.request, log);
    this.hasOwnDays = input.request.hasOwnDays(periods);
    this.byDays = input.isStorable() ? new AmountDays(kinds, periods, input.finished) : null;
  }

  private AmountSink sink() {
    return byDays == null ? totals : byDays;
  }

  @Override
  public void add(int from, int to) {
    if (storedUnit == null) {
      // A running total's readings from before the margin do not decide the unit.
      long start = input.request.widestRange().fromMicros() - Reports.MARGIN;
      storedUnit =
          input.reports.storedUnitOfFirst(
              RunBounds.after(input.reports.times(), from, to, start - 1), to);
    }
    amounts = amounts == null ? new StationAmounts(input, periods, store, sink()) : amounts;
    amounts.add(from, to);
    level.add(input, from, to);
    addFinished();
  }

  private void addFinished() {
    if (input.finished.size() > 0) {
      totals.add(input.finished, 0, input.finished.size(), null);
      input.finished.clear();
    }
  }

  /** Finishes the days before a time from the rows so far. */
  private void endRows(long time) {
    var days = new TimeRange(finishedUntil, Math.max(finishedUntil, time));
    if (amounts != null) {
      amounts.drainTo(sink());
      amounts.addDoubts(days, doubts);
      amounts
          .removed()
          .subMap(days.fromMicros(), days.toMicros())
          .values()
          .forEach(input::countRemoved);
    }
    if (byDays != null) {
      byDays.finish();
    }
    addFinished();
    finishedUntil = days.toMicros();
    amounts = input.needsReportMaxima() ? amounts : null;
  }

  /** Takes some days from a stored table, in place of their rows. */
  void skip(StoredAmounts stored, TimeRange days) {
    AmountDays own = Objects.requireNonNull(byDays);
    endRows(own.stopAt(days));
    TimeRange taken = new TimeRange(finishedUntil, days.toMicros()).intersect(periods.range());
    totals.add(
        stored.table,
        stored.table.rowAt(taken.fromMicros()),
        stored.table.rowAt(taken.toMicros()),
        stored.kinds);
    doubts.addAll(stored.table, taken, stored.kinds);
    input.countRemoved(stored.removed(taken));
    storedUnit = storedUnit == null ? stored.unit(days) : storedUnit;
    finishedUntil = Math.max(finishedUntil, days.toMicros());
    own.resumeAt(finishedUntil);
  }

  @Override
  public long bytes() {
    return BYTES
        + doubts.bytes()
        + (amounts == null ? 0 : amounts.bytes())
        + (byDays == null ? 0 : byDays.bytes());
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
    endRows(Long.MAX_VALUE);
    totals.close();
    doubts.end();
  }

  @Override
  public Supplier<@Nullable PeriodResults> finish() {
    Units.Conversion conversion = Units.conversion(input.subject().amountUnit(), unit());
    Measure[] measures =
        input.request.computed().stream().map(Statistic::measure).toArray(Measure[]::new);
    return log.results(
        measures.length, (entry, out) -> add(new PeriodTotal(entry), measures, conversion, out));
  }

  /** Whether all its amounts are too long for the periods; valid after {@link #end}. */
  public boolean isTooCoarse() {
    return totals.isTooCoarse() && !input.request.has(one -> one.is(Measure.Trait.LONG));
  }

  /**
   * The first wet step of a counter that is too long for the periods, unless the request shows such
   * amounts; valid after {@link #end}.
   */
  public @Nullable Amount leftOver() {
    return input.request.has(one -> one.is(Measure.Trait.LONG)) ? null : totals.leftOver();
  }

  /**
   * The doubtful steps in the range, unless a preferred kind of report has their days; valid after
   * {@link #end}.
   */
  public List<Doubt> doubts() {
    return doubts.noticed();
  }

  private void add(
      PeriodTotal total, Measure[] measures, Units.Conversion conversion, PeriodResults out) {
    PeriodEntry entry = total.entry();
    TimeRange period = periods.closed(entry.period(), entry.first(), entry.last());
    Maximum report = amounts == null ? null : amounts.greatestReport(entry.period());
    List<Doubt> doubtful = doubts.of(total.kind(), entry.period());
    int row = out.add(period.fromMicros(), period.toMicros());
    for (int i = 0; i < measures.length; i++) {
      out.setValue(
          row,
          i,
          measures[i].is(Measure.Trait.DOUBT)
              ? PeriodDoubts.value(measures[i], doubtful, conversion)
              : value(measures[i], total, report, conversion));
    }
    TimeRange bounds = hasOwnDays ? total.inOwnDays(period, periods) : period;
    if (bounds.equals(period)) {
      out.setCoverage(row, total.coverage(period, period.intersect(periods.range()), periods));
    } else {
      out.setBounds(row, bounds);
      out.setCoverage(row, total.coverage(bounds, bounds, periods));
    }
    String kind = input.kindName(total.kind());
    out.setBasis(row, doubtful.isEmpty() ? kind : kind + PeriodDoubts.words(doubtful));
  }

  private double value(
      Measure measure, PeriodTotal total, @Nullable Maximum report, Units.Conversion conversion) {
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
