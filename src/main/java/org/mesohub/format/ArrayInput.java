package org.mesohub.format;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import org.apache.commons.io.input.CloseShieldInputStream;

/** The base of streams that implement only the reading of arrays. */
public abstract class ArrayInput extends InputStream {
  /** The size in which readers take their input, bytes. */
  public static final int PIECE_BYTES = 64 << 10;

  /** A stream again from its start, after its head has been read. */
  public static InputStream rewound(byte[] head, InputStream rest) {
    return new SequenceInputStream(
        new ByteArrayInputStream(head), CloseShieldInputStream.wrap(rest));
  }

  /** As {@link #read(byte[], int, int)}, with a positive length. */
  protected abstract int readSome(byte[] into, int off, int len) throws IOException;

  @Override
  public final int read(byte[] into, int off, int len) throws IOException {
    return len == 0 ? 0 : readSome(into, off, len);
  }

  @Override
  public final int read() throws IOException {
    var one = new byte[1];
    return readSome(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }
}
