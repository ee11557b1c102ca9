package org.mesohub.weather.statistics.series;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueRange;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.days.DayTable;
import org.mesohub.weather.statistics.precipitation.BadAmounts;
import org.mesohub.weather.statistics.precipitation.RegularRun;
import org.mesohub.weather.statistics.precipitation.Reports;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** All kinds of reports that a total may be made of. */
@Internal
public final class AmountInput implements StorableInput {
  /** Millimetres that pass the range check in any time. */
  private static final double POSSIBLE = ValueRange.precipitationMax(1);

  final StatisticsRequest request;
  final Reports reports;
  private final Subject subject;
  final TableDates dates;
  private final int rulesPosition;
  private final List<String> kindNames;
  private final boolean needsReportMaxima;
  private ColumnVector.@Nullable Texts rules;
  private long removed;
  private final BadCells badCells;

  /** The days that one of its series has just finished. */
  final DayTable finished = new DayTable();

  /** Identify the kinds of reports in any header. */
  final List<String> kindKeys;

  public AmountInput(StatisticsRequest request, Subject subject, List<Column> header) {
    this.request = request;
    this.subject = subject;
    this.reports = new Reports(header, subject::matches, subject.amountUnit());
    this.dates = new TableDates(header);
    this.badCells = new BadCells(header);
    this.rulesPosition = header.indexOf(GaugeRules.COLUMN);
    this.kindNames = reports.kinds().stream().map(Reports::name).toList();
    this.kindKeys = reports.kinds().stream().map(AmountInput::key).toList();
    this.needsReportMaxima =
        !subject.isAllPrecipitation() && request.computes(AmountInput::isMaximum);
  }

  @Override
  public Subject subject() {
    return subject;
  }

  @Override
  public String name() {
    return subject.label();
  }

  @Override
  public List<String> identity() {
    return List.of(name());
  }

  @Override
  public void read(ObservationBatch batch) {
    reports.begin(batch);
    dates.read(batch);
    badCells.read(batch);
    rules = rulesPosition < 0 ? null : (ColumnVector.Texts) batch.columns().get(rulesPosition);
  }

  @Override
  public void select(int from, int to) {
    reports.convert(from, to);
  }

  /** A cell of {@link GaugeRules#COLUMN} in the current batch; empty for none. */
  String rules(int row) {
    ColumnVector.Texts cells = rules;
    return cells == null || !cells.isPresent(row) ? "" : cells.dictionary()[cells.codes()[row]];
  }

  /** The row after those that have the same {@link #rules} as one, at most {@code to}. */
  int endOfRules(int row, int to) {
    return rules == null ? to : RunBounds.end(rules, row, to);
  }

  boolean hasRules(int from, int to) {
    return !rules(from).isEmpty() || endOfRules(from, to) < to;
  }

  /** The times of the reports of a kind in the current batch. */
  long[] times(Column kind) {
    return kind.intervalSeconds() == 0 && !Reports.isCounter(kind)
        ? dates.times()
        : reports.times();
  }

  /** The maximum of a named variable is its greatest report, as it is without totals. */
  boolean needsReportMaxima() {
    return needsReportMaxima;
  }

  /** The variable of a kind of report in results. */
  String kindName(int kind) {
    return kindNames.get(kind);
  }

  static boolean isMaximum(Measure measure) {
    return measure == Measure.MAX || measure == Measure.MAX_TIME || measure == Measure.MAX_HOURS;
  }

  /** The range check of an amount whose interval is known only from the reports beside it. */
  boolean isImpossible(Column kind, long start, long end, double millimetres) {
    return millimetres > POSSIBLE
        && kind.intervalSeconds() == 0
        && end - start >= Micros.SECOND
        && request.removesValues()
        && Reports.VARIABLES.contains(kind.variable())
        && millimetres > ValueRange.precipitationMax((end - start) / Micros.SECOND);
  }

  /** Counts reports that are left out although the rows have them. */
  void countRemoved(long reports) {
    removed += reports;
  }

  /** Adds the amounts that a review has removed from some rows, or replaced. */
  void addRemoved(int from, int to, BadAmounts bad) {
    badCells.forEach(
        from,
        to,
        (row, column, value, estimate) -> {
          int kind = kindKeys.indexOf(key(column));
          if (kind >= 0
              && !Reports.isCounter(column)
              && Units.convertible(column.unit(), subject.amountUnit())) {
            Units.Conversion unit = Units.conversion(column.unit(), subject.amountUnit());
            if (Double.isNaN(estimate)) {
              bad.add(kind, reports.times()[row], unit.apply(value));
            } else {
              double replaced = Double.isNaN(value) ? 0 : value;
              bad.addEstimate(kind, reports.times()[row], unit.apply(replaced - estimate));
            }
          }
        });
  }

  private static String key(Column kind) {
    return List.of(kind.variable(), kind.intervalSeconds(), kind.sensor(), kind.level()).toString();
  }

  /** False if no amount of a run {@link #isImpossible}. */
  boolean mayRemove(Column kind, RegularRun run) {
    for (int i = run.from(); kind.intervalSeconds() == 0 && i < run.to(); i++) {
      if (run.millimetres()[i] > POSSIBLE) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean isStorable() {
    return request.isByDays() && !needsReportMaxima && !request.has(Measure::isRun);
  }

  @Override
  public @Nullable Series record(
      int from, int to, Supplier<Periods> periods, TimeRange period, PeriodStore store) {
    return reports.unitOfFirst(from, to) == null
        ? null
        : new RecordedAmounts(this, periods.get(), period, store);
  }

  @Override
  public boolean accepts(@Nullable Series series, DayBlock block, TimeRange days, Periods periods) {
    return StoredAmounts.fits(block, kindKeys, periods)
        && (series == null || ((AmountSeries) series).level.admits(StoredAmounts.level(block)));
  }

  @Override
  public @Nullable Series skip(
      @Nullable Series series, DayBlock block, TimeRange days, Periods periods, PeriodStore store) {
    var stored = new StoredAmounts(block, kindKeys);
    if (series == null
        && stored.unit(days) == null
        && stored.removed(days) == 0
        && stored.table.rowAt(days.fromMicros()) == stored.table.rowAt(days.toMicros())) {
      return null;
    }
    var own = series == null ? new AmountSeries(this, periods, store) : (AmountSeries) series;
    own.skip(stored, days);
    own.level.add(StoredAmounts.level(block));
    return own;
  }

  @Override
  public boolean skips(int from, int to, Supplier<TimeRange> range) {
    return reports.skips(from, to, range);
  }

  @Override
  public long removed() {
    return removed;
  }

  @Override
  public @Nullable Series open(int from, int to, Supplier<Periods> periods, PeriodStore store) {
    return reports.unitOfFirst(from, to) == null
        ? null
        : new AmountSeries(this, periods.get(), store);
  }
}
