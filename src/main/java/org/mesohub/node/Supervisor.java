package org.mesohub.node;

import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.LogStop;
import org.mesohub.config.NodeConfig;
import org.mesohub.host.BallastFile;
import org.mesohub.host.SystemClock;
import org.mesohub.node.warmup.JvmWarmup;
import org.mesohub.node.warmup.ReadWarmup;
import org.mesohub.placement.Room;
import org.mesohub.store.DiskSpace;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node, and restarts it within this process when its log or store has stopped for a
 * transient reason, such as a disk that was full or read-only. Acknowledged writes do not depend on
 * this: the node recovers as it would after a kill.
 */
public final class Supervisor {
  private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

  private static final long POLL_MS = 1_000;

  /** Delay before a restart, except when waiting for the disk to become writable. */
  private static final long RETRY_MS = 10_000;

  /** Size of the write that tests the disk: as much as the log preallocates at once. */
  private static final int PROBE_BYTES = 64 << 10;

  private volatile NodeConfig config;

  /** A reload that arrived while no node was running. */
  private @Nullable Runnable deferredReload;

  /** Null while the first node starts. */
  private @Nullable BallastFile ballast;

  private @Nullable Node node;

  /** Set while a starting node has joined its cluster, and may therefore be the leader. */
  private @Nullable ClusterModule joining;

  private boolean closed;

  public Supervisor(NodeConfig config) {
    this.config = config;
  }

  /** Starts the first node; fails as {@link Node#start} does. */
  public Future<Node> start() {
    if (config.cluster().members() == null) {
      return Node.start(config).map(this::supervise);
    }
    Supplier<Future<?>> warmUp =
        config.tuning().warmUp() ? () -> JvmWarmup.begin(config.data()) : Future::succeededFuture;
    return start(environment -> Node.start(config, environment.withWarmUp(warmUp)));
  }

  /**
   * Starts the first node of a cluster member; it counts as starting until the future completes.
   */
  Future<Node> start(Function<NodeEnvironment, Future<Node>> launch) {
    return launch.apply(environment()).map(this::supervise).onFailure(failure -> setJoining(null));
  }

  private NodeEnvironment environment() {
    return NodeEnvironment.of(SystemClock::micros).withJoinListener(this::setJoining);
  }

  private synchronized void setJoining(@Nullable ClusterModule cluster) {
    joining = cluster;
  }

  /**
   * Stops the node and prevents restarts. A node that is still starting only gives up leadership,
   * since the process is about to exit.
   */
  public synchronized Future<Void> close() {
    closed = true;
    if (ballast != null) {
      ballast.close();
    }
    if (joining != null) {
      return joining.handOver().mapEmpty();
    }
    return node == null ? Future.succeededFuture() : node.close();
  }

  /**
   * Applies what can change at run time from a configuration file, and logs the outcome. An invalid
   * file changes nothing. While a node is starting, this happens when it has started. Blocks.
   */
  public synchronized void reload(Path file) {
    if (node == null) {
      deferredReload = () -> reload(file);
    } else if (!closed) {
      config = ConfigReload.apply(file, config, node);
    }
  }

  private synchronized Node detach(Node stopped) {
    node = null;
    return stopped;
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  private void watch(Node running) {
    running
        .stopped()
        .thenAccept(
            stop -> {
              if (mayRestart(running, stop)) {
                // Not a daemon: between two nodes, only this thread keeps the JVM alive.
                new Thread(() -> restart(running, stop), "mesohub-supervisor").start();
              }
            });
  }

  private static boolean mayRestart(Node stopped, LogStop stop) {
    if (stop.kind() == LogStop.Kind.OTHER) {
      LOG.error("the node will not restart automatically: {}", stop.why());
      stopped.failLiveness(stop.why());
      return false;
    }
    return true;
  }

  private void restart(Node stopped, LogStop stop) {
    if (stop.kind() == LogStop.Kind.NO_ROOM) {
      LOG.warn("the node will restart when its disk is writable again");
      while (!isClosed() && !isWritable(config.data())) {
        pause(POLL_MS);
      }
    } else {
      pause(RETRY_MS);
    }
    // The disk may have failed under the store since the log stopped.
    if (isClosed() || !mayRestart(stopped, stopped.stopped().getNow(stop))) {
      return;
    }
    LOG.warn("restarting the node after it stopped: {}", stop.why());
    try {
      detach(stopped).close().toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException e) {
      LOG.warn("the node did not shut down gracefully; acknowledged writes are safe", e);
    }
    while (!isClosed()) {
      try {
        Node started =
            supervise(
                Node.start(config, environment())
                    .onFailure(failure -> setJoining(null))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join());
        LOG.info("{}", started.listening());
        return;
      } catch (CompletionException e) {
        LOG.error("the node failed to start; retrying", e.getCause());
        pause(RETRY_MS);
      }
    }
  }

  private synchronized Node supervise(Node started) {
    node = started;
    joining = null;
    if (closed) {
      started.close();
      return started;
    }
    if (ballast == null) {
      ballast = BallastFile.in(config.data());
      if (config.tuning().warmUp()) {
        var unused = started.warmUpReads(ReadWarmup.Settings.DEFAULT);
      }
    }
    watch(started);
    if (deferredReload != null) {
      new Thread(deferredReload, "mesohub-reload").start();
      deferredReload = null;
    }
    return started;
  }

  /** Whether the disk has more free space than a node's reserve, and accepts a synced write. */
  static boolean isWritable(Path data) {
    DiskSpace disk = DiskSpace.of(data);
    if (Room.of(Long.MAX_VALUE).after(0, disk.usableBytes(), disk.totalBytes()).full()) {
      return false;
    }
    Path probe = data.resolve("probe.tmp");
    try {
      try (FileChannel file =
          FileChannel.open(probe, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        file.write(ByteBuffer.allocate(PROBE_BYTES));
        file.force(true);
      }
      Files.delete(probe);
      return true;
    } catch (IOException e) {
      LOG.debug("the disk of {} is not writable yet", data, e);
      return false;
    }
  }

  private static void pause(long millis) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
  }
}
