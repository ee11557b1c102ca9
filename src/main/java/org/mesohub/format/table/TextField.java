package org.mesohub.format.table;

import java.util.Set;
import org.mesohub.observation.Column;
import org.mesohub.observation.MadisAmounts;

/** A column of text. An empty cell is absent. */
public final class TextField implements FieldReader {
  private static final Set<String> NULLS = Set.of("None", "NULL", "null");

  private static final Set<String> MISSING =
      Set.of("M", "NAN", "NaN", "nan", "NA", "N/A", "#N/A", "-", "--", "/");

  private final String heading;
  private final int index;
  private final int slot;
  private final Column column;
  private final MissingCodes codes;
  private boolean verbatim;

  /**
   * @param index position in the rows; unused if the caller passes the cells to {@link #write}
   */
  public TextField(TableContext context, String heading, int index, Column column) {
    this.heading = heading;
    this.index = index;
    this.column = column;
    this.slot = context.cells.slot(column);
    this.codes = new MissingCodes(context.settings().missing());
  }

  public static TextField of(Table table, int index, Column column) {
    return new TextField(table.context(), table.name(index), index, column);
  }

  /** Whether a text is a database's or Python's word for no value. */
  static boolean isNull(String text) {
    return NULLS.contains(text);
  }

  /** For Mesohub's own CSV: every word is a text. */
  public TextField verbatim() {
    verbatim = true;
    return this;
  }

  @Override
  public void read(TableRow row, CellWriter out) {
    if (!row.fields().isEmpty(index)) {
      write(row.fields().string(index), out);
    }
  }

  /** Writes a text that is not empty. */
  public void write(String text, CellWriter out) {
    if (isMissing(text)) {
      out.missing(slot);
    } else {
      String stored = MadisAmounts.stored(heading, column, text);
      out.text(slot, heading, verbatim ? stored : stored.replace("\r\n", "\n"));
    }
  }

  /** Whether a text stands for no value. */
  public boolean isMissing(String text) {
    return !verbatim && (isNull(text) || MISSING.contains(text) || codes.hasWord(text));
  }

  /** Whether totals would leave out the amount that has this flag, as one of MADIS. */
  public boolean marksMadis(String flag) {
    return MadisAmounts.mayMark(column)
        && MadisAmounts.isMark(MadisAmounts.stored(heading, column, flag));
  }
}
