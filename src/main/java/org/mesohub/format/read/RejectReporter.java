package org.mesohub.format.read;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.mesohub.format.Reject;
import org.mesohub.format.RowSink;
import org.mesohub.format.text.LineSplitter;

/** Reports malformed rows to the sink, and formats the reasons. */
public final class RejectReporter {

  /** Longest reason kept, characters: some quote input of any length. */
  private static final int REASON_CHARS_MAX = 1_000;

  private final RowSink sink;

  public RejectReporter(RowSink sink) {
    this.sink = sink;
  }

  public void add(long line, String reason, byte[] b, int off, int len) {
    sink.reject(reject(line, reason, b, off, len));
  }

  public void add(long line, String reason, String row) {
    byte[] bytes = row.getBytes(StandardCharsets.UTF_8);
    add(line, reason, bytes, 0, bytes.length);
  }

  /** Reports a cell that cannot be read, with the text of its row. */
  public void addCell(long line, String reason, byte[] b, int off, int len) {
    sink.rejectCell(reject(line, reason, b, off, len));
  }

  private static Reject reject(long line, String reason, byte[] b, int off, int len) {
    int kept = Math.min(len, Reject.TEXT_BYTES_MAX);
    String shown = LongValues.truncate(reason, REASON_CHARS_MAX);
    return new Reject(line, shown, Arrays.copyOfRange(b, off, off + kept));
  }

  public void tooLong(long line, byte[] b, int off, int len) {
    add(line, "line is longer than " + LineSplitter.LINE_BYTES_MAX + " bytes", b, off, len);
  }
}
