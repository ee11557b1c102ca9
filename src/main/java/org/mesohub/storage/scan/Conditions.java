package org.mesohub.storage.scan;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.Named;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.storage.scan.filter.Comparison;
import org.mesohub.storage.scan.filter.ConditionNames;
import org.mesohub.storage.scan.filter.PredicateCompiler;

/**
 * Defines the unit of a condition's numbers. It is the first of these:
 *
 * <ol>
 *   <li>the unit that the condition states;
 *   <li>that of a source's code, such as {@code TMPF};
 *   <li>for a client, the one that its result shows: the chosen one, else the stored one;
 *   <li>that of the name in the dictionary, or the stored unit of a user's own column.
 * </ol>
 *
 * The engine and other clusters never apply the third rule: {@link #inUnits} does, once, where a
 * client's request enters. Clusters of all releases therefore agree on a forwarded condition.
 */
public final class Conditions {
  /** Sources whose names are codes for a variable in one unit; the others' names are words. */
  private static final Set<String> CODED = Set.of("mesowest", "mesowest-dat", "iem", "oklahoma");

  /** The unit of a condition until {@link #asStored} has replaced it. The engine refuses it. */
  public static final String AS_STORED = "source";

  private Conditions() {}

  private static boolean isCode(String name, Named named) {
    return CODED.contains(named.source())
        && (!VariableDictionary.isWord(name) || name.equals(name.toUpperCase(Locale.ROOT)));
  }

  /** The selection with the chosen units stated in its conditions. Idempotent. */
  public static Selection inUnits(Selection selection, UnitChoice units) {
    return selection.filteredBy(
        selection.bbox(), selection.where().stream().map(one -> inUnits(one, units)).toList());
  }

  /** The condition with {@link #AS_STORED}, or with the chosen unit if that changes the meaning. */
  static Condition inUnits(Condition condition, UnitChoice units) {
    String name = Derived.unitVariable(condition.variable());
    Named named = ConditionNames.resolve(name).orElse(null);
    if (named == null
        || !condition.unit().isEmpty()
        || named.column().unit().isEmpty()
        || isCode(name, named)) {
      return condition;
    }
    if (!units.chooses(named.variable().id())) {
      return inUnit(condition, AS_STORED);
    }
    String implied = named.column().unit();
    String chosen = units.unit(named.variable().id(), implied);
    return chosen.equals(implied) ? condition : inUnit(condition, chosen);
  }

  /** The same numbers in another unit. */
  public static Condition inUnit(Condition condition, String unit) {
    return new Condition(condition.variable(), condition.op(), condition.values(), unit);
  }

  /**
   * States the unit of the columns that a bare condition tests. Throws {@link
   * InvalidQueryException} if they have several, in which its numbers mean different values.
   *
   * @param stored at least those columns
   */
  public static Condition asStored(Condition bare, List<Column> stored) {
    Selection tested = Selection.ALL.filteredBy(null, List.of(bare));
    List<String> units =
        PredicateCompiler.compile(tested, stored, InsideStations.NONE).columns().stream()
            .map(Column::unit)
            .distinct()
            .sorted()
            .toList();
    if (units.isEmpty() || units.contains("")) {
      return bare;
    }
    String first = units.get(0);
    if (units.stream()
        .anyMatch(unit -> !Units.convertible(first, unit) || differs(bare, first, unit))) {
      throw new InvalidQueryException(
          "condition '%s': the selected values are stored in %s; add the unit, as in '%1$s %s', or choose the units of the result"
              .formatted(WhereParser.text(bare), String.join(" and ", units), first));
    }
    return inUnit(bare, first);
  }

  /** Whether a number means another value in the other unit; 0 mm and 0 in do not. */
  private static boolean differs(Condition condition, String unit, String other) {
    for (String value : condition.values()) {
      BigDecimal number = Comparison.parse(value.strip());
      if (number != null
          && Units.convert(number.doubleValue(), unit, other) != number.doubleValue()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether clusters of all releases evaluate a condition alike. Older ones do not test a user's
   * own column, whose name may also be a source's word for a variable.
   */
  public static boolean isPortable(Condition condition) {
    return ConditionNames.resolve(condition.variable())
        .filter(named ->
            named.variable().id().equals(condition.variable())
                || named.column().intervalSeconds() != 0
                || isCode(condition.variable(), named))
        .isPresent();
  }

  /** The selection without the conditions that are not {@link #isPortable portable}. */
  public static Selection portable(Selection selection) {
    return selection.filteredBy(
        selection.bbox(), selection.where().stream().filter(Conditions::isPortable).toList());
  }

  /** Whether a condition can only be on a user's own column. */
  public static boolean isOwn(Condition condition) {
    return ConditionNames.resolve(condition.variable()).isEmpty();
  }

  /** The variables that select the columns of a condition which is not portable. */
  public static List<String> variables(Condition condition) {
    String name = condition.variable();
    Stream<String> id = ConditionNames.resolve(name).map(n -> n.variable().id()).stream();
    return Stream.concat(Stream.of(name), id).toList();
  }
}
