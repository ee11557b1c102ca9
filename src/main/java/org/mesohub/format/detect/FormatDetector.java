package org.mesohub.format.detect;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.mesowest.CsvLayout;
import org.mesohub.format.mesowest.MesoWestDatReader;
import org.mesohub.format.mesowest.MesoWestOrCsvReader;
import org.mesohub.format.mesowest.MesoWestRowParser;
import org.mesohub.format.mesowest.StationListReader;
import org.mesohub.format.metar.MetarReader;
import org.mesohub.format.synoptic.SynopticCsvReader;
import org.mesohub.format.synoptic.SynopticReader;
import org.mesohub.format.table.IemReader;
import org.mesohub.format.table.OklahomaReader;
import org.mesohub.format.table.Toa5Reader;
import org.mesohub.format.text.CsvFields;
import org.mesohub.observation.Timestamps;

/** Detects the format of an input from its first bytes. */
final class FormatDetector {
  /** What is accepted, for messages. */
  static final String ACCEPTED =
      "supported formats are MADIS netCDF, Synoptic JSON and CSV, IEM, Oklahoma MDF and MTS,"
          + " METAR, TOA5, any table with a --mapping, MesoWest .out and .dat, 16-column CSV"
          + " (STN,yyyy-MM-dd HH:mm:ss,MNET,...), CSV with a heading network,station,time,...,"
          + " and station lists (mesowest_csv.tbl, catalog.csv), plain or gzip";

  private static final int QUOTED_CHARS_MAX = 60;

  private FormatDetector() {}

  /**
   * Makes the reader for a text whose first line that is not blank is given; throws when there is
   * none.
   */
  static FormatReader reader(byte[] b, int off, int length, ReaderOptions options, RowSink sink) {
    int len = length;
    while (len > 0 && (b[off + len - 1] == '\r' || b[off + len - 1] == ' ')) {
      len--;
    }
    for (int i = off; i < off + len; i++) {
      if (b[i] == 0) {
        throw new FormatException(
            "input is binary data (or UTF-16), its first line holds a zero byte; " + ACCEPTED, i);
      }
    }
    String line = new String(b, off, len, StandardCharsets.UTF_8);
    String stripped = line.strip();
    FormatReader named = byBeginning(line.stripTrailing(), options, sink);
    if (named != null) {
      return named;
    }
    for (StationListReader.Dialect dialect : StationListReader.Dialect.values()) {
      if (line.toLowerCase(Locale.ROOT).startsWith(dialect.heading)) {
        return new StationListReader(dialect, options, sink);
      }
    }
    if (stripped.startsWith(MesoWestRowParser.PARM)
        || stripped.startsWith("STN ")
        || isMesoWestRecord(b, off, len)) {
      return new MesoWestOrCsvReader(false, options, sink);
    }
    if (isCsv(b, off, len)) {
      return new MesoWestOrCsvReader(true, options, sink);
    }
    throw new FormatException("not a known format: %s; %s".formatted(seen(stripped), ACCEPTED), 0);
  }

  /** The reader of a format that begins in a way of its own; null for none. */
  private static @Nullable FormatReader byBeginning(
      String line, ReaderOptions options, RowSink sink) {
    if (line.startsWith("{")) {
      return new SynopticReader(options, sink);
    }
    if (MesoWestDatReader.begins(line)) {
      return new MesoWestDatReader(options, sink);
    }
    if (IemReader.begins(line)) {
      return new IemReader(options, sink);
    }
    if (SynopticCsvReader.begins(line)) {
      return new SynopticCsvReader(options, sink);
    }
    if (OklahomaReader.begins(line)) {
      return new OklahomaReader(options, sink);
    }
    if (Toa5Reader.begins(line)) {
      return new Toa5Reader(options, sink);
    }
    return MetarReader.begins(line) ? new MetarReader(options, sink) : null;
  }

  private static boolean isMesoWestRecord(byte[] b, int off, int len) {
    return len > 22 && Timestamps.parseMesoWest(b, off + 9) != Timestamps.INVALID;
  }

  private static boolean isCsv(byte[] b, int off, int len) {
    var fields = new CsvFields();
    int count = fields.split(b, off, off + len);
    if (count < 3) {
      return false;
    }
    int start = fields.start(1);
    boolean row =
        count >= CsvLayout.STATION_ROW_FIELDS
            && count <= CsvLayout.CONTRACT.size() + 1
            && Timestamps.parse(fields.bytes(), start, fields.end(1) - start) != Timestamps.INVALID;
    return row || CsvLayout.isHeading(fields.strings());
  }

  private static String seen(String line) {
    String cut =
        line.length() > QUOTED_CHARS_MAX ? line.substring(0, QUOTED_CHARS_MAX) + "..." : line;
    String printable = cut.replaceAll("\\p{Cntrl}", "?");
    String quoted = "first line is '" + printable + "'";
    if (line.startsWith("<")) {
      return quoted + " (HTML or XML: perhaps an error page was downloaded)";
    }
    if (line.startsWith("[")) {
      return quoted + " (JSON)";
    }
    return line.matches("(?s).*[,;\t].*")
        ? quoted + " (a table: describe its columns with --mapping)"
        : quoted;
  }
}
