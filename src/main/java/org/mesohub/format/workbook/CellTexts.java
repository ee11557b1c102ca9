package org.mesohub.format.workbook;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.Row;
import org.mesohub.format.RowSink;

/** Converts cells to text: numbers with Excel's 15 digits, dates as ISO 8601 local times. */
final class CellTexts {
  private static final String ERROR = "#N/A";
  private static final Pattern ERRORS = Pattern.compile("#(N/A|[A-Z/0_]+[!?])");

  /** A character that XML cannot hold. */
  private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

  private static final MathContext DIGITS = new MathContext(15, RoundingMode.HALF_UP);
  private static final int DECIMALS_MAX = 17;
  private static final double PLAIN_MAX = 1e18;
  private static final int SECONDS_PER_DAY = 86_400;
  private static final LocalDate EPOCH_1900 = LocalDate.of(1899, 12, 30);
  private static final LocalDate EPOCH_1904 = LocalDate.of(1904, 1, 1);

  /** The serial number of 1900-02-29, a day that only Excel has. */
  private static final int PHANTOM_DAY = 60;

  /** The serial number of 9999-12-31 in the 1904 system. */
  private static final int DAY_MAX = 2_957_003;

  /** Days beyond which a cell formatted as a time is taken to hold a date as well. */
  private static final int TIME_DAYS_MAX = 10_000;

  private final boolean date1904;
  private final boolean uncalculated;
  private final RowSink sink;
  private final Map<Integer, NumberFormat> formats = new HashMap<>();
  private boolean notedPercent;

  /**
   * @param uncalculated whether the stored results of formulas are placeholders
   */
  CellTexts(boolean date1904, boolean uncalculated, RowSink sink) {
    this.date1904 = date1904;
    this.uncalculated = uncalculated;
    this.sink = sink;
  }

  /** The cells of a row up to the last that has a value. */
  List<String> of(Row row) {
    boolean hasDate = false;
    boolean hasTime = false;
    for (Cell cell : row) {
      if (cell != null && cell.getValue() instanceof BigDecimal) {
        hasDate |= format(cell) == NumberFormat.DATE;
        hasTime |= format(cell) == NumberFormat.TIME;
      }
    }
    var texts = new ArrayList<String>(row.getCellCount());
    int length = 0;
    for (Cell cell : row) {
      String text = cell == null ? "" : text(cell, hasDate && hasTime);
      texts.add(text);
      length = text.isEmpty() ? length : texts.size();
    }
    return texts.subList(0, length);
  }

  private NumberFormat format(Cell cell) {
    Integer id = Workbook.DECODING.call(cell::getDataFormatId);
    return id == null
        ? NumberFormat.PLAIN
        : formats.computeIfAbsent(id, key -> NumberFormat.of(key, cell.getDataFormatString()));
  }

  /**
   * @param split whether the row shows date and time in separate cells
   */
  private String text(Cell cell, boolean split) {
    Object value = cell.getValue();
    boolean formula = cell.getType() == CellType.FORMULA;
    if (cell.getType() == CellType.ERROR) {
      return value == null ? String.valueOf(cell.getRawValue()) : ERROR;
    }
    if (value == null || (formula && uncalculated)) {
      return "";
    }
    if (value instanceof BigDecimal number) {
      return number(number.doubleValue(), cell, split);
    }
    String text = value.toString();
    if (value instanceof Boolean truth) {
      return truth ? "TRUE" : "FALSE";
    }
    if (formula && ERRORS.matcher(text).matches()) {
      return ERROR;
    }
    return text.contains("_x") ? unescape(text) : text;
  }

  private static String unescape(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(
            match ->
                Matcher.quoteReplacement(
                    String.valueOf((char) Integer.parseInt(match.group(1), 16))));
  }

  private String number(double value, Cell cell, boolean split) {
    if (!(Math.abs(value) < PLAIN_MAX)) {
      return Double.toString(value);
    }
    NumberFormat format = format(cell);
    return switch (format) {
      case PLAIN -> decimal(value, 0);
      case PERCENT -> {
        if (!notedPercent) {
          notedPercent = true;
          sink.note("cells formatted as percentages are read as shown: 55% is 55");
        }
        yield decimal(value, 2);
      }
      case PADDED -> {
        String digits = decimal(value, 0);
        int zeros = cell.getDataFormatString().length() - digits.length();
        yield zeros > 0 && digits.matches("\\d+") ? "0".repeat(zeros) + digits : digits;
      }
      case DATE, DATE_TIME, TIME, DURATION ->
          value < 0 || value > DAY_MAX ? decimal(value, 0) : time(value, format, split);
    };
  }

  private static String decimal(double value, int shift) {
    BigDecimal shown = new BigDecimal(value, DIGITS).movePointRight(shift);
    if (shown.scale() > DECIMALS_MAX) {
      shown = shown.setScale(DECIMALS_MAX, RoundingMode.HALF_UP);
    }
    return shown.stripTrailingZeros().toPlainString();
  }

  private String time(double serial, NumberFormat format, boolean split) {
    long seconds = Math.round(serial * SECONDS_PER_DAY);
    long day = seconds / SECONDS_PER_DAY;
    long second = seconds % SECONDS_PER_DAY;
    if (format == NumberFormat.DURATION) {
      return clock(seconds);
    }
    // Day 0 of the 1900 system is no date: Excel shows it as 1900-01-00.
    if ((format == NumberFormat.TIME && (split || day < TIME_DAYS_MAX))
        || (day == 0 && !date1904)) {
      return clock(second);
    }
    String date = date(day);
    return format == NumberFormat.DATE && (split || second == 0)
        ? date
        : date + " " + clock(second);
  }

  private String date(long day) {
    if (date1904) {
      return EPOCH_1904.plusDays(day).toString();
    }
    return day == PHANTOM_DAY
        ? "1900-02-29"
        : EPOCH_1900.plusDays(day < PHANTOM_DAY ? day + 1 : day).toString();
  }

  private static String clock(long seconds) {
    return two(seconds / 3_600) + ":" + two(seconds / 60 % 60) + ":" + two(seconds % 60);
  }

  private static String two(long number) {
    return (number < 10 ? "0" : "") + number;
  }
}
