package org.mesohub.format.table.time;

import java.nio.charset.StandardCharsets;
import java.time.Month;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;

/**
 * Splits a timestamp of any common form into its date numbers, time of day and offset, and leaves
 * the order of day, month and year open: {@code 2024-05-01T12:00Z}, {@code 1.5.2024 12:00}, {@code
 * 5/1/24 1:00 PM MDT}, {@code Wed, 01 May 2024 12:00:00 GMT}, {@code 202405011200}. Reused.
 */
public final class TimeScanner {
  private static final Set<String> WEEKDAYS =
      Set.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");
  private static final int FRACTION_DIGITS = 6;

  private final boolean american;
  private final int[] parts = new int[3];
  private final int[] widths = new int[3];
  private byte[] b = new byte[0];
  private int at;
  private int end;

  /** Digits of the number read last. */
  private int width;

  /** Position of the part that was a month's name, or -1. */
  private int namedMonth;

  private byte separator;
  private byte[] lastZone = new byte[0];
  private int lastOffset = ClockTime.NO_OFFSET;
  private long clockMicros;
  private boolean hasClock;
  private int offsetSeconds;

  /**
   * @param american whether the source is known to use North American zone abbreviations
   */
  public TimeScanner(boolean american) {
    this.american = american;
  }

  /** Whether a text has the form of a timestamp; its date may still be invalid in every order. */
  public boolean scan(byte[] bytes, int from, int to) {
    if (scanCommon(bytes, from, to)) {
      return true;
    }
    String text = new String(bytes, from, to - from, StandardCharsets.UTF_8);
    byte[] common = TimeSpellings.common(text).getBytes(StandardCharsets.UTF_8);
    return scanCommon(common, 0, common.length);
  }

  private boolean scanCommon(byte[] bytes, int from, int to) {
    start(bytes, from, to);
    skipWeekday();
    if (!date()) {
      return false;
    }
    if (!hasClock && at < end) {
      int dateEnd = at;
      skip(" ,");
      skipOne("Tt_/:-");
      if (at > dateEnd && isDigit()) {
        hasClock = clock();
        if (!hasClock) {
          return false;
        }
      } else {
        at = dateEnd;
      }
    }
    return zone();
  }

  public boolean scan(String text) {
    byte[] bytes = text.strip().getBytes(StandardCharsets.UTF_8);
    return scan(bytes, 0, bytes.length);
  }

  /** Whether a text is a time of day with a colon or an h, and without a date. */
  public boolean isClock(String text) {
    byte[] bytes = text.strip().getBytes(StandardCharsets.UTF_8);
    start(bytes, 0, bytes.length);
    return (text.indexOf(':') > 0 || text.indexOf('h') > 0) && isDigit() && clock() && zone();
  }

  private void start(byte[] bytes, int from, int to) {
    b = bytes;
    at = from;
    end = to;
    namedMonth = -1;
    clockMicros = 0;
    hasClock = false;
  }

  public boolean hasClock() {
    return hasClock;
  }

  boolean hasHour24() {
    return clockMicros == Day.MICROS;
  }

  /** As {@link ZoneNames#offsetSeconds}. */
  public int offsetSeconds() {
    return offsetSeconds;
  }

  /** The orders that the form of the date allows, whatever its numbers. */
  Set<DateOrder> orders() {
    if (widths[0] == 4) {
      return EnumSet.of(DateOrder.YEAR_FIRST);
    }
    if (namedMonth >= 0) {
      return EnumSet.of(namedMonth == 0 ? DateOrder.MONTH_FIRST : DateOrder.DAY_FIRST);
    }
    return widths[2] <= 2 && widths[0] == 2
        ? EnumSet.allOf(DateOrder.class)
        : EnumSet.of(DateOrder.DAY_FIRST, DateOrder.MONTH_FIRST);
  }

  /** The orders in which dates with this separator are commonly written. */
  Set<DateOrder> usualOrders() {
    Set<DateOrder> orders = orders();
    if (orders.size() > 1 && separator != '-') {
      orders.remove(DateOrder.YEAR_FIRST);
      if (separator == '.') {
        orders.remove(DateOrder.MONTH_FIRST);
      }
    }
    return orders;
  }

