package org.mesohub.weather.check;

import java.util.Comparator;
import java.util.Locale;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;

/**
 * Values of a column to which a check could not be applied.
 *
 * @param fromMicros the first of them; those up to {@code toMicros}, inclusive, may have gaps
 * @param rows the number of values; of days for a gauge
 */
public record Unchecked(
    StationKey station,
    Column column,
    Check check,
    Reason reason,
    long fromMicros,
    long toMicros,
    long rows) {
  public static final Comparator<Unchecked> ORDER =
      Comparator.comparing(Unchecked::station)
          .thenComparing(Unchecked::column)
          .thenComparing(Unchecked::check)
          .thenComparingLong(Unchecked::fromMicros);

  public enum Reason {
    NO_POSITION,
    NO_ELEVATION,
    TOO_FEW_NEIGHBOURS,
    TOO_LITTLE_HISTORY,
    TOO_FEW_REPORTS;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }
}
