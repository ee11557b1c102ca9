package org.mesohub.format.table.evidence;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.StoredValues.Sample;
import org.mesohub.observation.UnitSymbols;
import org.mesohub.observation.Units;

/**
 * Compares the earliest temperatures of a station in a table with those that are stored before
 * them. Both are medians, so that no single value decides.
 */
public final class Join {
  private static final int VALUES = 3;

  /** In kelvin. Reading °C as °F causes a larger step at any temperature above -6 °C. */
  private static final double STEP_MIN = 15;

  private static final long SUDDEN_MICROS = 3 * Steps.HOUR;

  /** In the order of time. */
  private final List<Sample> earliest = new ArrayList<>();

  private final LongFunction<List<Sample>> storedBefore;

  /**
   * @param storedBefore gives the values before a time, in the reading's unit and in order
   */
  public Join(LongFunction<List<Sample>> storedBefore) {
    this.storedBefore = storedBefore;
  }

  /** Whether a column's values change slowly, and may be in either of two units. */
  public static boolean isChecked(Column column) {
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

  /** The stored values before the earliest one, of which there must be one. */
  public List<Sample> stored() {
    return storedBefore.apply(earliest.getFirst().micros());
  }

  public @Nullable Finding finding(ColumnReading reading) {
    List<Sample> stored = earliest.size() < VALUES ? List.of() : stored();
    if (stored.size() < VALUES) {
      return null;
    }
    String unit = reading.column().unit();
    String other = unit.equals("Cel") ? "[degF]" : "Cel";
    double before = median(stored.subList(stored.size() - VALUES, stored.size()));
    double after = median(earliest);
    double step = Math.abs(kelvin(after, unit) - kelvin(before, unit));
    double otherStep = Math.abs(kelvin(after, other) - kelvin(before, unit));
    boolean isSudden = earliest.getFirst().micros() - stored.getLast().micros() <= SUDDEN_MICROS;
    // Across a gap, weather can cause such a step, so the other unit must fit more closely.
    if (step < STEP_MIN || (isSudden ? 2 : 3) * otherStep > step) {
      return null;
    }
    return Finding.change(
        "it begins with %.1f %s after stored values of %.1f, which it continues only in %s"
            .formatted(after, UnitSymbols.of(unit), before, UnitSymbols.of(other)),
        reading.in(other));
  }

  private static double kelvin(double value, String unit) {
    return Units.convert(value, unit, "K");
  }

  private static double median(List<Sample> samples) {
    return samples.stream().mapToDouble(Sample::value).sorted().toArray()[samples.size() / 2];
  }
}
