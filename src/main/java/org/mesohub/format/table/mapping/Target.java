package org.mesohub.format.table.mapping;

import java.util.Locale;
import java.util.Optional;
import org.mesohub.format.MappedVariables;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.observation.Column;

/**
 * A mapping's line for a variable.
 *
 * @param reference the column, or the name in a long table
 * @param station whose column it is; empty if the rows name their station
 */
public record Target(String reference, Column column, Style style, String station) {
  /** A word before the label. Each takes the label as it stands, without resolving aliases. */
  public enum Style {
    /** No word. */
    USUAL,
    /** The cells decide whether a variable outside the dictionary holds numbers or text. */
    OWN,
    /** The cells are Mesohub's own output: any value is possible, and any word is a text. */
    VERBATIM,
    /** The flags are the source's own, even if they look like those of MADIS. */
    FOREIGN
  }

  public Target(String reference, Column column, Style style) {
    this(reference, column, style, "");
  }

  /** Whether a mapping would take the label of a column for another one, as Visibility[]. */
  public static boolean isAlias(Column column) {
    try {
      return !MappedVariables.column(ColumnNames.describe(column)).equals(Optional.of(column));
    } catch (IllegalArgumentException e) {
      return true;
    }
  }

  /** The line that stores a column exactly as given. */
  public static String line(Column column, String reference) {
    return new Target(reference, column, Style.USUAL).line();
  }

  public String line() {
    Style shown = style == Style.USUAL && isAlias(column) ? Style.OWN : style;
    String word = shown == Style.USUAL ? "" : shown.name().toLowerCase(Locale.ROOT) + " ";
    return word + ColumnNames.describe(column) + " = " + reference;
  }

  public Target with(Column other) {
    return new Target(reference, other, style, station);
  }

  /** The lines of a {@code columns : detected} mapping that read a column as a record says. */
  public static String lines(SensorRecord sensor, String reference) {
    Column column = sensor.untimed();
    if (column == null) {
      return "ignore : " + reference;
    }
    String line = line(column, reference);
    return sensor.isScaled()
        ? line + "\nscale " + reference + " : " + sensor.scale().toPlainString()
        : line;
  }
}
