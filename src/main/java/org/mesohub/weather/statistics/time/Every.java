package org.mesohub.weather.statistics.time;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeExpression;
import org.mesohub.storage.scan.InvalidQueryException;

/** The length of periods. */
public record Every(Unit unit, long count) {
  public static final Every DAY = new Every(Unit.DAYS, 1);
  public static final Every MONTH = new Every(Unit.MONTHS, 1);

  public static final Every YEAR = new Every(Unit.MONTHS, 12);

  private static final Pattern FORM = Pattern.compile("([1-9][0-9]{0,5})? *([a-z]+?)s?");
  private static final long SECONDS_MAX = 400 * 366 * 86_400L;

  public enum Unit {
    SECONDS,
    DAYS,
    MONTHS,
    /** Three months from December, March, June or September. */
    SEASON,
    /** The whole range. */
    ALL
  }

  /** Throws {@link InvalidQueryException}. */
  public static Every parse(String text) {
    // pandas means months by M, and other options mean minutes by m.
    Matcher parts = FORM.matcher(text.endsWith("M") ? text : text.toLowerCase(Locale.ROOT));
    Every every = null;
    if (text.matches("[1-9][0-9]{0,9}ms")) {
      // Grafana asks for fractions of a second when it is zoomed in; rows show their periods.
      every = ofSeconds(TimeExpression.duration(text).orElseThrow().plusMillis(999).toSeconds());
    } else if (parts.matches() && !text.endsWith("ms")) {
      every = of(parts.group(1) == null ? 1 : Long.parseLong(parts.group(1)), parts.group(2));
    }
    if (every == null || every.seconds() > SECONDS_MAX) {
      throw new InvalidQueryException(
          "every: '%s' is not a period; use hour, day, week, month, season, year, all, hour-of-day, or a duration such as 10min, 6h, 5d or 3months"
              .formatted(text));
    }
    return every;
  }

  private static @Nullable Every of(long count, String unit) {
    return switch (unit) {
      case "hourly" -> ofSeconds(3_600 * count);
      case "daily" -> new Every(Unit.DAYS, count);
      case "weekly" -> new Every(Unit.DAYS, 7 * count);
      case "mo", "month", "monthly" -> new Every(Unit.MONTHS, count);
      case "y", "year", "yearly" -> new Every(Unit.MONTHS, 12 * count);
      case "season" -> count == 1 ? new Every(Unit.SEASON, 3) : null;
      case "all" -> count == 1 ? new Every(Unit.ALL, 1) : null;
      default ->
          TimeExpression.duration(count + unit).map(it -> ofSeconds(it.toSeconds())).orElse(null);
    };
  }

  private static Every ofSeconds(long seconds) {
    return seconds % 86_400 == 0
        ? new Every(Unit.DAYS, seconds / 86_400)
        : new Every(Unit.SECONDS, seconds);
  }

  /** Whether every year has the same periods. */
  public boolean recursEachYear() {
    return equals(DAY) || unit == Unit.SEASON || (unit == Unit.MONTHS && 12 % count == 0);
  }

  /** The approximate length. */
  public long seconds() {
    return switch (unit) {
      case SECONDS -> count;
      case DAYS -> count * 86_400;
      case MONTHS, SEASON -> count * 30 * 86_400;
      case ALL -> SECONDS_MAX;
    };
  }
}
