package org.mesohub.node.oom;

import com.sun.management.GarbageCollectionNotificationInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.util.Set;
import java.util.function.Consumer;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/**
 * A collection that has ended.
 *
 * @param number its collector's count of collections, including this one
 * @param isRequested whether code or a tool asked for it
 */
record GcReport(long number, boolean isRequested) {
  private static final Set<String> REQUESTS =
      Set.of(
          "System.gc()",
          "Diagnostic Command",
          "Heap Inspection Initiated GC",
          "Heap Dump Initiated GC");

  /** Reports arrive in order, but with a delay, and are lost when the heap is full. */
  static void listen(GarbageCollectorMXBean collector, Consumer<GcReport> listener) {
    if (collector instanceof NotificationEmitter emitter) {
      emitter.addNotificationListener(
          (notification, unused) -> listener.accept(of((CompositeData) notification.getUserData())),
          notification ->
              notification
                  .getType()
                  .equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION),
          null);
    }
  }

  private static GcReport of(CompositeData info) {
    long number = (Long) ((CompositeData) info.get("gcInfo")).get("id");
    return new GcReport(number, REQUESTS.contains((String) info.get("gcCause")));
  }
}
