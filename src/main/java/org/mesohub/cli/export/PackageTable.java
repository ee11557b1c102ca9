package org.mesohub.cli.export;

import java.util.List;
import java.util.stream.Stream;
import org.mesohub.cli.terminal.Csv;
import org.mesohub.format.FormulaGuard;

/** The CSV files of a package. A column is a name, with its Table Schema type unless it is text. */
enum PackageTable {
  networks(
      "The networks, as their operator describes them, with the licences of their rows.",
      "network title institution contact licence citation doi"),
  stations(
      "The stations as they were at their last row, and the times of their first and last rows.",
      "network station name latitude:number longitude:number elevation_m:number time_zone wigos"
          + " first:datetime last:datetime"),
  /** A column "name" would make a put read this as a list that renames the stations. */
  station_history(
      "Fields, identifiers, sensors, attributes, notes and former ids of the stations. A period"
          + " excludes its end, and an empty bound is open.",
      "network station kind property value from:datetime to:datetime"),
  flags(
      "Verdicts on values; where they overlap, the later row applies.",
      "network station variable from:datetime to:datetime grade reason"),
  adjustments(
      "Corrections of values, in the order in which they apply.",
      "network station variable from:datetime to:datetime operation amount:number unit reason"),
  /** Only if a station has an approval, so that packages from before approvals keep their bytes. */
  status(
      "The periods whose values their owner has approved as final, and those that are provisional.",
      "network station status from:datetime to:datetime"),
  sources(
      "The sources that the rows were put from, and the clusters that received them.",
      "cluster source licence");

  final String description;
  private final String columns;

  PackageTable(String description, String columns) {
    this.description = description;
    this.columns = columns;
  }

  /** A column of a table. */
  record Field(String name, String type) {}

  List<Field> fields() {
    return Stream.of(columns.split(" ", -1))
        .map(column -> (column + ":string").split(":", -1))
        .map(parts -> new Field(parts[0], parts[1]))
        .toList();
  }

  String file() {
    return name() + ".csv";
  }

  /** The table with only its heading. */
  Csv empty() {
    return new Csv(FormulaGuard.ON, fields().stream().map(Field::name).toArray(String[]::new));
  }
}
