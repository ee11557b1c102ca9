package org.mesohub.format.read;

import java.io.IOException;
import java.io.InputStream;
import org.mesohub.format.ArrayInput;
import org.mesohub.format.FormatReader;
import org.mesohub.format.RowSink;
import org.mesohub.format.text.LineSplitter;

/** The base of readers that take their input line by line, and reject lines that are too long. */
public abstract class LineReader implements FormatReader, LineSplitter.Lines {
  protected final RowSink sink;
  protected final RejectReporter rejects;

  protected LineReader(RowSink sink) {
    this.sink = sink;
    this.rejects = new RejectReporter(sink);
  }

  /** Hands over what is left after the last line. */
  public abstract void finish();

  /** The name of the format; known at the latest after {@link #finish}. */
  public abstract String format();

  @Override
  public final String read(InputStream in) throws IOException {
    var splitter = new LineSplitter(this);
    var piece = new byte[ArrayInput.PIECE_BYTES];
    for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
      splitter.feed(piece, 0, count);
    }
    splitter.finish();
    finish();
    return format();
  }

  @Override
  public void tooLong(byte[] b, int off, int len, long line) {
    rejects.tooLong(line, b, off, len);
  }
}
