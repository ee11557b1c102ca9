package org.mesohub.format.source.noaa;

import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;

/** What a row of ISD or LCD covers, by its {@code REPORT_TYPE}. */
public enum ReportKind {
  OBSERVATION,
  DAY,
  MONTH;

  /** The position of the report type; -1 if the table has none. */
  public static int index(Table table) {
    // LCD files until 2018 misspell it.
    return Math.max(table.indexOf("REPORT_TYPE"), table.indexOf("REPORTTPYE"));
  }

  public static ReportKind of(TableRow row, int index) {
    return switch (row.cell(index)) {
      case "SOD", "COOPD" -> DAY;
      case "SOM" -> MONTH;
      default -> OBSERVATION;
    };
  }
}
