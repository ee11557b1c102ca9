package org.mesohub.cli.write;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.observation.Column;
import org.mesohub.observation.Units;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Suggestions;

/**
 * Warns about unknown variables and units in a column mapping, which are accepted but may be
 * misspelled.
 */
final class MappingWarnings {
  /** Who errs more often means another name. */
  private static final int LETTERS_PER_MISTAKE = 4;

  private MappingWarnings() {}

  /** A line for each unknown name and unit; none for a mapping that the node refuses. */
  static List<String> of(String mapping) {
    try {
      return ColumnMapping.parse(mapping).named().stream()
          .flatMap(MappingWarnings::of)
          .distinct()
          .toList();
    } catch (FormatException e) {
      return List.of();
    }
  }

  static Stream<String> of(Column column) {
    Variable variable = VariableDictionary.variable(column.variable()).orElse(null);
    if (variable == null) {
      return Stream.of(
          "the dictionary has no '%s', which becomes a custom variable%s"
              .formatted(
                  column.variable(),
                  nearest(column.variable())
                      .map(name -> "; the nearest name is " + name)
                      .orElse("")));
    }
    return Units.convertible(column.unit(), variable.unit())
        ? Stream.empty()
        : Stream.of(
            "the unit '%s' of %s is unknown, so its values are not converted; a known unit is '%s'"
                .formatted(column.unit(), variable.id(), variable.unit()));
  }

  /** Most names that nobody knows are right, and like none that is known. */
  private static Optional<String> nearest(String name) {
    List<String> known =
        Stream.concat(
                VariableDictionary.variables().stream().map(Variable::id),
                VariableDictionary.names("synoptic").keySet().stream())
            .toList();
    return Suggestions.closest(name, known, name.length() / LETTERS_PER_MISTAKE);
  }
}
