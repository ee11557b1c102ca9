package org.mesohub.format.table.layout.columns;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.HourCells;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.heading.Synonyms;
import org.mesohub.format.table.time.ClockTime;
import org.mesohub.format.table.time.PatternTimeSyntax;
import org.mesohub.format.table.time.TimeSample;
import org.mesohub.format.table.time.TimeScanner;
import org.mesohub.format.table.time.ZoneNames;

/**
 * The columns that hold the time of a table's rows, found by their headings and cells.
 *
 * @param indexes empty if there is no time, or several that are equally likely
 * @param format the pattern of the joined cells; empty if it can be detected
 */
public record TimeColumns(List<Integer> indexes, String format) {
  private static final TimeColumns NONE = new TimeColumns(List.of(), "");
  private static final int CELLS_MAX = 50;
  private static final int UNNAMED_COLUMNS_MAX = 64;

  private static final Pattern AM_PM = Pattern.compile("(?i)[ap]\\.?m\\.?");
  private static final Pattern EXCEL_DAYS = Pattern.compile("[1-6][0-9]{4}[.,][0-9]+");
  private static final Pattern BARE_CLOCK = Pattern.compile("[0-9]{1,4}");

  private static final Pattern HOUR_MINUTE = Pattern.compile("(?:[01]?[0-9]|2[0-4])?[0-5]?[0-9]");
  private static final List<String> STANDARD_ZONES = List.of("EST", "CST", "MST", "PST", "HST");

  private static final Pattern ZONED_CLOCK = Pattern.compile("[0-9]{4} ?(?:UTC|GMT|Z)");
  private static final Pattern FINER =
      Pattern.compile("d|h|hh|hr|date|.*day|dayof.*|hour.*|time|week|dekad");
  private static final List<String> YEARS =
      List.of("year", "yyyy", "yr", "yy", "jahr", "ano", "anno", "annee", "jaar", "vuosi", "年");
  private static final List<String> MONTHS =
      List.of(
          "month",
          "monthofyear",
          "mon",
          "mo",
          "monat",
          "mes",
          "mese",
          "mois",
          "maand",
          "kk",
          "月",
          "yearmonth",
          "yyyymm",
          "aaaamm");
  private static final List<String> DAYS =
      List.of(
          "day", "dayofmonth", "dd", "dy", "da", "tag", "dia", "giorno", "jour", "dag", "pv", "日");
  private static final List<String> DAYS_OF_YEAR = List.of("doy", "dayofyear", "jday", "julianday");

  private enum Kind {
    TIMESTAMP,
    DATE,
    CLOCK,
    OTHER
  }

  public static TimeColumns find(Table table) {
    TimeColumns found = dateAndClock(table);
    if (found.indexes.size() <= 1) {
      int month = found.indexes.isEmpty() ? table.indexOfKey(MONTHS) : found.indexes.get(0);
      String format = month < 0 ? "" : RowPeriod.monthFormat(table, month);
      // Under another heading, 200105 may be a day of 2020.
      if (!format.isEmpty() && (found.indexes.isEmpty() || !format.equals("yyyyMM"))) {
        return new TimeColumns(List.of(month), format);
      }
    }
    if (found.indexes.isEmpty() || !found.format.isEmpty()) {
      return found;
    }
    List<Integer> indexes = new ArrayList<>(found.indexes);
    int last = indexes.get(indexes.size() - 1);
    if (last + 1 < table.width() && isAll(table, last + 1, cell -> AM_PM.matcher(cell).matches())) {
      indexes.add(last + 1);
    }
    int zone = StatedZones.column(table);
    if (zone >= 0
        && statedZone(table, found.positions()) == null
        && isAll(
            table,
            last,
            cell -> !cell.matches(".*:.*(?:[Zz]|UTC|[+-][0-9:]+)") && !TimeSample.isEpoch(cell))
        && isAll(
            table, zone, cell -> ZoneNames.offsetSeconds(cell, false) != ClockTime.NO_OFFSET)) {
      indexes.add(zone);
    }
    return new TimeColumns(indexes, "");
  }

  private static boolean isAll(Table table, int index, Predicate<String> test) {
    List<String> cells =
        table.values(index).stream().limit(CELLS_MAX).filter(cell -> !cell.isEmpty()).toList();
    return !cells.isEmpty() && cells.stream().allMatch(test);
  }

