package org.mesohub.format.source.mesowest;

import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.RejectReporter;
import org.mesohub.format.source.contract.FusedFields;
import org.mesohub.format.text.LineSplitter;

/**
 * Reads one file of observations: MesoWest {@code .out} or the contract's CSV, as detected from its
 * first line.
 */
public final class MesoWestOrCsvReader implements FormatReader, LineSplitter.Lines {
  private final BatchFiller filler;
  private final RejectReporter rejects;
  private final MesoWestRowParser mesowest;
  private final CsvRowParser csv;
  private final boolean isCsv;
  private final LineSplitter splitter = new LineSplitter(this);

  public MesoWestOrCsvReader(boolean isCsv, ReaderOptions options, RowSink sink) {
    this.isCsv = isCsv;
    this.filler = new BatchFiller(options, sink);
    this.rejects = new RejectReporter(sink);
    this.mesowest = new MesoWestRowParser(filler, rejects);
    this.csv = new CsvRowParser(filler, rejects, true);
  }

  @Override
  public String format() {
    return isCsv ? "csv" : "mesowest";
  }

  @Override
  public void feed(byte[] buf, int off, int len) {
    splitter.feed(buf, off, len);
  }

  @Override
  public void finish() {
    splitter.finish();
    filler.flush();
  }

  @Override
  public void line(byte[] b, int off, int len, long line) {
    if (isCsv) {
      csvLine(b, off, len, line);
      return;
    }
    String bad = mesowest.heading(b, off, len);
    if (bad == null) {
      return;
    }
    if (!bad.isEmpty()) {
      throw new FormatException("line " + line + ": " + bad, 0);
    }
    mesowest.record(b, off, len, line);
  }

  private void csvLine(byte[] b, int off, int len, long line) {
    byte[] split = FusedFields.split(b, off, len);
    if (split == null) {
      csv.record(b, off, len, line);
    } else {
      csv.record(split, 0, split.length, line);
    }
  }

  @Override
  public void tooLong(byte[] b, int off, int len, long line) {
    rejects.tooLong(line, b, off, len);
  }
}
