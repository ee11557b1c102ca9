package org.mesohub.format.read;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;

/**
 * The base class of readers of line-oriented text tables, whose header defines the fields of the
 * rows.
 */
public abstract class TableReader extends LineReader {
  public final BatchFiller filler;
  public final TableCellParser cells;
  private final List<String> unreadable = new ArrayList<>();

  public TableReader(ReaderOptions options, RowSink sink) {
    super(sink);

    this.filler = new BatchFiller(options, sink);
    this.cells = new TableCellParser(filler);
  }

  /**
   * Takes a line that is not blank, without the blanks and the CR at its end.
   *
   * @return what is wrong with it as a row; null when nothing is, or when it was no row
   * @throws FormatException when it is a heading that cannot be read
   */
  public abstract @Nullable String line(byte[] b, int from, int to);

  /** After the last line. */
  public void ended() {}

  @Override
  public final void finish() {
    ended();
    filler.flush();
  }

  @Override
  public final void line(byte[] b, int off, int len, long line) {
    int end = off + len;
    while (end > off && (b[end - 1] == '\r' || b[end - 1] == ' ')) {
      end--;
    }
    if (!isBlank(b, off, end)) {
      unreadable.clear();
      String bad = line(b, off, end);
      if (bad != null) {
        rejects.add(line, bad, b, off, end - off);
      } else {
        for (String reason : unreadable) {
          rejects.addCell(line, reason, b, off, end - off);
        }
      }
    }
  }

  /** Whether there is nothing but separators, as spreadsheets write empty rows. */
  private static boolean isBlank(byte[] b, int off, int end) {
    for (int i = off; i < end; i++) {
      if (b[i] != ' ' && b[i] != ',' && b[i] != ';' && b[i] != '\t') {
        return false;
      }
    }
    return true;
  }

  /** Reports a cell of the current row as unreadable, if there is a reason. */
  public final void rejectCell(@Nullable String reason) {
    if (reason != null) {
      unreadable.add(reason);
    }
  }
}
