package org.mesohub.http.wire.mesonet;

import java.time.LocalTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.AmountNotices;
import org.mesohub.weather.statistics.precipitation.Amount;
import org.mesohub.weather.statistics.precipitation.Amounts;
import org.mesohub.weather.statistics.precipitation.BadAmounts;
import org.mesohub.weather.statistics.precipitation.Doubt;
import org.mesohub.weather.statistics.precipitation.Gauge;
import org.mesohub.weather.statistics.precipitation.Reconciliation;
import org.mesohub.weather.statistics.precipitation.Reports;
import org.mesohub.weather.statistics.time.Every;
import org.mesohub.weather.statistics.time.Periods;

/** {@code precip=1}: amounts without overlap, and their running sum, replace the reports. */
record PrecipitationSeries(TimeRange range) implements Product {
  private static final String INTERVALS = "precip_intervals";
  private static final String ACCUMULATED = "precip_accumulated";

  @Override
  public long marginMicros() {
    return Reports.MARGIN;
  }

  @Override
  public long marginAfterMicros() {
    return Reports.MARGIN_AFTER;
  }

  @Override
  public Inputs.Kind inputs() {
    return Inputs.Kind.PRECIPITATION;
  }

  @Override
  public boolean shows(Sensor sensor) {
    return !Reports.VARIABLES.contains(sensor.column().variable());
  }

  @Override
  public Map<String, String> units(MesonetUnits units) {
    String label = MesonetUnits.label(PrecipitationWindow.unit(units));
    return Map.of(INTERVALS, label, ACCUMULATED, label);
  }

  @Override
  public StationColumns observations(
      MesonetRequest request, Site site, StationColumns series, AmountNotices notices) {
    double[] amounts = amounts(site, series, series.inputs().vectors(request.checks()), notices);
    if (Arrays.stream(amounts).allMatch(Double::isNaN)) {
      return series.retainTimes(range);
    }
    String unit = PrecipitationWindow.unit(request.units());
    Units.Conversion conversion = Units.conversion("mm", unit);
    Trace code = Trace.of(PlainNames.PRECIPITATION, unit);
    double shownTrace = code == null ? 0 : code.code().toDouble();
    var sums = new double[series.rows];
    double sum = 0;
    for (int row = 0; row < series.rows; row++) {
      boolean trace = amounts[row] == Amounts.TRACE;
      amounts[row] = trace ? shownTrace : conversion.apply(amounts[row]);
      sum += trace || Double.isNaN(amounts[row]) ? 0 : amounts[row];
      sums[row] = Double.isNaN(amounts[row]) ? Double.NaN : sum;
    }
    return with(with(series, INTERVALS, unit, amounts), ACCUMULATED, unit, sums)
        .withInputs(series.inputs())
        .retainTimes(range);
  }

  private static StationColumns with(
      StationColumns series, String name, String unit, double[] values) {
    Column column = Column.decimal(name, 0, unit);
    return series.with(
        new Sensor(name, 1, true, column), StationColumns.decimals(column, values, series.rows));
  }

  /**
   * Millimetres by row; NaN where a row closes no amount. They are the amounts of the total of the
   * range, and the last row takes one that ends after it.
   */
  private double[] amounts(
      Site site, StationColumns series, List<ColumnVector> kinds, AmountNotices notices) {
    var ownRows = new HashMap<Amount, Integer>();
    var layers = new ArrayList<Reconciliation.Layer>();
    for (int kind = 0; kind < kinds.size(); kind++) {
      layers.addAll(
          layers(site, series, (ColumnVector.Decimals) kinds.get(kind), kind, ownRows, notices));
    }
    List<Column> columns = kinds.stream().map(ColumnVector::column).toList();
    var total = new TimeRange(range.fromMicros(), range.toMicros() - 1);
    var whole =
        new Periods(Every.parse("all"), Times.counterZone(site), LocalTime.MIDNIGHT, total, false);
    Supplier<@Nullable Amount> merged =
        Reconciliation.of(columns, layers, removed(series, kinds, columns), whole);
    var amounts = new double[series.rows];
    Arrays.fill(amounts, Double.NaN);
    int last = RunBounds.after(series.time, 0, series.rows, total.toMicros()) - 1;
    for (Amount amount; (amount = merged.get()) != null; ) {
      int row = rowFrom(series, amount.end());
      row = Math.min(last, ownRows.isEmpty() ? row : ownRows.getOrDefault(amount, row));
      double depth = total.contains(amount.instant(columns)) ? amount.depthIn(total) : Double.NaN;
      if (!Double.isNaN(depth) && row >= 0 && range.contains(series.time[row])) {
        double before = Double.isNaN(amounts[row]) ? 0 : amounts[row];
        amounts[row] = depth > Amounts.TRACE ? before + depth : Math.max(before, depth);
      }
    }
    return amounts;
  }

