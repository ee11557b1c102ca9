package org.mesohub.format.table;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.mesohub.format.text.CsvFields;
import org.mesohub.format.text.LineSplitter;

/**
 * Turns lines into records, and drops empty ones. A quoted cell may continue on the next lines. A
 * quote that is never closed costs only its own line: the lines after it are read again.
 */
final class RecordSplitter {
  private static final int LINES_MAX = 50;

  /** Narrower rows cannot be distinguished from prose by their number of fields. */
  private static final int DISTINCT_WIDTH_MIN = 3;

  @SuppressWarnings("ArrayRecordComponent")
  record Line(byte[] bytes, long number) {}

  private final Dialect dialect;
  private final Consumer<TableRow> rows;
  private final TableRow row;
  private final CsvFields fields;
  private final List<Line> open = new ArrayList<>();
  private final Deque<Line> again = new ArrayDeque<>();

  RecordSplitter(Dialect dialect, Consumer<TableRow> rows) {
    this.dialect = dialect;
    this.rows = rows;
    this.fields = new CsvFields(dialect.separator());
    this.row = new TableRow(fields);
  }

  void line(byte[] b, int from, int to, long number) {
    int start = from;
    // A power failure leaves NUL bytes before a logger's next line.
    while (start < to && b[start] == 0) {
      start++;
    }
    accept(b, start, to, number);
    drain();
  }

  /** Ends a record whose quote is still open. */
  void flush() {
    while (!open.isEmpty()) {
      abandon();
      drain();
    }
  }

  private void drain() {
    for (Line line = again.poll(); line != null; line = again.poll()) {
      accept(line.bytes, 0, line.bytes.length, line.number);
    }
  }

  private void accept(byte[] b, int from, int to, long number) {
    if (!open.isEmpty()) {
      open.add(new Line(Arrays.copyOfRange(b, from, to), number));
      continueRecord();
      return;
    }
    int end = trimmed(b, from, to);
    int count = fields.split(b, from, end);
    if (count == CsvFields.OPEN_QUOTE) {
      open.add(new Line(Arrays.copyOfRange(b, from, to), number));
    } else {
      emit(b, from, end, number, count < 0);
    }
  }

  private void continueRecord() {
    var joined = new ByteArrayOutputStream();
    for (Line line : open) {
      joined.writeBytes(line.bytes);
      joined.write('\n');
    }
    byte[] b = joined.toByteArray();
    if (open.size() > LINES_MAX
        || b.length > LineSplitter.LINE_BYTES_MAX
        || (isWholeRow(open.get(0)) && isWholeRow(open.get(open.size() - 1)))) {
      abandon();
      return;
    }
    int end = trimmed(b, 0, b.length - 1);
    int count = fields.split(b, 0, end);
    if (count == CsvFields.MALFORMED) {
      abandon();
    } else if (count >= 0) {
      long number = open.get(0).number;
      open.clear();
      emit(b, 0, end, number, false);
    }
  }

  private boolean isWholeRow(Line line) {
    int count = fields.splitPlain(line.bytes, 0, line.bytes.length);
    return dialect.width() >= DISTINCT_WIDTH_MIN
        && count >= dialect.width()
        && fields.strings().stream().anyMatch(CellKinds::isValue);
  }

  private void abandon() {
    Line first = open.get(0);
    for (int i = open.size() - 1; i > 0; i--) {
      again.push(open.get(i));
    }
    open.clear();
    emit(first.bytes, 0, trimmed(first.bytes, 0, first.bytes.length), first.number, true);
  }

  private void emit(byte[] b, int from, int to, long number, boolean hasStrayQuote) {
    if (hasStrayQuote) {
      fields.splitPlain(b, from, to);
    }
    dialect.rejoin(fields);
    if (!row.isEmptyFrom(0)) {
      fields.removeFormulaGuards();
      row.line = number;
      row.raw = b;
      row.rawFrom = from;
      row.rawTo = to;
      row.hasStrayQuote = hasStrayQuote;
      rows.accept(row);
    }
  }

  /** Without CR, spaces, and the NUL and Ctrl-Z with which loggers and DOS end a file. */
  private static int trimmed(byte[] b, int from, int to) {
    int end = to;
    while (end > from
        && (b[end - 1] == '\r' || b[end - 1] == ' ' || b[end - 1] == 0 || b[end - 1] == 0x1A)) {
      end--;
    }
    return end;
  }
}
