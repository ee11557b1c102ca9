package org.mesohub.mqtt;

import org.jspecify.annotations.Nullable;

/**
 * A message as it was received.
 *
 * @param key see {@link Arrivals#key}
 * @param arrivalMicros of its first delivery, where that is known
 * @param acknowledge null at QoS 0
 */
@SuppressWarnings("ArrayRecordComponent")
record ReceivedMessage(
    String topic,
    byte[] payload,
    boolean isRetained,
    boolean isRedelivered,
    long key,
    long arrivalMicros,
    @Nullable Runnable acknowledge) {
  private static final int OVERHEAD_BYTES = 300;

  boolean needsAcknowledgement() {
    return acknowledge != null;
  }

  /** Approximate heap, bytes. */
  long weight() {
    return OVERHEAD_BYTES + 2L * topic.length() + payload.length;
  }
}
