package org.mesohub.node.coordination;

import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Estimates the other members' clock skew from the timestamps in their responses. Skew affects
 * expiry ({@code ExpiryClock}) and commit times, which the leader assigns: they stand still after a
 * change to a leader whose clock is behind. Thread-safe.
 */
public final class MemberClockSkew {
  private static final Logger LOG = LoggerFactory.getLogger(MemberClockSkew.class);

  /** From here on it is told of, once. */
  private static final long TELL_MICROS = 10_000_000;

  /** A member that has not answered for this long has no say in what time it is. */
  private static final long SILENCE_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

  /** What a member's clock said when the steady one here did. */
  private record Reading(long micros, long nanos) {}

  private final LongSupplier steadyNanos;
  private final Map<String, Reading> readings = new ConcurrentHashMap<>();
  private final Map<String, Long> offsets = new ConcurrentHashMap<>();
  private final Set<String> told = ConcurrentHashMap.newKeySet();

  MemberClockSkew() {
    this(System::nanoTime);
  }

  /**
   * @param steadyNanos a clock that nobody sets
   */
  MemberClockSkew(LongSupplier steadyNanos) {
    this.steadyNanos = steadyNanos;
  }

  /**
   * Takes an answer.
   *
   * @param askedMicros this node's clock when it asked
   * @param answeredMicros this node's clock when the answer came
   * @param theirsMicros the member's clock in between
   */
  void answered(String member, long askedMicros, long answeredMicros, long theirsMicros) {
    long offset = theirsMicros - askedMicros - (answeredMicros - askedMicros) / 2;
    offsets.put(member, offset);
    readings.put(member, new Reading(theirsMicros, steadyNanos.getAsLong()));
    if (Math.abs(offset) > TELL_MICROS) {
      if (told.add(member)) {
        LOG.warn(
            "the clock of node {} is {} s {} this node's: synchronize both with NTP; until then"
                + " commit timestamps may stall after a leader change",
            member,
            Math.abs(offset) / 1_000_000,
            offset > 0 ? "ahead of" : "behind");
      }
    } else if (Math.abs(offset) < TELL_MICROS / 2 && told.remove(member)) {
      LOG.info("the clock of node {} agrees with this node's again", member);
    }
  }

  /**
   * The time now by that clock of those that have answered lately which is the furthest behind;
   * empty when none has. Whatever happens to this node's own clock does not change it.
   */
  public OptionalLong earliestMicros() {
    long now = steadyNanos.getAsLong();
    return readings.values().stream()
        .filter(reading -> now - reading.nanos <= SILENCE_NANOS_MAX)
        .mapToLong(reading -> reading.micros + (now - reading.nanos) / 1_000)
        .min();
  }

  /** Seconds that a member's clock is ahead; negative: behind; NaN: not known. */
  public double seconds(String member) {
    Long offset = offsets.get(member);
    return offset == null ? Double.NaN : offset / 1e6;
  }
}
