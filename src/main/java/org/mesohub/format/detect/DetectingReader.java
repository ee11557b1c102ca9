package org.mesohub.format.detect;

import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.binary.container.Layer;

/**
 * A reader that detects the format: buffers the first bytes until they identify a container or a
 * binary format, and passes anything else to {@link TextDetector}. The content of a container goes
 * to another instance. After a failure it has released its resources.
 */
public final class DetectingReader implements FormatReader {
  private final Layer layer;
  private final byte[] held = new byte[BinaryFormats.HEAD_BYTES];
  private int heldLen;
  private @Nullable FormatReader reader;

  public DetectingReader(ReaderOptions options, RowSink sink) {
    this(Layer.outermost(options, sink, DetectingReader::new, TextDetector::new));
  }

  private DetectingReader(Layer layer) {
    this.layer = layer;
  }

  @Override
  public String format() {
    return reader == null ? "" : reader.format();
  }

  @Override
  public void feed(byte[] buf, int off, int len) {
    int step = reader == null ? Math.min(len, held.length - heldLen) : 0;
    System.arraycopy(buf, off, held, heldLen, step);
    heldLen += step;
    if (heldLen < held.length) {
      return;
    }
    try {
      reader().feed(buf, off + step, len - step);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  @Override
  public void finish() {
    try {
      reader().finish();
    } finally {
      close();
    }
  }

  @Override
  public void close() {
    if (reader != null) {
      reader.close();
    }
  }

  private FormatReader reader() {
    FormatReader known = reader;
    if (known == null) {
      FormatReader binary = BinaryFormats.reader(held, heldLen, layer);
      known = binary == null ? new TextDetector(layer.options(), layer.sink()) : binary;
      reader = known;
      known.feed(held, 0, heldLen);
    }
    return known;
  }
}
