package org.mesohub.http.wire.erddap;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.OutputFormat.Trait;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableWriter;

/**
 * A file type of tabledap: one of ERDDAP's {@link FileType}s, or else a registered format.
 *
 * @param header the type if it describes columns and has no rows; otherwise null
 * @param isDescribing whether it describes the dataset beside its rows
 * @param hasNotes whether it has room for the notes of {@link TableWriter#tail}
 */
public record TableType(
    @Nullable FileType header, boolean isDescribing, boolean hasNotes, Writers writers) {
  /** Creates the writer of a response. */
  public interface Writers {
    TableWriter create(Dataset dataset, List<TableColumn> columns, FormulaGuard guard);
  }

  /** Throws {@link InvalidQueryException} for an unknown name. */
  public static TableType parse(String name) {
    if (OutputFormat.names().contains(name)
        && Stream.of(FileType.values()).noneMatch(type -> type.name().equals(name))) {
      var format = OutputFormat.parse(name);
      return new TableType(
          null,
          false,
          format.has(Trait.NOTES),
          (dataset, columns, guard) -> format.writer(columns, guard));
    }
    FileType type = FileType.parse(name);
    return new TableType(
        type.isHeader() ? type : null, type.isDescribing(), type.hasNotes(), type::writer);
  }
}
