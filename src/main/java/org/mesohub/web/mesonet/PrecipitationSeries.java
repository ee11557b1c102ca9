package org.mesohub.web.mesonet;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.statistics.precipitation.ReportDecoder;
import org.mesohub.statistics.precipitation.Reports;
import org.mesohub.web.Site;

/** {@code precip=1}: amounts without overlap, and their running sum, replace the reports. */
record PrecipitationSeries(TimeRange range) implements Product {
  private static final String INTERVALS = "precip_intervals";
  private static final String ACCUMULATED = "precip_accumulated";

  @Override
  public long marginMicros() {
    return Reports.MARGIN;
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
  public Series observations(MesonetRequest request, Site site, Series series) {
    if (!(best(request, site, series) instanceof ColumnVector.Decimals reports)) {
      return series.retainTimes(range::contains);
    }
    String unit = PrecipitationWindow.unit(request.units());
    Units.Conversion conversion = Units.conversion("mm", unit);
    double[] amounts = amounts(site, series, reports);
    var sums = new double[series.rows];
    double sum = 0;
    for (int row = 0; row < series.rows; row++) {
      amounts[row] = conversion.apply(amounts[row]);
      sum += Double.isNaN(amounts[row]) ? 0 : amounts[row];
      sums[row] = Double.isNaN(amounts[row]) ? Double.NaN : sum;
    }
    return with(with(series, INTERVALS, unit, amounts), ACCUMULATED, unit, sums)
        .withInputs(series.inputs())
        .retainTimes(range::contains);
  }

  private static Series with(Series series, String name, String unit, double[] values) {
    Column column = Column.decimal(name, 0, unit);
    return series.with(
        new Sensor(name, 1, true, column), Series.decimals(column, values, series.rows));
  }

  /** The kind of report behind the total of the range, or else the first that occurs in it. */
  private @Nullable ColumnVector best(MesonetRequest request, Site site, Series series) {
    List<ColumnVector> kinds =
        series.inputs().vectors(request.checks()).stream()
            .filter(
                kind ->
                    IntStream.range(0, series.rows)
                        .anyMatch(row -> kind.isPresent(row) && range.contains(series.time[row])))
            .toList();
    if (kinds.isEmpty()) {
      return null;
    }
    var totals =
        new PrecipitationWindow(range.fromMicros(), range.toMicros() - 1, 0, 0)
            .totals(site, series.batch(site, kinds), request.units());
    return totals.isEmpty() ? kinds.get(0) : PrecipitationTotals.basis(totals.get(0), kinds);
  }

  /** Millimetres by row; NaN where a row closes no amount of the range. */
  private double[] amounts(Site site, Series series, ColumnVector.Decimals reports) {
    var amounts = new double[series.rows];
    Arrays.fill(amounts, Double.NaN);
    Column kind = reports.column();
    // Increments give one amount each, which in a daily table ends after its row.
    boolean increments =
        kind.variable().equals(PlainNames.PRECIPITATION) && kind.intervalSeconds() == 0;
    var reported = IntStream.range(0, series.rows).filter(reports::isPresent).iterator();
    ReportDecoder decoder =
        ReportDecoder.of(
            kind,
            Times.zone(site),
            (start, end, amount) -> {
              int row =
                  increments
                      ? reported.nextInt()
                      : Arrays.binarySearch(series.time, 0, series.rows, end);
              if (end > range.fromMicros()
                  && range.contains(end)
                  && range.contains(series.time[row])) {
                amounts[row] = amount + (Double.isNaN(amounts[row]) ? 0 : amounts[row]);
              }
            });
    for (int row = 0; row < series.rows; row++) {
      if (reports.isPresent(row)) {
        decoder.add(
            series.time[row], Decimal.toDouble(reports.unscaled()[row], reports.states()[row]));
      }
    }
    decoder.finish();
    return amounts;
  }
}
