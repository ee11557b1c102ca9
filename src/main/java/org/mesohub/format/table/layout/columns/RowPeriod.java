package org.mesohub.format.table.layout.columns;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.mesohub.Internal;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.Synonyms;
import org.mesohub.format.table.time.ClockTime;
import org.mesohub.format.table.time.TimeScanner;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.notice.PutCode;

/**
 * What a row of a plain table covers. A summary is stored in the last minute of its period and with
 * its interval, as those of NOAA's archives are, so that it replaces no reading.
 *
 * <p>Three or more dates at 00:00 are a daily table if their heading lacks "time", or if an extreme
 * stands beside them. Dates a week or more apart are observations at midnight, unless they all end
 * a month.
 */
public enum RowPeriod {
  INSTANT(0),
  DAY(86_400),
  MONTH(ColumnNames.MONTH_SECONDS);

  private static final Pattern YEAR_MONTH =
      Pattern.compile("(?:1[89]|2[01])[0-9]{2}([-/]?)(?:0[1-9]|1[0-2])(?:\\1(01)( 00:00:00)?)?");
  private static final Pattern MIDNIGHT =
      Pattern.compile(".*[ T](?:0?0:00(?::00(?:\\.0+)?)?|12:00(?::00)? AM)");
  private static final Pattern CLOCK_OR_COUNT = Pattern.compile("[HhKk]|epoch|year-day");
  private static final Pattern CLOCK = Pattern.compile("[0-9]:[0-9]");
  private static final Pattern DAY_NUMBER = Pattern.compile("[0-9]{5}");
  private static final List<String> POSITION = List.of("latitude", "longitude", "surface_altitude");
  private static final int DATES_MIN = 3;
  private static final int DATES_PER_ODD = 10;
  private static final long WEEK = 7 * Day.MICROS;

  private final int seconds;

  RowPeriod(int seconds) {
    this.seconds = seconds;
  }

  public int seconds() {
    return seconds;
  }

  /** The pattern of a column of months, such as 2024-05, or of their first days; else empty. */
  static String monthFormat(Table table, int index) {
    if (table.rows().isEmpty()) {
      return "";
    }
    Matcher first = YEAR_MONTH.matcher(table.rows().get(0).cell(index));
    if (!first.matches()) {
      return "";
    }
    List<String> cells = table.values(index).stream().filter(RowPeriod::beginsWithDigit).toList();
    boolean hasDay = first.group(2) != null;
    boolean areMonths =
        cells.stream()
                .allMatch(cell ->
                    cell.length() == first.group().length() && YEAR_MONTH.matcher(cell).matches())
            && (!hasDay || cells.stream().map(cell -> cell.substring(4)).distinct().count() > 1);
    String day = hasDay ? "'" + first.group().substring(first.end(1) + 2) + "'" : "";
    return areMonths ? "yyyy" + first.group(1) + "MM" + day : "";
  }

  /**
   * The period of a table's rows. Moves the times of summaries, and reports what was assumed.
   *
   * @param values the headings of the variables
   */
  public static RowPeriod of(Table table, TimeColumns times, TimeField time, List<Heading> values) {
    if (times.isMonthly(table)) {
      return MONTH.announced(table);
    }
    boolean hasDates = hasOnlyDates(table, times);
    if (!hasDates && !isAtMidnights(table, times, values)) {
      boolean maySummarize =
          table.rows().size() >= DATES_MIN
              && values.stream().anyMatch(Synonyms::namesExtreme)
              && values.stream()
                  .anyMatch(
                      heading -> heading.words().stream().anyMatch(PlainHeadings.MEAN::contains))
              && areApart(sampled(time), Day.MICROS * 23 / 24);
      return maySummarize
          ? unclear(table, "the rows may be daily summaries, but have a time of day")
          : INSTANT;
    }
    List<Column> known =
        values.stream()
            .map(heading -> ColumnGuess.of(heading, false, false))
            .filter(ColumnGuess::isKnown)
            .map(ColumnGuess::column)
            .filter(column -> !POSITION.contains(column.variable()))
            .toList();
    if (known.stream().anyMatch(RowPeriod::endsAtItsTime)) {
      return known.stream().allMatch(RowPeriod::endsAtItsTime)
          ? INSTANT
          : unclear(table, "a heading states a period of its own, which ends at the row's time");
    }
    long[] dates = sampled(time);
    boolean isSparse = areApart(dates, WEEK);
    boolean endsMonths = isSparse && Arrays.stream(dates).allMatch(RowPeriod::endsMonth);
    if (isSparse && !endsMonths) {
      return unclear(table, "the dates are a week or more apart, so their period is unknown");
    }
    if (!hasDates) {
      table.warn(PutCode.ROWS_TAKEN_AS_DAYS.of());
    }
    time.atEndOfDay(row -> true);
    return (endsMonths ? MONTH : DAY).announced(table);
  }

