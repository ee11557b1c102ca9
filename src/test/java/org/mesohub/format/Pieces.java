package org.mesohub.format;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** An input that arrives in pieces: no read of it crosses the end of one. */
public final class Pieces {
  private final List<InputStream> pieces = new ArrayList<>();

  public void feed(byte[] buf, int off, int len) {
    pieces.add(new ByteArrayInputStream(Arrays.copyOfRange(buf, off, off + len)));
  }

  /** An input that is cut after every so many bytes. */
  public static Pieces of(byte[] input, int pieceBytes) {
    var cut = new Pieces();
    for (int at = 0; at < input.length; at += pieceBytes) {
      cut.feed(input, at, Math.min(pieceBytes, input.length - at));
    }
    return cut;
  }

  /** Returns the format. */
  public String readBy(FormatReader reader) {
    try {
      return reader.read(new SequenceInputStream(Collections.enumeration(pieces)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