  private static TimeColumns dateAndClock(Table table) {
    List<Kind> kinds = IntStream.range(0, table.width()).mapToObj(i -> kind(table, i)).toList();
    int timestamp = best(table, kinds, Kind.TIMESTAMP);
    int date = best(table, kinds, Kind.DATE);
    int clock = best(table, kinds, Kind.CLOCK);
    if (date >= 0 && timestamp < 0 && hasOnlyTimesOfExtremes(table, kinds, date)) {
      return of(date);
    }
    boolean namedTimestamp = timestamp >= 0 && KeyHeadings.isOnlyTime(table.heading(timestamp));
    if (namedTimestamp && (clock < 0 || !isAtMidnight(table, timestamp))) {
      return of(timestamp);
    }
    int day = date >= 0 ? date : timestamp >= 0 && isAtMidnight(table, timestamp) ? timestamp : -1;
    if (day >= 0 && clock >= 0 && isClockOfRow(table, clock)) {
      return of(day, clock);
    }
    if (timestamp >= 0
        && (date < 0
            || !KeyHeadings.isOnlyTime(table.heading(date))
            || KeyHeadings.isTime(table.heading(timestamp)))) {
      return of(timestamp);
    }
    return date >= 0 ? withClockParts(table, List.of(date)) : fromParts(table);
  }

  private static TimeColumns of(Integer... indexes) {
    return new TimeColumns(List.of(indexes), "");
  }

  /** Not the time of a day's maximum, or of sunrise. */
  private static boolean isClockOfRow(Table table, int index) {
    Heading heading = table.heading(index);
    return !heading.key().matches(".*(max|min|high|low|peak|gust|sun).*");
  }

  /** As in "Date, Max Temp, Time, Min Temp, Time", with one row per date. */
  private static boolean hasOnlyTimesOfExtremes(Table table, List<Kind> kinds, int date) {
    return kinds.contains(Kind.CLOCK)
        && IntStream.range(0, kinds.size())
            .filter(i -> kinds.get(i) == Kind.CLOCK)
            .allMatch(i -> i > date + 1 && Synonyms.namesExtreme(table.heading(i - 1)))
        && table.values(date).stream().distinct().count() == table.values(date).size();
  }

  private static boolean isAtMidnight(Table table, int index) {
    return table.values(index).stream()
        .allMatch(
            cell -> cell.endsWith("00:00:00") || !cell.matches(".*[0-9][:h][0-9].*|[0-9.,]{9,}"));
  }

  private static TimeColumns fromParts(Table table) {
    int year = table.indexOfKey(YEARS);
    int month = table.indexOfKey(MONTHS);
    int day = table.indexOfKey(DAYS);
    if (month < 0) {
      month = table.names().indexOf("MM");
    }
    if (month < 0
        && day < 0
        && year >= 0
        && table.indexOf("m") == year + 1
        && table.indexOf("d") == year + 2) {
      month = year + 1;
      day = year + 2;
    }
    if (year >= 0 && month >= 0 && day >= 0) {
      TimeColumns parts = withClockParts(table, List.of(year, month, day));
      boolean shortYears = table.values(year).stream().anyMatch(cell -> cell.length() == 2);
      return shortYears
          ? new TimeColumns(parts.indexes, "yy M d" + clockFormat(table, parts.indexes, 3))
          : parts;
    }
    int dayOfYear = table.indexOfKey(DAYS_OF_YEAR);
    if (year >= 0
        && month >= 0
        && dayOfYear < 0
        && table.headings().stream().noneMatch(heading -> FINER.matcher(heading.key()).matches())) {
      return new TimeColumns(List.of(year, month), monthPattern(table, month));
    }
    if (year < 0 || dayOfYear < 0) {
      return NONE;
    }
    List<Integer> indexes = withClockParts(table, List.of(year, dayOfYear)).indexes;
    return new TimeColumns(indexes, "yyyy D" + clockFormat(table, indexes, 2));
  }

  private static String monthPattern(Table table, int month) {
    return isAll(table, month, CellKinds::isNumber)
        ? "yyyy M"
        : isAll(table, month, cell -> cell.length() == 3) ? "yyyy MMM" : "yyyy MMMM";
  }

  /** Whether the times are read as months. */
  public boolean isMonthly(Table table) {
    String given = table.context().settings().timeFormat();
    return PatternTimeSyntax.isMonthly(given.isEmpty() ? format : given);
  }

  /** Whether the last column is a day of the month or year, so that no time of day follows. */
  boolean endsInDay(Table table) {
    String key = table.heading(indexes.get(indexes.size() - 1)).key();
    return DAYS.contains(key) || DAYS_OF_YEAR.contains(key) || key.equals("d");
  }

  private static String clockFormat(Table table, List<Integer> indexes, int dateParts) {
    if (indexes.size() == dateParts) {
      return "";
    }
    List<String> hours = table.values(indexes.get(dateParts));
    if (hours.stream().anyMatch(cell -> cell.contains(":") || cell.matches("[0-9]+[.,][0-9]+"))) {
      return "";
    }
    return HourCells.areHourMinute(table, indexes.get(dateParts))
        ? " HHmm"
        : " H m s".substring(0, 2 * (indexes.size() - dateParts));
  }

