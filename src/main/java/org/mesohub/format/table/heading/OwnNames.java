package org.mesohub.format.table.heading;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.Provenance;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;

/** The names by which Mesohub's own output is recognized. */
public final class OwnNames {
  public static final List<String> KEYS = List.of("network", "station", "time");

  /** Columns that a query adds to its result. */
  public static final Set<String> NOT_STORED =
      Stream.concat(Provenance.COLUMNS.stream().map(Column::variable), Stream.of("failed_checks"))
          .collect(Collectors.toUnmodifiableSet());

  /** In a row of units, declares a column of text. */
  public static final String TEXT = "text";

  private static final List<String> TABLE_START =
      List.of("network", "station", "time", "latitude", "longitude", "altitude");

  private OwnNames() {}

  /** Whether these are the columns of an HTTP table that was requested without a variable list. */
  public static boolean isWholeTable(List<String> names) {
    if (Collections.indexOfSubList(names, TABLE_START) != 0) {
      return false;
    }
    Set<String> variables =
        names.stream()
            .flatMap(name -> variable(name).stream())
            .map(Variable::id)
            .collect(Collectors.toSet());
    return VariableDictionary.mesowest().stream()
        .map(Column::variable)
        .allMatch(variables::contains);
  }

  /** The dictionary's variable behind a column name of an HTTP table. */
  public static Optional<Variable> variable(String name) {
    return dictionary(name, "").flatMap(column -> VariableDictionary.variable(column.variable()));
  }

  /**
   * The stored column behind a column of an HTTP table. A name outside the dictionary is kept as it
   * is, even if it is an everyday word for a variable.
   *
   * @param otherKind the kind of a variable outside the dictionary
   */
  public static Column column(String name, String unit, ValueKind otherKind) {
    Column known = dictionary(name, unit).orElse(null);
    if (known == null) {
      return ColumnNames.withIntervalOfName(
          new Column(name, "", 0, 0, UnitNames.code(unit).orElse(unit), otherKind));
    }
    // A table names the usual height only if the stored column does.
    String usual = VariableDictionary.usualLevel(known.variable());
    return usual.isEmpty() || !name.matches(".*_" + usual.replace('.', 'p') + "m(_[0-9]+)?")
        ? known
        : known.withLevel(usual);
  }

  private static Optional<Column> dictionary(String name, String unit) {
    return ColumnNames.dictionary(
        Heading.of(name.equals("altitude") ? "surface_altitude" : name, unit));
  }
}
