package org.mesohub.format.detect;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.LineReader;
import org.mesohub.format.read.LongValues;
import org.mesohub.format.records.JsonReaders;
import org.mesohub.format.source.influx.LineProtocolReader;
import org.mesohub.format.source.mesowest.CsvLayout;
import org.mesohub.format.source.mesowest.MesoWestDatReader;
import org.mesohub.format.source.mesowest.MesoWestOrCsvReader;
import org.mesohub.format.source.mesowest.MesoWestRowParser;
import org.mesohub.format.source.metar.MetarReader;
import org.mesohub.format.source.nccsv.NccsvReader;
import org.mesohub.format.source.oklahoma.OklahomaReader;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.layout.TableLayouts;
import org.mesohub.format.text.CsvFields;
import org.mesohub.format.text.LineSplitter;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.notice.PutCode;

/**
 * Chooses the reader of a text by its first lines. Whatever has no reader of its own is a table.
 */
final class FormatDetector {
  /** What is accepted, for messages. */
  private static final int LINES_MAX = 100;

  private static final int QUOTED_CHARS_MAX = 60;

  private static final Pattern ERDDAP_NUMBER = Pattern.compile("NaN|-?[0-9]+\\.(?:0|[0-9]*[1-9])");
  private static final Pattern TIME_CELL =
      Pattern.compile("(?:^|[,\t])[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]+Z[,\t]");
  private static final Pattern ALIGNED_HEADING = Pattern.compile("NETWORK {2,}STATION {2,}TIME\\b");

  /** In such a heading: a text column, or a readable name, which has no brackets. */
  private static final Pattern SPACED_CELLS =
      Pattern.compile("!text| [^ \\[a-z]*+[a-z][^ \\[]*+( |$)");

  /** In HTML or XML: a table, or the namespace of a spreadsheet. */
  private static final Pattern MARKUP_TABLE =
      Pattern.compile("(?i)<table\\b|schemas-microsoft-com:office:(excel|spreadsheet)");

  private FormatDetector() {}

  /** The reader for a text that begins with these bytes; throws for what is no text. */
  static FormatReader reader(byte[] head, ReaderOptions options, RowSink sink) {
    List<String> lines = lines(head);
    FormatReader json =
        isLineProtocol(lines, options) || !isText(lines)
            ? null
            : JsonReaders.reader(head, 0, head.length, options, sink);
    return json == null ? ofLines(lines, options, sink) : json;
  }

  /** The same for a text that cannot be JSON. */
  static LineReader ofLines(byte[] head, ReaderOptions options, RowSink sink) {
    return ofLines(lines(head), options, sink);
  }

  private static List<String> lines(byte[] head) {
    return new String(head, StandardCharsets.UTF_8)
        .lines()
        .filter(line -> !line.isBlank())
        .limit(LINES_MAX)
        .map(String::stripTrailing)
        .toList();
  }

  private static boolean isLineProtocol(List<String> lines, ReaderOptions options) {
    return options.profiles().selected().equals(LineProtocolReader.FORMAT)
        || LineProtocolReader.recognizes(lines);
  }

  private static boolean isText(List<String> lines) {
    return !lines.isEmpty() && lines.get(0).indexOf(0) < 0;
  }

  private static LineReader ofLines(List<String> lines, ReaderOptions options, RowSink sink) {
    if (isLineProtocol(lines, options)) {
      return new LineProtocolReader(options, sink);
    }
    if (!isText(lines)) {
      throw new FormatException(
          PutCode.FORMAT_UNKNOWN.of(
              lines.isEmpty()
                  ? "input holds only blank lines"
                  : "input is binary data, its first line holds a zero byte"));
    }
    if (NccsvReader.begins(lines.get(0))) {
      return new NccsvReader(lines.get(0), options, sink);
    }
    LineReader own = options.hints().mapping().isEmpty() ? ownReader(lines, options, sink) : null;
    return own == null ? TableLayouts.reader(options, sink, FormatDetector::unknown) : own;
  }

