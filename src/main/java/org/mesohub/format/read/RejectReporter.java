package org.mesohub.format.read;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.mesohub.format.Reject;
import org.mesohub.format.RowSink;
import org.mesohub.format.text.DecimalParser;
import org.mesohub.format.text.LineSplitter;

/** Reports malformed rows to the sink, and formats the reasons. */
public final class RejectReporter {
  /** Bytes of a bad field quoted in a reason. */
  private static final int QUOTED_BYTES_MAX = 40;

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

  /** Why a number did not parse. */
  public static String number(String column, int result, byte[] b, int off, int end) {
    return switch (result) {
      case DecimalParser.BLANK -> column + " is blank";
      case DecimalParser.TOO_MANY_DIGITS ->
          column + " " + quote(b, off, end) + " has more than 18 digits";
      default -> column + " " + quote(b, off, end) + " is not a number";
    };
  }

  public static String quote(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return quote(bytes, 0, bytes.length);
  }

  /** A field as text in quotes, cut and with control characters shown as '?'. */
  public static String quote(byte[] b, int off, int end) {
    String text =
        new String(b, off, Math.min(end - off, QUOTED_BYTES_MAX), StandardCharsets.UTF_8).strip();
    var quoted = new StringBuilder("'");
    text.codePoints().forEach(c -> quoted.appendCodePoint(Character.isISOControl(c) ? '?' : c));
    return quoted.append(end - off > QUOTED_BYTES_MAX ? "...'" : "'").toString();
  }
}
