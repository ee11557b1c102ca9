package org.mesohub.http.wire.report;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.dhatim.fastexcel.StyleSetter;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.mesohub.weather.report.Report;
import org.mesohub.weather.report.Report.Cell;
import org.mesohub.weather.report.Report.Table;

/**
 * Renders a report as a workbook with one sheet. Numbers are stored unrounded, and their formats
 * show them as the page does. Texts are never formulas.
 */
public final class ReportXlsx {
  private static final int WIDTH_MIN = 11;

  private final Worksheet sheet;
  private final Map<Integer, Integer> widths = new HashMap<>();
  private int row;

  private ReportXlsx(Worksheet sheet) {
    this.sheet = sheet;
  }

  public static byte[] of(Report report) {
    var bytes = new ByteArrayOutputStream();
    try (var book = new Workbook(bytes, "Mesohub", null)) {
      new ReportXlsx(book.newWorksheet("Report")).write(report);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private void write(Report report) {
    sheet.setFitToPage(true);
    Stream.concat(report.heading().stream(), report.warnings().stream()).forEach(this::title);
    report.tables().forEach(this::table);
    row++;
    for (Report.Note note : report.notes()) {
      sheet.inlineString(row, 0, note.topic());
      sheet.inlineString(row++, 1, note.text());
    }
  }

  private void title(String text) {
    sheet.inlineString(row, 0, text);
    sheet.style(row++, 0).bold().set();
  }

  private void table(Table table) {
    row++;
    title(table.title());
    if (table.groups().size() > 1) {
      for (int first : table.groups()) {
        sheet.inlineString(row, first, table.headings().get(first).group());
      }
      row++;
    }
    cells(table.headings().stream().map(one -> Cell.of(one.name())).toList(), true);
    table.body().forEach(one -> cells(one.cells(), false));
    table.footer().forEach(one -> cells(one.cells(), true));
  }

  private void cells(List<Cell> cells, boolean isBold) {
    for (int column = 0; column < cells.size(); column++) {
      Cell cell = cells.get(column);
      StyleSetter style =
          sheet.style(row, column).horizontalAlignment(column == 0 ? "left" : "right");
      if (cell.number() != null) {
        sheet.value(row, column, cell.number());
        style.format(format(cell.text()));
      } else if (!cell.text().isEmpty()) {
        sheet.inlineString(row, column, cell.text());
      }
      (isBold || cell.isRecord() ? style.bold() : style).set();
      sheet.width(
          column, widths.merge(column, Math.max(WIDTH_MIN, cell.text().length() + 2), Math::max));
    }
    row++;
  }

  /** The number format that gives a text such as {@code +12.5*}. */
  private static String format(String text) {
    return text.replace("-", "")
        .replaceFirst("[0-9]+", "0")
        .replaceAll("[0-9]", "0")
        .replace("*", "\\*");
  }
}
