package org.mesohub.format.table;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.mesohub.format.Reject;
import org.mesohub.format.text.CsvFields;

/** A record of a table. The reader reuses one instance; {@link #copy} outlives the call. */
public final class TableRow {
  private final CsvFields fields;
  long line;
  byte[] raw = new byte[0];
  int rawFrom;
  int rawTo;

  /** Whether its quotes are unbalanced, and it was split at every separator instead. */
  boolean hasStrayQuote;

  TableRow(CsvFields fields) {
    this.fields = fields;
  }

  public CsvFields fields() {
    return fields;
  }

  public int count() {
    return fields.count();
  }

  /** The text of a cell without surrounding blanks; empty beyond the row. */
  public String cell(int index) {
    return index >= 0 && index < count() ? fields.string(index).strip() : "";
  }

  public List<String> cells() {
    List<String> cells = fields.strings();
    cells.replaceAll(String::strip);
    return cells;
  }

  /** Whether a cell is a number or a time. */
  public boolean hasValues() {
    // Numbers come last, and are cheaper to recognize than times.
    for (int i = count() - 1; i >= 0; i--) {
      if (CellKinds.isValue(cell(i))) {
        return true;
      }
    }
    return false;
  }

  /** The first cell that is not empty. */
  public String firstCell() {
    for (int i = 0; i < count(); i++) {
      if (!fields.isEmpty(i)) {
        return cell(i);
      }
    }
    return "";
  }

  public boolean isComment() {
    String first = firstCell();
    return first.startsWith("#") && !CellKinds.isMissingWord(first);
  }

  /** Whether all cells from one on are empty. */
  public boolean isEmptyFrom(int index) {
    for (int i = index; i < count(); i++) {
      if (!fields.isEmpty(i)) {
        return false;
      }
    }
    return true;
  }

  /** The beginning of the record as it was written. */
  public String text() {
    return new String(raw, rawFrom, rawTo - rawFrom, StandardCharsets.UTF_8);
  }

  /** Approximate heap of a copy, bytes. */
  int weight() {
    return 160 + 8 * count() + 2 * (count() == 0 ? 0 : fields.end(count() - 1) - fields.start(0));
  }

  TableRow copy() {
    var copy = new TableRow(fields.copy());
    copy.line = line;
    copy.raw = Arrays.copyOfRange(raw, rawFrom, Math.min(rawTo, rawFrom + Reject.TEXT_BYTES_MAX));
    copy.rawTo = copy.raw.length;
    copy.hasStrayQuote = hasStrayQuote;
    return copy;
  }
}
