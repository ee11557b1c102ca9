package org.mesohub.weather.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.rules.RuleCoverage;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.station.Change.Grade;

/** The cells of a column that has checks, with their flags. */
final class CheckedCells {
  /** Visits the rows {@code from} to {@code to - 1}, which are of one site. */
  interface RunVisitor {
    void visit(CheckedSite site, int from, int to);
  }

  final Column column;

  /** The column in the dictionary's unit, which identifies a series. */
  final Column quantity;

  final Limits limits;

  /** 1 for a maximum or a gust, -1 for a minimum, and 0 for a sample. */
  final int side;

  private final ColumnVector vector;
  private final RuleCoverage rules;
  private final Units.Conversion conversion;
  private final ValueRange possible;
  private final @Nullable Grade @Nullable [] grades;

  private CheckedCells(ColumnVector vector, Limits limits, String unit, RuleCoverage rules) {
    this.rules = rules;
    this.vector = vector;
    this.limits = limits;
    column = vector.column();
    side =
        Consistency.ALL.stream()
            .filter(rule -> rule.isOfExtreme() && rule.variable().equals(column.variable()))
            .mapToInt(rule -> -rule.sign())
            .sum();
    quantity = column.withUnit(unit).withKind(ValueKind.DECIMAL);
    conversion = Units.conversion(column.unit(), unit);
    possible =
        VariableDictionary.range(quantity)
            .orElse(new ValueRange(-Float.MAX_VALUE, Float.MAX_VALUE));
    grades = rules.grades(column);
  }

  /** Samples come before extremes. */
  static List<CheckedCells> of(ObservationBatch batch, Rules rules) {
    RuleCoverage coverage =
        rules.cover(batch.rows(), batch::stationAt, row -> batch.timeMicros()[row]);
    var all = new ArrayList<CheckedCells>();
    for (ColumnVector vector : batch.columns()) {
      Column column = vector.column();
      Limits limits = Limits.of(column.variable());
      if (limits != null && column.kind() != ValueKind.TEXT) {
        String unit = VariableDictionary.variable(column.variable()).orElseThrow().unit();
        if (Units.convertible(column.unit(), unit)) {
          all.add(new CheckedCells(vector, limits, unit, coverage));
        }
      }
    }
    all.sort(Comparator.comparing(cells -> cells.side != 0));
    return all;
  }

  /**
   * Divides a batch by site, and skips the rows of other stations. If two columns feed one series,
   * runs are single rows, which keeps the series in time order.
   */
  static void forEachRun(
      ObservationBatch batch,
      List<CheckedCells> columns,
      Map<StationKey, List<CheckedSite>> sites,
      RunVisitor visitor) {
    boolean shared = columns.stream().map(one -> one.quantity).distinct().count() < columns.size();
    long[] times = batch.timeMicros();
    int[] stations = batch.station();
    for (int from = 0, to; from < batch.rows(); from = to) {
      CheckedSite found = null;
      for (CheckedSite site : sites.getOrDefault(batch.stationAt(from), List.of())) {
        found = site.period().contains(times[from]) ? site : found;
      }
      to = from + 1;
      if (found != null) {
        TimeRange period = found.period();
        int end = shared ? to : batch.rows();
        while (to < end && stations[to] == stations[from] && period.contains(times[to])) {
          to++;
        }
        visitor.visit(found, from, to);
      }
    }
  }

  boolean isPresent(int row) {
    return vector.isPresent(row);
  }

  /** In the column's unit. */
  double shown(int row) {
    return vector.doubleAt(row);
  }

  /** In the dictionary's unit. */
  double value(int row) {
    return conversion.apply(shown(row));
  }

  /** Converts from the dictionary's unit to the column's. */
  double toShown(double value) {
    return Double.isNaN(value) ? value : Units.convert(value, quantity.unit(), column.unit());
  }

  ValueRange possible() {
    return possible;
  }

  /** Whether a row has a possible value that is not flagged bad. */
  boolean isUsable(int row) {
    return isPresent(row) && !isBad(row) && possible.contains(value(row));
  }

  boolean isBad(int row) {
    return grades != null && grades[row] == Grade.BAD;
  }

  /** Whether an adjustment leaves two values of a row incomparable. */
  boolean isSeparatedFrom(CheckedCells other, int row) {
    return rules.separates(column, other.column, row);
  }

  /** Whether a flag has settled that the value is good or bad. */
  boolean isSettled(int row) {
    return grades != null && (grades[row] == Grade.BAD || grades[row] == Grade.GOOD);
  }
}
