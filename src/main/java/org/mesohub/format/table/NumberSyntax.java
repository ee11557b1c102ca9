package org.mesohub.format.table;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.text.DecimalParser;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ValueRange;

/**
 * Parses the numbers of one input, with a decimal point or comma and with thousands separators. A
 * number such as {@code 1,013} is read by what the other numbers show and by what is possible for
 * its variable; if that leaves two readings, it is rejected.
 */
public final class NumberSyntax {
  /** Result: the text is unreadable, and {@link #fault} says why. */
  public static final int UNREADABLE = -1;

  private static final Pattern EITHER = Pattern.compile("[-+]?[1-9][0-9]{0,2}[.,][0-9]{3}");
  private static final Pattern GROUPED_BY_COMMA =
      Pattern.compile("[-+]?[0-9]{1,3}(?:,[0-9]{3})++(?:\\.[0-9]*)?");
  private static final Pattern GROUPED_BY_POINT =
      Pattern.compile("[-+]?[0-9]{1,3}(?:\\.[0-9]{3})++(?:,[0-9]*)?");
  private static final Pattern GROUPED_BY_BLANK =
      Pattern.compile("[-+]?[0-9]{1,3}(?:[ '’][0-9]{3})++(?:[.,][0-9]*)?");

  /** A fixed-width integer and a flag, as NOAA's ISD writes them: no decimal comma. */
  private static final Pattern VALUE_AND_FLAG =
      Pattern.compile("(?:[-+]?0[0-9]{2,}|\\+[0-9]{4,}),[0-9]");

  private static final Pattern WITH_UNIT = Pattern.compile("(.*[0-9]) ?([^0-9 ].{0,15})");
  private static final Pattern WRAPPED = Pattern.compile("=\"(.*)\"|'(.*)");
  private static final MathContext DIGITS = new MathContext(17, RoundingMode.HALF_EVEN);
  private static final int CHARS_MAX = 64;

  private final @Nullable Character given;
  private final DecimalParser parser = new DecimalParser();
  private final byte[] scratch = new byte[CHARS_MAX];
  private boolean sawComma;
  private boolean sawPoint;

  /** Signed digits of the last number. */
  public long unscaled;

  /** Why the last text was unreadable, to follow the quoted text. */
  public String fault = "";

  NumberSyntax(@Nullable Character given) {
    this.given = given;
    this.sawComma = given != null && given == ',';
    this.sawPoint = given != null && given == '.';
  }

  /** Learns the decimal mark from the sampled cells of a numeric column. */
  public void observe(List<String> cells) {
    if (given != null) {
      return;
    }
    for (String cell : cells) {
      int comma = cell.lastIndexOf(',');
      int point = cell.lastIndexOf('.');
      boolean isNew = comma > point ? !sawComma : point > comma && !sawPoint;
      if (isNew
          && !VALUE_AND_FLAG.matcher(cell).matches()
          && CellKinds.isNumber(cell)
          && !EITHER.matcher(cell).matches()) {
        sawComma |= comma > point && cell.indexOf(',') == comma;
        sawPoint |= point > comma && cell.indexOf('.') == point;
      }
    }
  }

  /**
   * Parses a plain number in the input's own convention, without allocating.
   *
   * @return its {@link CellState}, or a negative number if {@link #parse} must decide
   */
  public int parsePlain(byte[] b, int from, int to) {
    int state = !sawComma || sawPoint ? parser.parse(b, from, to) : parseWithComma(b, from, to);
    unscaled = parser.unscaled;
    return state;
  }

  private int parseWithComma(byte[] b, int from, int to) {
    int state = parser.parseShort(b, from, to, ',');
    if (state >= 0 || to - from > CHARS_MAX) {
      return Math.max(state, UNREADABLE);
    }
    for (int i = from; i < to; i++) {
      scratch[i - from] = b[i] == ',' ? (byte) '.' : b[i] == '.' ? (byte) '?' : b[i];
    }
    return parser.parse(scratch, 0, to - from);
  }

  /** As {@link #parse(String, ValueRange)}, also as a spreadsheet's text or with its own unit. */
  public int parse(String cell, @Nullable ValueRange possible, String unit) {
    String text = tidy(cell);
    Matcher wrapped = WRAPPED.matcher(text);
    if (wrapped.matches()) {
      return parse(wrapped.group(1) == null ? wrapped.group(2) : wrapped.group(1), possible);
    }
    Matcher withUnit = WITH_UNIT.matcher(text);
    Optional<String> own =
        withUnit.matches() ? UnitNames.code(withUnit.group(2), unit) : Optional.empty();
    if (own.isPresent() && !own.get().equals(unit)) {
      fault = "is not in the column's unit, " + unit;
      return UNREADABLE;
    }
    return parse(own.isPresent() ? withUnit.group(1) : text, possible);
  }

