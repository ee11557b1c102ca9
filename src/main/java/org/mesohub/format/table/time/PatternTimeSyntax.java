package org.mesohub.format.table.time;

import java.nio.charset.StandardCharsets;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Year;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;

/**
 * Reads timestamps by a pattern of {@link DateTimeFormatter}. Beyond the pattern it accepts 24:00,
 * dropped leading zeros, and a zone designator at the end. A pattern that has only a date accepts
 * any common time of day after it. One without a day means the last minute of the month.
 */
public final class PatternTimeSyntax implements TimeSyntax {
  private static final Pattern QUOTED = Pattern.compile("'[^']*'");
  private static final Pattern TOKEN = Pattern.compile("'[^']*'|[yu]+");
  private static final Pattern TRAILING_ZONE = Pattern.compile(" ?(?:[ZXxOz]+|'Z')$");
  private static final Pattern MONTHLY = Pattern.compile("\\W*(?:y+\\W*M+|M+\\W*y+)\\W*");
  private static final String ANY_DATE = "1970-01-01";

  private final String pattern;

  /** The year that precedes the pattern, with its blank; else empty. */
  private final String year;

  private final DateTimeFormatter exact;
  private final DateTimeFormatter lenient;
  private final boolean isMonthly;
  private final boolean hasClock;
  private final boolean hasShortYear;
  private final boolean endsInHourMinute;
  private final TimeScanner rest = new TimeScanner(false);

  PatternTimeSyntax(String pattern, int yearMax) {
    this.pattern = pattern;
    this.year = TimeFormats.statesYear(pattern) ? pattern.substring(0, 5) : "";
    String local =
        TRAILING_ZONE
            .matcher(year.isEmpty() ? pattern : "yyyy" + pattern.substring(4))
            .replaceFirst("");
    String letters = QUOTED.matcher(local).replaceAll(" ");
    this.isMonthly = isMonthly(pattern);
    check(letters);
    this.exact = formatter(local, new DateTimeFormatterBuilder(), yearMax);
    this.lenient = formatter(local, new DateTimeFormatterBuilder().parseLenient(), yearMax);
    this.hasClock = has(letters, "HhkK");
    this.hasShortYear = letters.replaceAll("[^yu]", "").length() == 2;
    this.endsInHourMinute = letters.endsWith(" HHmm") || letters.endsWith(" Hmm");
  }

  /**
   * The syntax of a pattern, or of a keyword of {@link CountedTimeSyntax} or {@link YearDaySyntax}.
   *
   * @param yearMax the latest year that two digits may stand for
   * @throws FormatException for a pattern that is invalid or cannot give a timestamp
   */
  public static TimeSyntax of(String format, int yearMax) {
    if (format.equals(YearDaySyntax.KEYWORD)) {
      return new YearDaySyntax();
    }
    try {
      return CountedTimeSyntax.named(format)
          .orElseGet(() -> DigitTimeSyntax.of(format, new PatternTimeSyntax(format, yearMax)));
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw invalid(format, "is invalid");
    }
  }

  /** Whether a pattern has only a year and a month. */
  public static boolean isMonthly(String format) {
    return format.indexOf('M') >= 0
        && MONTHLY.matcher(QUOTED.matcher(format).replaceAll("")).matches();
  }

  private void check(String letters) {
    if (isMonthly) {
      return;
    }
    if (!has(letters, "yu") || !(has(letters, "D") ^ (has(letters, "ML") && has(letters, "d")))) {
      throw invalid(
          pattern,
          "needs yyyy with MM and dd, or with DDD for the day of the year; for dates without a year, begin with it, as in '2024 M/d'");
    }
    if (has(letters, "D") && has(letters, "ML")) {
      throw invalid(pattern, "has D, the day of the year; the day of the month is d");
    }
    if (has(letters, "hK") && !has(letters, "a")) {
      throw invalid(pattern, "has the 12-hour h without a for AM and PM; the 24-hour clock is H");
    }
    if (has(letters, "ms") && !has(letters, "HhkK")) {
      throw invalid(pattern, "has minutes without hours; the month is M");
    }
    if (has(letters, "S") && !has(letters, "s")) {
      throw invalid(pattern, "has S, the fraction of a second; seconds are s");
    }
    if (has(letters, "zVvAN")) {
      throw invalid(
          pattern, "has one of z, V, v, A and N, of which only z is supported, at the end");
    }
  }

  private static FormatException invalid(String format, String fault) {
    return new FormatException(
        "the timeFormat '%s' %s; use a pattern such as dd.MM.yyyy HH:mm, or epoch, epoch-ms or excel"
            .formatted(format, fault));
  }

  private static boolean has(String letters, String any) {
    return any.chars().anyMatch(letter -> letters.indexOf(letter) >= 0);
  }

  private static DateTimeFormatter formatter(
      String pattern, DateTimeFormatterBuilder builder, int yearMax) {
    builder.parseCaseInsensitive();
    Matcher token = TOKEN.matcher(pattern);
    int from = 0;
    while (token.find()) {
      if (pattern.charAt(token.start()) != '\'') {
        builder.appendPattern(pattern.substring(from, token.start()));
        if (token.group().length() == 2) {
          builder.appendValueReduced(ChronoField.YEAR, 2, 2, yearMax - 99);
        } else {
          builder.appendValue(ChronoField.YEAR, 4);
        }
        from = token.end();
      }
    }
    return builder.appendPattern(pattern.substring(from)).toFormatter(Locale.ENGLISH);
  }