  /** The reports that are out of range, and the times of those that a flag has removed. */
  private static BadAmounts removed(
      StationColumns series, List<ColumnVector> kinds, List<Column> columns) {
    var bad = new BadAmounts(columns);
    StationColumns inputs = series.inputs();
    for (int kind = 0; kind < kinds.size(); kind++) {
      Column column = columns.get(kind);
      ColumnVector stored = inputs.vector(kind, Checks.Check.SOURCE.bit);
      var rules = new HashMap<String, GaugeRules>();
      int rows = Reports.isCounter(column) ? 0 : series.rows;
      for (int row = 0; row < rows; row++) {
        long time = series.time[row];
        if (kinds.get(kind).isPresent(row)) {
          continue;
        }
        if (stored.isPresent(row)) {
          bad.add(kind, time, stored.doubleAt(row));
        } else if (!inputs.gaugeRules.isEmpty()
            && rules
                .computeIfAbsent(inputs.gaugeRulesAt(time), cell -> new GaugeRules(cell, column))
                .isBad(time)) {
          bad.add(kind, time, Double.NaN);
        }
      }
    }
    return bad;
  }

  /** The first row from a time on, or else the last. */
  private static int rowFrom(StationColumns series, long time) {
    return Math.min(series.rows - 1, RunBounds.after(series.time, 0, series.rows, time - 1));
  }

  /**
   * @param ownRows receives the row of each amount that has no stated interval; in a daily table,
   *     it ends after its row
   */
  private List<Reconciliation.Layer> layers(
      Site site,
      StationColumns series,
      ColumnVector.Decimals reports,
      int kind,
      Map<Amount, Integer> ownRows,
      AmountNotices notices) {
    var decoded =
        new Decoded(
            kind,
            reports.column().intervalSeconds() == 0 && !Reports.isCounter(reports.column())
                ? ownRows
                : null);
    var gauge = new Gauge(reports.column(), Times.counterZone(site), site.gauges(), decoded);
    StationColumns inputs = series.inputs();
    for (int row = 0; row < series.rows; row++) {
      if (reports.isPresent(row)) {
        double depth = Decimal.toDouble(reports.unscaled()[row], reports.states()[row]);
        long time = series.time[row];
        depth = Trace.is(reports.column(), depth) ? Amounts.TRACE : depth;
        if (gauge.add(time, time, depth, inputs.gaugeRulesAt(time))) {
          decoded.lastRow = row;
        }
      }
    }
    gauge.finish();
    notices.add(
        site.key(), decoded.doubts.stream().filter(doubt -> range.contains(doubt.end())).toList());
    return decoded.layers.entrySet().stream()
        .map(one ->
            new Reconciliation.Layer(
                one.getValue()::poll, one.getKey() / 2, one.getKey() % 2 == 1, kind, gauge.rules()))
        .toList();
  }

  /** The amounts of one kind of report. */
  private static final class Decoded implements Amounts {
    /** Two for each class of length: the second is for rolling totals. */
    final Map<Integer, ArrayDeque<Amount>> layers = new TreeMap<>();

    final List<Doubt> doubts = new ArrayList<>();

    /** An increment is emitted when the next report is added. */
    int lastRow;

    private final int kind;
    private final @Nullable Map<Amount, Integer> ownRows;

    Decoded(int kind, @Nullable Map<Amount, Integer> ownRows) {
      this.kind = kind;
      this.ownRows = ownRows;
    }

    @Override
    public void add(long start, long end, double millimetres) {
      add(new Amount(start, end, millimetres, kind, null), 0);
    }

    @Override
    public void addRolling(long start, long end, double millimetres) {
      add(new Amount(start, end, millimetres, kind, null), 1);
    }

    private void add(Amount amount, int rolls) {
      layers
          .computeIfAbsent(
              2 * Reconciliation.lengthClass(amount.length()) + rolls, absent -> new ArrayDeque<>())
          .add(amount);
      if (ownRows != null) {
        ownRows.put(amount, lastRow);
      }
    }

    @Override
    public void doubt(Doubt doubt) {
      doubts.add(doubt);
    }
  }
}
