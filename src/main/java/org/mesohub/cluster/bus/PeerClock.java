package org.mesohub.cluster.bus;

/**
 * Estimates the age of a peer's frames without comparing wall clocks. The offset between the two
 * monotonic clocks is learned from round trips: the peer read its clock between the sending of a
 * request and the arrival of its response.
 *
 * <p>The estimate errs by at most the shortest return delay seen, and towards a lower age. Between
 * round trips it allows for the maximum drift. It is reset when a round trip contradicts it, as
 * after the peer's machine was suspended. Frames with a boot id that no round trip has confirmed
 * are not accepted: they may come from a process that exited long ago.
 *
 * <p>Times are in microseconds. Not thread-safe.
 */
final class PeerClock {
  /** Upper bound of the relative drift between two machines' clocks. */
  private static final double DRIFT = 500e-6;

  enum Verdict {
    FRESH,
    /** The frame has expired, or its sender has since sent a higher term. */
    LATE,
    /** No round trip has confirmed the sender's boot id yet. */
    UNKNOWN_BOOT
  }

  private boolean calibrated;
  private long bootId;

  /** Our clock minus the peer's, at {@link #atMicros}. */
  private double offsetMicros;

  private long atMicros;
  private long termMax;

  /** Updates the offset from a response with the peer's boot id and clock reading. */
  void onRoundTrip(long peerBootId, long peerMicros, long requestMicros, long nowMicros) {
    double highest = nowMicros - peerMicros;
    double lowest = requestMicros - peerMicros;
    if (!calibrated || bootId != peerBootId) {
      calibrated = true;
      bootId = peerBootId;
      termMax = 0;
      offsetMicros = highest;
    } else {
      double drifted = offsetAt(nowMicros);
      offsetMicros = highest < drifted || lowest > drifted ? highest : drifted;
    }
    atMicros = nowMicros;
  }

  Verdict classify(Frame frame, long nowMicros) {
    if (!calibrated || bootId != frame.bootId()) {
      return Verdict.UNKNOWN_BOOT;
    }
    double age = nowMicros - frame.sentMicros() - offsetAt(nowMicros);
    if (age > frame.ttlMillis() * 1_000.0 || (frame.term() > 0 && frame.term() < termMax)) {
      return Verdict.LATE;
    }
    termMax = Math.max(termMax, frame.term());
    return Verdict.FRESH;
  }

  private double offsetAt(long nowMicros) {
    return offsetMicros + Math.max(0, nowMicros - atMicros) * DRIFT;
  }
}
