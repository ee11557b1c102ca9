package org.mesohub.format.table;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.mesohub.format.table.time.TimeScanner;

/** Classifies the cells of a sample by their text. */
public final class CellKinds {
  private static final int NUMBER_CHARS_MAX = 40;

  private static final Pattern NUMBER =
      Pattern.compile(
          "[-+−]?(?:[0-9]{1,3}(?:[., '\u00A0\u202F][0-9]{3})++|[0-9]++|(?=[.,][0-9]))(?:[.,][0-9]*+)?(?:[eE][-+]?[0-9]++)?");

  private static final Pattern CODE = Pattern.compile("0[0-9]{2,}");

  /** What loggers, spreadsheets and archives write for no value, in upper case. */
  private static final Set<String> MISSING =
      Set.of(
          "M",
          "MM",
          "NAN",
          "-NAN",
          "NA",
          "N/A",
          "N.A.",
          "<NA>",
          "NONE",
          "NULL",
          "NIL",
          "\\N",
          "MISSING",
          "UNAVAILABLE",
          "UNKNOWN",
          "UNDEFINED",
          "NO DATA",
          "NODATA",
          "N/D",
          "S/D",
          "INF",
          "+INF",
          "-INF",
          "INFINITY",
          "-INFINITY",
          "#N/A",
          "#NV",
          "#VALUE!",
          "#DIV/0!",
          "#NUM!",
          "#REF!",
          "#NULL!");

  private static final Pattern FILLER = Pattern.compile("[-–—/*?.]+");

  private CellKinds() {}

  /** Whether a text is a number in some convention. */
  public static boolean isNumber(String text) {
    return text.length() <= NUMBER_CHARS_MAX
        && hasDigit(text)
        && (isPlain(text) || NUMBER.matcher(text).matches());
  }

  /** Spares the pattern the usual number: digits with at most a minus and one decimal mark. */
  private static boolean isPlain(String text) {
    int marks = 0;
    for (int i = text.charAt(0) == '-' ? 1 : 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '.' || c == ',') {
        marks++;
      } else if (c < '0' || c > '9') {
        return false;
      }
    }
    return marks <= 1;
  }

  private static boolean hasDigit(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) >= '0' && text.charAt(i) <= '9') {
        return true;
      }
    }
    return false;
  }

  /** Whether a text stands for a missing number. */
  public static boolean isMissingWord(String text) {
    return MISSING.contains(text.toUpperCase(Locale.ROOT)) || FILLER.matcher(text).matches();
  }

  /** Whether a text is a number, a timestamp or a time of day, none of which a heading is. */
  public static boolean isValue(String text) {
    if (text.length() > 2 * NUMBER_CHARS_MAX || !hasDigit(text)) {
      return false;
    }
    if (isNumber(text)) {
      return true;
    }
    var scanner = new TimeScanner(false);
    return scanner.scan(text) || scanner.isClock(text);
  }

  /** What a column holds, judged by its cells in a sample. */
  public enum Content {
    NUMBERS,
    TEXT,
    UNKNOWN
  }

  /** Numbers if most cells are, unless they are codes with leading zeros. */
  public static Content content(List<String> cells) {
    int numbers = 0;
    int texts = 0;
    for (String cell : cells) {
      if (CODE.matcher(cell).matches()) {
        return Content.TEXT;
      }
      if (isNumber(cell)) {
        numbers++;
      } else if (!cell.isEmpty() && !isMissingWord(cell)) {
        texts++;
      }
    }
    if (numbers + texts == 0) {
      return Content.UNKNOWN;
    }
    return numbers > texts ? Content.NUMBERS : Content.TEXT;
  }
}