  /** The order to use: the date's own if its form has only one, else that of its table. */
  DateOrder order(DateOrder ofTable) {
    if (widths[0] == 4) {
      return DateOrder.YEAR_FIRST;
    }
    if (namedMonth >= 0) {
      return namedMonth == 0 ? DateOrder.MONTH_FIRST : DateOrder.DAY_FIRST;
    }
    return ofTable;
  }

  boolean hasShortYear(DateOrder order) {
    return widths[order == DateOrder.YEAR_FIRST ? 0 : 2] == 2;
  }

  /** The time that the clock showed, as if it were UTC; {@link Timestamps#INVALID} for no date. */
  long shownMicros(DateOrder order, int yearMax) {
    int yearAt = order == DateOrder.YEAR_FIRST ? 0 : 2;
    if (widths[yearAt] != 2 && widths[yearAt] != 4) {
      return Timestamps.INVALID;
    }
    int year = widths[yearAt] == 2 ? ClockTime.fullYear(parts[yearAt], yearMax) : parts[yearAt];
    long date =
        switch (order) {
          case YEAR_FIRST -> ClockTime.date(year, parts[1], parts[2]);
          case DAY_FIRST -> ClockTime.date(year, parts[1], parts[0]);
          case MONTH_FIRST -> ClockTime.date(year, parts[0], parts[1]);
        };
    return date == Timestamps.INVALID ? date : date + clockMicros;
  }

  /** The value of {@code --time-format} that reads the scanned text in an order. */
  String pattern(DateOrder order) {
    String year = hasShortYear(order) ? "yy" : "yyyy";
    String date =
        switch (order) {
          case YEAR_FIRST -> year + "/M/d";
          case DAY_FIRST -> "d/M/" + year;
          case MONTH_FIRST -> "M/d/" + year;
        };
    return date.replace('/', (char) separator);
  }

  private boolean date() {
    for (int i = 0; i < parts.length; i++) {
      if (i > 0) {
        separator = at < end ? b[at] : 0;
        int before = at;
        skipOne("-/.,");
        skip(" ");
        if (at == before && !isLetter() && namedMonth < 0) {
          return false;
        }
      }
      if (isLetter()) {
        if (i == 2 || namedMonth >= 0 || !monthName(i)) {
          return false;
        }
        continue;
      }
      long number = number();
      if (i == 0 && width >= 8) {
        return compact(number);
      }
      if (width == 0 || width == 3 || width > 4) {
        return false;
      }
      parts[i] = (int) number;
      widths[i] = width;
    }
    // In "May 1 10:00" the third number is no year.
    boolean endsInHour = width < 4 && at < end && b[at] == ':' && b[at - width - 1] == ' ';
    return !endsInHour && (separator != ',' || namedMonth >= 0);
  }

  /** {@code yyyyMMdd[HH[mm[ss]]]}. */
  private boolean compact(long number) {
    if (width > 14 || width % 2 == 1) {
      return false;
    }
    long full = number;
    for (int digits = width; digits < 14; digits++) {
      full *= 10;
    }
    long date = full / 1_000_000;
    parts[0] = (int) (date / 10_000);
    parts[1] = (int) (date / 100 % 100);
    parts[2] = (int) (date % 100);
    widths[0] = 4;
    hasClock = width > 8;
    clockMicros = ClockTime.clock(full / 10_000 % 100, full / 100 % 100, full % 100, 0);
    return clockMicros >= 0
        && parts[0] >= 1800
        && parts[0] < 2200
        && ClockTime.date(parts[0], parts[1], parts[2]) != Timestamps.INVALID;
  }

  private boolean monthName(int part) {
    String word = word().toUpperCase(Locale.ROOT);
    for (Month month : Month.values()) {
      if (word.length() >= 3 && month.name().startsWith(word)) {
        parts[part] = month.getValue();
        widths[part] = 1;
        namedMonth = part;
        return true;
      }
    }
    return false;
  }