  /** With ordinary digits and spaces, and cut to one character more than a number can have. */
  private static String tidy(String cell) {
    var text = new StringBuilder();
    for (int i = 0; i < Math.min(cell.length(), CHARS_MAX + 1); i++) {
      char c = cell.charAt(i);
      boolean isFullWidth = c >= '！' && c <= '～';
      text.append(isFullWidth ? (char) (c - '！' + '!') : Character.isSpaceChar(c) ? ' ' : c);
    }
    return cell.length() > CHARS_MAX ? text.toString() : text.toString().strip();
  }

  /**
   * Parses a number in any convention.
   *
   * @param possible the values that the column can have; null if unknown
   * @return its {@link CellState}, or {@link #UNREADABLE}
   */
  public int parse(String cell, @Nullable ValueRange possible) {
    fault = "is not a number";
    if (cell.length() > CHARS_MAX || (given == null && VALUE_AND_FLAG.matcher(cell).matches())) {
      return UNREADABLE;
    }
    String text = cell.replace('−', '-').replace('–', '-');
    if (GROUPED_BY_BLANK.matcher(text).matches()) {
      text = text.replaceAll("[ '’]", "");
    }
    String plain =
        EITHER.matcher(text).matches() ? resolve(text, possible) : withDecimalPoint(text);
    return plain == null ? UNREADABLE : digits(plain);
  }

  private @Nullable String withDecimalPoint(String text) {
    char mark;
    String digits = text;
    if (GROUPED_BY_COMMA.matcher(text).matches() && text.length() - text.indexOf(',') > 4) {
      mark = '.';
      digits = text.replace(",", "");
    } else if (GROUPED_BY_POINT.matcher(text).matches() && text.length() - text.indexOf('.') > 4) {
      mark = ',';
      digits = text.replace(".", "");
    } else {
      mark = text.indexOf(',') >= 0 ? ',' : text.indexOf('.') >= 0 ? '.' : 0;
    }
    if (given != null && mark != 0 && mark != given && CellKinds.isNumber(text)) {
      fault = "has the decimal mark '%c', but '%c' was given".formatted(mark, given);
      return null;
    }
    return digits.replace(',', '.');
  }

  /** Decides whether the only mark of a text separates thousands or decimals. */
  private @Nullable String resolve(String text, @Nullable ValueRange possible) {
    boolean comma = text.indexOf(',') >= 0;
    String fraction = text.replace(',', '.');
    String thousands = fraction.replace(".", "");
    if (comma ? sawComma && !sawPoint : !sawComma || sawPoint) {
      return fraction;
    }
    if (possible != null) {
      boolean small = possible.contains(Double.parseDouble(fraction));
      if (small != possible.contains(Double.parseDouble(thousands))) {
        return small ? fraction : thousands;
      }
    }
    if (sawComma != sawPoint) {
      return thousands;
    }
    fault = "may be %s or %s: state the decimal mark".formatted(fraction, thousands);
    return null;
  }

  private int digits(String plain) {
    byte[] b = plain.getBytes(StandardCharsets.UTF_8);
    int state = parser.parse(b, 0, b.length);
    unscaled = parser.unscaled;
    if (state != DecimalParser.TOO_MANY_DIGITS) {
      return Math.max(state, UNREADABLE);
    }
    try {
      return of(new BigDecimal(plain).round(DIGITS).stripTrailingZeros());
    } catch (NumberFormatException | ArithmeticException e) {
      return UNREADABLE;
    }
  }

  /** Takes a number, rounded to 18 decimals; returns its state, or {@link #UNREADABLE}. */
  int of(BigDecimal number) {
    long wholeDigits = (long) number.precision() - number.scale();
    if (wholeDigits > CellState.SCALE_MAX) {
      fault = "has more than 18 digits";
      return UNREADABLE;
    }
    if (wholeDigits < -CellState.SCALE_MAX) {
      unscaled = 0;
      return 0;
    }
    int scaleMax = CellState.SCALE_MAX - (int) Math.max(0, wholeDigits);
    BigDecimal fitting =
        number.setScale(Math.max(0, Math.min(scaleMax, number.scale())), RoundingMode.DOWN);
    unscaled = fitting.unscaledValue().longValueExact();
    return fitting.scale();
  }
}
