package org.mesohub.format.table.evidence;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.ToDoubleBiFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Question.Choice;
import org.mesohub.observation.Column;
import org.mesohub.observation.StoredValues.Sample;
import org.mesohub.observation.UnitSymbols;
import org.mesohub.observation.Units;

/**
 * Compares the earliest values of a station in a table with those that are stored before them. Both
 * are medians, so that no single value decides.
 */
public final class Join {
  private static final int VALUES = 3;

  /** In kelvin. Reading °C as °F causes a larger step at any temperature above -6 °C. */
  private static final double STEP_MIN = 15;

  /** In kelvin or hectopascals. Two probes that differ by less are not told apart. */
  private static final double SWAP_MIN = 3;

  private static final long SUDDEN_MICROS = 3 * Steps.HOUR;

  /** In the order of time. */
  private final List<Sample> earliest = new ArrayList<>();

  private final LongFunction<List<Sample>> storedBefore;
  private @Nullable List<Sample> before;

  /**
   * @param storedBefore gives the values before a time, in the reading's unit and in order
   */
  public Join(LongFunction<List<Sample>> storedBefore) {
    this.storedBefore = storedBefore;
  }

  /** Whether a column's values change slowly. */
  public static boolean isChecked(Column column) {
    return isTemperature(column)
        || (column.variable().equals("surface_air_pressure")
            && Units.convertible(column.unit(), "hPa"));
  }

  private static boolean isTemperature(Column column) {
    return column.variable().matches("(air|dew_point|soil)_temperature.*")
        && List.of("Cel", "[degF]").contains(column.unit());
  }

  public void add(long micros, double value) {
    if (earliest.size() == VALUES) {
      if (micros >= earliest.getLast().micros()) {
        return;
      }
      earliest.removeLast();
    }
    earliest.add(new Sample(micros, value));
    earliest.sort(Comparator.comparingLong(Sample::micros));
  }

  /**
   * The stored values before the earliest one, of which there must be one. Call it after all rows.
   */
  public List<Sample> stored() {
    if (before == null) {
      before = storedBefore.apply(earliest.getFirst().micros());
    }
    return before;
  }

  public @Nullable Finding finding(ColumnReading reading) {
    List<Sample> stored = isTemperature(reading.column()) ? latest() : List.of();
    if (stored.isEmpty()) {
      return null;
    }
    String unit = reading.column().unit();
    String other = unit.equals("Cel") ? "[degF]" : "Cel";
    double before = median(stored);
    double after = median(earliest);
    double step = Math.abs(kelvin(after, unit) - kelvin(before, unit));
    double otherStep = Math.abs(kelvin(after, other) - kelvin(before, unit));
    // Across a gap, weather can cause such a step, so the other unit must fit more closely.
    if (step < STEP_MIN || (isSudden(stored) ? 2 : 3) * otherStep > step) {
      return null;
    }
    return Finding.change(
        "it begins with %.1f %s after stored values of %.1f, which it continues only in %s"
            .formatted(after, UnitSymbols.of(unit), before, UnitSymbols.of(other)),
        reading.in(other));
  }

  /** Whether each of two columns in one unit continues the stored values of the other. */
  public @Nullable Finding swap(ColumnReading reading, Join partner, ColumnReading other) {
    List<Sample> own = latest();
    List<Sample> theirs = own.isEmpty() || !isSudden(own) ? List.of() : partner.latest();
    if (theirs.isEmpty() || !partner.isSudden(theirs)) {
      return null;
    }
    Column column = reading.column();
    String base = isTemperature(column) ? "K" : "hPa";
    ToDoubleBiFunction<List<Sample>, List<Sample>> distance =
        (a, b) ->
            Math.abs(
                Units.convert(median(a), column.unit(), base)
                    - Units.convert(median(b), column.unit(), base));
    double step =
        Math.min(
            distance.applyAsDouble(own, earliest),
            distance.applyAsDouble(theirs, partner.earliest));
    double crossed =
        Math.max(
            distance.applyAsDouble(theirs, earliest),
            distance.applyAsDouble(own, partner.earliest));
    if (step < SWAP_MIN || 3 * crossed > step) {
      return null;
    }
    String lines = reading.as(other.column(), "").value() + "\n" + other.as(column, "").value();
    return Finding.change(
        "it continues the stored values of '%s' (%s), and that one continues its own"
            .formatted(other.name(), other.reference()),
        new Choice(lines, "the two columns are swapped"));
  }

  /** The last stored values; none if they or the table's are too few. */
  private List<Sample> latest() {
    List<Sample> stored = earliest.size() < VALUES ? List.of() : stored();
    return stored.size() < VALUES
        ? List.of()
        : stored.subList(stored.size() - VALUES, stored.size());
  }

  private boolean isSudden(List<Sample> stored) {
    return earliest.getFirst().micros() - stored.getLast().micros() <= SUDDEN_MICROS;
  }

  private static double kelvin(double value, String unit) {
    return Units.convert(value, unit, "K");
  }

  private static double median(List<Sample> samples) {
    return samples.stream().mapToDouble(Sample::value).sorted().toArray()[samples.size() / 2];
  }
}
