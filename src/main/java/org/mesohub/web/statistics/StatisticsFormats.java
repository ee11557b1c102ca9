package org.mesohub.web.statistics;

import java.util.List;
import org.mesohub.format.FormulaGuard;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.web.table.OutputFormat;
import org.mesohub.web.table.TableColumn;
import org.mesohub.web.table.TableWriter;

/** The formats of statistics. CSV and TSV have one heading line, as units are a column. */
public final class StatisticsFormats {
  private StatisticsFormats() {}

  /** Throws {@link InvalidQueryException} for an unknown format. */
  public static TableWriter writer(String format, List<TableColumn> columns, FormulaGuard guard) {
    return OutputFormat.parse(format).writer(columns, guard);
  }
}
