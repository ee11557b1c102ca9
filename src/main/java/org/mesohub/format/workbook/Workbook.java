package org.mesohub.format.workbook;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.mesohub.format.FormatException;
import org.mesohub.format.container.CsvFeed;
import org.mesohub.format.container.Decoding;
import org.mesohub.format.container.Layer;
import org.mesohub.format.container.Members;
import org.mesohub.format.container.Spool;
import org.mesohub.format.container.TextReaders;
import org.mesohub.format.container.ZipArchive;

/**
 * Reads each sheet of an Excel workbook (.xlsx) as a CSV file. A sheet that is refused and does not
 * look like observations is skipped with a warning, provided that another sheet is read.
 */
public final class Workbook {
  static final String FORMAT = "xlsx";
  static final Decoding DECODING = new Decoding("the workbook");

  private static final int SHEETS_MAX = 4_096;
  private static final int REFUSALS_SHOWN_MAX = 3;

  /** Rows with a date and a number from which a sheet is taken to hold observations. */
  private static final int DATED_ROWS_MIN = 2;

  private static final Pattern DATE = Pattern.compile("\\d{1,4}([-./])\\d\\d?\\1\\d{1,4}");
  private static final Pattern NUMBER = Pattern.compile("-?\\d+([.,]\\d+)?");

  private final Layer layer;
  private final TextReaders readers;
  private final Members sheets;
  private final CheckedParts parts;
  private final List<String> refusals = new ArrayList<>();
  private boolean delivered;

  /** Of the current sheet, up to {@link #DATED_ROWS_MIN}. */
  private int datedRows;

  private Workbook(Layer layer, TextReaders readers, CheckedParts parts) {
    this.layer = layer;
    this.readers = readers;
    this.sheets = new Members(layer);
    this.parts = parts;
  }

  /** Reads a workbook and returns the name of its format. */
  public static String read(ZipArchive archive, Layer layer, TextReaders readers) {
    var parts = new CheckedParts(archive, layer);
    try (ReadableWorkbook book = open(parts, layer)) {
      new Workbook(layer, readers, parts).read(book);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot use a temporary file", e);
    }
    return FORMAT;
  }

  /** The library takes either a named file or the whole workbook in memory. */
  private static ReadableWorkbook open(CheckedParts parts, Layer layer) throws IOException {
    Path copy = Spool.createFile(layer.options().temporary());
    try {
      parts.copyTo(copy);
      var options = new ReadingOptions(parts.hasStyles(), true);
      return DECODING.call(() -> new ReadableWorkbook(copy.toFile(), options));
    } finally {
      Files.delete(copy);
    }
  }

  private void read(ReadableWorkbook book) {
    List<Sheet> all = book.getSheets().toList();
    if (all.size() > SHEETS_MAX) {
      throw new FormatException(
          "the workbook has more than %d sheets; put it in parts".formatted(SHEETS_MAX), 0);
    }
    var cells = new CellTexts(book.isDate1904(), parts.uncalculated(), layer.sink());
    all.forEach(sheet -> read(sheet, cells));
    if (!delivered && !refusals.isEmpty()) {
      throw new FormatException(
          String.join("\n", refusals.subList(0, Math.min(refusals.size(), REFUSALS_SHOWN_MAX))), 0);
    }
    if (sheets.format().isEmpty()) {
      throw new FormatException("the workbook has no cells with values; check the file", 0);
    }
    for (String refusal : refusals) {
      layer.sink().warn("skipped " + refusal.split("[;\n]", 2)[0]);
    }
    if (parts.uncalculated() || parts.lacksResults()) {
      layer
          .sink()
          .warn(
              "the workbook has formulas that were never calculated, which are read as empty; open it in a spreadsheet program, recalculate it, save it and put it again");
    }
    sheets.finish();
  }

  private void read(Sheet sheet, CellTexts cells) {
    String label = "sheet '" + Members.label(String.valueOf(sheet.getName())) + "'";
    Members.Member member = sheets.open(label, sink -> readers.open(layer.options(), sink));
    datedRows = 0;
    try (Stream<Row> stream = DECODING.call(sheet::openStream)) {
      var csv = new CsvFeed(layer, FORMAT, member);
      if (convert(stream.iterator(), cells, csv)) {
        csv.finish();
      }
    } catch (FormatException e) {
      if (!member.wasRefused() || member.hasDelivered() || datedRows == DATED_ROWS_MIN) {
        throw e;
      }
      refusals.add(String.valueOf(e.getMessage()));
    }
    delivered |= member.hasDelivered();
    if (member.hasDelivered() && sheet.getVisibility() != SheetVisibility.VISIBLE) {
      layer.sink().warn(label + " is hidden and was read; delete it if it is not to be stored");
    }
  }

  /** Writes each row on the line of its number; returns whether any has a value. */
  private boolean convert(Iterator<Row> rows, CellTexts cells, CsvFeed csv) {
    int lines = 0;
    int width = 0;
    for (int position = 0; DECODING.call(rows::hasNext); ) {
      Row row = rows.next();
      position = Math.max(position + 1, row.getRowNum());
      List<String> texts = cells.of(row);
      if (texts.isEmpty()) {
        continue;
      }
      if (datedRows < DATED_ROWS_MIN
          && texts.stream().anyMatch(text -> DATE.matcher(text).lookingAt())
          && texts.stream().anyMatch(text -> NUMBER.matcher(text).matches())) {
        datedRows++;
      }
      for (; lines < position - 1; lines++) {
        csv.endRow();
      }
      width = Math.max(width, texts.size());
      for (int i = 0; i < width; i++) {
        csv.cell(i < texts.size() ? texts.get(i) : "");
      }
      csv.endRow();
      lines++;
    }
    return lines > 0;
  }
}
