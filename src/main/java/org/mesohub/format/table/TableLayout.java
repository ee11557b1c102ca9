package org.mesohub.format.table;

import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.observation.Column;

/** A format of delimited tables. Stateless; {@code TableLayouts} lists them. */
public interface TableLayout {
  /** The table in a sample if it has this layout, with its header consumed; else null. */
  @Nullable Table find(TableSample sample);

  /**
   * Plans how the rows of a table from {@link #find} are read.
   *
   * @throws FormatException if the header is unusable or an option is missing
   */
  TableSection open(Table table);

  /**
   * As {@link #open(Table)}, with the corrections of a mapping that has {@code columns : detected}.
   */
  default TableSection open(Table table, ColumnMapping corrections) {
    throw new FormatException(
        "this format defines its columns, so 'columns : detected' cannot correct them; nothing was stored: name all columns in the mapping");
  }

  /**
   * The field for a column that a user's mapping assigns, if this format has its own way of writing
   * these cells, such as scaled integers, flags or missing codes; else null.
   */
  default @Nullable FieldReader mappedField(Table table, int index, Column column) {
    return null;
  }
}
