package org.mesohub.format.table.time;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import org.mesohub.Internal;
import org.mesohub.observation.Day;

/** Timestamps that are a number of units since an epoch. */
public enum CountedTimeSyntax implements TimeSyntax {
  EPOCH("epoch", "a number of seconds since 1970", ClockTime.SECOND),
  EPOCH_MS("epoch-ms", "a number of milliseconds since 1970", 1_000),
  @Internal
  EPOCH_US("epoch-us", "a number of microseconds since 1970", 1),
  @Internal
  EPOCH_NS("epoch-ns", "a number of nanoseconds since 1970", 0.001),
  /** Local days since 1899-12-30, rounded to the second. */
  EXCEL("excel", "a spreadsheet's date number", Day.MICROS);

  private static final long EXCEL_EPOCH = -25_569 * Day.MICROS;
  private static final int CHARS_MAX = 30;

  private final String keyword;
  private final String expected;
  private final BigDecimal unitMicros;

  CountedTimeSyntax(String keyword, String expected, double unitMicros) {
    this.keyword = keyword;
    this.expected = expected;
    this.unitMicros = BigDecimal.valueOf(unitMicros).stripTrailingZeros();
  }

  /** The syntax that a time format names by its keyword. */
  static Optional<TimeSyntax> named(String format) {
    for (CountedTimeSyntax syntax : values()) {
      if (syntax.keyword.equals(format.toLowerCase(Locale.ROOT))) {
        return Optional.of(syntax);
      }
    }
    return Optional.empty();
  }

  @Override
  public boolean parse(byte[] b, int from, int to, ClockTime out) {
    if (to - from > CHARS_MAX) {
      return false;
    }
    String text = new String(b, from, to - from, StandardCharsets.US_ASCII).replace(',', '.');
    // An exponent means that a spreadsheet has dropped digits.
    if (text.indexOf('E') >= 0 || text.indexOf('e') >= 0) {
      return false;
    }
    long micros;
    try {
      BigDecimal exact = new BigDecimal(text).multiply(unitMicros);
      micros = exact.setScale(this == EXCEL ? -6 : 0, RoundingMode.HALF_UP).longValueExact();
    } catch (NumberFormatException | ArithmeticException e) {
      return false;
    }
    out.shownMicros = this == EXCEL ? micros + EXCEL_EPOCH : micros;
    out.offsetSeconds = this == EXCEL ? ClockTime.NO_OFFSET : 0;
    out.hasShortYear = false;
    return true;
  }

  @Override
  public String expected() {
    return expected;
  }
}
