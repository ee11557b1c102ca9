package org.mesohub.http.body;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;

/**
 * Turns the output of writers into buffers, gzipped if the client accepts that. Used by one thread
 * at a time, usually a worker, since compressing takes longer than writing.
 */
public final class BodyEncoder {
  private static final int BUFFER_BYTES = 32 * 1024;

  private final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
  private final boolean gzipped;

  /** Created on first use: waiting requests and cached responses need no compressor. */
  private @Nullable GZIPOutputStream gzip;

  public BodyEncoder(boolean gzipped) {
    this.gzipped = gzipped;
  }

  /** Gzip at the lowest level: the network is faster than the higher ones. */
  private static final class FastGzip extends GZIPOutputStream {
    FastGzip(ByteArrayOutputStream out) throws IOException {
      super(out, BUFFER_BYTES, true);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }

  /** Whether a client accepts gzip. */
  public static boolean isAccepted(HttpServerRequest request) {
    String accepted = request.getHeader("accept-encoding");
    return accepted != null && accepted.matches("(?is)(.*[, ])?gzip(?!;q=0(\\.0*)?($|,)).*");
  }

  boolean isGzip() {
    return gzipped;
  }

  /** Encodes and flushes the next part of the body. The builder may be reused afterwards. */
  public Buffer encode(ByteBuilder text) {
    return encode(text.array(), text.size(), false);
  }

  /** Encodes the last part of the body and the gzip trailer. */
  public Buffer finish(ByteBuilder text) {
    return encode(text.array(), text.size(), true);
  }

  Buffer encode(byte[] bytes, int length, boolean last) {
    if (!gzipped) {
      return Buffer.buffer(length).appendBytes(bytes, 0, length);
    }
    if (length == 0 && !last) {
      return Buffer.buffer();
    }
    try {
      GZIPOutputStream out = gzip == null ? new FastGzip(compressed) : gzip;
      gzip = out;
      out.write(bytes, 0, length);
      if (last) {
        out.close();
      } else {
        out.flush();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Buffer result = Buffer.buffer(compressed.toByteArray());
    compressed.reset();
    return result;
  }
}
