package org.mesohub.format.table.layout.columns;

import org.mesohub.observation.Column;

/** The column that a name outside a table names, and the one under that name itself. */
public record LoneHeading(Column column, Column own) {
  public static LoneHeading of(String name) {
    return new LoneHeading(ColumnGuess.ofName(name).column(), ColumnGuess.own(name));
  }
}
