package org.mesohub.observation.rules;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.LoggedStatistic;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;

/**
 * Limits adjusted values to those from 0 to {@code max}: saturated air stays at 100 %, and a night
 * at 0 W/m². A reading that is impossible as stored is not limited, so that it still fails its
 * check.
 *
 * @param readings the stored values that are possible
 */
record PhysicalLimits(double max, ValueRange readings) {
  private static final Pattern PERCENTAGES =
      Pattern.compile("relative_humidity.*|volume_fraction_of_water_in_soil");
  private static final Pattern AMOUNTS =
      Pattern.compile(".*wave_flux_in_air|.*snow.*|visibility_in_air|duration_of_sunshine");

  /** Null for a column without limits. */
  static @Nullable PhysicalLimits of(Column column) {
    LoggedStatistic logged = LoggedStatistic.of(column);
    String id = logged == null ? column.variable() : logged.variable();
    boolean isPercentage = column.unit().equals("%") && PERCENTAGES.matcher(id).matches();
    if (VariableDictionary.variable(id).isEmpty()
        || !(isPercentage || AMOUNTS.matcher(id).matches())) {
      return null;
    }
    double max = isPercentage ? 100 : Double.POSITIVE_INFINITY;
    return new PhysicalLimits(
        max,
        VariableDictionary.range(Column.decimal(id, column.intervalSeconds(), column.unit()))
            .orElse(new ValueRange(0, max)));
  }

  /** Bounds on values that may or may not be limited. */
  Bounds apply(Bounds adjusted) {
    return adjusted.lower() < 0 || adjusted.upper() > max
        ? adjusted.union(Bounds.of(Math.min(max, adjusted.min()), Math.max(0, adjusted.max())))
        : adjusted;
  }

  /** Limits some adjusted rows in place. */
  void apply(ColumnVector stored, ColumnVector adjusted, int from, int to) {
    for (int row = from; row < to; row++) {
      double value = adjusted.isPresent(row) ? adjusted.doubleAt(row) : 0;
      if ((value < 0 || value > max) && readings.contains(stored.doubleAt(row))) {
        if (adjusted instanceof ColumnVector.Floats floats) {
          floats.values()[row] = value < 0 ? 0 : (float) max;
        } else {
          adjusted.states()[row] = 0;
          ((ColumnVector.Decimals) adjusted).unscaled()[row] = value < 0 ? 0 : (long) max;
        }
      }
    }
  }
}
