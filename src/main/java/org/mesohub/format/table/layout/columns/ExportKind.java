package org.mesohub.format.table.layout.columns;

import java.util.List;
import java.util.stream.Stream;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.OwnNames;

/**
 * How much a table resembles Mesohub's own output.
 *
 * @param hasCodes whether it uses the codes of MesoWest or IEM
 * @param hasKeys whether it has Mesohub's key columns
 * @param isCsv whether it also has Mesohub's labels
 * @param isWholeTable whether it is an HTTP table with all its columns
 */
public record ExportKind(boolean hasCodes, boolean hasKeys, boolean isCsv, boolean isWholeTable) {
  public static final ExportKind NONE = new ExportKind(false, false, false, false);

  public static ExportKind of(Table table) {
    boolean hasCodes = table.names().stream().anyMatch(ColumnNames::isDistinctCode);
    boolean hasKeys =
        Stream.of("network", "station", "time").allMatch(key -> table.indexOfKey(List.of(key)) >= 0)
            || table.hasAll("STN", "MNET");
    boolean isCsv =
        hasKeys
            && (hasCodes
                || table.width() == 3
                || table.names().contains("GUST")
                || table.names().stream().anyMatch(name -> ColumnNames.label(name).isPresent()));
    List<String> names = table.headings().stream().map(Heading::name).toList();
    return new ExportKind(hasCodes, hasKeys, isCsv, OwnNames.isWholeTable(names));
  }

  public boolean isCertain() {
    return isCsv || isWholeTable;
  }

  public boolean mayBeHttpTable() {
    return hasKeys && !isCsv;
  }
}
