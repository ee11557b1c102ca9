package org.mesohub.format.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.LineReader;
import org.mesohub.format.text.LineCutter;
import org.mesohub.format.text.LineRules;
import org.mesohub.format.text.LineSplitter;

/**
 * The reader of all delimited tables. It detects the separator from the first lines, and gives the
 * records to {@link TableSections}. The result does not depend on how the input arrives.
 */
public final class DelimitedReader extends LineReader {
  private static final int DIALECT_BYTES = 256 << 10;

  private final TableContext context;
  private final TableSections sections;
  private final @Nullable LineCutter cutter;
  private final List<RecordSplitter.Line> firstLines = new ArrayList<>();
  private int firstBytes;
  private @Nullable RecordSplitter records;
  private boolean hasCells;

  /**
   * @param planner throws {@link FormatException} for a table that it cannot read
   */
  public DelimitedReader(TableContext context, Function<TableSample, TableSection> planner) {
    super(context.sink());
    this.context = context;
    this.sections = new TableSections(context, planner);
    LineRules rules = context.settings().lines();
    this.cutter =
        rules.isEmpty() ? null : new LineCutter(rules, context.settings().missing(), this::split);
  }

  @Override
  public String format() {
    return sections.format;
  }

  @Override
  public void finish() {
    if (cutter != null) {
      cutter.flush();
    }
    if (!hasCells) {
      records().flush();
    }
    sections.finish();
  }

  /** Whether it would divide some first lines at their commas, and so can take their cells. */
  public boolean splitsAtCommas(List<byte[]> lines) {
    return cutter == null
        && Dialect.detect(lines, context.settings().separator()).separator() == ',';
  }

  /** Takes a row whose cells another format has separated, in place of a line. */
  public void cells(CellRow cells, long line) {
    hasCells = true;
    TableRow row = cells.record(line);
    if (!row.isEmptyFrom(0)) {
      sections.add(row);
    }
  }

  @Override
  public void line(byte[] b, int off, int len, long line) {
    int to = off + len;
    int from = LineSplitter.afterMark(b, off, to);
    if (cutter == null) {
      split(b, from, to, line);
    } else {
      cutter.line(b, from, to, line);
    }
  }

  private void split(byte[] b, int from, int to, long line) {
    if (records != null) {
      records.line(b, from, to, line);
      return;
    }
    firstLines.add(new RecordSplitter.Line(Arrays.copyOfRange(b, from, to), line));
    firstBytes += to - from;
    if (firstLines.size() == Dialect.LINES_MAX || firstBytes >= DIALECT_BYTES) {
      records();
    }
  }

  @Override
  public void tooLong(byte[] b, int off, int len, long line) {
    if (records == null && firstBytes == 0 && !hasCells) {
      int commas = 0;
      for (int i = off; i < off + len; i++) {
        commas += b[i] == ',' ? 1 : 0;
      }
      BatchFiller.checkColumns(commas - 2);
      throw new FormatException(
          "the CSV heading is longer than "
              + LineSplitter.LINE_BYTES_MAX
              + " bytes; nothing was stored: split the file by columns");
    }
    super.tooLong(b, off, len, line);
  }

  private RecordSplitter records() {
    if (records == null) {
      List<byte[]> lines = firstLines.stream().map(line -> withoutCr(line.bytes())).toList();
      Dialect dialect = Dialect.detect(lines, context.settings().separator());
      sections.separator = dialect.separator();
      records = new RecordSplitter(dialect, sections::add);
      for (RecordSplitter.Line line : firstLines) {
        records.line(line.bytes(), 0, line.bytes().length, line.number());
      }
      firstLines.clear();
    }
    return records;
  }

  private static byte[] withoutCr(byte[] line) {
    int end = line.length;
    while (end > 0 && line[end - 1] == '\r') {
      end--;
    }
    return Arrays.copyOf(line, end);
  }
}
