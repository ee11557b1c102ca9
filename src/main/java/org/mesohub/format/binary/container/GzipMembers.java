package org.mesohub.format.binary.container;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.io.input.BoundedInputStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ArrayInput;
import org.mesohub.format.FormatException;

/**
 * The content of concatenated gzip members. The library reads one at a time, because it would
 * refuse the zero bytes with which tapes and some servers pad a file.
 */
final class GzipMembers extends ArrayInput {
  /** The library keeps a header's name and comment in memory, and reads them byte by byte. */
  private static final int HEADER_BYTES_MAX = 1 << 20;

  private final Source source;
  private @Nullable InputStream member;

  GzipMembers(InputStream in) throws IOException {
    this.source = new Source(BoundedInputStream.builder().setInputStream(in).get());
  }

  @Override
  protected int readSome(byte[] into, int off, int len) throws IOException {
    while (member != null || source.skipPadding()) {
      int count = inflate(into, off, len);
      if (count >= 0) {
        return count;
      }
      close();
    }
    return -1;
  }

  private int inflate(byte[] into, int off, int len) {
    try {
      member = member == null ? new GzipCompressorInputStream(source) : member;
      return member.read(into, off, len);
    } catch (IOException e) {
      long at = source.offset();
      throw new FormatException(
          e instanceof EOFException || source.isExhausted
              ? "gzip data ends unexpectedly at byte %d: the file is truncated, send the complete file"
                  .formatted(at)
              : "gzip data are corrupt near byte %d (%s): send the file again"
                  .formatted(at, e.getMessage()),
          at,
          e);
    }
  }

  @Override
  public void close() throws IOException {
    if (member != null) {
      member.close();
    }
    member = null;
  }

  private static final class Source extends BufferedInputStream {
    private final BoundedInputStream counted;
    private int headerBytes;
    private boolean isExhausted;

    Source(BoundedInputStream counted) {
      super(counted, PIECE_BYTES);
      this.counted = counted;
    }

    long offset() {
      return counted.getCount() - (count - pos);
    }

    /** Returns whether another member follows. */
    boolean skipPadding() throws IOException {
      int next;
      do {
        mark(1);
        next = super.read();
      } while (next == 0);
      reset();
      headerBytes = 0;
      return next > 0;
    }

    @Override
    public synchronized int read() throws IOException {
      if (++headerBytes > HEADER_BYTES_MAX) {
        throw new IOException("a header has more than " + HEADER_BYTES_MAX + " bytes");
      }
      int next = super.read();
      isExhausted = next < 0;
      return next;
    }

    /** It outlasts each member. */
    @Override
    public void close() {}
  }
}
