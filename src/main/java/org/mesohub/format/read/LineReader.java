package org.mesohub.format.read;

import org.mesohub.format.FormatReader;
import org.mesohub.format.RowSink;
import org.mesohub.format.text.LineSplitter;

/** The base of readers that take their input line by line, and reject lines that are too long. */
public abstract class LineReader implements FormatReader, LineSplitter.Lines {
  protected final RowSink sink;
  protected final RejectReporter rejects;
  protected final LineSplitter splitter = new LineSplitter(this);

  protected LineReader(RowSink sink) {
    this.sink = sink;
    this.rejects = new RejectReporter(sink);
  }

  @Override
  public final void feed(byte[] buf, int off, int len) {
    splitter.feed(buf, off, len);
  }

  @Override
  public void tooLong(byte[] b, int off, int len, long line) {
    rejects.tooLong(line, b, off, len);
  }
}
