package org.mesohub.node.oom;

import com.sun.management.GarbageCollectionNotificationInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Set;
import java.util.function.Consumer;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/** Reports the collections that code or a tool has asked for. */
final class RequestedCollections {
  private static final Set<String> CAUSES =
      Set.of(
          "System.gc()",
          "Diagnostic Command",
          "Heap Inspection Initiated GC",
          "Heap Dump Initiated GC");

  private RequestedCollections() {}

  /** Passes the collector's name to the listener, shortly after each such collection. */
  static void listen(Consumer<String> listener) {
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      if (collector instanceof NotificationEmitter emitter) {
        emitter.addNotificationListener(
            (collection, unused) -> listener.accept(collector.getName()),
            notification ->
                notification
                        .getType()
                        .equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)
                    && notification.getUserData() instanceof CompositeData info
                    && CAUSES.contains(info.get("gcCause")),
            null);
      }
    }
  }
}
