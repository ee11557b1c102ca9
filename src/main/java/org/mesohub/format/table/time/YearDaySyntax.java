package org.mesohub.format.table.time;

import java.nio.charset.StandardCharsets;
import java.time.Year;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;

/**
 * A year and its day with a fraction, to the nearest minute: 1.5 is noon of 1 January. An hour may
 * follow, which corrects a rounded fraction.
 */
final class YearDaySyntax implements TimeSyntax {
  static final String KEYWORD = "year-day";

  private static final Pattern FORM =
      Pattern.compile("([12][0-9]{3}) ([0-9]{1,3}(?:\\.[0-9]*)?)(?: ([01]?[0-9]|2[0-4]))?");
  private static final double ROUNDING_DAYS_MAX = 0.01;

  @Override
  public boolean parse(byte[] b, int from, int to, ClockTime out) {
    Matcher parts = FORM.matcher(new String(b, from, to - from, StandardCharsets.US_ASCII));
    if (!parts.matches()) {
      return false;
    }
    int year = Integer.parseInt(parts.group(1));
    double days = Double.parseDouble(parts.group(2)) - 1;
    if (parts.group(3) != null) {
      double error = Math.IEEEremainder(days - Integer.parseInt(parts.group(3)) / 24.0, 1);
      if (Math.abs(error) > ROUNDING_DAYS_MAX) {
        return false;
      }
      days -= error;
    }
    long first = ClockTime.date(year, 1, 1);
    out.shownMicros = first + Math.round(days * Day.MICROS / ClockTime.MINUTE) * ClockTime.MINUTE;
    out.offsetSeconds = ClockTime.NO_OFFSET;
    out.hasShortYear = false;
    return first != Timestamps.INVALID && days >= 0 && days <= Year.of(year).length();
  }

  @Override
  public String expected() {
    return "a year and a day of it, such as 2012 230.5";
  }
}
