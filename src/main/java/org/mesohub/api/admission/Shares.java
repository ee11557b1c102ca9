package org.mesohub.api.admission;

import java.util.HashMap;
import java.util.Map;

/**
 * A fair-share quota: divides a limited resource among callers by dynamic thresholds (Choudhury and
 * Hahne 1998). A caller that holds some may have up to four times what then remains free: four
 * fifths of the total alone, four ninths each for two. So a new caller always finds some, and the
 * number of callers need not be known in advance. Thread-safe.
 */
public final class Shares {
  /** How much more than what is free a caller may hold. */
  private static final int TIMES_FREE = 4;

  /** So long after somebody was turned away, who comes again soon, it counts as crowded. */
  private static final long CROWDED_NANOS = 30_000_000_000L;

  private final long all;
  private final Map<Object, Long> held = new HashMap<>();
  private volatile long taken;
  private long refusedNanos = System.nanoTime() - CROWDED_NANOS;

  public Shares(long all) {
    this.all = all;
  }

  /** Shares of which a lone caller gets {@code most}; a quarter more is left for the others. */
  public static Shares allowingOne(long most) {
    return new Shares(most + (most + TIMES_FREE - 1) / TIMES_FREE);
  }

  /**
   * Takes some, to be given back by {@link #give}; false when there is not so much, or the caller
   * holds its share already.
   *
   * @param caller whatever is told apart by its equality
   * @param amount positive
   */
  public synchronized boolean tryTake(Object caller, long amount) {
    long free = all - taken - amount;
    long before = held.getOrDefault(caller, 0L);
    if (free < 0 || (before > 0 && before + amount > TIMES_FREE * free)) {
      if (before + amount <= mostOfOne()) {
        refusedNanos = System.nanoTime();
      }
      return false;
    }
    taken += amount;
    held.put(caller, before + amount);
    return true;
  }

  public synchronized void give(Object caller, long amount) {
    taken -= amount;
    held.computeIfPresent(caller, (name, has) -> has == amount ? null : has - amount);
  }

  public synchronized long heldBy(Object caller) {
    return held.getOrDefault(caller, 0L);
  }

  /** How many single units a caller could take now. */
  public synchronized long availableTo(Object caller) {
    long free = all - taken;
    long before = heldBy(caller);
    long first = before == 0 ? Math.min(1, free) : 0;
    return Math.max(first, (TIMES_FREE * free - before) / (TIMES_FREE + 1));
  }

  /** How much a caller gets that takes it bit by bit while nobody else has any. */
  public long mostOfOne() {
    return all * TIMES_FREE / (TIMES_FREE + 1);
  }

  /** Whether somebody was turned away lately because of what others hold. */
  public boolean isCrowded() {
    return isCrowded(System.nanoTime());
  }

  synchronized boolean isCrowded(long nowNanos) {
    return nowNanos - refusedNanos < CROWDED_NANOS;
  }

  /** How much is held by all together. */
  public long taken() {
    return taken;
  }
}
