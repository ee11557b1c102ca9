package org.mesohub.cluster.bus;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import org.mesohub.cluster.bus.FrameKind.Lane;
import org.mesohub.support.concurrent.Threads;

/**
 * The executors of inbound messages, one thread for each class of message (lane), because Ratis
 * blocks its callers. An executor with a long backlog rejects work.
 */
final class InboundExecutors implements AutoCloseable {
  private static final int WAITING_MAX = 64;
  private static final long IDLE_SECONDS = 60;

  private final Map<Lane, ThreadPoolExecutor> executors = new EnumMap<>(Lane.class);

  InboundExecutors(String nodeId) {
    for (Lane lane : Lane.values()) {
      if (lane != Lane.NONE) {
        String name = "bus-%s-%s".formatted(lane.name().toLowerCase(), nodeId);
        executors.put(
            lane, Threads.pool(name, 1, IDLE_SECONDS, new ArrayBlockingQueue<>(WAITING_MAX)));
      }
    }
  }

  /** Runs the work on the lane; false when the lane is full or closed. */
  boolean run(Lane lane, Runnable work) {
    ThreadPoolExecutor executor = executors.get(lane);
    if (executor == null) {
      return false;
    }
    try {
      executor.execute(work);
      return true;
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  @Override
  public void close() {
    executors.values().forEach(ThreadPoolExecutor::shutdownNow);
  }
}
