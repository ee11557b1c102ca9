package org.mesohub.statistics.index;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.query.InvalidQueryException;

/** The years of normals and percentiles, both inclusive. */
record BasePeriod(int first, int last) {
  /** WMO's current climatological standard normals. */
  static final BasePeriod STANDARD = new BasePeriod(1991, 2020);

  private static final int YEARS_MAX = 200;
  private static final Pattern FORM = Pattern.compile("([12][0-9]{3})[-/:]([12][0-9]{3})");

  /** Throws {@link InvalidQueryException}. */
  static BasePeriod parse(String text) {
    if (text.isEmpty()) {
      return STANDARD;
    }
    Matcher years = FORM.matcher(text);
    var parsed =
        years.matches()
            ? new BasePeriod(Integer.parseInt(years.group(1)), Integer.parseInt(years.group(2)))
            : null;
    if (parsed == null || parsed.years() < 2 || parsed.years() > YEARS_MAX) {
      throw new InvalidQueryException(
          "base-period: '%s' is not 2 to %d years such as 1961-1990".formatted(text, YEARS_MAX));
    }
    return parsed;
  }

  int years() {
    return last - first + 1;
  }

  Span days() {
    return Span.ofYears(first, last);
  }

  /** WMO asks for 80 % of the years. */
  static boolean suffices(long present, long possible) {
    return 5 * present >= 4 * possible;
  }

  @Override
  public String toString() {
    return first + "-" + last;
  }
}
