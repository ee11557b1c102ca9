package org.mesohub.http.wire.statistics;

import java.util.List;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.storage.scan.InvalidQueryException;

/** The formats of statistics. CSV and TSV have one heading line, as units are a column. */
public final class StatisticsFormats {
  private StatisticsFormats() {}

  /** Throws {@link InvalidQueryException} for an unknown format. */
  public static TableWriter writer(String format, List<TableColumn> columns, FormulaGuard guard) {
    return OutputFormat.parse(format).writer(columns, guard);
  }
}
