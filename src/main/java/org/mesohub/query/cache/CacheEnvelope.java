package org.mesohub.query.cache;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a value for an external cache with its key and a checksum, to detect garbage and the value
 * of another key.
 *
 * <p>Layout, with sizes in bytes: "MHv2" (4), CRC-32C of what follows (4), key length (4), key,
 * value.
 */
final class CacheEnvelope {
  private static final int MAGIC = 0x4d487632;
  private static final int CHECKED_FROM = 2 * Integer.BYTES;

  private CacheEnvelope() {}

  static byte[] seal(String key, byte[] value) {
    byte[] name = key.getBytes(StandardCharsets.UTF_8);
    var sealed = ByteBuffer.allocate(CHECKED_FROM + Integer.BYTES + name.length + value.length);
    sealed.putInt(MAGIC).putInt(0).putInt(name.length).put(name).put(value);
    sealed.putInt(Integer.BYTES, checksum(sealed.array()));
    return sealed.array();
  }

  /** The value that was sealed with a key; null when that is not what the bytes are. */
  static byte @Nullable [] open(String key, byte[] sealed) {
    byte[] name = key.getBytes(StandardCharsets.UTF_8);
    int from = CHECKED_FROM + Integer.BYTES + name.length;
    if (sealed.length < from) {
      return null;
    }
    var bytes = ByteBuffer.wrap(sealed);
    if (bytes.getInt() != MAGIC
        || bytes.getInt() != checksum(sealed)
        || bytes.getInt() != name.length
        || !bytes.slice(CHECKED_FROM + Integer.BYTES, name.length).equals(ByteBuffer.wrap(name))) {
      return null;
    }
    return java.util.Arrays.copyOfRange(sealed, from, sealed.length);
  }

  private static int checksum(byte[] sealed) {
    var checksum = new CRC32C();
    checksum.update(sealed, CHECKED_FROM, sealed.length - CHECKED_FROM);
    return (int) checksum.getValue();
  }
}
