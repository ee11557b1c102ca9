package org.mesohub.storage.scan;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.Named;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.rules.Target;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.storage.scan.filter.Comparison;
import org.mesohub.storage.scan.filter.ConditionNames;

/**
 * Defines the unit of a condition's numbers. It is the first of these:
 *
 * <ol>
 *   <li>the unit that the condition states;
 *   <li>that of a source's code, such as {@code TMPF};
 *   <li>the one that the request chooses for the variable;
 *   <li>that of the name in the dictionary, or the stored unit of a user's own column.
 * </ol>
 *
 * The engine and other clusters never apply the third rule: {@link #inUnits} does, once, where a
 * client's request enters. Clusters of all releases therefore agree on a forwarded condition.
 */
public final class Conditions {
  /** Sources whose names are codes for a variable in one unit; the others' names are words. */
  private static final Set<String> CODED = Set.of("mesowest", "mesowest-dat", "iem", "oklahoma");

  /** The field of the notices about conditions. */
  public static final String FIELD = "where";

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

  /** The condition with the chosen unit stated, if it applies and changes the meaning. */
  public static Condition inUnits(Condition condition, UnitChoice units) {
    String name = Derived.unitVariable(condition.variable());
    Named named = withImpliedUnit(name, condition).orElse(null);
    if (named == null || isCode(name, named)) {
      return condition;
    }
    String implied = named.column().unit();
    String chosen = units.unit(named.variable().id(), implied);
    return chosen.equals(implied)
        ? condition
        : new Condition(condition.variable(), condition.op(), condition.values(), chosen);
  }

  /** What a condition tests, if its numbers have a unit that it does not state. */
  public static Optional<Named> withImpliedUnit(Condition condition) {
    return withImpliedUnit(condition.variable(), condition);
  }

  private static Optional<Named> withImpliedUnit(String name, Condition condition) {
    return ConditionNames.resolve(name)
        .filter(named -> condition.unit().isEmpty() && !named.column().unit().isEmpty());
  }

  /**
   * One note for each condition whose bare numbers are not in the unit of the values shown, or that
   * passes over a rain counter among them.
   *
   * @param where after {@link #inUnits}
   * @param shown the columns of a result
   */
  public static List<Notice> unitNotes(List<Condition> where, List<Column> shown) {
    var notes = new ArrayList<Notice>();
    for (Condition condition : where) {
      withImpliedUnit(condition)
          .flatMap(named -> unitNote(condition, named, shown))
          .ifPresent(notes::add);
      if (ConditionNames.resolve(condition.variable())
          .filter(named -> named.variable().id().equals(PlainNames.PRECIPITATION))
          .isPresent()) {
        shown.stream()
            .filter(Target::isCounter)
            .map(Column::variable)
            .distinct()
            .forEach(
                id ->
                    notes.add(
                        ReadCode.COUNTER_NOT_TESTED.of(
                            WhereParser.text(condition), new Argument.Variable(id))));
      }
    }
    return notes.stream().map(note -> note.at(FIELD)).toList();
  }

  /** States the unit of each bare number whose variable is not among the columns of a result. */
  public static List<Notice> impliedUnits(List<Condition> where, List<Column> shown) {
    var notes = new ArrayList<Notice>();
    for (Condition condition : where) {
      withImpliedUnit(condition)
          .filter(named -> columnsOf(named, shown).findAny().isEmpty())
          .map(named -> new Argument.Unit(named.column().unit()))
          .ifPresent(
              unit ->
                  notes.add(
                      ReadCode.THRESHOLD_UNIT.of(WhereParser.text(condition), unit).at(FIELD)));
    }
    return notes;
  }

  private static Stream<Column> columnsOf(Named named, List<Column> shown) {
    String id = named.variable().id();
    return shown.stream()
        .filter(c -> c.variable().equals(id) || PlainNames.plainVariable(c.variable()).equals(id));
  }

  private static Optional<Notice> unitNote(Condition condition, Named named, List<Column> shown) {
    String implied = named.column().unit();
    return columnsOf(named, shown)
        .map(Column::unit)
        .filter(unit -> Units.convertible(implied, unit) && differs(condition, implied, unit))
        .findFirst()
        .map(
            unit ->
                ReadCode.THRESHOLD_IN_OTHER_UNIT.of(
                    WhereParser.text(condition),
                    new Argument.Unit(implied),
                    new Argument.Unit(unit)));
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
        .filter(
            named ->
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
