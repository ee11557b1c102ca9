package org.mesohub.http.wire.table;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;

/**
 * A column of a table.
 *
 * @param name as in URLs and headings: letters, digits and underscores
 * @param source what its cells are taken from
 * @param quantity what a {@link Source#VALUE} is, in the unit shown; null for others
 * @param units in the style of UDUNITS, {@code degree_C}; empty for texts and codes
 * @param mixed whether the dataset fills it from columns of several periods or kinds
 */
public record TableColumn(
    String name, Source source, @Nullable Column quantity, String units, boolean mixed) {
  /** A column that is not mixed. */
  public TableColumn(String name, Source source, @Nullable Column quantity, String units) {
    this(name, source, quantity, units, false);
  }

  /** Parts of a row. */
  public enum Source {
    TIME,
    STATION,
    NETWORK,
    VALUE
  }

  /** What cells hold. */
  public enum Type {
    TIME,
    NUMBER,
    TEXT
  }

  public Type type() {
    return switch (source) {
      case TIME -> Type.TIME;
      case STATION, NETWORK -> Type.TEXT;
      case VALUE -> quantity != null && quantity.kind() == ValueKind.TEXT ? Type.TEXT : Type.NUMBER;
    };
  }

  /** The same with other units written beside it. */
  public TableColumn withUnits(String others) {
    return new TableColumn(name, source, quantity, others, mixed);
  }

  /** The same under another name. */
  public TableColumn withName(String other) {
    return new TableColumn(other, source, quantity, units, mixed);
  }
}
