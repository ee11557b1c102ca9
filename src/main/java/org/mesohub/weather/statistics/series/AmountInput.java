package org.mesohub.weather.statistics.series;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueRange;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySummaries.Skipped;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;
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
  boolean isRecording;

  /** Identify the kinds of reports in any header. */
  final List<String> kindKeys;

  public AmountInput(StatisticsRequest request, Subject subject, List<Column> header) {
    this.request = request;
    this.subject = subject;
    this.reports = new Reports(header, subject::matches, subject.amountUnit());
    this.dates = new TableDates(header);
    this.rulesPosition = header.indexOf(GaugeRules.COLUMN);
    this.kindNames = reports.kinds().stream().map(Reports::name).toList();
    this.kindKeys =
        reports.kinds().stream()
            .map(
                one ->
                    List.of(one.variable(), one.intervalSeconds(), one.sensor(), one.level())
                        .toString())
            .toList();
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
  boolean removes(Column kind, long start, long end, double millimetres, TimeRange counted) {
    boolean impossible =
        millimetres > POSSIBLE
            && kind.intervalSeconds() == 0
            && end - start >= Micros.SECOND
            && request.removesValues()
            && Reports.VARIABLES.contains(kind.variable())
            && millimetres > ValueRange.precipitationMax((end - start) / Micros.SECOND);
    removed += impossible && counted.contains(Micros.anchor(start, end)) ? 1 : 0;
    return impossible;
  }

  /** Counts a report that a flag leaves out. */
  void countRemoved() {
    removed++;
  }

  /** False if it {@link #removes} no amount of a run. */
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
    return true;
  }

  @Override
  public void startRecording() {
    isRecording = true;
  }

  @Override
  public @Nullable DayBlock block(Series series) {
    return ((AmountSeries) series).block();
  }

  @Override
  public boolean accepts(@Nullable Series series, DayBlock block, TimeRange days, Periods periods) {
    return kindKeys.containsAll(StoredReports.kindKeys(block))
        && (series == null
            ? !StoredReports.unit(block).isEmpty()
            : ((AmountSeries) series).accepts(block));
  }

  @Override
  public @Nullable Series skip(
      @Nullable Series series, DayBlock block, Skipped rows, Periods periods, PeriodStore store) {
    var amounts = series == null ? new AmountSeries(this, periods, store) : (AmountSeries) series;
    return amounts.replay(block, rows) ? amounts : series;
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