  private boolean clock() {
    long hour = number();
    long minute = 0;
    long second = 0;
    boolean hourOnly = false;
    if (width == 6) {
      second = hour % 100;
      minute = hour / 100 % 100;
      hour /= 10_000;
    } else if (width == 3 || width == 4) {
      minute = hour % 100;
      hour /= 100;
    } else if (width > 2) {
      return false;
    } else if (skipOne(":.h")) {
      // A clock that pads its hour pads its minute, so 09:4 is cut off.
      boolean isPadded = width == 2 && hour < 10;
      minute = number();
      if (!isClockPart() || (isPadded && width == 1 && at == end)) {
        return false;
      }
      if (skipOne(":.")) {
        second = number();
        if (!isClockPart()) {
          return false;
        }
      } else if (at < end && b[at] == ',') {
        return false;
      }
    } else {
      hourOnly = true;
    }
    long micros = skipOne(".,") ? fraction() : 0;
    int half = halfOfDay();
    if (half < 0 ? hourOnly : hour > 12) {
      return false;
    }
    clockMicros = ClockTime.clock(half < 0 ? hour : hour % 12 + 12L * half, minute, second, micros);
    return clockMicros >= 0;
  }

  /** Microcontrollers print 12:05:03 as 12:5:3. */
  private boolean isClockPart() {
    return width == 2 || (width == 1 && b[at - 2] == ':');
  }

  /** Microseconds; further digits are dropped. -1 without digits. */
  private long fraction() {
    int from = at;
    long micros = 0;
    for (int i = 0; i < FRACTION_DIGITS; i++) {
      micros = micros * 10 + (isDigit() ? b[at++] - '0' : 0);
    }
    while (isDigit()) {
      at++;
    }
    return at == from ? -1 : micros;
  }

  /** 0 for AM, 1 for PM, -1 for neither. */
  private int halfOfDay() {
    int before = at;
    skipSpaces();
    int half = skipOne("Aa") ? 0 : skipOne("Pp") ? 1 : -1;
    if (skipOne(".")) {
      int afterPoint = at;
      skipSpaces();
      boolean isM = end - at >= 2 && (b[at] | 0x20) == 'm' && b[at + 1] == '.';
      at = isM ? at : afterPoint;
    }
    skipOne("Mm");
    skipOne(".");
    if (half < 0 || isLetter()) {
      at = before;
      return -1;
    }
    return half;
  }

  /** Also the no-break spaces that programs write before AM and PM. */
  private void skipSpaces() {
    skip(" ");
    if (end - at > 2 && b[at] == (byte) 0xC2 && b[at + 1] == (byte) 0xA0) {
      at += 2;
    } else if (end - at > 3
        && b[at] == (byte) 0xE2
        && b[at + 1] == (byte) 0x80
        && b[at + 2] == (byte) 0xAF) {
      at += 3;
    }
  }

  private boolean zone() {
    skip(" ");
    if (at == end) {
      offsetSeconds = ClockTime.NO_OFFSET;
      return true;
    }
    if (!Arrays.equals(b, at, end, lastZone, 0, lastZone.length)) {
      lastZone = Arrays.copyOfRange(b, at, end);
      lastOffset = ZoneNames.offsetSeconds(new String(lastZone, StandardCharsets.UTF_8), american);
    }
    offsetSeconds = lastOffset;
    // In 2024-05-01-12 the last number is more likely an hour than an offset.
    return offsetSeconds != ClockTime.NO_OFFSET && (hasClock || b[at] != '-');
  }

  private void skipWeekday() {
    if (!isLetter()) {
      return;
    }
    int before = at;
    String word = word().toLowerCase(Locale.ROOT);
    if (word.length() >= 3 && WEEKDAYS.contains(word.substring(0, 3))) {
      skip("., ");
    } else {
      at = before;
    }
  }

  private String word() {
    int from = at;
    while (isLetter()) {
      at++;
    }
    return new String(b, from, at - from, StandardCharsets.US_ASCII);
  }

  private long number() {
    int from = at;
    long value = 0;
    while (isDigit() && at - from < 18) {
      value = value * 10 + b[at++] - '0';
    }
    width = at - from;
    return value;
  }

  private boolean isDigit() {
    return at < end && b[at] >= '0' && b[at] <= '9';
  }

  private boolean isLetter() {
    return at < end && (b[at] | 0x20) >= 'a' && (b[at] | 0x20) <= 'z';
  }

  private void skip(String any) {
    while (at < end && any.indexOf(b[at]) >= 0) {
      at++;
    }
  }

  private boolean skipOne(String any) {
    boolean found = at < end && any.indexOf(b[at]) >= 0;
    at += found ? 1 : 0;
    return found;
  }
}
