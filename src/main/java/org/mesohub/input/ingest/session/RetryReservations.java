package org.mesohub.input.ingest.session;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.mesohub.api.PutOptions.Token;

/**
 * Reserves slots for rejected puts, in the order of their first rejection. Nothing blocks here:
 * clients retry, and slots are held for those that have retried longest. Otherwise a slot would go
 * to whichever client retries at the right moment, and some would starve for minutes. One thread at
 * a time.
 */
final class RetryReservations {
  static final int LENGTH_MAX = 1_024;

  /**
   * How long a slot stays reserved after a rejection; clients are advised to retry in 0.5 to 1.5 s.
   */
  static final long RESERVATION_NANOS = 2_000_000_000L;

  /**
   * How long a put retains its queue position after its last attempt, even one that was admitted.
   */
  static final long POSITION_TTL_NANOS = 60_000_000_000L;

  /**
   * The latest attempt of a put.
   *
   * @param retryExpected whether it was a rejected retry; no slot is reserved for a client that has
   *     never retried
   */
  private record Attempt(String caller, long nanos, boolean retryExpected) {}

  private final Map<Token, Attempt> queue = new LinkedHashMap<>();
  private final LongSupplier clockNanos;

  RetryReservations(LongSupplier clockNanos) {
    this.clockNanos = clockNanos;
  }

  /**
   * Whether a put may have one of the free slots; otherwise its rejection is recorded.
   *
   * @param precedes the callers whose reservations this put must respect
   */
  boolean admits(Token token, String caller, long free, Predicate<String> precedes) {
    long now = clockNanos.getAsLong();
    queue.values().removeIf(attempt -> now - attempt.nanos > POSITION_TTL_NANOS);
    long ahead =
        queue.entrySet().stream()
            .takeWhile(other -> !other.getKey().equals(token))
            .filter(other -> isExpected(other.getValue(), now))
            .filter(other -> precedes.test(other.getValue().caller))
            .count();
    boolean admitted = free > ahead;
    if (queue.containsKey(token)) {
      queue.put(token, new Attempt(caller, now, !admitted));
    } else if (!admitted && evictIfFull()) {
      queue.put(token, new Attempt(caller, now, false));
    }
    return admitted;
  }

  private static boolean isExpected(Attempt attempt, long now) {
    return attempt.retryExpected && now - attempt.nanos <= RESERVATION_NANOS;
  }

  private boolean evictIfFull() {
    Iterator<Attempt> oldest = queue.values().iterator();
    while (queue.size() >= LENGTH_MAX && oldest.hasNext()) {
      if (!oldest.next().retryExpected) {
        oldest.remove();
      }
    }
    return queue.size() < LENGTH_MAX;
  }
}
