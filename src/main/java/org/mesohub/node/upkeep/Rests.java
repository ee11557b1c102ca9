package org.mesohub.node.upkeep;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.mesohub.query.local.Blocking;

/**
 * Throttles background work to a duty cycle of one third while clients wait: thread priorities have
 * no effect on Linux, and clients need the cores more. The work is slowed, never stopped.
 */
public final class Rests {
  /** How much longer than the work before it a rest is. */
  private static final int TIMES = 2;

  /** Longest rest at once, milliseconds. */
  private static final long MS_MAX = 2_000;

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final BooleanSupplier clientsWait;
  private final LongConsumer pause;

  /**
   * @param clientsWait whether clients wait for puts or answers now
   */
  public Rests(BooleanSupplier clientsWait) {
    this(clientsWait, Blocking::pause);
  }

  /**
   * @param pause waits for some milliseconds
   */
  Rests(BooleanSupplier clientsWait, LongConsumer pause) {
    this.clientsWait = clientsWait;
    this.pause = pause;
  }

  /** CPU time of the calling thread; elapsed time where the JVM cannot measure that. */
  static long cpuNanos() {
    long nanos = THREADS.isCurrentThreadCpuTimeSupported() ? THREADS.getCurrentThreadCpuTime() : -1;
    return nanos < 0 ? System.nanoTime() : nanos;
  }

  /**
   * Rests after a computation, if clients wait. Time spent waiting for a core counts as rest: on a
   * saturated machine the work is already below its duty cycle, and would otherwise starve.
   */
  void afterComputing(long cpuNanos, long elapsedNanos) {
    long waitedNanos = Math.max(0, elapsedNanos - cpuNanos);
    rest(Math.max(0, TIMES * cpuNanos - waitedNanos));
  }

  /** Rests after a piece of work that took so long on other threads, if clients wait. */
  void after(long workedNanos) {
    rest(TIMES * workedNanos);
  }

  private void rest(long nanos) {
    if (clientsWait.getAsBoolean()) {
      pause.accept(Math.min(MS_MAX, nanos / 1_000_000));
    }
  }
}
