package org.mesohub.format.table.layout.columns;

import static org.mesohub.format.table.layout.columns.TimeColumns.NONE;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.HourCells;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.KeyHeadings;

/** Finds a time whose year, month, day, hour and minute have a column each. */
record TimeParts(Table table) {
  private static final Pattern WHOLE = Pattern.compile("[0-9]{1,4}(?:\\.0+)?");
  private static final Pattern DECIMAL_DAY = Pattern.compile("[0-9]{1,3}\\.0*[1-9][0-9]*");
  private static final Pattern HOUR_MINUTE = Pattern.compile("(?:[01]?[0-9]|2[0-4])?[0-5]?[0-9]");
  private static final List<String> STANDARD_ZONES = List.of("EST", "CST", "MST", "PST", "HST");
  private static final Pattern FINER =
      Pattern.compile("d|h|hh|hr|date|.*day|dayof.*|hour.*|time|week|dekad");
  private static final Pattern PLURAL = Pattern.compile("minut(es|os|en)|seconds");
  private static final int LEADING_COLUMNS_MAX = 8;

  TimeColumns byHeadings() {
    int year = find("year");
    if (year < 0) {
      return NONE;
    }
    int month = find("month");
    month = month < 0 ? table.names().indexOf("MM") : month;
    month = month < 0 ? after(year, "mm?|mn", 12) : month;
    int day = month < 0 ? -1 : after(month, "d|date|jj|tt|gg", 31);
    day = day < 0 || table.indexOf("day") >= 0 ? find("day") : day;
    if (month >= 0 && day >= 0) {
      return formatted(withClock(List.of(year, month, day)), 3);
    }
    int dayOfYear = find("day-of-year");
    dayOfYear = dayOfYear < 0 && isDayOfYear(day) ? day : dayOfYear;
    if (dayOfYear >= 0) {
      if (isDecimalDay(dayOfYear) && table.context().settings().timeFormat().isEmpty()) {
        return NONE;
      }
      return formatted(withClock(List.of(year, dayOfYear)), 2);
    }
    return month >= 0
            && table.headings().stream()
                .noneMatch(heading -> FINER.matcher(heading.key()).matches())
        ? new TimeColumns(
            List.of(year, month),
            table.isMostly(month, CellKinds::isNumber) ? "yyyy M" : "yyyy MMM")
        : NONE;
  }

  /** Adjacent columns with the ranges of a date, and of a time of day while the rows repeat. */
  TimeColumns byCells() {
    for (int year = 0; year < LEADING_COLUMNS_MAX; year++) {
      if (isWithin(year, 1800, table.context().yearMax())) {
        int day = find("day-of-year") < 0 && find("month") < 0 ? find("day") : find("day-of-year");
        if (isDecimalDay(day)) {
          boolean hasHour = isWithin(find("hour"), 0, 24) && find("minute") < 0;
          return new TimeColumns(
              hasHour ? List.of(year, day, find("hour")) : List.of(year, day), "year-day");
        }
        boolean hasMonth = isWithin(year + 1, 1, 12) && isWithin(year + 2, 1, 31);
        boolean isYearLast = !hasMonth && isWithin(year - 2, 1, 31) && isWithin(year - 1, 1, 31);
        hasMonth |= isYearLast;
        if (!hasMonth && find("month") == year + 1 && isWithin(year + 1, 1, 12)) {
          return new TimeColumns(List.of(year, year + 1), "yyyy M");
        }
        if (hasMonth || isWithin(year + 1, 1, 366)) {
          int first = isYearLast ? year - 2 : year;
          int dateParts = hasMonth ? 3 : 2;
          int end = first + dateParts;
          while (end < first + dateParts + 3
              && (repeats(IntStream.range(0, end).boxed().toList())
                  || (end == first + dateParts + 1 && after(end - 1, "mm|mi|minute", 59) >= 0))
              && (end == first + dateParts ? isHour(end) : isWithin(end, 0, 59))) {
            end++;
          }
          List<Integer> indexes = IntStream.range(first, end).boxed().toList();
          return isYearLast ? new TimeColumns(indexes, "") : formatted(indexes, dateParts);
        }
      }
    }
    return NONE;
  }

  boolean isHour(int index) {
    return table.isMostly(index, cell -> cell.contains(":") || HOUR_MINUTE.matcher(cell).matches())
        || HourCells.areDecimal(table.values(index));
  }

  /** Whether many rows agree in some columns. */
  private boolean repeats(List<Integer> columns) {
    return 4
            * table.rows().stream()
                .map(row -> columns.stream().map(row::cell).toList())
                .distinct()
                .count()
        < 3L * table.rows().size();
  }

  private boolean isDecimalDay(int index) {
    return index >= 0
        && 2 * table.values(index).stream().filter(DECIMAL_DAY.asMatchPredicate()).count()
            > table.values(index).size();
  }

  private boolean isDayOfYear(int index) {
    return isWithin(index, 1, 366) && !isWithin(index, 1, 31);
  }

  private boolean isWithin(int index, int min, int max) {
    return table.isMostly(index, cell -> isWithin(cell, min, max));
  }

