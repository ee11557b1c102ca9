package org.mesohub.node.recovery;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.mesohub.support.concurrent.Threads;

/** A daemon thread for scheduled work. */
final class BackgroundThread {
  private BackgroundThread() {}

  /** Its shutdown drops the tasks that have not begun. */
  static ScheduledExecutorService named(String name) {
    var executor = new ScheduledThreadPoolExecutor(1, work -> Threads.daemon(name, work));
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    return executor;
  }
}
