package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Named;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.scan.filter.Comparison;
import org.mesohub.storage.scan.filter.ConditionNames;

/**
 * Reads conditions written by people: {@code NAME OP VALUE UNIT}, such as {@code TMPF>80}, {@code
 * air_temperature >= 26.7 Cel}, {@code DRCT in (90, 180)} or {@code present_weather_text = RA}. The
 * unit may be left out or stand in brackets. A name that the dictionary lacks is taken for that of
 * a user's own column; it needs quotes only if it contains an operator.
 */
public final class WhereParser {
  /** Longest text accepted; there is no use for more. */
  private static final int CHARS_MAX = 4_096;

  private static final Pattern PARTS =
      Pattern.compile(
          "(\"[^\"]+\"\\s*+|'[^']+'\\s*+|[^=!<>]+?)(==|=|!=|<=|>=|<|>|(?<=\\s)[iI][nN](?=\\s*+\\(|\\s[^=!<>]*+$))(.*)",
          Pattern.DOTALL);

  private static final Pattern LIST = Pattern.compile("\\s*\\(([^()]*)\\)(.*)", Pattern.DOTALL);

  private static final Pattern NUMBER =
      Pattern.compile(
          "\\s*([+-]?(?:[0-9]++\\.?[0-9]*+|\\.[0-9]+)(?:[eE][+-]?[0-9]{1,2})?)(?![0-9.])(.*)",
          Pattern.DOTALL);

  /** A value that an own column equals is text, unless a space separates a number from its unit. */
  private static final Pattern OWN_NUMBER =
      Pattern.compile("\\s*+[+-]?(?:[0-9]++\\.?+[0-9]*+|\\.[0-9]++)\\s++[^\\s0-9]\\S*+");

  private WhereParser() {}

  /** The condition that a text says. Throws {@link InvalidQueryException}. */
  public static Condition parse(String text) {
    if (text.length() > CHARS_MAX) {
      throw new InvalidQueryException(
          "condition of %d characters: the limit is %d".formatted(text.length(), CHARS_MAX));
    }
    Matcher parts = PARTS.matcher(text.strip());
    if (!parts.matches()) {
      throw new InvalidQueryException(
          "condition '%s': write NAME OPERATOR VALUE with one of = != < <= > >= in, as in TMPF>80"
              .formatted(text.strip()));
    }
    String name = unquoted(parts.group(1));
    Named named = ConditionNames.resolve(name).orElse(null);
    Condition.Op op = op(parts.group(2));
    String rest = parts.group(3);
    if (op == Condition.Op.IN) {
      return list(text, name, rest, named);
    }
    if (rest.isBlank()) {
      throw new InvalidQueryException(
          "condition '%s': there is no value after %s".formatted(text.strip(), parts.group(2)));
    }
    Matcher number = NUMBER.matcher(rest);
    boolean equality = op == Condition.Op.EQ || op == Condition.Op.NE;
    if (named == null ? equality && !OWN_NUMBER.matcher(rest).matches() : isText(named)) {
      return new Condition(name, op, List.of(unquoted(rest)), "");
    }
    if (!number.matches()) {
      throw notANumber(text, rest.strip());
    }
    return new Condition(name, op, List.of(number.group(1)), unit(text, number.group(2), named));
  }

  /** The text of a condition, without its unit. */
  static String text(Condition condition) {
    String values = String.join(",", condition.values());
    return condition.variable()
        + switch (condition.op()) {
          case EQ -> "=" + values;
          case NE -> "!=" + values;
          case LT -> "<" + values;
          case LE -> "<=" + values;
          case GT -> ">" + values;
          case GE -> ">=" + values;
          case IN -> " in (" + values + ")";
        };
  }

  private static boolean isText(Named named) {
    return named.variable().kind() == ValueKind.TEXT;
  }

  private static Condition list(String text, String name, String rest, @Nullable Named named) {
    Matcher list = LIST.matcher(rest);
    if (!list.matches()) {
      throw new InvalidQueryException(
          "condition '%s': write the values after 'in' in parentheses, as in DRCT in (90,180)"
              .formatted(text.strip()));
    }
    var values = new ArrayList<String>();
    for (String value : list.group(1).split(",", -1)) {
      if (value.isBlank()) {
        throw new InvalidQueryException(
            "condition '%s': a value of the list is empty".formatted(text.strip()));
      }
      if (named != null && !isText(named) && Comparison.parse(value.strip()) == null) {
        throw notANumber(text, value.strip());
      }
      values.add(unquoted(value));
    }
    return new Condition(
        name, Condition.Op.IN, List.copyOf(values), unit(text, list.group(2), named));
  }

  private static InvalidQueryException notANumber(String text, String value) {
    return new InvalidQueryException(
        "condition '%s': '%s' is not a number with an optional unit, such as 26.7 or 26.7 Cel"
            .formatted(text.strip(), value));
  }

  private static Condition.Op op(String text) {
    return switch (text) {
      case "=", "==" -> Condition.Op.EQ;
      case "!=" -> Condition.Op.NE;
      case "<" -> Condition.Op.LT;
      case "<=" -> Condition.Op.LE;
      case ">" -> Condition.Op.GT;
      case ">=" -> Condition.Op.GE;
      default -> Condition.Op.IN;
    };
  }

  /**
   * A unit, bare or in brackets; UCUM codes such as {@code [degF]} have brackets of their own. A
   * user's own column may have any unit.
   */
  private static String unit(String text, String rest, @Nullable Named named) {
    String unit = rest.strip();
    if (unit.isEmpty()
        || Units.code(unit).isPresent()
        || (named != null && unit.equals(named.column().unit()))) {
      return unit;
    }
    if (unit.startsWith("[") && unit.endsWith("]")) {
      String inner = unit.substring(1, unit.length() - 1).strip();
      if (named == null || Units.code(inner).isPresent()) {
        return inner;
      }
    }
    if (named == null) {
      return unit;
    }
    throw new InvalidQueryException(
        "condition '%s': unknown unit '%s'; use a UCUM code such as Cel, [degF], m/s or mbar, or none"
            .formatted(text.strip(), unit));
  }

  private static String unquoted(String text) {
    String value = text.strip();
    boolean quoted =
        value.length() >= 2
            && (value.charAt(0) == '"' || value.charAt(0) == '\'')
            && value.charAt(value.length() - 1) == value.charAt(0);
    return quoted ? value.substring(1, value.length() - 1) : value;
  }
}