  private static TimeColumns withClockParts(Table table, List<Integer> date) {
    List<Integer> indexes = new ArrayList<>(date);
    List<List<String>> parts =
        List.of(
            List.of(
                "hour",
                "hourofday",
                "hh",
                "hr",
                "hhmm",
                "hrmn",
                "time",
                "stunde",
                "uhrzeit",
                "hourutc",
                "timeutc",
                "hora",
                "horautc",
                "heure",
                "ora",
                "uur",
                "klo",
                "hourlst",
                "hourminute"),
            List.of("minute", "min", "mn", "mi"),
            List.of("second", "sec", "ss"));
    for (List<String> part : parts) {
      int index = table.indexOfKey(part);
      if (index < 0 && part.contains("minute") && indexes.size() == 4) {
        index = table.names().indexOf("mm");
      }
      if (index < 0 && part.contains("hour")) {
        index = clockNamedByZone(table, date.get(date.size() - 1) + 1);
      }
      if (index < 0 || indexes.contains(index)) {
        break;
      }
      indexes.add(index);
    }
    return new TimeColumns(indexes, "");
  }

  /** The column, if it has hours and minutes under a heading such as MST; else -1. */
  private static int clockNamedByZone(Table table, int index) {
    boolean isClock =
        index < table.width()
            && STANDARD_ZONES.contains(table.name(index))
            && isAll(table, index, HOUR_MINUTE.asMatchPredicate())
            && table.values(index).stream().anyMatch(cell -> cell.length() > 2)
            && table.values(index - 1).stream().distinct().count() < table.values(index).size();
    return isClock ? index : -1;
  }

  /** The only column of a kind with the most fitting heading; -1 for none or several. */
  private static int best(Table table, List<Kind> kinds, Kind kind) {
    List<Integer> found =
        IntStream.range(0, kinds.size())
            .filter(i -> kinds.get(i) == kind)
            .boxed()
            .sorted(Comparator.comparing(i -> -rank(table.heading(i))))
            .toList();
    boolean tie =
        found.size() > 1 && rank(table.heading(found.get(0))) == rank(table.heading(found.get(1)));
    return found.isEmpty() || tie ? -1 : found.get(0);
  }

  private static int rank(Heading heading) {
    if (!KeyHeadings.isTime(heading)) {
      return 0;
    }
    return (KeyHeadings.isOnlyTime(heading) ? 3 : 1)
        + (KeyHeadings.zone(heading) == null ? 0 : 4)
        + (heading.key().equals("time") ? 1 : 0);
  }

  private static Kind kind(Table table, int index) {
    boolean named = KeyHeadings.isTime(table.heading(index));
    if (!named && index >= UNNAMED_COLUMNS_MAX) {
      return Kind.OTHER;
    }
    if (named && HourCells.areDecimal(table.values(index))) {
      return Kind.OTHER;
    }
    List<String> cells =
        table.rows().stream()
            .limit(CELLS_MAX)
            .map(row -> row.cell(index))
            .filter(cell -> !cell.isEmpty())
            .toList();
    var scanner = new TimeScanner(false);
    int timestamps = 0;
    int dates = 0;
    int clocks = 0;
    for (String cell : cells) {
      if (CellKinds.isNumber(cell) && !named) {
        continue;
      }
      if (scanner.scan(cell)) {
        timestamps += scanner.hasClock() ? 1 : 0;
        dates += scanner.hasClock() ? 0 : 1;
      } else if (TimeSample.isEpoch(cell) || EXCEL_DAYS.matcher(cell).matches()) {
        timestamps++;
      } else if (scanner.isClock(cell) || ZONED_CLOCK.matcher(cell).matches()) {
        clocks++;
      }
    }
    if (2 * (timestamps + dates) > cells.size()) {
      return timestamps > 0 ? Kind.TIMESTAMP : Kind.DATE;
    }
    if (2 * clocks > cells.size()) {
      return Kind.CLOCK;
    }
    // Times in an unknown form are rejected row by row, with the reason.
    boolean bareClock = !cells.isEmpty() && cells.stream().allMatch(BARE_CLOCK.asMatchPredicate());
    return KeyHeadings.isOnlyTime(table.heading(index)) && !bareClock ? Kind.TIMESTAMP : Kind.OTHER;
  }

  public int[] positions() {
    return indexes.stream().mapToInt(Integer::intValue).toArray();
  }

  /** The zone that the headings of some columns state; null for none. */
  public static @Nullable ZoneId statedZone(Table table, int... indexes) {
    return IntStream.of(indexes)
        .mapToObj(index -> KeyHeadings.zone(table.heading(index)))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  public TimeField field(Table table) {
    ZoneId stated = statedZone(table, positions());
    var time = new TimeField(table, TimeField.Known.zone(stated).withFormat(format), positions());
    return stated == null && StatedZones.isStandardTime(table, positions())
        ? time.inStandardTime()
        : time;
  }
}
