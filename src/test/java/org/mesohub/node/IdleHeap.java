package org.mesohub.node;

import java.time.Duration;

/** A JVM that idles. Arguments: the seconds to wait at most, and the initial heap in MiB. */
final class IdleHeap {
  private IdleHeap() {}

  /** Prints the size of the heap in MiB, as soon as it has shrunk or the time is over. */
  public static void main(String[] args) throws InterruptedException {
    int initialMib = Integer.parseInt(args[1]);
    IdleMemory.watch(Duration.ofMillis(200));
    for (int left = 10 * Integer.parseInt(args[0]); left > 0 && heapMib() >= initialMib; left--) {
      Thread.sleep(100);
    }
    System.out.println(heapMib());
  }

  private static long heapMib() {
    return Runtime.getRuntime().totalMemory() >> 20;
  }
}
