package org.mesohub.storage.scan.filter;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Named;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.InsideStations;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Selection;

/**
 * Compiles conditions into predicates. A name stands for all columns of its variable, or for those
 * of its interval if it implies one, as {@code precip_accum_one_hour} does; numbers are in the unit
 * given, else in the unit that the name implies. Decimals of that unit are compared exactly,
 * everything else as doubles after conversion; a binary32 column of that unit is compared with the
 * float nearest to the constant, so that {@code 293.15} finds what is printed as 293.15. Under a
 * plain name, a substitute counts only in the rows whose value it supplies (see {@link
 * PlainNames}). A name also stands for a user's own columns of exactly that name, whose stored unit
 * is the default; a {@link CommonNames common name} then stands only for those.
 */
public final class PredicateCompiler {
  private PredicateCompiler() {}

  /**
   * The predicate of a selection over the columns of a plan. Throws {@link InvalidQueryException}.
   *
   * @param inside of the selection's box
   */
  public static RowPredicate compile(
      Selection selection, List<Column> columns, InsideStations inside) {
    var clauses = new ArrayList<List<ColumnPredicate>>();
    for (Condition condition : selection.where()) {
      clauses.add(compile(condition, columns));
    }
    BoundingBox box = selection.bbox();
    return new RowPredicate(
        clauses, box == null ? null : BoundingBoxPredicate.of(box, columns, inside));
  }

  private static List<ColumnPredicate> compile(Condition condition, List<Column> columns) {
    checkCount(condition);
    String name = condition.variable();
    Named named = ConditionNames.resolve(name).orElse(null);
    var tests = new ArrayList<ColumnPredicate>();
    List<Column> own = columns.stream().filter(c -> c.variable().equals(name)).toList();
    if (named != null && (own.isEmpty() || CommonNames.variables(name).isEmpty())) {
      tests.addAll(known(condition, named, columns));
    }
    if (named == null || !named.variable().id().equals(name)) {
      addOwn(condition, own, tests);
    }
    return tests;
  }

  /** Columns of one name may differ in kind and unit: it is an error if none can be compared. */
  private static void addOwn(Condition condition, List<Column> own, List<ColumnPredicate> tests) {
    InvalidQueryException refusal = null;
    for (Column column : own) {
      if (column.kind() != ValueKind.TEXT
          && column.unit().isEmpty()
          && !condition.unit().isEmpty()) {
        throw new InvalidQueryException(
            "condition on %s: a column of this name has no unit, so it cannot be compared in %s; give a bare number, without a choice of units"
                .formatted(condition.variable(), condition.unit()));
      }
      try {
        if (column.kind() == ValueKind.TEXT) {
          addText(column, condition, textEquality(condition), tests);
        } else {
          var comparison = new Comparison(condition.op(), numbers(condition));
          addNumber(column, unit(condition, column.unit()), comparison, tests);
        }
      } catch (InvalidQueryException e) {
        refusal = e;
      }
    }
    if (refusal != null && tests.isEmpty()) {
      throw refusal;
    }
  }

  private static List<ColumnPredicate> known(
      Condition condition, Named named, List<Column> columns) {
    var tests = new ArrayList<ColumnPredicate>();
    if (named.variable().kind() == ValueKind.TEXT) {
      boolean equal = textEquality(condition);
      each(columns, named, c -> addText(c, condition, equal, tests));
    } else {
      String unit = unit(condition, named.column().unit());
      var comparison = new Comparison(condition.op(), numbers(condition));
      each(columns, named, c -> addNumber(c, unit, comparison, tests));
    }
    return named.column().intervalSeconds() == 0 ? ranked(tests, named.variable().id()) : tests;
  }

  /** Restricts the tests of substitutes. Amounts in inches match by any of their periods. */
  private static List<ColumnPredicate> ranked(List<ColumnPredicate> tests, String variable) {
    Map<List<Object>, List<ColumnPredicate>> bySensor = new HashMap<>();
    var ranked = new ArrayList<ColumnPredicate>();
    for (ColumnPredicate test : tests) {
      Column column = test.column();
      Column plain = Objects.requireNonNullElse(PlainNames.plain(column), column);
      if (plain.variable().equals(variable) && plain.intervalSeconds() == 0) {
        bySensor
            .computeIfAbsent(List.of(column.level(), column.sensor()), key -> new ArrayList<>())
            .add(test);
      } else {
        ranked.add(test);
      }
    }
    for (List<ColumnPredicate> group : bySensor.values()) {
      group.sort(Comparator.comparing(ColumnPredicate::column, PlainNames.PRECEDENCE));
      List<Column> columns = group.stream().map(ColumnPredicate::column).toList();
      int preferred = 0;
      for (ColumnPredicate test : group) {
        while (PlainNames.PRECEDENCE.compare(columns.get(preferred), test.column()) < 0) {
          preferred++;
        }
        ranked.add(
            preferred == 0 || PlainNames.isAmountInInches(test.column())
                ? test
                : new ColumnPredicate.Substitute(test, columns.subList(0, preferred)));
      }
    }
    return ranked;
  }

