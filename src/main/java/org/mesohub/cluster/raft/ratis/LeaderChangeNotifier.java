package org.mesohub.cluster.raft.ratis;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.mesohub.cluster.raft.LeaderChange;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notifies listeners of leader changes, in order, on one thread. Threading: any. */
public final class LeaderChangeNotifier implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderChangeNotifier.class);

  private final ExecutorService executor;

  // Confined to the executor's thread.
  private final List<Consumer<LeaderChange>> listeners = new ArrayList<>();
  private LeaderChange latest = new LeaderChange("", false, 0);

  public LeaderChangeNotifier(String nodeId) {
    executor =
        Executors.newSingleThreadExecutor(work -> Threads.daemon("raft-leader-" + nodeId, work));
  }

  public void add(Consumer<LeaderChange> listener) {
    run(() -> {
      listeners.add(listener);
      publish(listener, latest);
    });
  }

  public void publish(LeaderChange change) {
    run(() -> {
      latest = change;
      listeners.forEach(listener -> publish(listener, change));
    });
  }

  private void run(Runnable work) {
    try {
      executor.execute(work);
    } catch (RejectedExecutionException e) {
      LOG.debug("the log is closed; the leader change is not published", e);
    }
  }

  private static void publish(Consumer<LeaderChange> listener, LeaderChange change) {
    try {
      listener.accept(change);
    } catch (RuntimeException e) {
      LOG.error("a listener failed at {}", change, e);
    }
  }

  @Override
  public void close() {
    executor.shutdown();
  }
}
