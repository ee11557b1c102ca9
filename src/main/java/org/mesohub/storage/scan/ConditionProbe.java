package org.mesohub.storage.scan;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.storage.scan.filter.ConditionNames;
import org.mesohub.storage.scan.filter.PredicateCompiler;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.result.BatchHits;

/** Evaluates a condition on the rows of a result, as a query with that condition would. */
public final class ConditionProbe {
  /** A value as text, with its unit, which may be empty. */
  public record Value(String text, String unit) {}

  private final Condition condition;
  private final RowPredicate predicate;
  private final int[] tested;
  private final String shownUnit;

  /** Tests the rows that have a value in an own column, if an assumed unit does not apply to it. */
  private @Nullable ConditionProbe own;

  /**
   * Throws {@link InvalidQueryException}.
   *
   * @param columns of the result
   * @param assumesUnit whether a user's own column is tested in its stored unit instead of the
   *     condition's
   */
  public static ConditionProbe of(Condition condition, List<Column> columns, boolean assumesUnit) {
    String name = condition.variable();
    boolean mayBeOwn = assumesUnit && !column(condition).orElseThrow().variable().equals(name);
    List<Column> named =
        columns.stream().filter(one -> mayBeOwn && one.variable().equals(name)).toList();
    List<Column> others = columns.stream().filter(one -> !named.contains(one)).toList();
    var probe = new ConditionProbe(condition, columns, others, unit(condition));
    if (!named.isEmpty()) {
      var bare = new Condition(name, condition.op(), condition.values(), "");
      probe.own = new ConditionProbe(bare, columns, named, "");
    }
    return probe;
  }

  private ConditionProbe(Condition condition, List<Column> all, List<Column> columns, String unit) {
    this.condition = condition;
    this.shownUnit = unit;
    // A station with another kind of unit has no value to test, and must not fail the others.
    List<Column> comparable =
        columns.stream()
            .filter(
                one -> condition.unit().isEmpty() || Units.convertible(one.unit(), unit(condition)))
            .toList();
    this.predicate =
        PredicateCompiler.compile(
            Selection.ALL.filteredBy(null, List.of(condition)),
            comparable.isEmpty() ? columns : comparable,
            InsideStations.NONE);
    this.tested = predicate.columns().stream().mapToInt(all::indexOf).toArray();
  }

  /** Throws {@link InvalidQueryException} if a condition's unit or operator cannot apply. */
  public static void check(Condition condition) {
    PredicateCompiler.compile(
        Selection.ALL.filteredBy(null, List.of(condition)),
        column(condition).stream().toList(),
        InsideStations.NONE);
  }

  /** The column that a condition's name implies; empty for a user's own column. */
  public static Optional<Column> column(Condition condition) {
    return ConditionNames.resolve(condition.variable())
        .map(named -> named.column())
        .or(() -> Derived.testedBy(condition).map(Derived::column));
  }

  /** The unit of a condition's numbers; empty if they have none, or that of an own column. */
  public static String unit(Condition condition) {
    return condition.unit().isEmpty()
        ? column(condition).map(Column::unit).orElse("")
        : Units.code(condition.unit()).orElse(condition.unit());
  }

  /** Whether a number in the unit of a condition meets it; false unless that is an inequality. */
  public static boolean holds(Condition condition, double value) {
    double threshold = Double.parseDouble(condition.values().get(0));
    return switch (condition.op()) {
      case LT -> value < threshold;
      case LE -> value <= threshold;
      case GT -> value > threshold;
      case GE -> value >= threshold;
      default -> false;
    };
  }

  /** For each row, whether it meets the condition. */
  public boolean[] matches(ObservationBatch batch) {
    boolean[] matches = predicate.matches(BatchHits.cells(batch), batch.rows());
    if (own != null) {
      boolean[] ofOwn = own.matches(batch);
      for (int row = 0; row < batch.rows(); row++) {
        matches[row] = own.hasValue(batch, row) ? ofOwn[row] : matches[row];
      }
    }
    return matches;
  }

  /** Whether a row has a value to test. */
  public boolean hasValue(ObservationBatch batch, int row) {
    for (int column : tested) {
      if (batch.columns().get(column).isPresent(row)) {
        return true;
      }
    }
    return own != null && own.hasValue(batch, row);
  }

  /**
   * The value of a row that {@link #hasValue}, in the condition's unit. Of several sensors it is
   * the lowest for {@code <} and {@code <=}, and otherwise the highest.
   */
  public Value value(ObservationBatch batch, int row) {
    if (own != null && own.hasValue(batch, row)) {
      return own.value(batch, row);
    }
    boolean isBelow = condition.op() == Condition.Op.LT || condition.op() == Condition.Op.LE;
    BinaryOperator<BigDecimal> further = isBelow ? BigDecimal::min : BigDecimal::max;
    String unit = shownUnit;
    BigDecimal extreme = null;
    for (int column : tested) {
      ColumnVector cells = batch.columns().get(column);
      if (!cells.isPresent(row)) {
        continue;
      }
      if (cells instanceof ColumnVector.Texts texts) {
        return new Value(texts.dictionary()[texts.codes()[row]], "");
      }
      unit = unit.isEmpty() ? cells.column().unit() : unit;
      if (Units.convertible(cells.column().unit(), unit)) {
        BigDecimal number = number(cells, row, unit);
        extreme = extreme == null ? number : further.apply(extreme, number);
      }
    }
    return new Value(extreme == null ? "" : extreme.toPlainString(), unit);
  }

  private static BigDecimal number(ColumnVector cells, int row, String unit) {
    String stored = cells.column().unit();
    if (cells instanceof ColumnVector.Decimals decimals) {
      Decimal value =
          Units.convert(
              new Decimal(decimals.unscaled()[row], decimals.states()[row]), stored, unit);
      return BigDecimal.valueOf(value.unscaled(), value.scale());
    }
    double value = Units.convert(((ColumnVector.Floats) cells).values()[row], stored, unit);
    return new BigDecimal(value, new MathContext(6)).stripTrailingZeros();
  }
}
