package org.mesohub.format.table;

import java.util.List;
import java.util.regex.Pattern;
import org.mesohub.format.text.CsvFields;

/** Joins the columns of a time into one text. */
final class TimeJoiner {
  private static final String SPREADSHEET_MIDNIGHT = "00:00:00";
  private static final int NONE = Integer.MAX_VALUE;
  private static final Pattern DATE_FORMAT = Pattern.compile("[yMdD ./-]+");

  /** The length of a date. */
  static final int CELL_BYTES_MAX = 10;

  private final int[] indexes;

  /** The first of the columns that hold the time of day as bare numbers. */
  private final int firstClockPart;

  /** Whether that column is hours and minutes without leading zeros: 30 for 00:30. */
  private final boolean isHourMinute;

  /** Whether the last column is the time of day in decimal hours. */
  private final boolean endsInDecimalHours;

  /**
   * @param format of the joined text; if empty, bare hours, minutes and seconds become {@code
   *     HH:mm:ss}. Decimal hours do so also after the format of a date.
   */
  TimeJoiner(Table table, int[] indexes, String format) {
    boolean asClock = format.isEmpty();
    this.indexes = indexes;
    int dateParts = indexes.length > 2 && isBare(table.values(indexes[0]), 4) ? 3 : 1;
    int last = indexes.length - 1;
    this.endsInDecimalHours =
        (asClock
                ? last == dateParts
                : DATE_FORMAT.matcher(format).matches() && last == format.split(" ", -1).length)
            && HourCells.areDecimal(table.values(indexes[last]));
    List<String> clock =
        asClock && !endsInDecimalHours && dateParts < indexes.length
            ? table.values(indexes[dateParts])
            : List.of();
    this.firstClockPart = isBare(clock, 4) ? dateParts : NONE;
    this.isHourMinute =
        firstClockPart != NONE && HourCells.areHourMinute(table, indexes[dateParts]);
  }

  private static boolean isBare(List<String> cells, int digitsMax) {
    long bare = cells.stream().filter(cell -> cell.matches("[0-9]{1," + digitsMax + "}")).count();
    return 2 * bare > cells.size();
  }

  /** Joins short cells that need no change, without allocating; returns the length, or else 0. */
  int join(TableRow row, byte[] out) {
    CsvFields fields = row.fields();
    int end = 0;
    for (int i = 0; i < indexes.length; i++) {
      int length = fields.end(indexes[i]) - fields.start(indexes[i]);
      if (firstClockPart != NONE || endsInDecimalHours || length == 0 || length > CELL_BYTES_MAX) {
        return 0;
      }
      System.arraycopy(fields.bytes(), fields.start(indexes[i]), out, end, length);
      end += length;
      out[end++] = ' ';
    }
    return end - 1;
  }

  /** Empty if one of the cells is, because a date alone would mean midnight. */
  String text(TableRow row) {
    var text = new StringBuilder();
    for (int i = 0; i < indexes.length; i++) {
      String cell = row.cell(indexes[i]).replace('\u00A0', ' ').strip();
      if (cell.isEmpty()) {
        return "";
      }
      text.append(i == 0 ? "" : i > firstClockPart ? ":" : " ");
      if (endsInDecimalHours && i == indexes.length - 1) {
        text.append(HourCells.clock(cell));
      } else if (i >= firstClockPart) {
        int digits = i == firstClockPart && isHourMinute ? 4 : 2;
        text.append("0".repeat(Math.max(0, digits - cell.length()))).append(cell);
      } else {
        int dateChars = cell.length() - SPREADSHEET_MIDNIGHT.length() - 1;
        boolean padded =
            i + 1 < indexes.length && dateChars > 0 && cell.endsWith(SPREADSHEET_MIDNIGHT);
        text.append(cell, 0, padded ? dateChars : cell.length());
      }
    }
    return firstClockPart == indexes.length - 1 && !isHourMinute ? text + ":00" : text.toString();
  }
}
