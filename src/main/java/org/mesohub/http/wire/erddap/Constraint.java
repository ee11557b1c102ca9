package org.mesohub.http.wire.erddap;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.pattern.MatchBudget;
import org.mesohub.http.wire.pattern.PatternLimitException;
import org.mesohub.http.wire.pattern.TextPattern;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * A comparison of a column with a constant.
 *
 * @param text the constant
 * @param number the constant as a number, of times seconds since 1970; NaN for a missing value and
 *     for texts
 * @param pattern of {@link Op#MATCHES}, else null
 */
record Constraint(
    TableColumn column, Op op, String text, double number, @Nullable TextPattern pattern) {
  /** Steps that it takes to spell a cell and look up its result. */
  private static final int STEPS_PER_CELL = 20;

  /** Characters of a regular expression that an error message repeats. */
  private static final int SHOWN_CHARS_MAX = 200;

  /** Operators, in the order in which they are looked for. */
  enum Op {
    MATCHES("=~"),
    NE("!="),
    LE("<="),
    GE(">="),
    EQ("="),
    LT("<"),
    GT(">");

    final String sign;

    Op(String sign) {
      this.sign = sign;
    }
  }

  /** Reads one part of a query. */
  static Constraint parse(String part, List<TableColumn> columns, Clock clock) {
    int quote = part.indexOf('"');
    String before = quote < 0 ? part : part.substring(0, quote);
    if (before.contains("==")) {
      throw new InvalidQueryException("Use '=' instead of '==' in constraints.");
    }
    if (before.contains("~=")) {
      throw new InvalidQueryException("Use '=~' instead of '~=' in constraints.");
    }
    for (Op op : Op.values()) {
      int at = before.indexOf(op.sign);
      if (at >= 0) {
        String name = before.substring(0, at).strip();
        TableColumn column =
            Dataset.column(
                columns,
                name.startsWith("s.") ? name.substring(2) : name,
                "Unrecognized constraint variable");
        return of(column, op, part.substring(at + op.sign.length()), clock);
      }
    }
    throw new InvalidQueryException("No operator found in constraint=\"%s\".".formatted(part));
  }

  private static Constraint of(TableColumn column, Op op, String value, Clock clock) {
    String text = DapText.unquoted(value);
    if (op == Op.MATCHES) {
      return new Constraint(column, op, text, Double.NaN, pattern(column, text));
    }
    return switch (column.type()) {
      case TEXT -> {
        if (!value.startsWith("\"") || !value.endsWith("\"") || value.length() < 2) {
          throw new InvalidQueryException(
              "For constraints of String variables, the right-hand-side value must be surrounded by double quotes. Bad constraint=\"%s%s%s\"."
                  .formatted(column.name(), op.sign, value));
        }
        yield new Constraint(column, op, text, Double.NaN, null);
      }
      case TIME -> new Constraint(column, op, text, clock.time(text), null);
      case NUMBER -> new Constraint(column, op, text, number(column, text), null);
    };
  }

  private static double number(TableColumn column, String text) {
    try {
      if (text.isEmpty() || text.equals("NaN")) {
        return Double.NaN;
      }
      double number = Double.parseDouble(text);
      if (Double.isFinite(number) && text.matches("[-+0-9.eE]+")) {
        return number;
      }
    } catch (NumberFormatException e) {
      // told below
    }
    throw new InvalidQueryException(
        "Constraint on %s: value=\"%s\" is not a number. If you really want NaN, write it as NaN."
            .formatted(column.name(), text));
  }

  private static TextPattern pattern(TableColumn column, String text) {
    try {
      return TextPattern.compile(text);
    } catch (PatternSyntaxException e) {
      throw new InvalidQueryException(
          "Constraint on %s: \"%s\" is not a valid regular expression: %s"
              .formatted(column.name(), text, e.getDescription()));
    } catch (PatternLimitException e) {
      throw overLimit(column, text, e);
    }
  }

  private static InvalidQueryException overLimit(
      TableColumn column, String text, PatternLimitException limit) {
    String shown =
        text.length() <= SHOWN_CHARS_MAX ? text : text.substring(0, SHOWN_CHARS_MAX) + "...";
    return new InvalidQueryException(
        "Constraint on %s: the regular expression \"%s\" %s"
            .formatted(column.name(), shown, limit.getMessage()));
  }

  /** Tests the batches of one request. */
  interface Filter {
    /** Which rows match. A text is looked at once, however many of them have it. */
    IntPredicate over(Cells cells);
  }

  /**
   * @param budget shared by the constraints of a request
   */
  Filter filter(MatchBudget budget) {
    if (pattern == null) {
      return column.type() == TableColumn.Type.TEXT
          ? cells -> row -> accepts(cells.text(row))
          : cells -> row -> accepts(cells.number(row));
    }
    Predicate<String> matcher = pattern.matcher(budget);
    return cells -> {
      Map<String, Boolean> known = new HashMap<>();
      return row -> {
        try {
          budget.spend(STEPS_PER_CELL);
          return known.computeIfAbsent(cells.text(row), matcher::test);
        } catch (PatternLimitException e) {
          throw overLimit(column, text, e);
        }
      };
    };
  }

  /** Tests single texts; for one thread at a time. */
  Predicate<String> textTest(MatchBudget budget) {
    if (pattern == null) {
      return this::accepts;
    }
    Predicate<String> matcher = pattern.matcher(budget);
    return value -> {
      try {
        return matcher.test(value);
      } catch (PatternLimitException e) {
        throw overLimit(column, text, e);
      }
    };
  }

  private boolean accepts(String value) {
    int order = value.compareTo(text);
    return switch (op) {
      case EQ -> order == 0;
      case NE -> order != 0;
      case LT -> order < 0;
      case LE -> order <= 0;
      case GT -> order > 0;
      default -> order >= 0;
    };
  }

  /** Compares a number, or NaN for a missing one. */
  boolean accepts(double value) {
    return switch (op) {
      case EQ -> value == number || (Double.isNaN(value) && Double.isNaN(number));
      case NE -> !(value == number || (Double.isNaN(value) && Double.isNaN(number)));
      case LT -> value < number;
      case LE -> value <= number;
      case GT -> value > number;
      default -> value >= number;
    };
  }

  /** What constraints on time may refer to. */
  record Clock(double nowSeconds, double firstSeconds, double lastSeconds) {
    double time(String text) {
      for (String name : List.of("min(time)", "max(time)")) {
        if (text.startsWith(name)) {
          double from = name.startsWith("min") ? firstSeconds : lastSeconds;
          return TimeValue.shifted(from, text.substring(name.length()), text);
        }
      }
      return TimeValue.parse(text, nowSeconds);
    }
  }
}
