package org.mesohub.web.statistics;

import java.util.List;
import java.util.Map;
import org.mesohub.format.FormulaGuard;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.web.table.ArrowWriter;
import org.mesohub.web.table.HtmlWriter;
import org.mesohub.web.table.JsonLinesWriter;
import org.mesohub.web.table.JsonTableWriter;
import org.mesohub.web.table.ParquetWriter;
import org.mesohub.web.table.SeparatedWriter;
import org.mesohub.web.table.TableColumn;
import org.mesohub.web.table.TableWriter;
import org.mesohub.web.table.XlsxWriter;

/** The formats of statistics. CSV and TSV have one heading line, as units are a column. */
public final class StatisticsFormats {
  private StatisticsFormats() {}

  /** Throws {@link InvalidQueryException} for an unknown format. */
  public static TableWriter writer(String format, List<TableColumn> columns, FormulaGuard guard) {
    return switch (format) {
      case "csv" -> new SeparatedWriter(columns, ',', SeparatedWriter.Heading.NAMES, guard::apply);
      case "tsv" -> new SeparatedWriter(columns, '\t', SeparatedWriter.Heading.NAMES, guard::apply);
      case "json" -> new JsonTableWriter(columns, false);
      case "ndjson" -> new JsonLinesWriter(columns, true, false);
      case "html" -> new HtmlWriter(columns, false);
      case "parquet" -> new ParquetWriter(columns, Map.of());
      case "arrow" -> new ArrowWriter(columns);
      case "xlsx" -> new XlsxWriter(columns);
      default ->
          throw new InvalidQueryException(
              "format: '"
                  + format
                  + "' is not one of csv, tsv, json, ndjson, html, parquet, arrow, xlsx");
    };
  }
}
