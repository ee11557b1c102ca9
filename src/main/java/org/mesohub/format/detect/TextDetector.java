package org.mesohub.format.detect;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.table.MappedReader;
import org.mesohub.format.text.LineSplitter;

/**
 * A reader that detects the format: buffers the first bytes until they identify it, then delegates
 * to that format's reader. Two in sequence detect the format inside gzip.
 */
public final class TextDetector implements FormatReader {
  /** Bytes that decide whether any format of {@link FormatDetector#foreign} begins here. */
  private static final int MAGIC_BYTES = 8;

  private static final byte[] UTF8_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

  private final ReaderOptions options;
  private final RowSink sink;
  private byte[] held = new byte[1024];
  private int heldLen;
  private boolean any;
  private @Nullable FormatReader reader;

  public TextDetector(ReaderOptions options, RowSink sink) {
    this.options = options;
    this.sink = sink;
  }

  @Override
  public String format() {
    return reader == null ? "" : reader.format();
  }

  @Override
  public void feed(byte[] buf, int off, int len) {
    if (reader != null) {
      reader.feed(buf, off, len);
      return;
    }
    int at = off;
    int end = off + len;
    while (at < end) {
      // In small steps, so that what is held stays small and whole lines are seen as soon as they
      // are there.
      int step = Math.min(end - at, LineSplitter.LINE_BYTES_MAX + MAGIC_BYTES - heldLen);
      hold(buf, at, step);
      at += step;
      FormatReader made = decide(heldLen > LineSplitter.LINE_BYTES_MAX);
      if (made != null) {
        start(made);
        made.feed(buf, at, end - at);
        return;
      }
    }
  }

  @Override
  public void finish() {
    if (reader == null) {
      FormatReader made = decide(true);
      if (made == null) {
        throw new FormatException(
            (any ? "input holds only blank lines; " : "input is empty; ") + FormatDetector.ACCEPTED,
            0);
      }
      start(made);
      made.finish();
    } else {
      reader.finish();
    }
  }

  private void start(FormatReader made) {
    reader = made;
    boolean utf16 = made instanceof Utf16Reader;
    int skip = utf16 ? 2 : startsWithMark() ? UTF8_MARK.length : 0;
    made.feed(held, skip, heldLen - skip);
    held = new byte[0];
  }

  private void hold(byte[] buf, int off, int len) {
    any |= len > 0;
    if (heldLen + len > held.length) {
      held = Arrays.copyOf(held, Math.max(heldLen + len, held.length * 2));
    }
    System.arraycopy(buf, off, held, heldLen, len);
    heldLen += len;
  }

  /** The reader for what is held, or null when more is needed and may come. */
  private @Nullable FormatReader decide(boolean all) {
    if (heldLen >= 2 && isUtf16Mark(held[0] & 0xFF, held[1] & 0xFF)) {
      return new Utf16Reader((held[0] & 0xFF) == 0xFF, new TextDetector(options, sink));
    }
    if (heldLen < MAGIC_BYTES && !all) {
      return null;
    }
    int from = startsWithMark() ? UTF8_MARK.length : 0;
    if (!options.hints().mapping().isEmpty()) {
      return new MappedReader(options, sink);
    }
    if (all && hasReturnsOnly(from)) {
      return new CrLineEndingReader(new TextDetector(options, sink));
    }
    while (from < heldLen) {
      int lf = from;
      while (lf < heldLen && held[lf] != '\n') {
        lf++;
      }
      if (lf == heldLen && !all) {
        return null;
      }
      if (!isBlank(from, lf)) {
        return FormatDetector.reader(held, from, lf - from, options, sink);
      }
      from = lf + 1;
    }
    if (all && heldLen > LineSplitter.LINE_BYTES_MAX) {
      throw new FormatException(
          "the first " + heldLen + " bytes are blank; " + FormatDetector.ACCEPTED, heldLen);
    }
    return null;
  }

  private static boolean isUtf16Mark(int first, int second) {
    return (first == 0xFF && second == 0xFE) || (first == 0xFE && second == 0xFF);
  }

  /** Whether lines end in CR, with something after the first, and never in LF. */
  private boolean hasReturnsOnly(int from) {
    boolean any = false;
    for (int i = from; i < heldLen; i++) {
      if (held[i] == '\n' || held[i] == 0) {
        return false;
      }
      any |= held[i] == '\r' && i + 1 < heldLen;
    }
    return any;
  }

  private boolean startsWithMark() {
    return heldLen >= UTF8_MARK.length
        && Arrays.equals(held, 0, UTF8_MARK.length, UTF8_MARK, 0, UTF8_MARK.length);
  }

  private boolean isBlank(int from, int to) {
    for (int i = from; i < to; i++) {
      if (held[i] != ' ' && held[i] != '\r' && held[i] != '\t') {
        return false;
      }
    }
    return true;
  }
}
