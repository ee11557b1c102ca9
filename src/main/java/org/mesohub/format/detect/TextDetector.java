package org.mesohub.format.detect;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.profile.Profile;
import org.mesohub.format.records.IsdRecordReader;
import org.mesohub.format.table.layout.TableLayouts;
import org.mesohub.format.text.LineSplitter;
import org.mesohub.observation.notice.PutCode;

/**
 * The reader of any text: buffers its beginning, removes what differs between systems (byte order
 * mark, UTF-16, CR line ends), and delegates to a {@link Profile} or to the reader that {@link
 * FormatDetector} chooses.
 */
public final class TextDetector implements FormatReader {
  private static final int HEAD_BYTES = LineSplitter.LINE_BYTES_MAX + 8;
  private static final byte[] UTF8_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

  /** Leading characters by which UTF-16 without a mark is recognized. */
  private static final int UTF16_CHARS = 8;

  private final ReaderOptions options;
  private final RowSink sink;
  private final boolean isTranscoded;
  private byte[] head = new byte[1024];
  private int headLen;
  private @Nullable FormatReader reader;

  public TextDetector(ReaderOptions options, RowSink sink) {
    this(options, sink, false);
  }

  private TextDetector(ReaderOptions options, RowSink sink, boolean isTranscoded) {
    this.options = options;
    this.sink = sink;
    this.isTranscoded = isTranscoded;
  }

  @Override
  public String format() {
    return reader == null ? "" : reader.format();
  }

  @Override
  public void feed(byte[] buf, int off, int len) {
    int step = reader == null ? Math.min(len, HEAD_BYTES - headLen) : 0;
    if (reader == null) {
      if (headLen + step > head.length) {
        head = Arrays.copyOf(head, Math.max(headLen + step, 2 * head.length));
      }
      System.arraycopy(buf, off, head, headLen, step);
      headLen += step;
    }
    if (reader != null || headLen == HEAD_BYTES) {
      reader().feed(buf, off + step, len - step);
    }
  }

  @Override
  public void finish() {
    reader().finish();
  }

  private FormatReader reader() {
    FormatReader known = reader;
    if (known != null) {
      return known;
    }
    if (headLen == 0) {
      throw new FormatException(PutCode.FORMAT_UNKNOWN.of("input is empty"));
    }
    int from = 0;
    // A script that saves a download with a mark may add it to the download's own.
    while (hasMarkAt(from)) {
      from += UTF8_MARK.length;
    }
    boolean littleEndian = isUtf16(1);
    if (littleEndian || isUtf16(0)) {
      known = new Utf16Reader(littleEndian, new TextDetector(options, sink, true));
    } else if (hasCrLineEnds()) {
      known = new CrLineEndingReader(new TextDetector(options, sink, true));
    } else {
      known = ofContent(from);
    }
    reader = known;
    known.feed(head, from, headLen - from);
    head = new byte[0];
    return known;
  }

  private FormatReader ofContent(int from) {
    if (options.hints().mapping().isEmpty()) {
      Profile profile = options.profiles().find(head, from, headLen);
      if (profile != null) {
        return TableLayouts.reader(profile, options, sink);
      }
      if (IsdRecordReader.begins(head, from, headLen)) {
        return new IsdRecordReader(options, sink);
      }
    } else {
      FormatReader corrected =
          TableLayouts.corrected(() -> options.profiles().find(head, from, headLen), options, sink);
      if (corrected != null) {
        return corrected;
      }
    }
    FormatReader summary = ClimateSummaryReader.of(head, from, headLen, options, sink);
    return summary == null ? FormatDetector.reader(head, from, headLen, options, sink) : summary;
  }

  private boolean hasMarkAt(int at) {
    int end = at + UTF8_MARK.length;
    return end <= headLen && Arrays.equals(head, at, end, UTF8_MARK, 0, UTF8_MARK.length);
  }

  /**
   * @param high the position of the high byte in a character
   */
  private boolean isUtf16(int high) {
    if (isTranscoded || headLen < 2) {
      return false;
    }
    if (head[high] == (byte) 0xFE && head[1 - high] == (byte) 0xFF) {
      return true;
    }
    for (int i = 0; i < 2 * UTF16_CHARS; i += 2) {
      if (i + 1 >= headLen || head[i + high] != 0 || head[i + 1 - high] < '\t') {
        return false;
      }
    }
    return true;
  }

  /** Whether the first line ends in CR and none in CRLF: any LF is then inside a quoted cell. */
  private boolean hasCrLineEnds() {
    boolean sawCr = false;
    for (int i = 0; i + 1 < headLen; i++) {
      if (head[i] == 0 || (head[i] == '\n' && (!sawCr || head[i - 1] == '\r'))) {
        return false;
      }
      sawCr |= head[i] == '\r' && head[i + 1] != '\r' && head[i + 1] != '\n';
    }
    return sawCr;
  }
}
