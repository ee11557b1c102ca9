package org.mesohub.weather.statistics.index;

import org.mesohub.storage.scan.InvalidQueryException;

/** How many days a period may lack. */
record MissingDays(int ofMonth, int ofYear) {
  static final MissingDays CLIMPACT = new MissingDays(3, 15);

  private static final int MONTH_MIN = 28;

  /** Throws {@link InvalidQueryException}. */
  static MissingDays parse(String text) {
    if (text.isEmpty()) {
      return CLIMPACT;
    }
    if (!text.matches("([12]?[0-9]|3[01]),[0-9]{1,3}")) {
      throw new InvalidQueryException(
          "max-missing: '" + text + "' is not the days of a month and of a year, such as 3,15");
    }
    String[] parts = text.split(",", -1);
    return new MissingDays(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
  }

  /** A lost month loses every period that it is in. A shorter period may lack its share. */
  boolean allow(Daily values, Span days) {
    int missing = values.missing(days);
    if (missing == 0) {
      return true;
    }
    return missing < days.length()
        && missing <= (long) days.length() * ofMonth / MONTH_MIN
        && missing <= ofYear * ((days.length() + 365L) / 366)
        && days.byMonth().stream().allMatch(month -> values.missing(month) <= ofMonth);
  }

  /** WMO-No. 1203: a month may lack ten days, but not five in a row. */
  static boolean allowForNormals(Daily values, Span month) {
    int missing = values.missing(month);
    return missing == 0
        || (missing <= Math.min(10, month.length() * 10 / MONTH_MIN)
            && values.longestGap(month) < 5);
  }
}
