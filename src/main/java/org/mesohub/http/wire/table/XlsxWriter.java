package org.mesohub.http.wire.table;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * An Excel workbook, written as rows arrive. Strings are inline, so no string table grows, and are
 * never formulas. A table that exceeds one sheet fails: most readers would ignore further sheets.
 */
public final class XlsxWriter implements TableWriter {
  public static final String MEDIA_TYPE =
      "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

  private static final int FLUSH_ROWS = 256;
  private static final int TEXT_LENGTH_MAX = 32_767;
  private static final int WIDTH_MAX = 60;
  private static final String TIME_FORMAT = "yyyy-mm-dd hh:mm:ss";

  /** Excel's serial number of 1970-01-01. */
  private static final int EPOCH_SERIAL = 25_569;

  /** 1900-03-01. Excel has no dates before 1900, and takes that year for a leap year. */
  private static final int SERIAL_MIN = 61;

  private final List<TableColumn> columns;
  private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
  private @Nullable Worksheet data;
  private int written;

  public XlsxWriter(List<TableColumn> columns) {
    if (columns.size() > Worksheet.MAX_COLS) {
      throw tooLarge(Worksheet.MAX_COLS, "columns");
    }
    this.columns = columns;
  }

  @Override
  public String mediaType() {
    return MEDIA_TYPE;
  }

  @Override
  public void head(ByteBuilder out) {
    Worksheet sheet = new Workbook(pending, "Mesohub", null).newWorksheet("Data");
    sheet.freezePane(0, 1);
    for (int i = 0; i < columns.size(); i++) {
      TableColumn column = columns.get(i);
      String units = SeparatedWriter.units(column);
      String heading = units.isEmpty() ? column.name() : column.name() + " (" + units + ")";
      sheet.inlineString(0, i, heading);
      sheet.style(0, i).bold().set();
      sheet.width(i, Math.min(WIDTH_MAX, Math.max(TIME_FORMAT.length(), heading.length()) + 1));
    }
    data = sheet;
  }

  @Override
  public void rows(Rows rows, ByteBuilder out) {
    if (written + rows.count() >= Worksheet.MAX_ROWS) {
      throw tooLarge(Worksheet.MAX_ROWS - 1, "rows");
    }
    Worksheet sheet = Objects.requireNonNull(data);
    try {
      for (int row = 0; row < rows.count(); row++) {
        written++;
        for (int column = 0; column < columns.size(); column++) {
          cell(sheet, column, rows.cells().get(column), row);
        }
        if (written % FLUSH_ROWS == 0) {
          sheet.flush();
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    drain(out);
  }

  private void cell(Worksheet sheet, int column, Cells cells, int row) {
    if (!cells.has(row)) {
      return;
    }
    if (cells instanceof Cells.Numbers) {
      sheet.value(written, column, cells.number(row));
    } else if (cells instanceof Cells.Times && serial(cells.number(row)) >= SERIAL_MIN) {
      sheet.value(written, column, serial(cells.number(row)));
      sheet.style(written, column).format(TIME_FORMAT).set();
    } else if (cells.text(row).length() > TEXT_LENGTH_MAX) {
      throw tooLarge(TEXT_LENGTH_MAX, "characters in a cell");
    } else {
      sheet.inlineString(written, column, cells.text(row));
    }
  }

  private static double serial(double epochSeconds) {
    return EPOCH_SERIAL + epochSeconds / 86_400;
  }

  @Override
  public void tail(ByteBuilder out, Map<String, String> notes) {
    Worksheet sheet = Objects.requireNonNull(data);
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
