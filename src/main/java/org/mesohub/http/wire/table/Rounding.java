package org.mesohub.http.wire.table;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.aggregate.TimeKey;

/**
 * How values of a column fall into groups: {@code time/1day}, {@code time/2months}, {@code
 * altitude/100:50}.
 *
 * @param floor start of the group that holds a value, in the column's own numbers
 * @param step length of a group in them; of months and years about
 */
public record Rounding(DoubleUnaryOperator floor, double step) {
  private static final Pattern FORM =
      Pattern.compile(
          "\\s*+([0-9.]++(?:[eE][+-]?[0-9]++)?)\\s*+([a-zA-Z]*+)\\s*+(?::\\s*+(-?[0-9.]++))?\\s*+");

  /** Intervals and offsets with which seconds since 1970 can be divided without loss. */
  private static final double STEP_MIN = 1e-6;

  private static final double STEP_MAX = 1e15;

  /**
   * By how much of its last digit a decimal may seem to be off after a subtraction and division.
   */
  private static final int ULPS = 4;

  private static final double MONTH = 30 * 86_400.0;
  private static final double YEAR = 360 * 86_400.0;

  /** Seconds of a unit of time, singular or plural; NaN for an unknown one. */
  public static double seconds(String unit) {
    String folded = unit.toLowerCase(Locale.ROOT);
    boolean plural = folded.endsWith("s") && Double.isNaN(secondsOfSingular(folded));
    return secondsOfSingular(plural ? folded.substring(0, folded.length() - 1) : folded);
  }

  private static double secondsOfSingular(String unit) {
    return switch (unit) {
      case "ms", "msec", "milli", "millisec", "millisecond" -> 0.001;
      case "s", "sec", "second" -> 1;
      case "m", "min", "minute" -> 60;
      case "h", "hr", "hour" -> 3_600;
      case "d", "day" -> 86_400;
      case "week" -> 604_800;
      case "mon", "month" -> MONTH;
      case "yr", "year" -> YEAR;
      default -> Double.NaN;
    };
  }

  /**
   * Reads what stands behind the slash.
   *
   * @param where for messages: function and column
   */
  public static Rounding parse(String where, String text, boolean isTime) {
    Matcher form = FORM.matcher(text);
    double number = form.matches() ? parse(form.group(1)) : Double.NaN;
    String unit = number > 0 ? form.group(2) : "";
    double seconds = unit.isEmpty() ? 1 : seconds(unit);
    if (!(number > 0) || Double.isNaN(seconds) || (!unit.isEmpty() && !isTime)) {
      throw new InvalidQueryException(
          "%s: '%s' is not an interval; write a number, for time with a unit as in time/1day"
              .formatted(where, text));
    }
    if (seconds == MONTH || seconds == YEAR) {
      if (form.group(3) != null) {
        throw new InvalidQueryException(
            "%s: '%s' has an offset, and months and years begin on their first day"
                .formatted(where, text));
      }
      return calendar(where, number, seconds == YEAR ? 12 : 1);
    }
    double step = number * seconds;
    double offset = form.group(3) == null ? 0 : parse(form.group(3));
    if (!(step >= STEP_MIN && step <= STEP_MAX && Math.abs(offset) <= STEP_MAX)) {
      throw new InvalidQueryException(
          "%s: '%s' is too fine or too large; intervals are from %s to %s"
              .formatted(where, text, STEP_MIN, STEP_MAX));
    }
    return new Rounding(
        isTime
            ? value -> Math.floor((value - offset) / step) * step + offset
            : value -> steps(value, offset, step) * step + offset,
        step);
  }

  /** Whole steps up to a decimal: 0.3 / 0.1 is a little less than 3 in binary. */
  private static double steps(double value, double offset, double step) {
    double steps = (value - offset) / step;
    double nearest = Math.rint(steps);
    double error = ULPS * Math.ulp(Math.max(Math.abs(value), Math.abs(offset))) / step;
    return Math.abs(steps - nearest) <= error ? nearest : Math.floor(steps);
  }

  /** The start of the group after that of a value. */
  double next(double value) {
    return floor.applyAsDouble(floor.applyAsDouble(value) + 1.5 * step);
  }

  /**
   * Gives the start of a group that is nearest to a value, which may be that of the next one. It
   * remembers the last group, and is not thread-safe.
   */
  DoubleUnaryOperator nearest() {
    return new DoubleUnaryOperator() {
      private double before;
      private double after;

      @Override
      public double applyAsDouble(double value) {
        if (!(value >= before && value < after)) {
          before = floor.applyAsDouble(value);
          after = next(value);
        }
        return value - before < after - value ? before : after;
      }
    };
  }

  private static double parse(String text) {
    try {
      return Double.parseDouble(text);
    } catch (NumberFormatException e) {
      return Double.NaN;
    }
  }

  private static Rounding calendar(String where, double number, int months) {
    int step = ((int) number) * months;
    if (number != Math.rint(number) || (months == 1 && 12 % step != 0) || number > 1_000) {
      throw new InvalidQueryException(
          where + ": an interval must be 1, 2, 3, 4, 6 or 12 months, or a whole number of years");
    }
    return new Rounding(
        value -> {
          LocalDate day =
              LocalDate.ofInstant(Instant.ofEpochSecond((long) Math.floor(value)), ZoneOffset.UTC);
          int month = Math.floorDiv(day.getYear() * 12 + day.getMonthValue() - 1, step) * step;
          return LocalDate.of(Math.floorDiv(month, 12), Math.floorMod(month, 12) + 1, 1)
              .atStartOfDay()
              .toEpochSecond(ZoneOffset.UTC);
        },
        step * MONTH);
  }

  /**
   * The groups of times that an argument of a function names. Throws {@link InvalidQueryException}.
   *
   * @param argument such as {@code time/1day} or {@code time}; empty for one group of all times
   */
  public static Supplier<TimeKey> timeKeys(String argument) {
    if (argument.isEmpty()) {
      return () -> new TimeKey(any -> 0, any -> Long.MAX_VALUE);
    }
    int slash = argument.indexOf('/');
    Rounding rounding = slash < 0 ? null : parse("interval", argument.substring(slash + 1), true);
    return () -> Grouping.timeKey(rounding);
  }
}
