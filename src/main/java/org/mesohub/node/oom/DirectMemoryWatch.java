package org.mesohub.node.oom;

import com.sun.management.GarbageCollectionNotificationInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/**
 * Detects that direct memory is exhausted, whoever catches the error. When an allocation does not
 * fit, {@code java.nio.Bits.reserveMemory} calls {@link System#gc}, retries for 511 ms and then
 * throws. A thread that is in that method after such a collection, and sleeps between retries some
 * time later, has found no memory. Costs nothing between explicit collections.
 */
final class DirectMemoryWatch {
  private static final String EXPLICIT = "System.gc()";

  /** Long enough for the cleaners of collected buffers, and well within the JDK's retries. */
  private static final long RECHECK_MS = 200;

  private DirectMemoryWatch() {}

  /** Starts watching; {@code exhausted} receives an error with the allocating thread's stack. */
  static void start(Consumer<OutOfMemoryError> exhausted) {
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      if (collector instanceof NotificationEmitter emitter) {
        emitter.addNotificationListener(
            (collection, unused) -> check(exhausted), DirectMemoryWatch::isExplicit, null);
      }
    }
  }

  private static boolean isExplicit(Notification notification) {
    return notification
            .getType()
            .equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)
        && notification.getUserData() instanceof CompositeData info
        && EXPLICIT.equals(info.get("gcCause"));
  }

  private static void check(Consumer<OutOfMemoryError> exhausted) {
    Map<Thread, StackTraceElement[]> waiting = waitingThreads();
    if (waiting.isEmpty()) {
      return;
    }
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RECHECK_MS));
    Map<Thread, StackTraceElement[]> later = waitingThreads();
    // A thread that does not sleep is in the collection of another allocation, which may succeed.
    later.values().removeIf(stack -> !stack[0].getMethodName().startsWith("sleep"));
    waiting.keySet().retainAll(later.keySet());
    waiting.forEach(
        (thread, stack) -> {
          var error =
              new OutOfMemoryError(
                  "direct buffer memory is exhausted in thread " + thread.getName());
          error.setStackTrace(stack);
          exhausted.accept(error);
        });
  }

  /** Threads that try to reserve direct memory. */
  private static Map<Thread, StackTraceElement[]> waitingThreads() {
    var waiting = new HashMap<>(Thread.getAllStackTraces());
    waiting
        .values()
        .removeIf(stack -> Arrays.stream(stack).noneMatch(DirectMemoryWatch::isReserving));
    return waiting;
  }

  private static boolean isReserving(StackTraceElement frame) {
    return frame.getClassName().equals("java.nio.Bits")
        && frame.getMethodName().equals("reserveMemory");
  }
}