  private static @Nullable LineReader ownReader(
      List<String> lines, ReaderOptions options, RowSink sink) {
    String first = lines.get(0);
    if (MesoWestDatReader.begins(first)) {
      return new MesoWestDatReader(options, sink);
    }
    if (OklahomaReader.begins(first)) {
      return new OklahomaReader(options, sink);
    }
    if (isMesoWest(first)) {
      return new MesoWestOrCsvReader(false, options, sink);
    }
    if (isContractCsv(lines)) {
      return new MesoWestOrCsvReader(true, options, sink);
    }
    if (MetarReader.recognizes(lines)) {
      return new MetarReader(options, sink);
    }
    if (first.stripLeading().startsWith("<")
        && lines.stream().anyMatch(MARKUP_TABLE.asPredicate())) {
      throw new FormatException(
          "input is a table in HTML or XML, which some programs name .xls; unless it is an error page, open it in a spreadsheet program and save it as .xlsx or CSV");
    }
    // In an aligned table, a text with a space and an empty cell would shift the values of a row.
    if (first.stripLeading().startsWith("<")
        || (ALIGNED_HEADING.matcher(first).lookingAt() && SPACED_CELLS.matcher(first).find())
        || (first.length() >= LineSplitter.LINE_BYTES_MAX && first.indexOf(',') < 0)) {
      throw unknown(first);
    }
    return null;
  }

  private static boolean isMesoWest(String line) {
    byte[] b = line.getBytes(StandardCharsets.UTF_8);
    return line.strip().startsWith(MesoWestRowParser.PARM)
        || (line.strip().startsWith("STN ") && line.contains("YYMMDD/HHMM"))
        || (b.length > 22
            && ",;\t".indexOf(b[8]) < 0
            && Timestamps.parseMesoWest(b, 9) != Timestamps.INVALID);
  }

  /** Whether the first row, under the contract's heading or none, is as the contract writes it. */
  private static boolean isContractCsv(List<String> lines) {
    List<String> first = fields(lines.get(0));
    if (!CsvLayout.isHeading(first)) {
      return isContractRow(first) && !isErddapRow(first);
    }
    return lines.size() == 1 || isContractRow(fields(lines.get(1)));
  }

  private static boolean isContractRow(List<String> fields) {
    return fields.size() >= CsvLayout.STATION_ROW_FIELDS
        && fields.size() <= CsvLayout.NAMES.size() + 1
        && Timestamps.parse(fields.get(1)) != Timestamps.INVALID;
  }

  /** Whether a row is spelled as in an HTTP table, whose columns and units can be any. */
  private static boolean isErddapRow(List<String> fields) {
    List<String> numbers =
        fields.stream()
            .skip(2)
            .filter(cell -> cell.equals("NaN") || CellKinds.isNumber(cell))
            .toList();
    return fields.get(1).endsWith("Z")
        && !numbers.isEmpty()
        && numbers.stream().allMatch(ERDDAP_NUMBER.asMatchPredicate());
  }

  private static List<String> fields(String line) {
    var fields = new CsvFields();
    byte[] b = line.getBytes(StandardCharsets.UTF_8);
    return fields.split(b, 0, b.length) < 0 ? List.of() : fields.strings();
  }

  private static FormatException unknown(String firstLine) {
    String line = firstLine.strip();
    String cut = LongValues.truncate(line, QUOTED_CHARS_MAX);
    if (!line.startsWith("<") && TIME_CELL.matcher(line).find()) {
      return new FormatException(PutCode.TABLE_LACKS_HEADING.of());
    }
    if (ALIGNED_HEADING.matcher(line).lookingAt()) {
      return new FormatException(
          "the input is a table that 'mesohub get' aligned for reading; get it with --format csv or json",
          PutCode.TABLE_IS_ALIGNED.of());
    }
    String hint =
        line.startsWith("<") ? " (HTML or XML: perhaps an error page was downloaded)" : "";
    return new FormatException(
        PutCode.FORMAT_UNKNOWN.of(
            "not a known format: first line is '%s'%s"
                .formatted(cut.replaceAll("\\p{Cntrl}", "?"), hint)));
  }
}
