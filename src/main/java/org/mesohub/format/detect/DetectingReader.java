package org.mesohub.format.detect;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.mesohub.format.ArrayInput;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.binary.container.Layer;

/**
 * A reader that detects the format: the first bytes identify a container or a binary format, and
 * anything else goes to {@link TextDetector}. The content of a container goes to another instance.
 */
public final class DetectingReader implements FormatReader {
  private final Layer layer;

  public DetectingReader(ReaderOptions options, RowSink sink) {
    this(Layer.outermost(options, sink, DetectingReader::new, TextDetector::ofLines));
  }

  private DetectingReader(Layer layer) {
    this.layer = layer;
  }

  @Override
  public String read(InputStream in) throws IOException {
    byte[] head = in.readNBytes(BinaryFormats.HEAD_BYTES);
    FormatReader binary = BinaryFormats.reader(head, layer);
    FormatReader reader = binary == null ? new TextDetector(layer.options(), layer.sink()) : binary;
    String format = reader.read(ArrayInput.rewound(head, in));
    // A container verifies its checksum at the end, which the reader may not have needed.
    in.transferTo(OutputStream.nullOutputStream());
    return format;
  }
}
