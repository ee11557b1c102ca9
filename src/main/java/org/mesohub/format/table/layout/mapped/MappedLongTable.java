package org.mesohub.format.table.layout.mapped;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.mesohub.format.FormatException;
import org.mesohub.format.MappedVariables;
import org.mesohub.format.table.CellWriter;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.LongField;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.format.table.mapping.Target.Style;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;

/**
 * Plans the value of a table whose rows name their variable.
 *
 * @param timed gives a target the table's interval
 */
record MappedLongTable(FoundTable found, ColumnMapping mapping, UnaryOperator<Target> timed) {
  private static final int SKIPPED_NAMES_MAX = 100;

  FieldReader field(UsedColumns columns, MappedFields fields, boolean isProfile) {
    Table table = found.table;
    int value = columns.indexes(Role.VALUE)[0];
    int[] unit = columns.indexes(Role.UNIT);
    fields.checkColumnSettings(List.of(value));
    table.context().numbers().observe(table.values(value));
    int variable = columns.indexes(Role.VARIABLE)[0];
    int unitIndex = unit.length == 0 ? -1 : unit[0];
    var all =
        new LongField(
            table,
            variable,
            value,
            unitIndex,
            name ->
                found.otherNames != null && isOtherQuantity(name, variable, unitIndex)
                    ? found.otherNames.apply(name)
                    : longMeaning(name),
            (name, column) -> fields.named(name, value, new Target(name, column, Style.USUAL)));
    return isProfile ? onlyMapped(all, variable) : all;
  }

  /** A profile stores only the variables that it names, because the units of others are unknown. */
  private FieldReader onlyMapped(FieldReader all, int variable) {
    Set<String> skipped = new TreeSet<>();
    return new FieldReader() {
      @Override
      public void read(TableRow row, CellWriter out) {
        String name = row.cell(variable);
        if (mapping.values().containsKey(name)) {
          all.read(row, out);
        } else if (skipped.size() < SKIPPED_NAMES_MAX) {
          skipped.add(name);
        }
      }

      @Override
      public void finish() {
        all.finish();
        if (!skipped.isEmpty()) {
          found.table.note("not stored: " + String.join(", ", skipped));
        }
      }
    };
  }

  /** Whether the line for a name means other rows, as for rain in mm beside rain in mm/h. */
  private boolean isOtherQuantity(Heading name, int variable, int unit) {
    Column mapped = mapping.values().get(name.text());
    return mapped != null
        && Heading.of(name.text()).unit().isEmpty()
        && UnitNames.code(name.unit()).isPresent()
        && !fits(name.unit(), mapped)
        && found.table.rows().stream()
            .anyMatch(
                row -> row.cell(variable).equals(name.text()) && fits(row.cell(unit), mapped));
  }

  private static boolean fits(String unit, Column mapped) {
    return unit.isEmpty() || UnitNames.code(unit, mapped.unit()).isPresent();
  }

  /** By the mapping's line for the name; else by the name and unit; else as a mapping's target. */
  private ColumnGuess longMeaning(Heading name) {
    Column mapped = mapping.values().get(name.text());
    if (mapped != null) {
      var target = new Target(name.text(), inRowUnit(mapped, name), Style.USUAL);
      return new ColumnGuess(timed.apply(target).column(), Basis.EXACT);
    }
    if (found.otherNames != null) {
      return found.otherNames.apply(name);
    }
    ColumnGuess guess = ColumnGuess.of(name, false, ColumnNames.isDistinctCode(name.text()));
    if (!guess.lacksUnit()) {
      return guess;
    }
    Optional<Column> named =
        name.unit().isEmpty() ? MappedVariables.column(name.text()) : Optional.empty();
    if (named.isEmpty()) {
      throw new FormatException(
          "the variable '%s' has no unit; nothing was stored: add '%s = %s' to the mapping, with the unit for the ?"
              .formatted(name.text(), ColumnNames.describe(guess.column()), name.text()));
    }
    found.table.warn(
        "the table gives no unit for %s, which stands for %s; for another unit, add '%s = %s' to the mapping"
            .formatted(
                name.text(),
                ColumnNames.describe(named.get()),
                ColumnNames.describe(guess.column()),
                name.text()));
    return guess.with(named.get());
  }

  /** A row's own unit goes before the mapping's. */
  private Column inRowUnit(Column mapped, Heading name) {
    if (name.unit().isEmpty()
        || mapped.kind() == ValueKind.TEXT
        || mapping.scales().containsKey(name.text())) {
      return mapped;
    }
    Optional<String> unit = UnitNames.code(name.unit(), mapped.unit());
    if (unit.isEmpty() && !name.unit().equals(mapped.unit())) {
      found.table.warn(
          "the unit '%s' of %s is unknown, so the mapping's %s is used"
              .formatted(name.unit(), name.text(), mapped.unit()));
    }
    return unit.map(mapped::withUnit).orElse(mapped);
  }
}
