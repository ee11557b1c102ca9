package org.mesohub.http.wire.table;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.observation.Timestamps;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * An Excel workbook, written as rows arrive. Strings are inline, so no string table grows, and are
 * never formulas. A table that exceeds one sheet fails: most readers would ignore further sheets.
 */
public final class XlsxWriter implements TableWriter {
  public static final String MEDIA_TYPE =
      "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

  private static final int FLUSH_ROWS = 256;
  private static final int FLUSH_BYTES = 1 << 20;
  private static final int CELL_BYTES = 64;
  private static final int TEXT_LENGTH_MAX = 32_767;
  private static final int WIDTH_MAX = 60;
  private static final String TIME_FORMAT = "yyyy-mm-dd hh:mm:ss";
  private static final Pattern CLOCK =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\d( \\d\\d(:\\d\\d){1,2})?");

  /** Excel's serial number of 1970-01-01. */
  private static final int EPOCH_SERIAL = 25_569;

  /** 1900-03-01. Excel has no dates before 1900, and takes that year for a leap year. */
  private static final int SERIAL_MIN = 61;

  private final List<String> headings;
  private final Set<Integer> clocks;
  private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
  private @Nullable Worksheet data;
  private int written;
  private int heldBytes;

  public XlsxWriter(List<TableColumn> columns) {
    this(columns.stream().map(XlsxWriter::heading).toList(), Set.of());
  }

  /**
   * @param clocks the columns whose texts, such as {@code 2026-11-01 01:00} or {@code 2026-11-01},
   *     become dates that read the same
   */
  public XlsxWriter(List<String> headings, Set<Integer> clocks) {
    if (headings.size() > Worksheet.MAX_COLS) {
      throw tooLarge(Worksheet.MAX_COLS, "columns");
    }
    this.headings = headings;
    this.clocks = clocks;
  }

  private static String heading(TableColumn column) {
    String units = SeparatedWriter.units(column);
    return units.isEmpty() ? column.name() : column.name() + " (" + units + ")";
  }

  @Override
  public String mediaType() {
    return MEDIA_TYPE;
  }

  @Override
  public void head(ByteBuilder out) {
    Worksheet sheet = new Workbook(pending, "Mesohub", null).newWorksheet("Data");
    sheet.freezePane(0, 1);
    for (int i = 0; i < headings.size(); i++) {
      String heading = headings.get(i);
      sheet.inlineString(0, i, heading);
      sheet.style(0, i).bold().set();
      sheet.width(i, Math.min(WIDTH_MAX, Math.max(TIME_FORMAT.length(), heading.length()) + 1));
    }
    data = sheet;
  }

  @Override
  public void rows(Rows rows, ByteBuilder out) {
    requireRoom(rows.count());
    for (int row = 0; row < rows.count(); row++) {
      written++;
      for (int column = 0; column < headings.size(); column++) {
        cell(column, rows.cells().get(column), row);
      }
      endRow();
    }
    drain(out);
  }

  /** Appends a row of numbers, texts and nulls, which a column may mix. */
  public void row(List<@Nullable Object> cells, ByteBuilder out) {
    requireRoom(1);
    written++;
    for (int column = 0; column < cells.size(); column++) {
      Object cell = cells.get(column);
      if (cell instanceof Number number) {
        sheet().value(written, column, number);
      } else if (cell != null) {
        text(column, cell.toString());
      }
    }
    endRow();
    drain(out);
  }

  private Worksheet sheet() {
    return Objects.requireNonNull(data);
  }

  private void requireRoom(int rows) {
    if (written + rows >= Worksheet.MAX_ROWS) {
      throw tooLarge(Worksheet.MAX_ROWS - 1, "rows");
    }
  }

  private void endRow() {
    heldBytes += CELL_BYTES * headings.size();
    if (written % FLUSH_ROWS == 0 || heldBytes >= FLUSH_BYTES) {
      heldBytes = 0;
      try {
        sheet().flush();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void cell(int column, Cells cells, int row) {
    if (!cells.has(row)) {
      return;
    }
    if (cells instanceof Cells.Numbers) {
      sheet().value(written, column, cells.number(row));
    } else if (!(cells instanceof Cells.Times && date(column, cells.number(row), TIME_FORMAT))) {
      text(column, cells.text(row));
    }
  }

  private void text(int column, String text) {
    if (text.length() > TEXT_LENGTH_MAX) {
      throw tooLarge(TEXT_LENGTH_MAX, "characters in a cell");
    }
    boolean isClock = clocks.contains(column) && CLOCK.matcher(text).matches();
    long micros = isClock ? Timestamps.parse(text) : Timestamps.INVALID;
    if (micros == Timestamps.INVALID
        || !date(column, micros / 1e6, TIME_FORMAT.substring(0, text.length()))) {
      sheet().inlineString(written, column, text);
      heldBytes += text.length();
    }
  }

  /** Writes nothing and returns false if Excel has no such date. */
  private boolean date(int column, double epochSeconds, String format) {
    if (serial(epochSeconds) < SERIAL_MIN) {
      return false;
    }
    sheet().value(written, column, serial(epochSeconds));
    sheet().style(written, column).format(format).set();
    return true;
  }

  private static double serial(double epochSeconds) {
    return EPOCH_SERIAL + epochSeconds / 86_400;
  }

  @Override
  public void tail(ByteBuilder out, Map<String, String> notes) {
    Worksheet sheet = sheet();
    try {
      sheet.finish();
      if (!notes.isEmpty()) {
        writeNotes(sheet.getWorkbook().newWorksheet("About"), notes);
      }
      sheet.getWorkbook().finish();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    drain(out);
  }

  /** A note that exceeds a cell continues in the next row. */
  private static void writeNotes(Worksheet sheet, Map<String, String> notes) {
    int row = 0;
    for (Map.Entry<String, String> note : notes.entrySet()) {
      String text = note.getValue();
      for (int from = 0; from < text.length(); from += TEXT_LENGTH_MAX) {
        sheet.inlineString(row, 0, note.getKey());
        sheet.inlineString(
            row++, 1, text.substring(from, Math.min(text.length(), from + TEXT_LENGTH_MAX)));
      }
    }
  }

  private void drain(ByteBuilder out) {
    out.append(pending.toByteArray());
    pending.reset();
  }

  private static InvalidQueryException tooLarge(int limit, String what) {
    return InvalidQueryException.tooLarge(
        String.format(
            Locale.ROOT,
            "xlsx: a sheet holds at most %,d %s; request less, or use csv or parquet",
            limit,
            what));
  }
}