  private static void each(List<Column> columns, Named named, Consumer<Column> action) {
    int interval = named.column().intervalSeconds();
    String variable = named.variable().id();
    columns.stream()
        .filter(c ->
            c.variable().equals(variable)
                || (interval == 0 && PlainNames.plainVariable(c.variable()).equals(variable)))
        .filter(c -> interval == 0 || c.intervalSeconds() == interval)
        .forEach(action);
  }

  private static void addText(
      Column column, Condition condition, boolean equal, List<ColumnPredicate> tests) {
    if (column.kind() == ValueKind.TEXT) {
      tests.add(new ColumnPredicate.Text(column, Set.copyOf(condition.values()), equal));
    }
  }

  private static void addNumber(
      Column column, String unit, Comparison comparison, List<ColumnPredicate> tests) {
    if (column.kind() == ValueKind.TEXT || !Units.convertible(column.unit(), unit)) {
      return;
    }
    Units.Conversion conversion = Units.conversion(column.unit(), unit);
    if (conversion.isIdentity() && column.kind() == ValueKind.DECIMAL) {
      tests.add(new ColumnPredicate.Exact(column, comparison));
    } else {
      Comparison doubles = conversion.isIdentity() ? comparison.asFloat32() : comparison;
      var converted = new ColumnPredicate.Converted(column, conversion, doubles::test, doubles);
      tests.add(ColumnPredicate.withTraces(converted, unit));
    }
  }

  private static void checkCount(Condition condition) {
    int values = condition.values().size();
    if (values == 0 || (values > 1 && condition.op() != Condition.Op.IN)) {
      throw new InvalidQueryException(
          "condition on %s: %s takes %s, not %d values"
              .formatted(
                  condition.variable(),
                  condition.op(),
                  condition.op() == Condition.Op.IN ? "one or more values" : "exactly one value",
                  values));
    }
  }

  /** Whether texts must be equal (else different). */
  private static boolean textEquality(Condition condition) {
    if (!condition.unit().isEmpty()) {
      throw new InvalidQueryException(
          "condition on %s: a text has no unit, remove '%s'"
              .formatted(condition.variable(), condition.unit()));
    }
    return switch (condition.op()) {
      case EQ, IN -> true;
      case NE -> false;
      default ->
          throw new InvalidQueryException(
              "condition on %s: texts can be compared with EQ, NE and IN, not with %s"
                  .formatted(condition.variable(), condition.op()));
    };
  }

  private static String unit(Condition condition, String implied) {
    if (condition.unit().isEmpty() || condition.unit().equals(implied)) {
      return implied;
    }
    String unit =
        Units.code(condition.unit())
            .orElseThrow(() -> new InvalidQueryException(unknownUnit(condition, implied)));
    if (!Units.convertible(implied, unit)) {
      throw new InvalidQueryException(
          implied.isEmpty()
              ? "condition on %s: it is a code without unit, remove '%s'"
                  .formatted(condition.variable(), condition.unit())
              : "condition on %s: '%s' cannot be converted to its unit '%s'"
                  .formatted(condition.variable(), condition.unit(), implied));
    }
    return unit;
  }

  private static String unknownUnit(Condition condition, String implied) {
    return "condition on %s: unknown unit '%s'; %s"
        .formatted(
            condition.variable(),
            condition.unit(),
            implied.isEmpty()
                ? "it is a code without unit"
                : "use one that converts to '" + implied + "', or none");
  }

  private static List<BigDecimal> numbers(Condition condition) {
    var numbers = new ArrayList<BigDecimal>();
    for (String value : condition.values()) {
      @Nullable BigDecimal number = Comparison.parse(value.strip());
      if (number == null) {
        throw new InvalidQueryException(
            "condition on %s: '%s' is not a number; write it like 26.7 or -40"
                .formatted(condition.variable(), value));
      }
      numbers.add(number);
    }
    return numbers;
  }
}
