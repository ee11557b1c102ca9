package org.mesohub.format.source.oklahoma;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.TableCellParser;
import org.mesohub.format.read.TableReader;
import org.mesohub.format.text.CsvFields;
import org.mesohub.format.text.DecimalParser;
import org.mesohub.format.text.FieldText;
import org.mesohub.format.text.LineSplitter;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/**
 * Reads the Oklahoma Mesonet's MDF (all stations at one time) and MTS (one station, one day) files:
 * a copyright line, the base time from which minutes count, column names, and space-separated rows.
 * Numbers of -990 or less are codes for why a value is missing; they are kept as flags.
 */
public final class OklahomaReader extends TableReader {
  private static final Pattern FIRST_LINE = Pattern.compile("\\s*[0-9]{1,4}\\s+!.*");
  private static final Pattern BLANKS = Pattern.compile("\\s+");
  private static final String SOURCE = "oklahoma";
  private static final int BASE_FIELDS = 7;
  private static final double CODE_MAX = -990;
  private static final long MINUTE = 60_000_000L;

  private final CsvFields fields = new CsvFields(CsvFields.BLANKS);
  private final DecimalParser number = new DecimalParser();
  private int headings;
  private long base;
  private TableCellParser.@Nullable Cell[] columns = new TableCellParser.@Nullable Cell[0];
  private TableCellParser.@Nullable Cell[] codes = new TableCellParser.@Nullable Cell[0];
  private int station = -1;
  private int time = -1;

  public OklahomaReader(ReaderOptions options, RowSink sink) {
    super(options, sink);
  }

  public static boolean begins(String line) {
    return FIRST_LINE.matcher(line).matches();
  }

  @Override
  public String format() {
    return SOURCE;
  }

  @Override
  public @Nullable String line(byte[] b, int from, int to) {
    if (b[to - 1] == 0x1A) {
      return null; // the mark that DOS ended texts with
    }
    boolean heading = headings < 3 || hasMark(b, from, to);
    String text = heading ? new String(b, from, to - from, StandardCharsets.UTF_8) : "";
    if (begins(text)) {
      headings = 1; // files may be joined
      return null;
    }
    switch (headings++) {
      case 1 -> base(text);
      case 2 -> names(List.of(BLANKS.split(text.strip())));
      default -> {
        headings = 3;
        return row(b, from, to);
      }
    }
    return null;
  }

  private static boolean hasMark(byte[] b, int from, int to) {
    return LineSplitter.indexOf(b, from, to, (byte) '!') >= 0;
  }

  private void base(String line) {
    String[] f = BLANKS.split(line.strip());
    base =
        f.length == BASE_FIELDS
            ? Timestamps.parse(
                "%s-%s-%s %s:%s:%s"
                    .formatted(f[1], two(f[2]), two(f[3]), two(f[4]), two(f[5]), two(f[6])))
            : Timestamps.INVALID;
    if (base == Timestamps.INVALID) {
      throw new FormatException(
          "the second line of the Oklahoma file is '"
              + line.strip()
              + "', expected the number of variables and a time: 22 2018 03 16 00 00 00");
    }
  }

  private static String two(String digits) {
    return digits.length() == 1 ? "0" + digits : digits;
  }

  private void names(List<String> found) {
    station = found.indexOf("STID");
    time = found.indexOf("TIME");
    if (station < 0 || time < 0 || new HashSet<>(found).size() != found.size()) {

      throw new FormatException(
          "the third line of the Oklahoma file names no STID and TIME, or a column twice");
    }
    columns = new TableCellParser.@Nullable Cell[found.size()];
    codes = new TableCellParser.@Nullable Cell[found.size()];
    for (int i = 0; i < columns.length; i++) {
      if (i != station && i != time && !found.get(i).equals("STNM")) {
        Column column = TableCellParser.column(SOURCE, found.get(i), "", ValueKind.DECIMAL);
        columns[i] = cells.cell(found.get(i), column);
      }
    }
  }

  private @Nullable String row(byte[] b, int from, int to) {
    int count = fields.splitPlain(b, from, to);
    if (count != columns.length) {
      return "row has " + count + " fields, expected " + columns.length;
    }
    int minutes = number.parse(b, fields.start(time), fields.end(time));
    if (minutes < 0) {
      return FieldText.number("TIME", minutes, b, fields.start(time), fields.end(time));
    }
    long micros = base + Math.round(Decimal.toDouble(number.unscaled, minutes) * MINUTE);
    if (Math.abs(number.unscaled) > 1e9 || !TimeRange.ALL.contains(micros)) {
      return "TIME " + number.unscaled + " is not a number of minutes in some day";
    }
    filler.startRow();
    for (int i = 0; i < columns.length; i++) {
      TableCellParser.Cell cell = columns[i];
      if (cell != null) {
        rejectCell(value(cell, i, b, fields.start(i), fields.end(i)));
      }
    }
    return filler.endRow(b, fields.start(station), fields.end(station), 0, 0, micros);
  }

  private @Nullable String value(TableCellParser.Cell cell, int i, byte[] b, int from, int to) {
    int state = number.parse(b, from, to);
    if (state > CellState.ABSENT && Decimal.toDouble(number.unscaled, state) <= CODE_MAX) {
      cells.missing(cell);
      TableCellParser.Cell code = codes[i];
      if (code == null) {
        code = cells.cell(cell.name, VariableDictionary.flags(cell.column));
        codes[i] = code;
      }
      return cells.put(code, b, from, to);
    }
    return cells.put(cell, b, from, to);
  }
}
