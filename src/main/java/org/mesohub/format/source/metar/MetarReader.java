package org.mesohub.format.source.metar;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.LineReader;
import org.mesohub.format.read.TableCellParser;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;

/**
 * Reads METAR, SPECI and SYNOP reports from bulletins of the WMO's Global Telecommunication System
 * (framed or not), NOAA cycle files, Ogimet downloads, or files with one report per line. Reports
 * are held in blocks, to be dated together and to keep one of each station and time.
 */
public final class MetarReader extends LineReader {
  /** Heap of a block; about 60,000 reports. */
  private static final int BLOCK_BYTES_MAX = 24 << 20;

  private static final int RESERVE_STEP_BYTES = 4 << 20;

  /** Heap of a report besides its text, including the maps that date it. */
  private static final int REPORT_BYTES = 320;

  private record Key(String station, long time) {}

  private final boolean replaces;
  private final int blockBytesMax;
  private final BatchFiller filler;
  private final TableCellParser cells;
  private final BulletinParser parser;
  private final ReportDates dates;
  private final List<CodedReport> block = new ArrayList<>();
  private long blockBytes;
  private long reservedBytes;
  private long reports;
  private long synops;
  private long repeated;

  public MetarReader(ReaderOptions options, RowSink sink) {
    this(options, sink, BLOCK_BYTES_MAX);
  }

  MetarReader(ReaderOptions options, RowSink sink, int blockBytesMax) {
    super(sink);
    this.replaces = options.hints().settings().replace();
    this.blockBytesMax = blockBytesMax;
    this.filler = new BatchFiller(options, sink);
    this.cells = new TableCellParser(filler);
    this.parser = new BulletinParser(this::hold, rejects);
    this.dates = new ReportDates(options.hints(), sink);
    sink.wholeReports(ReportPrecedence.INSTANCE);
  }

  /**
   * Whether an input is for this reader, which refuses TAF and SHIP by name. Tables with a column
   * of reports are not.
   *
   * @param firstLines up to 100 lines that are not blank
   */
  public static boolean recognizes(List<String> firstLines) {
    return BulletinLines.recognizes(firstLines);
  }

  @Override
  public String format() {
    return synops > 0 && synops == reports ? "synop" : "metar";
  }

  @Override
  public void line(byte[] b, int off, int len, long line) {
    parser.line(new String(b, off, len, StandardCharsets.ISO_8859_1), line);
  }

  @Override
  public void tooLong(byte[] b, int off, int len, long line) {
    parser.endReport();
    rejects.tooLong(line, b, off, len);
  }

  @Override
  public void finish() {
    parser.endReport();
    writeBlock();
    filler.flush();
    // A replacement stores nothing, but removes what release 0.1.0 stored of a TAF.
    if (reports == 0 && parser.forecasts() > 0 && !replaces) {
      throw new FormatException(
          "this is a TAF, a forecast, not an observation; nothing was stored: put the airport's"
              + " METAR reports instead");
    }
    if (reports == 0 && parser.ships() > 0) {
      throw new FormatException(
          "this is a SHIP (BBXX) or SYNOP MOBIL (OOXX) bulletin, which Mesohub does not read;"
              + " nothing was stored: put the same reports in BUFR, or decode them to CSV first");
    }
    warnSkipped(parser.forecasts(), "TAF", "forecasts are not observations");
    warnSkipped(parser.ships(), "BBXX or OOXX", "Mesohub reads SYNOP of fixed land stations only");
    dates.finish();
    if (synops > 0) {
      sink.note(
          "SYNOP states no period for extreme temperatures and for the gust 911ff: they get the"
              + " periods of WMO's regional practice, as listed in docs/formats/sources.md");
    }
    if (repeated > 0) {
      sink.note(
          "%d %s the station and time of another; the correction or the fuller copy is kept"
              .formatted(repeated, repeated == 1 ? "report repeats" : "reports repeat"));
    }
  }

  private void warnSkipped(long count, String kind, String reason) {
    if (count > 0) {
      sink.warn(
          "skipped %d %s message%s: %s".formatted(count, kind, count == 1 ? "" : "s", reason));
    }
  }

  private void hold(CodedReport report) {
    reports++;
    synops += report.isSynop() ? 1 : 0;
    block.add(report);
    blockBytes += REPORT_BYTES + report.text().length();
    if (blockBytes >= reservedBytes + RESERVE_STEP_BYTES) {
      reservedBytes += RESERVE_STEP_BYTES;
      sink.reserve(reservedBytes);
    }
    if (blockBytes >= blockBytesMax) {
      writeBlock();
    }
  }

  private void writeBlock() {
    long[] times = dates.times(block);
    Map<Key, CodedReport> kept = new LinkedHashMap<>();
    for (int i = 0; i < times.length; i++) {
      CodedReport report = block.get(i);
      if (!TimeRange.ALL.contains(times[i])) {
        String reason = "the month of the other reports has no day " + report.day();
        rejects.add(report.line(), reason + "; check the date that was given", report.text());
        continue;
      }
      var key = new Key(report.station(), times[i]);
      CodedReport earlier = kept.get(key);
      repeated += earlier == null ? 0 : 1;
      if (earlier == null || ReportPrecedence.replacesByBulletin(report, earlier)) {
        kept.put(key, report);
      }
    }
    block.clear();
    blockBytes = 0;
    kept.forEach((key, report) -> write(report, key.time()));
  }

  private void write(CodedReport report, long time) {
    CodedReport.Decoded decoded = report.decode();
    filler.startRow();
    for (Map.Entry<Column, String> value : decoded.cells().entrySet()) {
      TableCellParser.Cell cell = cells.cell(value.getKey().variable(), value.getKey());
      if (value.getValue().equals(MetarReport.MISSING)) {
        cells.missing(cell);
      } else {
        byte[] text = bytes(value.getValue());
        cells.put(cell, text, 0, textEnd(text));
      }
    }
    if (ReportPrecedence.needsCorrectionNumber(report)) {
      cells.putCorrectionNumber(report.bulletinCorrection());
    }
    byte[] id = bytes(report.station());
    String fault = filler.endRow(id, 0, id.length, 0, 0, time);
    byte[] text = bytes(report.text());
    if (fault != null) {
      rejects.add(report.line(), fault, text, 0, text.length);
      return;
    }
    for (String problem : decoded.problems()) {
      rejects.addCell(report.line(), problem, text, 0, text.length);
    }
  }

  /** Where a text is cut to fit a cell: between characters. */
  private static int textEnd(byte[] text) {
    int end = Math.min(text.length, TableCellParser.TEXT_BYTES_MAX);
    while (end < text.length && (text[end] & 0xC0) == 0x80) {
      end--;
    }
    return end;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