  /** The distinct times of the sample in order; none while a question is open. */
  private static long[] sampled(TimeField time) {
    return time.needsZone() || !time.formatQuestion().isEmpty()
        ? new long[0]
        : Arrays.stream(time.sampledClockTimes()).distinct().sorted().toArray();
  }

  private static boolean areApart(long[] times, long microsMin) {
    return times.length >= DATES_MIN
        && IntStream.range(1, times.length).allMatch(i -> times[i] - times[i - 1] >= microsMin);
  }

  private static boolean beginsWithDigit(String cell) {
    return !cell.isEmpty() && Character.isDigit(cell.charAt(0));
  }

  static boolean isMidnight(String cell) {
    return MIDNIGHT.matcher(cell).matches();
  }

  /** Whether the times are dates without a time of day, but for a footer or a few odd cells. */
  @Internal
  public static boolean hasOnlyDates(Table table, TimeColumns times) {
    String format = times.formatIn(table);
    if (CLOCK_OR_COUNT.matcher(format).find()) {
      return false;
    }
    var scanner = new TimeScanner(false);
    int dates = 0;
    int clocks = 0;
    for (var texts = times.texts(table).iterator();
        texts.hasNext() && DATES_PER_ODD * clocks <= table.rows().size(); ) {
      String text = texts.next();
      boolean isCommon = scanner.scan(text);
      if (isCommon || (!format.isEmpty() && beginsWithDigit(text))) {
        boolean hasClock =
            isCommon
                ? scanner.hasClock() || scanner.offsetSeconds() != ClockTime.NO_OFFSET
                : format.equals("excel")
                    ? !DAY_NUMBER.matcher(text).matches()
                    : CLOCK.matcher(text).find();
        clocks += hasClock ? 1 : 0;
        dates += hasClock ? 0 : 1;
      }
    }
    return dates > DATES_PER_ODD * clocks;
  }

  /** Spreadsheets and data frames write dates with a time of day. */
  private static boolean isAtMidnights(Table table, TimeColumns times, List<Heading> values) {
    int index = times.indexes().get(0);
    boolean wasDaily =
        table.context().columns.records().values().stream()
            .anyMatch(one -> one.tableSeconds() == DAY.seconds);
    return times.indexes().size() == 1
        && table.rows().stream()
            .allMatch(row -> isMidnight(row.cell(index)) || !CellKinds.isValue(row.cell(index)))
        && table.values(index).stream().filter(RowPeriod::isMidnight).distinct().count()
            >= (wasDaily ? 1 : DATES_MIN)
        && (!table.heading(index).key().contains("time")
            || values.stream().anyMatch(Synonyms::namesExtreme));
  }

  /** Whether the rows have bare dates, and a heading has a period of a day that ends at them. */
  public static boolean endsAtDates(Table table, TimeColumns times, List<Heading> values) {
    return hasOnlyDates(table, times)
        && values.stream()
            .anyMatch(heading ->
                ColumnGuess.of(heading, false, false).column().intervalSeconds() == DAY.seconds);
  }

  private static boolean endsAtItsTime(Column column) {
    return column.intervalSeconds() > 0 || column.variable().startsWith("precipitation_since");
  }

  private static boolean endsMonth(long micros) {
    return LocalDate.ofEpochDay(Day.epochDayOf(micros) + 1L).getDayOfMonth() == 1;
  }

  private static RowPeriod unclear(Table table, String reason) {
    table.warn(PutCode.VALUES_TAKEN_AS_READINGS.of(reason));
    return INSTANT;
  }

  private RowPeriod announced(Table table) {
    table.note(
        this == DAY
            ? "each row summarizes its date, and is stored at 23:59 of it"
            : "each row summarizes its month, and is stored at 23:59 of the last day");
    return this;
  }

  /** The inverse of {@link #applied}, for a mapping that leaves the period to detection. */
  public Column removed(Column column) {
    Column without = column.withInterval(0);
    return applied(without).equals(column) ? without : column;
  }

  /** The column with this period, unless it has one, or is a position or text. */
  public Column applied(Column column) {
    boolean keeps =
        this == INSTANT
            || column.intervalSeconds() > 0
            || column.kind() == ValueKind.TEXT
            || POSITION.contains(column.variable());
    return keeps ? column : column.withInterval(seconds);
  }
}
