package org.mesohub.recovery;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** A daemon thread for scheduled work. */
final class BackgroundThread {
  private BackgroundThread() {}

  /** Its shutdown drops the tasks that have not begun. */
  static ScheduledExecutorService named(String name) {
    var executor =
        new ScheduledThreadPoolExecutor(
            1,
            work -> {
              var thread = new Thread(work, name);
              thread.setDaemon(true);
              return thread;
            });
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    return executor;
  }
}
