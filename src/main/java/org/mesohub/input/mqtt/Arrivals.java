package org.mesohub.input.mqtt;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * The times given to the latest messages that had none. They are replicated before the rows, so a
 * message that is redelivered after its commit gets the same time, and stores nothing new.
 *
 * <p>A broker that has an acknowledgement may reuse its packet id, for a new message that equals
 * the old one. An entry is therefore kept only while the broker may lack its acknowledgement.
 */
final class Arrivals {
  /** More than the messages that can be committed while the broker lacks their acknowledgement. */
  static final int ENTRIES_MAX = 256;

  /** Longer than a connection can lose acknowledgements without being closed. */
  private static final long RETAINED_MICROS = 180_000_000L;

  private static final int ENTRY_BYTES = 2 * Long.BYTES;

  private final Map<Long, Long> microsByKey = new LinkedHashMap<>();

  /** Whether the replicated entries include some that were forgotten here. */
  private boolean hasForgotten;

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

  /** Forgets a message that the broker has settled, but not a later one with its key. */
  void forget(ReceivedMessage settled) {
    hasForgotten |= microsByKey.remove(settled.key(), settled.arrivalMicros());
  }

  /** Forgets the message whose key a first delivery has. */
  void forget(long key) {
    hasForgotten |= microsByKey.remove(key) != null;
  }

  void forgetAll() {
    hasForgotten |= !microsByKey.isEmpty();
    microsByKey.clear();
  }

  boolean hasForgotten() {
    return hasForgotten;
  }

  /** Forgets old messages; only once the broker has redelivered all that it would. */
  void expire(long nowMicros) {
    microsByKey.values().removeIf(micros -> micros < nowMicros - RETAINED_MICROS);
  }

  /** Returns the entries for replication. */
  byte[] encode() {
    hasForgotten = false;
    ByteBuffer out = ByteBuffer.allocate(microsByKey.size() * ENTRY_BYTES);
    microsByKey.forEach((key, micros) -> out.putLong(key).putLong(micros));
    return out.array();
  }
}
