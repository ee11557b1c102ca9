package org.mesohub.format.source.mesowest;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.TableCellParser;
import org.mesohub.format.read.TableReader;
import org.mesohub.format.text.CsvFields;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/**
 * MesoWest's {@code mesowest.dat}: a {@code PARM} line that names the variables, then rows of
 * station, latitude, longitude, elevation in feet, network, {@code yyyyMMdd/HHmm} in UTC, and the
 * variables, separated by commas. Empty: not observed.
 */
public final class MesoWestDatReader extends TableReader {
  /** Also the source of the names in the dictionary that {@code .out} files do not have. */
  private static final String FORMAT = "mesowest-dat";

  private static final int STATION = 0;
  private static final int NETWORK = 4;
  private static final int TIME = 5;
  private static final int TIME_CHARS = 13;
  private static final int FIRST_VARIABLE = 6;

  /** Lines between the names and the first row that may be something else. */
  private static final int HEADING_LINES_MAX = 2;

  /** Units of variables that the dictionary does not have; those of others are not known. */
  private static final Map<String, String> UNITS =
      Map.of("HI6", "[degF]", "LO6", "[degF]", "HI24", "[degF]", "LO24", "[degF]");

  private final CsvFields fields = new CsvFields();
  private TableCellParser.@Nullable Cell[] columns = new TableCellParser.@Nullable Cell[0];
  private int headingLines;

  public MesoWestDatReader(ReaderOptions options, RowSink sink) {
    super(options, sink);
  }

  /** Whether a {@code PARM} line is this format's: the network is no variable of its rows. */
  public static boolean begins(String line) {
    return line.stripLeading().startsWith(MesoWestRowParser.PARM)
        && line.indexOf('=') > 0
        && !line.contains("MNET");
  }

  @Override
  public String format() {
    return FORMAT;
  }

  @Override
  public @Nullable String line(byte[] b, int from, int to) {
    // Stations do not begin with a blank; the names do.
    if (b[from] == ' ' || columns.length == 0) {
      String line = new String(b, from, to - from, StandardCharsets.US_ASCII);
      if (begins(line)) {
        heading(line);
        return null;
      }
    }
    int count = fields.splitPlain(b, from, to);
    if (count <= TIME || time() == Timestamps.INVALID) {
      if (headingLines > 0) {
        headingLines--;
        return null;
      }
      return count <= TIME
          ? "row has " + count + " fields, expected " + columns.length
          : "time "
              + FieldText.quote(fields.bytes(), fields.start(TIME), fields.end(TIME))
              + " is not yyyyMMdd/HHmm within 1800 to 2199";
    }
    headingLines = 0;
    boolean whole =
        count == columns.length || (count == columns.length + 1 && fields.isEmpty(count - 1));
    return whole ? row() : "row has " + count + " fields, expected " + columns.length;
  }

  private long time() {
    if (fields.end(TIME) - fields.start(TIME) != TIME_CHARS) {
      return Timestamps.INVALID;
    }
    long time = Timestamps.parseMesoWest(fields.bytes(), fields.start(TIME));
    boolean fits = time >= TimeRange.TIME_MIN_MICROS && time < TimeRange.TIME_END_MICROS;
    return fits ? time : Timestamps.INVALID;
  }

  private void heading(String line) {
    String[] names = line.substring(line.indexOf('=') + 1).strip().split(";", -1);
    BatchFiller.checkColumns(names.length);

    columns = new TableCellParser.@Nullable Cell[FIRST_VARIABLE + names.length];
    columns[1] = cells.cell("latitude", column("SLAT"));
    columns[2] = cells.cell("longitude", column("SLON"));
    columns[3] = cells.cell("elevation", column("SELV").withUnit("[ft_i]"));
    for (int i = 0; i < names.length; i++) {
      String name = names[i].strip();
      if (!name.isEmpty()) {
        columns[FIRST_VARIABLE + i] = cells.cell(name, column(name));
      }
    }
    headingLines = HEADING_LINES_MAX;
  }

  private static Column column(String name) {
    String source = VariableDictionary.named("mesowest", name).isPresent() ? "mesowest" : FORMAT;
    return TableCellParser.column(source, name, UNITS.getOrDefault(name, ""), ValueKind.DECIMAL);
  }

  private @Nullable String row() {
    byte[] b = fields.bytes();
    filler.startRow();
    for (int i = 0; i < columns.length; i++) {
      TableCellParser.Cell cell = columns[i];
      if (cell != null) {
        rejectCell(cells.put(cell, b, fields.start(i), fields.end(i)));
      }
    }
    return filler.endRow(
        b,
        fields.start(STATION),
        fields.end(STATION),
        fields.start(NETWORK),
        fields.end(NETWORK),
        time());
  }
}
