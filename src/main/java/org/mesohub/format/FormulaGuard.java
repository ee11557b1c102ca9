package org.mesohub.format;

import java.util.regex.Pattern;
import org.mesohub.Internal;

/**
 * Keeps spreadsheets from executing text cells of CSV and TSV files (CWE-1236) by a leading
 * apostrophe. A formula that already has apostrophes gets one more, so {@link #remove} is the exact
 * inverse of {@link #apply}.
 *
 * <p>NCCSV escapes the first character instead. Messages of the 2018 contract are not guarded.
 */
public enum FormulaGuard {
  ON,
  OFF;

  private static final String NUMBER = "[-+]?+(?:\\d++\\.?+\\d*+|\\.\\d++)(?:[eE][-+]?+\\d++)?+";

  /** A group of present weather (WMO code table 4678). */
  private static final String WEATHER =
      "[-+]?+(?:VC|RE|MI|BC|PR|DR|BL|SH|TS|FZ|DZ|RA|SN|SG|IC|PL|PE|GR|GS|UP"
          + "|BR|FG|FU|VA|DU|SA|HZ|PY|PO|SQ|FC|SS|DS)++";

  /** Data that starts with a sign: numbers, weather codes, and dashes for "no value". */
  private static final Pattern SIGNED_DATA =
      Pattern.compile("%1$s(?:, %1$s)*+|%2$s(?:[ ,;/]*+%2$s)*+|[-+]++".formatted(NUMBER, WEATHER));

  /** The cell to write for a text, before any quoting. */
  public String apply(String text) {
    return this == ON && isFormula(text) ? "'" + text : text;
  }

  /** The text that a cell stands for, after any unquoting. */
  public static String remove(String cell) {
    return isGuarded(cell) ? cell.substring(1) : cell;
  }

  @Internal
  public static boolean isGuarded(String cell) {
    return cell.startsWith("'") && isFormula(cell);
  }

  /** Skips leading apostrophes, and the white space that importers trim. */
  private static boolean isFormula(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '+' || c == '-') {
        return !SIGNED_DATA.matcher(text.substring(i).stripTrailing()).matches();
      }
      if (c > ' ' && c != '\'') {
        return c == '=' || c == '@';
      }
    }
    return false;
  }
}
