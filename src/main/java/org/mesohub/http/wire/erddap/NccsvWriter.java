package org.mesohub.http.wire.erddap;

import java.util.List;
import java.util.Map;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.SeparatedWriter;
import org.mesohub.http.wire.table.SeparatedWriter.Heading;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableWriter;

/** CSV that carries all metadata in its head, which is how ERDDAPs read each other. */
final class NccsvWriter implements TableWriter {
  private final Dataset dataset;
  private final List<TableColumn> columns;
  private final SeparatedWriter rows;

  NccsvWriter(Dataset dataset, List<TableColumn> columns, FormulaGuard guard) {
    this.dataset = dataset;
    this.columns = columns;
    this.rows = new SeparatedWriter(columns, ',', Heading.NAMES, text -> escaped(text, guard));
  }

  @Override
  public String mediaType() {
    return "text/csv;charset=UTF-8";
  }

  @Override
  public void head(ByteBuilder out) {
    // The coverage of the rows is not known yet.
    HeaderText.nccsv(out, dataset.withoutCoverage(), columns);
    rows.head(out);
  }

  @Override
  public void rows(Rows some, ByteBuilder out) {
    rows.rows(some, out);
  }

  @Override
  public void tail(ByteBuilder out, Map<String, String> notes) {
    out.append("*END_DATA*\n");
  }

  /**
   * A text with NCCSV's backslash escapes. A formula gets its first character escaped in place of
   * an apostrophe, which readers of NCCSV would keep.
   */
  static String escaped(String text, FormulaGuard guard) {
    String escaped =
        text.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r").replace("\t", "\\t");
    return guard.apply(escaped).equals(escaped)
        ? escaped
        : "\\u%04X".formatted((int) escaped.charAt(0)) + escaped.substring(1);
  }
}
