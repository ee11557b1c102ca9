package org.mesohub.query.cache;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The index of a value that exceeds a server's item limit. The index is stored under the value's
 * key, and the fragments under {@code key/0}, {@code key/1} and so on.
 *
 * @param writeId sealed into each fragment, so that fragments of two writes are never joined
 */
record MemcachedFragments(String key, long writeId, int count) {
  /** More round trips than this would cost more than the cache saves. */
  static final int COUNT_MAX = 64;

  /** Allowance per item for memcached's header, the envelope and two copies of the key. */
  private static final int OVERHEAD_BYTES = 640;

  private static final int INDEX_BYTES = Long.BYTES + Integer.BYTES;

  /**
   * The sealed items to store, in order: the value alone if it fits, otherwise its fragments and
   * then their index. Empty if it needs too many.
   *
   * @param itemBytesMax at least 1 KiB
   */
  static Map<String, byte[]> split(String key, byte[] value, int itemBytesMax, long writeId) {
    int size = itemBytesMax - OVERHEAD_BYTES;
    if (value.length <= size) {
      return Map.of(key, CacheEnvelope.seal(key, value));
    }
    var index = new MemcachedFragments(key, writeId, (value.length + size - 1) / size);
    if (index.count > COUNT_MAX) {
      return Map.of();
    }
    Map<String, byte[]> items = new LinkedHashMap<>();
    int from = 0;
    for (String name : index.keys()) {
      byte[] fragment = Arrays.copyOfRange(value, from, Math.min(value.length, from + size));
      items.put(name, CacheEnvelope.seal(name + "/" + writeId, fragment));
      from += size;
    }
    byte[] encoded = ByteBuffer.allocate(INDEX_BYTES).putLong(writeId).putInt(index.count).array();
    items.put(key, CacheEnvelope.seal(key + "/index", encoded));
    return items;
  }

  /** Null if the item is not an index of this key. */
  static @Nullable MemcachedFragments index(String key, byte[] item) {
    byte[] encoded = CacheEnvelope.open(key + "/index", item);
    if (encoded == null || encoded.length != INDEX_BYTES) {
      return null;
    }
    var fields = ByteBuffer.wrap(encoded);
    var index = new MemcachedFragments(key, fields.getLong(), fields.getInt());
    return index.count > 0 && index.count <= COUNT_MAX ? index : null;
  }

  List<String> keys() {
    return IntStream.range(0, count).mapToObj(number -> key + "/" + number).toList();
  }

  /** The value; null if a fragment was evicted, overwritten or damaged. */
  byte @Nullable [] join(Map<String, byte[]> items) {
    var value = new ByteArrayOutputStream();
    for (String name : keys()) {
      byte[] item = items.get(name);
      byte[] fragment = item == null ? null : CacheEnvelope.open(name + "/" + writeId, item);
      if (fragment == null) {
        return null;
      }
      value.writeBytes(fragment);
    }
    return value.toByteArray();
  }
}