  private static boolean isWithin(String cell, int min, int max) {
    return WHOLE.matcher(cell).matches()
        && Double.parseDouble(cell) >= min
        && Double.parseDouble(cell) <= max;
  }

  /** The column of a part, also under a heading such as 年/Year or Hour_UTC; -1 for none. */
  int find(String part) {
    int exact = table.indexOfKey(KeyHeadings.list(part));
    return exact >= 0 ? exact : table.indexWhere(i -> KeyHeadings.isPart(table.heading(i), part));
  }

  /** The next column, if it has a heading that names a part only in that position; else -1. */
  private int after(int index, String keys, int max) {
    return index + 1 < table.width()
            && table.heading(index + 1).key().matches(keys)
            && isWithin(index + 1, 0, max)
        ? index + 1
        : -1;
  }

  /** The columns of a date, followed by those of the hour, minute and second that exist. */
  List<Integer> withClock(List<Integer> date) {
    List<Integer> indexes = new ArrayList<>(date);
    int minute = find("minute");
    if (find("hour") < 0
        && minute == date.getLast() + 1
        && HourCells.areMinutesOfDay(table.values(minute))
        && repeats(date)) {
      indexes.add(minute);
      return indexes;
    }
    for (String part : List.of("hour", "minute", "second")) {
      int last = indexes.getLast();
      int index = find(part);
      if (part.equals("hour")) {
        index = index < 0 ? shortHour(date) : index;
        index = index >= 0 && isOtherThanHour(index, date) ? -1 : index;
      } else if (index < 0
          ? part.equals("minute")
              && (date.size() == 3 || (date.size() == 2 && table.name(last).length() <= 2))
          : !table.isMostly(index, cell -> !cell.startsWith("-"))) {
        index = after(last, "mm?", 59);
      }
      if (index < 0
          || indexes.contains(index)
          || (!part.equals("hour") && isDuration(index, part, last))) {
        break;
      }
      indexes.add(index);
    }
    return indexes;
  }

  /**
   * Whether a column counts minutes or seconds, instead of continuing the time. A plural does so if
   * it is away from the previous part, or has words that this lacks, as {@code obs_minutes} after
   * {@code hour}. A plural or such words also do so if a value is too high for a clock, or if the
   * store already has the column's values.
   */
  private boolean isDuration(int index, String part, int previous) {
    List<String> words = table.heading(index).words();
    boolean isPlural = words.stream().anyMatch(PLURAL.asMatchPredicate());
    boolean isQualified =
        words.stream()
            .filter(word -> !KeyHeadings.list(part).contains(word))
            .anyMatch(word -> !table.heading(previous).words().contains(word));
    if (isPlural && (isQualified || index != previous + 1)) {
      return true;
    }
    return (isPlural || isQualified)
        && (table.values(index).stream().anyMatch(cell -> isWithin(cell, 60, 9_999))
            || table.context().isStored.test(ColumnGuess.unknown(table.heading(index)).column()));
  }

  /** HR is also the relative humidity, and a daily row may state its time of observation. */
  private boolean isOtherThanHour(int index, List<Integer> date) {
    String key = table.heading(index).key();
    if (key.equals("hrmin")) {
      return index != date.getLast() + 1;
    }
    return key.equals("hr") ? !isClock(index) : key.contains("obs") && !repeats(date);
  }

  private boolean isClock(int index) {
    return isWithin(index, 0, 24) || (isHour(index) && !isWithin(index, 1, 99));
  }

  /**
   * The column after a repeated date, if it has hours under a heading such as h or MST; else -1.
   */
  private int shortHour(List<Integer> date) {
    int index = date.getLast() + 1;
    boolean isNamedByZone =
        index < table.width()
            && STANDARD_ZONES.contains(table.name(index))
            && isHour(index)
            && table.values(index).stream().anyMatch(cell -> cell.length() > 2);
    return (isNamedByZone || after(index - 1, "h|hours|hrs|utc|gmt|lst", 2400) >= 0)
            && repeats(date)
            && isClock(index)
        ? index
        : -1;
  }

  private TimeColumns formatted(List<Integer> indexes, int dateParts) {
    boolean shortYears = table.isMostly(indexes.get(0), cell -> cell.length() <= 2);
    String date = (shortYears ? "yy" : "yyyy") + (dateParts == 3 ? " M d" : " D");
    return new TimeColumns(
        indexes, dateParts == 3 && !shortYears ? "" : date + clockFormat(indexes, dateParts));
  }

  private String clockFormat(List<Integer> indexes, int dateParts) {
    if (indexes.size() == dateParts) {
      return "";
    }
    List<String> hours = table.values(indexes.get(dateParts));
    if (hours.stream().anyMatch(cell -> cell.contains(":") || cell.matches("[0-9]+[.,][0-9]+"))
        || HourCells.areMinutesOfDay(hours)) {
      return "";
    }
    return HourCells.areHourMinute(table, indexes.get(dateParts))
        ? " HHmm"
        : " H m s".substring(0, 2 * (indexes.size() - dateParts));
  }
}
