package org.mesohub.weather.statistics.series;

import java.util.List;
import java.util.Objects;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;

/** The minimum and maximum that a table reports beside the mean of a day or a longer interval. */
final class ReportedExtremes {
  /** The dictionary's variables whose value over a long interval is a mean. */
  private static final Pattern AVERAGED =
      Pattern.compile(
          ".*_temperature(_midrange)?|relative_humidity|wind_speed|surface_air_pressure|air_pressure_at_mean_sea_level");

  private final Column mean;
  private final List<QuantityCells> extremes;

  ReportedExtremes(StatisticsRequest request, Subject subject, Column mean, List<Column> header) {
    List<String> variables = request.extremes(subject);
    this.mean = mean;
    this.extremes =
        QuantityCells.of(header, other -> variables.contains(other.variable()) && isBeside(other));
  }

  /** Whether each value of a column is the mean of a day or more. */
  static boolean holdsMeans(Column column) {
    return IntervalExtremes.coversDay(column)
        && VariableDictionary.variable(column.variable()).isPresent()
        && AVERAGED.matcher(column.variable()).matches();
  }

  /** The columns of means that the extremes of a header belong to, whether it has them or not. */
  static List<Column> means(StatisticsRequest request, Subject subject, List<Column> header) {
    List<String> variables = request.extremes(subject);
    return header.stream()
        .filter(column -> variables.contains(column.variable()))
        .map(column -> column.withVariable(subject.variable()))
        .filter(ReportedExtremes::holdsMeans)
        .toList();
  }

  private boolean isBeside(Column other) {
    return other.intervalSeconds() == mean.intervalSeconds()
        && other.level().equals(mean.level())
        && other.sensor() == mean.sensor()
        && Units.convertible(other.unit(), mean.unit());
  }

  boolean isEmpty() {
    return extremes.isEmpty();
  }

  boolean reads(Column column) {
    return isBeside(column)
        && extremes.stream().anyMatch(one -> one.column().variable().equals(column.variable()));
  }

  void read(ObservationBatch batch) {
    extremes.forEach(one -> one.read(batch));
  }

  /** The unit in which an extreme is stored in some rows; null if they have none. */
  @Nullable String unit(int from, int to) {
    return extremes.stream()
        .map(one -> one.unitOfFirst(from, to))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** By row of the current batch; NaN where it has none. */
  IntToDoubleFunction minima(String unit) {
    return values("_minimum", unit);
  }

  /** By row of the current batch; NaN where it has none. */
  IntToDoubleFunction maxima(String unit) {
    return values("_maximum", unit);
  }

  private IntToDoubleFunction values(String suffix, String unit) {
    for (QuantityCells one : extremes) {
      if (one.column().variable().endsWith(suffix)) {
        ColumnVector.Decimals cells = one.in(unit);
        return row -> QuantityCells.value(cells, row);
      }
    }
    return row -> Double.NaN;
  }
}
