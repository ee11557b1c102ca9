package org.mesohub.format.detect;

import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;

/**
 * A reader that detects the format: buffers the first bytes until they identify a binary format or
 * gzip, and passes anything else to {@link TextDetector}.
 */
public final class DetectingReader implements FormatReader {
  private static final int MAGIC_BYTES = 8;

  private final ReaderOptions options;
  private final RowSink sink;
  private final boolean insideGzip;
  private final byte[] held = new byte[MAGIC_BYTES];
  private int heldLen;
  private @Nullable FormatReader reader;

  public DetectingReader(ReaderOptions options, RowSink sink, boolean insideGzip) {
    this.options = options;
    this.sink = sink;
    this.insideGzip = insideGzip;
  }

  @Override
  public String format() {
    return reader == null ? "" : reader.format();
  }

  @Override
  public void feed(byte[] buf, int off, int len) {
    int step = reader == null ? Math.min(len, MAGIC_BYTES - heldLen) : 0;
    System.arraycopy(buf, off, held, heldLen, step);
    heldLen += step;
    if (heldLen == MAGIC_BYTES) {
      reader().feed(buf, off + step, len - step);
    }
  }

  @Override
  public void finish() {
    reader().finish();
  }

  private FormatReader reader() {
    FormatReader known = reader;
    if (known == null) {
      known = detect();
      reader = known;
      known.feed(held, 0, heldLen);
    }
    return known;
  }

  private FormatReader detect() {
    if (!insideGzip && heldLen >= 2 && held[0] == 0x1F && held[1] == (byte) 0x8B) {
      return new GzipReader(new DetectingReader(options, sink, true), options.unpackedBytesMax());
    }
    String foreign = BinaryFormats.foreign(held, 0, heldLen);
    if (foreign != null) {
      throw new FormatException("input is " + foreign + "; " + FormatDetector.ACCEPTED, 0);
    }
    FormatReader binary = BinaryFormats.binary(held, heldLen, options, sink);
    return binary == null ? new TextDetector(options, sink) : binary;
  }
}
