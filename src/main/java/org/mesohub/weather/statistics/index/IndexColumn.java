package org.mesohub.weather.statistics.index;

import java.time.LocalDate;

/**
 * A column of indices.
 *
 * @param unit UCUM code; empty for dates, and for a variable that the dictionary does not know
 */
public record IndexColumn(String name, String unit, Kind kind) {
  /** The date of something that did not happen, as opposed to NaN for an unknown one. */
  public static final double NEVER = Double.POSITIVE_INFINITY;

  /** Dates are days since 1970. */
  public enum Kind {
    NUMBER,
    DATE,
    /** A date whose year has no meaning. */
    CALENDAR_DAY
  }

  /** A date as {@code 2019-11-08} or {@code 11-08}, {@code none}, or empty if it is unknown. */
  public String dateText(double value) {
    if (!Double.isFinite(value)) {
      return value == NEVER ? "none" : "";
    }
    String date = LocalDate.ofEpochDay((long) value).toString();
    return kind == Kind.DATE ? date : date.substring(date.length() - "MM-DD".length());
  }
}
