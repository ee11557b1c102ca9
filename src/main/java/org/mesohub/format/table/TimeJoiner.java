package org.mesohub.format.table;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.format.text.CsvFields;

/** Joins the columns of a time into one text. */
@Internal
public final class TimeJoiner {
  /** What spreadsheets and data frames append to a date or a whole number. */
  private static final Pattern PADDING =
      Pattern.compile("[ T](?:0?0:00(?::00(?:\\.0+)?)?|12:00:00 AM)$|(?<=^[0-9]{1,8})\\.0+$");

  private static final Pattern BARE = Pattern.compile("[0-9]{1,6}(?:\\.0)?");
  private static final Pattern PERIOD =
      Pattern.compile("[0-9]{1,2}:[0-9]{2} ?- ?[0-9]{1,2}:[0-9]{2}");
  private static final int NONE = Integer.MAX_VALUE;
  private static final Pattern DATE_FORMAT = Pattern.compile("[yMdD ./-]+");

  /** The length of a date. */
  static final int CELL_BYTES_MAX = 10;

  private final int[] indexes;
  private final boolean clockFollows;

  /** The first of the columns that hold the time of day as bare numbers. */
  private final int firstClockPart;

  /** The digits of that column with its leading zeros: 4 if 30 is 00:30, and 6 with seconds. */
  private final int clockDigits;

  /** Makes a clock of the last column, if that has periods or counts hours or minutes. */
  private final @Nullable UnaryOperator<String> toClock;

  /**
   * @param format of the joined text; if it is empty or only that of a date, a time of day in bare
   *     numbers becomes {@code HH:mm:ss}
   */
  public TimeJoiner(Table table, int[] indexes, String format) {
    boolean asClock = format.isEmpty() || DATE_FORMAT.matcher(format).matches();
    this.indexes = indexes;
    this.clockFollows =
        indexes.length > 1 && table.isMostly(indexes[1], cell -> Character.isDigit(cell.charAt(0)));
    int dateParts = dateParts(table, indexes, format);
    int last = indexes.length - 1;
    List<String> counts = asClock && last == dateParts ? table.values(indexes[last]) : List.of();
    UnaryOperator<String> countedClock =
        HourCells.areDecimal(counts)
            ? HourCells::clock
            : HourCells.areMinutesOfDay(counts) ? HourCells::clockOfMinutes : null;
    boolean hasPeriods = last > 0 && arePeriods(table.values(indexes[last]));
    this.toClock = countedClock == null && hasPeriods ? TimeJoiner::endOf : countedClock;
    List<String> clock =
        asClock && countedClock == null && dateParts < indexes.length
            ? table.values(indexes[dateParts])
            : List.of();
    this.firstClockPart = isBare(clock) ? dateParts : NONE;
    boolean hasSeconds =
        4 * clock.stream().filter(cell -> cell.length() > 4 && !cell.contains(".")).count()
            > clock.size();
    this.clockDigits =
        firstClockPart == NONE
            ? 0
            : hasSeconds ? 6 : HourCells.areHourMinute(table, indexes[dateParts]) ? 4 : 2;
  }

  /** How many of the columns hold the date. */
  private static int dateParts(Table table, int[] indexes, String format) {
    int ofFormat = format.isEmpty() ? 3 : format.split(" ", -1).length;
    boolean isSplit = indexes.length >= ofFormat && isBare(table.values(indexes[0]));
    return isSplit || (!format.isEmpty() && indexes.length > ofFormat) ? ofFormat : 1;
  }

  /** Such as 12:00-13:00, which look like a time with an offset. */
  private static boolean arePeriods(List<String> cells) {
    Stream<String> periods =
        cells.stream().filter(cell -> cell.indexOf('-') > 0 && PERIOD.matcher(cell).matches());
    return periods.map(TimeJoiner::endOf).distinct().count() > 2;
  }

  private static String endOf(String period) {
    return period.substring(period.indexOf('-') + 1).strip().replaceFirst("^0?0:00$", "24:00");
  }

  private static boolean isBare(List<String> cells) {
    long bare = cells.stream().filter(cell -> BARE.matcher(cell).matches()).count();
    return 2 * bare > cells.size();
  }

  /** Joins short cells that need no change, without allocating; returns the length, or else 0. */
  int join(TableRow row, byte[] out) {
    CsvFields fields = row.fields();
    int end = 0;
    for (int i = 0; i < indexes.length; i++) {
      int length = fields.end(indexes[i]) - fields.start(indexes[i]);
      if (firstClockPart != NONE || toClock != null || length == 0 || length > CELL_BYTES_MAX) {
        return 0;
      }
      System.arraycopy(fields.bytes(), fields.start(indexes[i]), out, end, length);
      end += length;
      out[end++] = ' ';
    }
    return end - 1;
  }

  /** Empty if one of the cells is, because a date alone would mean midnight. */
  public String text(TableRow row) {
    var text = new StringBuilder();
    for (int i = 0; i < indexes.length; i++) {
      String cell = row.cell(indexes[i]).replace('\u00A0', ' ').strip();
      if (cell.isEmpty()) {
        return "";
      }
      if (indexes.length > 1
          && (cell.endsWith(".0") || (i == 0 && clockFollows && cell.length() > CELL_BYTES_MAX))) {
        cell = PADDING.matcher(cell).replaceFirst("");
      }
      if (i > firstClockPart && Character.isLetter(cell.charAt(0))) {
        text.append(i == firstClockPart + 1 && clockDigits == 2 ? ":00 " : " ").append(cell);
        continue;
      }
      text.append(i == 0 ? "" : i > firstClockPart ? ":" : " ");
      if (toClock != null && i == indexes.length - 1) {
        text.append(toClock.apply(cell));
      } else if (i >= firstClockPart) {
        int digits = i == firstClockPart ? clockDigits : 2;
        text.append("0".repeat(Math.max(0, digits - cell.length()))).append(cell);
      } else {
        text.append(cell);
      }
    }
    return firstClockPart == indexes.length - 1 && clockDigits == 2
        ? text + ":00"
        : text.toString();
  }
}
