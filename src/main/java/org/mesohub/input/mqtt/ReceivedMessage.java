package org.mesohub.input.mqtt;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ClockReading;

/**
 * A message as it was received.
 *
 * @param key see {@link Arrivals#key}
 * @param arrivalMicros of its first delivery, where that is known
 * @param loggedMicros the time of the last entry of the log then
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
    long loggedMicros,
    @Nullable Runnable acknowledge) {
  private static final int OVERHEAD_BYTES = 300;

  ClockReading clock() {
    return new ClockReading(arrivalMicros, loggedMicros);
  }

  boolean needsAcknowledgement() {
    return acknowledge != null;
  }

  /** Approximate heap, bytes. */
  long weight() {
    return OVERHEAD_BYTES + 2L * topic.length() + payload.length;
  }
}
