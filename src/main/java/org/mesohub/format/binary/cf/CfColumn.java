package org.mesohub.format.binary.cf;

import java.math.BigDecimal;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;

/**
 * How a variable is presented to the table reader.
 *
 * @param column what it is stored as, apart from its coordinates; null if its own heading says so
 * @param conversion of its values to the column's unit and convention; null for none
 * @param hasLevel whether its vertical coordinate gives the level
 * @param spansBounds whether its time bounds give the interval, and their end the time
 */
public record CfColumn(
    @Nullable Column column,
    @Nullable UnaryOperator<BigDecimal> conversion,
    boolean hasLevel,
    boolean spansBounds) {
  static final CfColumn UNCHANGED = new CfColumn(null, null, false, false);

  /** The heading of the values at a level and over bounds of a length; null for the variable's. */
  public @Nullable String heading(String level, int seconds) {
    return column == null ? null : ColumnNames.describe(at(column, level, seconds));
  }

  /** The heading of their flags; null for the one that follows from the variable's name. */
  public @Nullable String flagsHeading(String level, int seconds) {
    return column == null
        ? null
        : ColumnNames.describe(VariableDictionary.flags(at(column, level, seconds)));
  }

  /** A coordinate's level as it is stored: empty for the variable's usual one. */
  public String level(String level) {
    return column != null && level.equals(VariableDictionary.usualLevel(column.variable()))
        ? ""
        : level;
  }

  Column at(Column base, String level, int seconds) {
    return base.withLevel(hasLevel ? level(level) : base.level())
        .withInterval(spansBounds ? seconds : base.intervalSeconds());
  }
}
