package org.mesohub.format.table;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.mesohub.Internal;

/** Recognizes the forms of a column that holds the time of day as a number. */
@Internal
public final class HourCells {
  private static final Pattern HOUR_MINUTE = Pattern.compile("(?:[01]?[0-9]|2[0-4])[0-5][0-9]");
  private static final Pattern HOUR_MINUTE_KEY = Pattern.compile("h+r?m+n?|hourminute");
  private static final Pattern HOURS = Pattern.compile("([01]?[0-9]|2[0-4])(?:[.,]([0-9]{1,20}))?");

  private static final Pattern WHOLE = Pattern.compile("[0-9]{1,4}");
  private static final int DAY_MINUTES = 1_440;

  private HourCells() {}

  /**
   * Whether the values count the minutes of the day: many end in 60 or more, as no clock does.
   * Those that end in 99 may stand for a missing hour.
   */
  public static boolean areMinutesOfDay(List<String> cells) {
    int[] numbers =
        cells.stream().filter(WHOLE.asMatchPredicate()).mapToInt(Integer::parseInt).toArray();
    return 2 * numbers.length > cells.size()
        && 10
                * IntStream.of(numbers)
                    .filter(number -> number % 100 >= 60 && number % 100 < 99)
                    .count()
            > numbers.length
        && IntStream.of(numbers).allMatch(number -> number <= DAY_MINUTES);
  }

  /** Minutes of the day as {@code HH:mm}. Any other text stays as it is. */
  static String clockOfMinutes(String cell) {
    if (!WHOLE.matcher(cell).matches()) {
      return cell;
    }
    int minutes = Integer.parseInt(cell);
    return String.format(Locale.ROOT, "%02d:%02d", minutes / 60, minutes % 60);
  }

  /** Whether the values or the heading show hours and minutes, so that 30 is 00:30. */
  public static boolean areHourMinute(Table table, int index) {
    return table.values(index).stream().anyMatch(HOUR_MINUTE.asMatchPredicate())
        || HOUR_MINUTE_KEY.matcher(table.heading(index).key()).matches();
  }

  /**
   * Whether the values show decimal hours. Those that may be hours and minutes (12.30) or fractions
   * of a day do not.
   */
  public static boolean areDecimal(List<String> cells) {
    int readable = 0;
    boolean hasMark = false;
    boolean exceedsOne = false;
    boolean exceedsMinutes = false;
    boolean onlyHalves = true;
    boolean onlyFifty = true;
    for (String cell : cells) {
      Matcher parts = HOURS.matcher(cell);
      if (parts.matches()) {
        double fraction = fraction(parts);
        readable++;
        hasMark |= parts.group(2) != null;
        exceedsOne |= Integer.parseInt(parts.group(1)) + fraction > 1;
        exceedsMinutes |= fraction >= 0.6;
        onlyHalves &= fraction == 0 || fraction == 0.5;
        onlyFifty &= "50".equals(parts.group(2));
      }
    }
    return 2 * readable > cells.size()
        && hasMark
        && exceedsOne
        && (exceedsMinutes || (onlyHalves && !onlyFifty));
  }

  /**
   * Decimal hours as {@code HH:mm:ss}, at a whole minute if that is within the last digit: 0.17 is
   * 00:10:00. Any other text stays as it is.
   */
  static String clock(String cell) {
    Matcher parts = HOURS.matcher(cell);
    if (!parts.matches()) {
      return cell;
    }
    double exact = 3_600 * (Integer.parseInt(parts.group(1)) + fraction(parts));
    double precision = 3_600 / Math.pow(10, parts.group(2) == null ? 0 : parts.group(2).length());
    long minute = 60 * Math.round(exact / 60);
    long seconds = Math.abs(minute - exact) < precision ? minute : Math.round(exact);
    return String.format(
        Locale.ROOT, "%02d:%02d:%02d", seconds / 3_600, seconds / 60 % 60, seconds % 60);
  }

  private static double fraction(Matcher parts) {
    return parts.group(2) == null ? 0 : Double.parseDouble("0." + parts.group(2));
  }
}
