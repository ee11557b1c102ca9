package org.mesohub.format.source.mesowest;

import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.LineReader;

/**
 * Reads one file of observations: MesoWest {@code .out} or the contract's CSV, as detected from its
 * first line.
 */
public final class MesoWestOrCsvReader extends LineReader {
  private final BatchFiller filler;
  private final MesoWestRowParser mesowest;
  private final CsvRowParser csv;
  private final boolean isCsv;

  public MesoWestOrCsvReader(boolean isCsv, ReaderOptions options, RowSink sink) {
    super(sink);
    this.isCsv = isCsv;
    this.filler = new BatchFiller(options, sink);
    this.mesowest = new MesoWestRowParser(filler, rejects);
    this.csv = new CsvRowParser(filler, rejects, true);
  }

  @Override
  public String format() {
    return isCsv ? "csv" : "mesowest";
  }

  @Override
  public void finish() {
    filler.flush();
  }

  @Override
  public void line(byte[] b, int off, int len, long line) {
    if (isCsv) {
      csv.repairedRecord(b, off, len, line);
      return;
    }
    String bad = mesowest.heading(b, off, len);
    if (bad == null) {
      return;
    }
    if (!bad.isEmpty()) {
      throw new FormatException("line " + line + ": " + bad);
    }
    mesowest.record(b, off, len, line);
  }
}
