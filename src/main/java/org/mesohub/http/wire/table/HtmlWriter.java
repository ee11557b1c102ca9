package org.mesohub.http.wire.table;

import java.util.List;
import java.util.Map;
import org.mesohub.Internal;
import org.mesohub.format.ByteBuilder;

/** A page with nothing but the table; texts that are addresses can be clicked. */
public final class HtmlWriter implements TableWriter {
  private static final String HEAD =
      """
      <!DOCTYPE html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width">
      <meta name="color-scheme" content="light dark">
      <title>Mesohub</title>
      </head>
      <body>
      <table border="1" cellpadding="4" cellspacing="0">
      <thead>
      """;

  private final List<TableColumn> columns;
  private final boolean units;

  /**
   * @param units whether there is a line of units
   */
  public HtmlWriter(List<TableColumn> columns, boolean units) {
    this.columns = columns;
    this.units = units;
  }

  @Override
  public String mediaType() {
    return "text/html;charset=UTF-8";
  }

  @Override
  public void head(ByteBuilder out) {
    out.append(HEAD);
    out.append("<tr>");
    columns.forEach(column -> out.append("<th>" + escaped(column.name()) + "</th>"));
    if (units) {
      out.append("</tr>\n<tr>");
      columns.forEach(
          column -> out.append("<th>" + escaped(SeparatedWriter.units(column)) + "</th>"));
    }
    out.append("</tr>\n</thead>\n<tbody>\n");
  }

  @Override
  public void rows(Rows rows, ByteBuilder out) {
    for (int row = 0; row < rows.count(); row++) {
      out.append("<tr>");
      for (Cells cells : rows.cells()) {
        out.append("<td>");
        if (cells instanceof Cells.Texts) {
          out.append(linked(escaped(cells.text(row))));
        } else if (cells.has(row)) {
          out.advance(CellText.write(cells, row, out.reserve(CellText.BYTES_MAX), out.size()));
        }
        out.append("</td>");
      }
      out.append("</tr>\n");
    }
  }

  private static String linked(String escaped) {
    return escaped.matches("https?://\\S+")
        ? "<a href=\"" + escaped + "\">" + escaped + "</a>"
        : escaped;
  }

  @Internal
  public static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }

  @Override
  public void tail(ByteBuilder out, Map<String, String> notes) {
    out.append("</tbody>\n</table>\n");
    notes.forEach((name, text) -> out.append("<p>" + name + ": " + escaped(text) + "</p>\n"));
    out.append("</body>\n</html>\n");
  }
}
