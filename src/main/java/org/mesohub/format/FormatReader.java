package org.mesohub.format;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/**
 * Reads one input, and hands rows to its {@link RowSink} as soon as a batch is full. Exceptions of
 * the sink pass through.
 */
public interface FormatReader {
  /**
   * Reads the input once, and leaves it open.
   *
   * @return the name of its format, such as {@code mesowest}
   * @throws FormatException when the input as a whole cannot be read
   */
  String read(InputStream in) throws IOException;

  /** Reads an input that is in memory. */
  default String read(byte[] input) {
    try {
      return read(new ByteArrayInputStream(input));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
