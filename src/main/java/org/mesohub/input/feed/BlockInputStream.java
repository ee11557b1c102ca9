package org.mesohub.input.feed;

import java.io.IOException;
import java.io.InputStream;
import org.mesohub.Internal;

/** A stream that implements only the read into an array. */
@Internal
public abstract class BlockInputStream extends InputStream {
  @Override
  public final int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }
}