  @Override
  public boolean parse(byte[] b, int from, int to, ClockTime out) {
    String text = year + new String(b, from, to - from, StandardCharsets.UTF_8);
    if (endsInHourMinute) {
      int last = text.lastIndexOf(' ') + 1;
      int zeros = Math.max(0, 4 - (text.length() - last));
      text = text.substring(0, last) + "0".repeat(zeros) + text.substring(last);
    }
    return parse(exact, text, out)
        || parse(lenient, text, out)
        || parse(lenient, TimeSpellings.withEnglishMonths(text), out)
        || (pattern.endsWith("a") && parse(lenient, text + "m", out));
  }

  private boolean parse(DateTimeFormatter formatter, String text, ClockTime out) {
    var position = new ParsePosition(0);
    @Nullable TemporalAccessor fields;
    try {
      fields = formatter.parseUnresolved(text, position);
    } catch (DateTimeException | ArithmeticException e) {
      return false;
    }
    if (fields == null) {
      return false;
    }
    long date = isMonthly ? endOfMonth(fields) : date(fields);
    long clock = clock(fields);
    if (date == Timestamps.INVALID || clock < 0) {
      return false;
    }
    out.shownMicros = date + clock;
    out.offsetSeconds = (int) get(fields, ChronoField.OFFSET_SECONDS, ClockTime.NO_OFFSET);
    out.hasShortYear = hasShortYear;
    out.hasHour24 = clock == Day.MICROS;
    boolean isWhole = position.getIndex() == text.length();
    if (!isWhole && !rest(text.substring(position.getIndex()), out)) {
      return false;
    }
    return !followsYear(fields) || ((hasClock || !isWhole) && out.shownMicros == date);
  }

  /** Flux towers write the midnight that ends a year as 00:00 of its day 366 or 367. */
  private static boolean followsYear(TemporalAccessor fields) {
    return get(fields, ChronoField.DAY_OF_YEAR, 0)
        > (Year.isLeap(get(fields, ChronoField.YEAR, 0)) ? 366 : 365);
  }

  private boolean rest(String text, ClockTime out) {
    if (hasClock) {
      out.offsetSeconds = ZoneNames.offsetSeconds(text, false);
      return out.offsetSeconds != ClockTime.NO_OFFSET;
    }
    if (isMonthly || !rest.scan(ANY_DATE + text)) {
      return false;
    }
    out.shownMicros += rest.shownMicros(DateOrder.YEAR_FIRST, 0);
    out.hasHour24 = rest.hasHour24();
    out.offsetSeconds = rest.offsetSeconds();
    return true;
  }

  private static long endOfMonth(TemporalAccessor fields) {
    long year = get(fields, ChronoField.YEAR, -1);
    long month = get(fields, ChronoField.MONTH_OF_YEAR, -1);
    long next = ClockTime.date(year + month / 12, month % 12 + 1, 1);
    return ClockTime.date(year, month, 1) == Timestamps.INVALID || next == Timestamps.INVALID
        ? Timestamps.INVALID
        : next - ClockTime.MINUTE;
  }

  private static long date(TemporalAccessor fields) {
    long year = get(fields, ChronoField.YEAR, -1);
    if (!fields.isSupported(ChronoField.DAY_OF_YEAR)) {
      return ClockTime.date(
          year,
          get(fields, ChronoField.MONTH_OF_YEAR, -1),
          get(fields, ChronoField.DAY_OF_MONTH, -1));
    }
    long first = ClockTime.date(year, 1, 1);
    long day = fields.getLong(ChronoField.DAY_OF_YEAR);
    return first == Timestamps.INVALID || day < 1 || day > (Year.isLeap(year) ? 367 : 366)
        ? Timestamps.INVALID
        : first + (day - 1) * Day.MICROS;
  }

  private static long clock(TemporalAccessor fields) {
    long hour = get(fields, ChronoField.HOUR_OF_DAY, get(fields, ChronoField.CLOCK_HOUR_OF_DAY, 0));
    if (fields.isSupported(ChronoField.AMPM_OF_DAY)) {
      long half = fields.getLong(ChronoField.AMPM_OF_DAY);
      hour =
          get(fields, ChronoField.CLOCK_HOUR_OF_AMPM, get(fields, ChronoField.HOUR_OF_AMPM, hour));
      if (hour > 12) {
        return -1;
      }
      hour = hour % 12 + 12 * half;
    }
    return ClockTime.clock(
        hour,
        get(fields, ChronoField.MINUTE_OF_HOUR, 0),
        get(fields, ChronoField.SECOND_OF_MINUTE, 0),
        get(fields, ChronoField.NANO_OF_SECOND, 0) / 1_000);
  }

  private static long get(TemporalAccessor fields, ChronoField field, long absent) {
    return fields.isSupported(field) ? fields.getLong(field) : absent;
  }

  @Override
  public String expected() {
    return "in the form of the timeFormat " + pattern;
  }
}
