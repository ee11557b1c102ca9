package org.mesohub.mqtt;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * The times given to the latest messages that had none. They are replicated before the rows, so a
 * message that is redelivered after its commit gets the same time, and stores nothing new.
 */
final class Arrivals {
  /** More than the messages that can be committed while the broker lacks their acknowledgement. */
  static final int ENTRIES_MAX = 256;

  /** Longer than a connection can lose acknowledgements without being closed. */
  private static final long RETAINED_MICROS = 180_000_000L;

  private static final int ENTRY_BYTES = 2 * Long.BYTES;

  private final Map<Long, Long> microsByKey = new LinkedHashMap<>();

  Arrivals(byte[] encoded) {
    for (ByteBuffer in = ByteBuffer.wrap(encoded); in.remaining() >= ENTRY_BYTES; ) {
      microsByKey.put(in.getLong(), in.getLong());
    }
  }

  /** Identifies a message among those in flight; a redelivery keeps its packet id. */
  static long key(int packetId, String topic, byte[] payload) {
    var crc = new CRC32C();
    crc.update(topic.getBytes(StandardCharsets.UTF_8));
    crc.update(payload);
    return (long) packetId << Integer.SIZE | crc.getValue();
  }

  /** The time of a redelivered message. */
  long timeOf(long key, long otherwiseMicros) {
    return microsByKey.getOrDefault(key, otherwiseMicros);
  }

  void add(long key, long micros) {
    microsByKey.remove(key);
    microsByKey.put(key, micros);
    if (microsByKey.size() > ENTRIES_MAX) {
      microsByKey.remove(microsByKey.keySet().iterator().next());
    }
  }

  /** Forgets old messages; only once the broker has redelivered all that it would. */
  void expire(long nowMicros) {
    microsByKey.values().removeIf(micros -> micros < nowMicros - RETAINED_MICROS);
  }

  byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(microsByKey.size() * ENTRY_BYTES);
    microsByKey.forEach((key, micros) -> out.putLong(key).putLong(micros));
    return out.array();
  }
}
