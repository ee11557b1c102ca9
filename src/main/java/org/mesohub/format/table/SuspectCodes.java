package org.mesohub.format.table;

import java.nio.charset.StandardCharsets;
import java.util.DoubleSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;

/**
 * Finds undeclared missing codes that a range check accepts: -99 °F, 999.9 mm, or -999 in a column
 * without a range. A run of nines is suspect if it lies far outside the column's other sampled
 * values. It is stored as missing where no measurement is plausible, and always reported.
 */
public final class SuspectCodes implements FieldReader {
  private static final Pattern NINES = Pattern.compile("-?9{2,7}(?:[.,]9{0,4}0{0,4})?");
  private static final Pattern PLAIN = Pattern.compile("-?[0-9]{1,15}(?:[.,][0-9]{0,20})?");

  /** Variables with a range in which such a number is no everyday value. */
  private static final Pattern CHECKED =
      Pattern.compile(".*(temperature|precipitation|wind_speed|snow|sunshine|integral).*");

  private static final double OUTLIER_RATIO = 1.5;
  private static final int CODES_REPORTED_MAX = 4;

  private final Table table;
  private final int index;
  private final Column column;
  private final FieldReader numbers;
  private final @Nullable ValueRange possible;
  private final Map<String, Long> counts = new TreeMap<>();
  private @Nullable DoubleSummaryStatistics others;

  private SuspectCodes(
      Table table, int index, Column column, FieldReader numbers, @Nullable ValueRange possible) {
    this.table = table;
    this.index = index;
    this.column = column;
    this.numbers = numbers;
    this.possible = possible;
  }

  /** The field of a column of numbers, with the check where it applies. */
  public static FieldReader around(Table table, int index, Column column, FieldReader numbers) {
    ValueRange possible = VariableDictionary.range(column).orElse(null);
    return possible == null || CHECKED.matcher(column.variable()).matches()
        ? new SuspectCodes(table, index, column, numbers, possible)
        : numbers;
  }

  @Override
  public void read(TableRow row, CellWriter out) {
    byte[] b = row.fields().bytes();
    int from = row.fields().start(index);
    int to = row.fields().end(index);
    int digits = from < to && b[from] == '-' ? from + 1 : from;
    if (to - digits >= 2
        && b[digits] == '9'
        && b[digits + 1] == '9'
        && hasOnlyNinesAndZeros(b, digits, to)
        && isMissing(new String(b, from, to - from, StandardCharsets.ISO_8859_1))) {
      out.missing(out.slot(column));
    } else {
      numbers.read(row, out);
    }
  }

  /** Spares ordinary values, such as a pressure of 993.4, the regular expression. */
  private static boolean hasOnlyNinesAndZeros(byte[] b, int from, int to) {
    for (int i = from; i < to; i++) {
      if (b[i] > '0' && b[i] < '9') {
        return false;
      }
    }
    return true;
  }

  /** Also counts the suspect cells. */
  private boolean isMissing(String cell) {
    if (!NINES.matcher(cell).matches()) {
      return false;
    }
    double value = number(cell);
    boolean isHandled =
        value == -9999
            || (possible != null && !possible.contains(value))
            || table.context().settings().missing().contains(cell);
    if (isHandled || !isSuspect(value)) {
      return false;
    }
    if (counts.size() < CODES_REPORTED_MAX || counts.containsKey(cell)) {
      counts.merge(cell, 1L, Long::sum);
    }
    return isImplausible(value);
  }

  private boolean isSuspect(double value) {
    // 99 and 99.9 are everyday percentages and temperatures.
    if (value > 0 && value < 99.95) {
      return isImplausible(value)
          || (column.variable().startsWith("wind") && column.unit().equals("m/s"));
    }
    if (others == null) {
      others =
          table.values(index).stream()
              .filter(cell -> PLAIN.matcher(cell).matches() && !NINES.matcher(cell).matches())
              .mapToDouble(SuspectCodes::number)
              .filter(other -> other > -6_000)
              .summaryStatistics();
    }
    return value < OUTLIER_RATIO * Math.min(0, others.getMin())
        || value > OUTLIER_RATIO * Math.max(0, others.getMax());
  }

  private boolean isImplausible(double value) {
    if (possible == null
        || Units.convertible(column.unit(), "s")
        || Units.convertible(column.unit(), "J/m2")) {
      return value <= -999;
    }
    if (Units.convertible(column.unit(), "K")) {
      return value < 0;
    }
    // A gauge's total passes through every number.
    return column.variable().contains("precipitation")
        && !column.variable().equals("precipitation_gauge_total")
        && column.intervalSeconds() <= 86_400
        && (value >= 999 || column.unit().startsWith("[in_i]"));
  }

  private static double number(String cell) {
    return Double.parseDouble(cell.replace(',', '.'));
  }

  @Override
  public void finish() {
    numbers.finish();
    counts.forEach((cell, count) ->
        table.warn(
            "column '%s': %s, in %d %s, %s"
                .formatted(
                    table.name(index),
                    cell,
                    count,
                    count == 1 ? "row" : "rows",
                    isImplausible(number(cell))
                        ? "was taken for a missing-value code"
                        : "looks like a missing-value code, and was stored as a value: if it is one, declare it with 'missing COLUMN : CODE' in a mapping")));
  }
}
