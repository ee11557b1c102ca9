package org.mesohub.format.table.layout.columns;

import java.util.List;
import java.util.Set;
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
 * @param isErddap whether it names its time and a measurement as an ERDDAP table of Mesohub does
 */
public record ExportKind(
    boolean hasCodes, boolean hasKeys, boolean isCsv, boolean isWholeTable, boolean isErddap) {
  public static final ExportKind NONE = new ExportKind(false, false, false, false, false);

  private static final Set<String> POSITION = Set.of("latitude", "longitude", "altitude");

  public static ExportKind of(Table table) {
    boolean hasCodes = table.names().stream().anyMatch(ColumnNames::isDistinctCode);
    boolean hasKeys =
        OwnNames.KEYS.stream().allMatch(key -> table.indexOfKey(List.of(key)) >= 0)
            || table.hasAll("STN", "MNET");
    boolean isCsv =
        hasKeys
            && (hasCodes
                || table.width() == 3
                || table.names().contains("GUST")
                || table.names().stream().anyMatch(name -> ColumnNames.label(name).isPresent()));
    List<String> names = table.headings().stream().map(Heading::name).toList();
    return new ExportKind(
        hasCodes, hasKeys, isCsv, OwnNames.isWholeTable(names), isErddap(table.headings()));
  }

  private static boolean isErddap(List<Heading> headings) {
    return headings.stream().anyMatch(one -> one.name().equals("time") && one.unit().equals("UTC"))
        && headings.stream()
            .map(Heading::name)
            .filter(name -> name.matches("[a-z0-9_]+") && !POSITION.contains(name))
            .anyMatch(name -> OwnNames.variable(name).isPresent());
  }

  public boolean isCertain() {
    return isCsv || isWholeTable;
  }

  public boolean mayBeHttpTable() {
    return hasKeys && !isCsv;
  }
}
