package org.mesohub.storage.catalog;

import com.google.protobuf.MessageLite;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.mesohub.storage.segment.CorruptChunkException;

/** Pages of what the catalogue keeps in the store: deflated protobuf. */
final class DeflatedPage {
  /** Longest message of a page, bytes: twice what is written at most. */
  private static final int BYTES_MAX = 2 << 20;

  private DeflatedPage() {}

  static byte[] encode(MessageLite page) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DeflaterOutputStream(bytes)) {
      page.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory cannot fail", e);
    }
    return bytes.toByteArray();
  }

  /** The message's bytes. Throws {@link CorruptChunkException}. */
  static byte[] decode(byte[] page) {
    try (var in = new InflaterInputStream(new ByteArrayInputStream(page))) {
      return in.readNBytes(BYTES_MAX);
    } catch (IOException e) {
      throw new CorruptChunkException("a page of the catalogue is not deflated", e);
    }
  }
}
