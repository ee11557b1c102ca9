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
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.LogStop;
import org.mesohub.config.NodeConfig;
import org.mesohub.host.BallastFile;
import org.mesohub.host.SystemClock;
import org.mesohub.node.warmup.JvmWarmup;
import org.mesohub.placement.Room;
import org.mesohub.store.DiskSpace;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node, and starts it anew within this process when its log or its store had to stop for
 * something that has passed: a disk that was full, or could not be written to, and can again.
 * Nothing that was acknowledged hangs on that: the node comes back as it would after a kill.
 */
public final class Supervisor {
  private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

  private static final long LOOK_MS = 1_000;

  /** Pause before a node is started anew that has stopped for something else, or did not start. */
  private static final long PAUSE_MS = 10_000;

  /**
   * What is written to find out whether the disk takes it; as much as the log allocates at once.
   */
  private static final int PROBE_BYTES = 64 << 10;

  private volatile NodeConfig config;

  /** A reload that arrived while no node was running. */
  private @Nullable Runnable deferredReload;

  /** Null while the first node starts. */
  private @Nullable BallastFile spare;

  private @Nullable Node node;

  /** Where a node takes part that has not started wholly; null: nowhere. */
  private @Nullable ClusterModule entered;

  private boolean closed;

  public Supervisor(NodeConfig config) {
    this.config = config;
  }

  /** Starts the first node; fails as {@link Node#start} does. */
  public Future<Node> start() {
    if (config.cluster().members() == null) {
      return Node.start(config).map(this::runs);
    }
    return start(
        surroundings ->
            Node.start(config, surroundings.practising(() -> JvmWarmup.begin(config.data()))));
  }

  /**
   * Starts the first node of a cluster member; it counts as starting until the future completes.
   */
  Future<Node> start(Function<NodeEnvironment, Future<Node>> launch) {
    return launch.apply(surroundings()).map(this::runs).onFailure(failure -> enters(null));
  }

  private NodeEnvironment surroundings() {
    return NodeEnvironment.of(SystemClock::micros).telling(this::enters);
  }

  private synchronized void enters(@Nullable ClusterModule side) {
    entered = side;
  }

  /**
   * Stops the node, and starts none any more. One that has not started wholly is left as it is, for
   * the process is to end, but leads no more.
   */
  public synchronized Future<Void> close() {
    closed = true;
    if (spare != null) {
      spare.close();
    }
    if (entered != null) {
      return entered.handOver().mapEmpty();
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
      config = ConfigReload.apply(file, config, node.security());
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
              if (mayStartAnew(stop)) {
                // No daemon: between two nodes it is all that keeps the process.
                new Thread(() -> startAnew(running, stop), "mesohub-supervisor").start();
              }
            });
  }

  private static boolean mayStartAnew(LogStop stop) {
    if (stop.kind() == LogStop.Kind.OTHER) {
      LOG.error("the node will not restart automatically: {}", stop.why());
      return false;
    }
    return true;
  }

  private void startAnew(Node stopped, LogStop stop) {
    if (stop.kind() == LogStop.Kind.NO_ROOM) {
      LOG.warn("the node will restart when its disk is writable again");
      while (!isClosed() && !hasRoom(config.data())) {
        pause(LOOK_MS);
      }
    } else {
      pause(PAUSE_MS);
    }
    // The disk may have failed under the store since the log stopped.
    if (isClosed() || !mayStartAnew(stopped.stopped().getNow(stop))) {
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
            runs(
                Node.start(config, surroundings())
                    .onFailure(failure -> enters(null))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join());
        LOG.info("{}", started.listening());
        return;
      } catch (CompletionException e) {
        LOG.error("the node failed to start; retrying", e.getCause());
        pause(PAUSE_MS);
      }
    }
  }

  private synchronized Node runs(Node started) {
    node = started;
    entered = null;
    if (closed) {
      started.close();
      return started;
    }
    if (spare == null) {
      spare = BallastFile.in(config.data());
    }
    watch(started);
    if (deferredReload != null) {
      new Thread(deferredReload, "mesohub-reload").start();
      deferredReload = null;
    }
    return started;
  }

  /** Whether the disk has the room that a node keeps back, and takes a file. */
  static boolean hasRoom(Path data) {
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
