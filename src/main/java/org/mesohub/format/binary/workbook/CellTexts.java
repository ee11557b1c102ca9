package org.mesohub.format.binary.workbook;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.RowSink;
import org.mesohub.format.binary.workbook.Book.Cell;
import org.mesohub.format.binary.workbook.Book.Style;
import org.mesohub.format.binary.workbook.Book.Type;
import org.mesohub.format.read.LongValues;

/** Converts cells to text: numbers with Excel's 15 digits, dates as ISO 8601 local times. */
final class CellTexts {
  private static final String ERROR = "#N/A";
  private static final Pattern ERRORS = Pattern.compile("#(N/A|[A-Z/0_]+[!?])");

  /** A character that XML cannot hold. */
  private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(?:[0-9]++\\.?+[0-9]*+|\\.[0-9]++)(?:[eE][-+]?[0-9]++)?");

  /** The exact decimal expansion of any double is shorter. */
  private static final int NUMBER_CHARS_MAX = 1_100;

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

  private final Book book;
  private final RowSink sink;
  private final Matcher number = NUMBER.matcher("");

  /** Whether any formula has a result; null until that matters. */
  private @Nullable Boolean calculated;

  private boolean lacksResults;
  private boolean notedPercent;

  CellTexts(Book book, RowSink sink) {
    this.book = book;
    this.sink = sink;
  }

  /** Whether a formula without a calculated result was read as empty. */
  boolean lacksResults() {
    return lacksResults;
  }

  /**
   * The cells of a row up to the last that has a value.
   *
   * @param midnights the state of the row's sheet
   */
  List<String> of(List<Cell> row, Midnights midnights) {
    boolean hasDate = false;
    Cell time = null;
    for (Cell cell : row) {
      NumberFormat format = cell.style().format();
      hasDate |= format == NumberFormat.DATE && isNumber(cell);
      time = time == null && format == NumberFormat.TIME && isNumber(cell) ? cell : time;
    }
    var texts = new ArrayList<String>(row.size());
    for (Cell cell : row) {
      String text = text(cell, hasDate && time != null);
      if (!text.isEmpty()) {
        while (texts.size() <= cell.column()) {
          texts.add("");
        }
        texts.set(cell.column(), text);
      }
    }
    if (time != null && time.column() < texts.size()) {
      double days = Double.parseDouble(time.value());
      boolean wholeDays =
          days > 0.5 && days < TIME_DAYS_MAX && texts.get(time.column()).equals(clock(0));
      midnights.resolve(texts, time.column(), wholeDays);
    }
    return texts;
  }

  private boolean isNumber(Cell cell) {
    return cell.type() == Type.NUMBER
        && cell.value().length() <= NUMBER_CHARS_MAX
        && number.reset(cell.value()).matches();
  }

  /**
   * @param split whether the row shows date and time in separate cells
   */
  private String text(Cell cell, boolean split) {
    String value = cell.value();
    if (cell.formula() && isPlaceholder(cell)) {
      lacksResults = true;
      return "";
    }
    return switch (cell.type()) {
      case NUMBER -> {
        double parsed = isNumber(cell) ? Double.parseDouble(value) : Double.NaN;
        yield Double.isFinite(parsed) ? number(parsed, cell.style(), split) : value;
      }
      case TEXT -> value;
      case RESULT -> ERRORS.matcher(value).matches() ? ERROR : value;
      case BOOLEAN -> value.equals("1") ? "TRUE" : value.equals("0") ? "FALSE" : value;
      case ERROR -> ERROR;
    };
  }

  /** Programs that cannot calculate store no result, or 0 for all and ask for recalculation. */
  private boolean isPlaceholder(Cell formula) {
    if (formula.hasResult()) {
      calculated = true;
      return false;
    }
    if (formula.value().isEmpty() && formula.type() != Type.TEXT && formula.type() != Type.RESULT) {
      return true;
    }
    if (!book.calculatesOnLoad()) {
      return false;
    }
    if (calculated == null) {
      calculated = book.sheets.stream().anyMatch(this::hasResult);
    }
    return !calculated;
  }

  private boolean hasResult(Book.Sheet sheet) {
    try (Book.Rows rows = book.rows(sheet)) {
      while (rows.next()) {
        if (rows.cells().stream().anyMatch(Cell::hasResult)) {
          return true;
        }
      }
      return false;
    }
  }

  /** Consumes a shared or inline string and joins its runs, without phonetic hints. */
  static String richText(XmlPart xml) throws IOException {
    var text = new StringBuilder();
    boolean phonetic = false;
    for (int depth = xml.depth(); xml.nextIn(depth); ) {
      phonetic = xml.depth() == depth + 1 ? xml.name().equals("rPh") : phonetic;
      if (!phonetic && xml.name().equals("t") && text.length() <= LongValues.CHARS_MAX) {
        text.append(xml.text());
      }
    }
    return unescape(text.toString());
  }

  /** Decodes a stored text; an overlong one is only truncated. */
  static String unescape(String text) {
    if (text.length() > LongValues.CHARS_MAX || !text.contains("_x")) {
      return LongValues.truncate(text);
    }
    return ESCAPE
        .matcher(text)
        .replaceAll(match ->
            Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(match.group(1), 16))));
  }

  private String number(double value, Style style, boolean split) {
    if (!(Math.abs(value) < PLAIN_MAX)) {
      return Double.toString(value);
    }
    NumberFormat format = style.format();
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
        int zeros = style.digits() - digits.length();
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
        || (day == 0 && !book.date1904)) {
      return clock(second);
    }
    String date = date(day);
    return format == NumberFormat.DATE && (split || second == 0)
        ? date
        : date + " " + clock(second);
  }

  private String date(long day) {
    if (book.date1904) {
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
