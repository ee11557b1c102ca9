package org.mesohub.http.spool;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.mesohub.support.hash.Sha256;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A temporary file: written by one thread at a time, sealed, then read by many. It is unlinked
 * while open, so a crash leaves nothing behind. Reading and writing block.
 */
public final class SpoolFile {
  private static final Logger LOG = LoggerFactory.getLogger(SpoolFile.class);

  /** The JDK caches a direct buffer of the size of the largest write in every thread. */
  private static final int WRITE_BYTES_MAX = 64 * 1024;

  private static final int TAG_BYTES = 16;

  private final FileChannel channel;
  private final MessageDigest digest;
  private volatile long length;
  private volatile String tag = "";
  private volatile Map<String, String> headers = Map.of();

  SpoolFile(Path folder) throws IOException {
    digest = Sha256.newDigest();
    channel =
        FileChannel.open(
            Files.createTempFile(folder, "download", ".spill"),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
  }

  /** After a failure the length is unchanged. */
  void append(byte[] bytes) throws IOException {
    int written = 0;
    while (written < bytes.length) {
      written +=
          channel.write(
              ByteBuffer.wrap(bytes, written, Math.min(WRITE_BYTES_MAX, bytes.length - written)),
              length + written);
    }
    digest.update(bytes);
    length = length + bytes.length;
  }

  void seal(Map<String, String> describing) {
    headers = Map.copyOf(describing);
    byte[] hash =
        digest.digest(new TreeMap<>(describing).toString().getBytes(StandardCharsets.UTF_8));
    tag = '"' + HexFormat.of().formatHex(hash, 0, TAG_BYTES) + '"';
  }

  /** Exactly {@code count} bytes. */
  public byte[] read(long offset, int count) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(count);
    while (bytes.hasRemaining()) {
      if (channel.read(bytes, offset + bytes.position()) < 0) {
        throw new IOException(
            "a spool file of " + length + " bytes ends before " + (offset + count));
      }
    }
    return bytes.array();
  }

  public long length() {
    return length;
  }

  /** A strong entity tag of the content and the headers; empty until it is sealed. */
  public String tag() {
    return tag;
  }

  /** The response headers that describe the content. */
  public Map<String, String> headers() {
    return headers;
  }

  void close() {
    try {
      channel.close();
    } catch (IOException e) {
      LOG.warn("a spool file could not be closed", e);
    }
  }
}
