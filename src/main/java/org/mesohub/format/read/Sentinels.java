package org.mesohub.format.read;

import java.util.Map;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;

/**
 * Recognizes the sentinel values that loggers write for missing data, also after a unit conversion
 * upstream: -9999 converted as if it were degrees Celsius arrives as -9725.85 K.
 */
public final class Sentinels {
  private static final long MESOWEST = -9999;

  /** Of no value in MesoWest and MADIS, in West Texas, and of a logger's two-byte numbers. */
  private static final double[] NUMBERS = {-9999, -6999, -7999};

  /**
   * Further ones of MADIS by variable, in the dictionary's units: two-byte numbers at their end.
   */
  private static final Map<String, Double> MADIS =
      Map.of(
          "relative_humidity", 655.35,
          "wind_from_direction", 5_085.0,
          "altimeter_setting", 1_026_075.0);

  /** What binary32 may have moved them by. */
  private static final double SLACK = 0.006;

  /** Above all of them, in every unit that is tested. */
  public static final double HIGHEST = -6700;

  private final Units.Conversion conversion;

  /** One more, in the dictionary's unit; NaN for none. */
  private final double own;

  private Sentinels(Units.Conversion conversion, double own) {
    this.conversion = conversion;
    this.own = own;
  }

  /** For the values of a column as its source gives them. */
  public static Sentinels of(Column column) {
    return of(column, Double.NaN);
  }

  /** The same for a file of MADIS. */
  public static Sentinels ofMadis(Column column) {
    return of(column, MADIS.getOrDefault(column.variable(), Double.NaN));
  }

  private static Sentinels of(Column column, double own) {
    String unit =
        VariableDictionary.variable(column.variable())
            .filter(variable -> Units.convertible(column.unit(), variable.unit()))
            .map(variable -> variable.unit())
            .orElse(column.unit());
    return new Sentinels(Units.conversion(column.unit(), unit), own);
  }

  public boolean isMissing(double value) {
    if (value > HIGHEST) {
      return !Double.isNaN(own) && Math.abs(conversion.apply(value) - own) < SLACK;
    }
    return isSentinel(value) || (!conversion.isIdentity() && isSentinel(conversion.apply(value)));
  }

  private static boolean isSentinel(double value) {
    for (double number : NUMBERS) {
      if (Math.abs(value - number) < SLACK) {
        return true;
      }
    }
    return false;
  }

  /** Whether a number is -9999 in some spelling. */
  public static boolean isMesoWestMissing(long unscaled, int state) {
    return unscaled < 0 && Decimal.compare(unscaled, state, MESOWEST, 0) == 0;
  }
}
