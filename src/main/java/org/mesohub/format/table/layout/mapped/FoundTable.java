package org.mesohub.format.table.layout.mapped;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnReport;
import org.mesohub.format.table.layout.columns.ExportKind;
import org.mesohub.observation.Column;

/** A table whose header has been read, with what its finder knows besides a mapping. */
public final class FoundTable {
  public final Table table;
  public final ColumnReport report;
  public final ExportKind export;

  /** The station that the header names; empty for none. */
  public String station = "";

  /** Reads a name of a long table that the mapping lacks; null to read it by itself. */
  public @Nullable Function<Heading, ColumnGuess> otherNames;

  /** Learns where a column is stored, which for an empty one is known only at its first value. */
  public ObjIntConsumer<Column> planned = (column, index) -> {};

  /** The sender's lines; null if these are the whole mapping. */
  public @Nullable MappingOverrides corrections;

  /** The positions of the columns that a record could not read as their layout does. */
  public final Set<Integer> defined = new HashSet<>();

  public FoundTable(Table table, ExportKind export) {
    this.table = table;
    this.report = new ColumnReport(table);
    this.export = export;
  }
}
