package org.mesohub.storage.scan;

import java.util.List;
import java.util.Optional;
import org.mesohub.observation.Column;
import org.mesohub.observation.Named;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.rules.Target;
import org.mesohub.storage.scan.filter.CommonNames;
import org.mesohub.storage.scan.filter.ConditionNames;

/** Resolves the variable of a flag or an adjustment by the names that queries accept. */
public final class RuleNames {
  private RuleNames() {}

  /**
   * The targets of a name, several for a word such as {@code wind}. An unknown name stands for a
   * user's own column. Empty if the text is malformed.
   */
  public static List<Target> resolve(String text) {
    Optional<Column> labelled =
        text.contains("[") ? VariableDictionary.byLabel(text) : Optional.empty();
    if (labelled.isPresent()) {
      Column column = labelled.get();
      return List.of(
          new Target(
              column.variable(), column.level(), column.sensor(), interval(column, Target.ANY)));
    }
    Target given = Target.parse(text);
    if (given == null || given.variable().equals(Target.ALL)) {
      return given == null ? List.of() : List.of(given);
    }
    List<String> common = CommonNames.variables(given.variable());
    if (!common.isEmpty()) {
      List<String> included = renamed(given, common.get(0)).variables();
      return common.stream()
          .filter(id -> id.equals(common.get(0)) || !included.contains(id))
          .map(id -> renamed(given, id))
          .toList();
    }
    Column implied = ConditionNames.resolve(given.variable()).map(Named::column).orElse(null);
    if (implied == null) {
      return List.of(given);
    }
    boolean impliesLevel = given.level() == null && !implied.level().isEmpty();
    return List.of(
        new Target(
            implied.variable(),
            impliesLevel ? implied.level() : given.level(),
            given.sensor(),
            interval(implied, given.intervalSeconds())));
  }

  private static int interval(Column implied, int given) {
    return given != Target.ANY || implied.intervalSeconds() == 0
        ? given
        : implied.intervalSeconds();
  }

  private static Target renamed(Target target, String variable) {
    return new Target(variable, target.level(), target.sensor(), target.intervalSeconds());
  }

  /** The message for a name that neither the dictionary nor some stored columns have. */
  public static String unknown(String name, List<Column> stored) {
    return Suggestions.unknownVariable(name, stored).text();
  }
}
