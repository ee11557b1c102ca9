package org.mesohub.node;

import io.vertx.core.Future;
import io.vertx.core.Promise;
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
import org.mesohub.api.ApiException;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigSource;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.Reconfiguration;
import org.mesohub.cluster.raft.LogStop;
import org.mesohub.node.host.BallastFile;
import org.mesohub.node.recovery.DiskFailure;
import org.mesohub.node.warmup.ReadWarmup;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.storage.placement.Room;
import org.mesohub.storage.store.DiskSpace;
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
  private SharedConfiguration shared = SharedConfiguration.getDefaultInstance();

  /** Null if the configuration was not read from a {@link ConfigSource}. */
  private @Nullable ManagedMember managed;

  /** A reload that arrived while no node was running. */
  private @Nullable Runnable deferredReload;

  /** Null while the first node starts. */
  private @Nullable BallastFile ballast;

  private volatile @Nullable Node node;

  /** Set while a starting node has joined its cluster, and may therefore be the leader. */
  private @Nullable ClusterModule joining;

  /** The first node of a member, until it has started. */
  private volatile @Nullable Node starting;

  private boolean closed;

  public Supervisor(NodeConfig config) {
    this.config = config;
  }

  /** Supervises a node that can invite members, or has joined by an invitation. */
  public Supervisor(ConfigSource source) throws ConfigException {
    ConfigSource.Loaded loaded = source.readForStart();
    this.config = loaded.config();
    this.shared = loaded.shared();
    this.managed = new ManagedMember(this, source);
  }

  /** The configuration in effect. */
  public NodeConfig config() {
    return config;
  }

  /** Starts the first node; fails as {@link Node#start} does. */
  public Future<Node> start() {
    if (config.cluster().members() == null) {
      return Node.start(config).map(this::supervise);
    }

    return start(environment -> Node.start(config, environment, created -> starting = created));
  }

  /**
   * Starts the first node of a cluster member; it counts as starting until the future completes.
   */
  Future<Node> start(Function<NodeEnvironment, Future<Node>> launch) {
    return launch.apply(environment()).map(this::supervise).onFailure(failure -> setJoining(null));
  }

  private NodeEnvironment environment() {
    return NodeEnvironment.system().withJoinListener(this::setJoining);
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
    if (managed != null) {
      managed.close();
    }
    if (ballast != null) {
      ballast.close();
    }
    if (joining != null) {
      return joining.handOver().mapEmpty();
    }
    return node == null ? Future.succeededFuture() : node.close();
  }

  /** Like {@link #close}, but also stops a node that is still starting. */
  synchronized Future<Void> abort() {
    joining = null;
    if (starting != null) {
      node = starting;
    }
    return close();
  }

  /** Like {@link #reload(Path)}; returns whether the configuration is applied now. */
  @SuppressWarnings("ReferenceEquality") // a failed reload returns its argument
  public synchronized boolean reload(ConfigSource source) {
    if (node == null || closed) {
      deferredReload = () -> reload(source);
      return false;
    }
    var running = new ConfigSource.Loaded(config, shared);
    ConfigSource.Loaded next = ConfigReload.apply(source, running, node);
    use(next);
    return next != running;
  }

  /** Withdraws the credentials that a configuration lacks, ahead of the restart that applies it. */
  synchronized void withdrawFor(NodeConfig next) {
    Node running = node;
    if (running != null && !closed) {
      NodeConfig reduced =
          Reconfiguration.untilRestart(config, next, running.security().hasStoredAdmin());
      running.reload(reduced);
      config = reduced;
    }
  }

  private synchronized void use(ConfigSource.Loaded next) {
    config = next.config();
    shared = next.shared();
    ClusterModule cluster = node == null ? null : node.cluster();
    if (cluster != null && managed != null) {
      managed.loaded(cluster, shared);
    }
  }

  /** Whether the first node of a member is still opening its store or its bus. */
  boolean isOpening() {
    Node first = starting;
    return first != null && first.isOpening();
  }

  /** Null while a node starts. */
  @Nullable Node node() {
    return node;
  }

  /**
   * Restarts the node with another configuration. If that fails, runs {@code undo} and returns to
   * the former one.
   */
  synchronized void restartWith(ConfigSource.Loaded next, Runnable undo) {
    Node running = node;
    if (running == null || closed) {
      throw ApiException.unavailable("the node is restarting; try again");
    }
    if (!next.config().data().equals(config.data())) {
      throw ApiException.invalid(
          "the key data has changed since the node started: undo that, or restart the node");
    }
    node = null;
    var former = new ConfigSource.Loaded(config, shared);
    use(next);
    Runnable onFailure =
        () -> {
          undo.run();
          use(former);
        };
    inBackground(() -> replace(running, onFailure));
  }

  private static void inBackground(Runnable restart) {
    var thread = new Thread(restart, "mesohub-supervisor");
    thread.setDaemon(false); // between two nodes, only this thread keeps the JVM alive
    thread.start();
  }

  /** Returns false if the node is already being replaced. */
  private synchronized boolean detach(Node stopped) {
    if (node != stopped) {
      return false;
    }
    node = null;
    return true;
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  private void watch(Node running) {
    running
        .stopped()
        .thenAccept(stop -> {
          if (node() == running && mayRestart(running, stop)) {
            inBackground(() -> restart(running, stop));
          }
        });
  }

  private boolean mayRestart(Node stopped, LogStop stop) {
    boolean hasDiskFailed = stop.kind() == LogStop.Kind.DISK_FAILED;
    if (hasDiskFailed || stop.kind() == LogStop.Kind.OTHER) {
      LOG.error("the node will not restart automatically: {}", stop.why());
      // A failed liveness probe starts another process, which must then find the mark.
      if (!hasDiskFailed || DiskFailure.record(config.data())) {
        stopped.failLiveness(stop.why());
      }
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
    if (isClosed() || !mayRestart(stopped, stopped.stopped().getNow(stop)) || !detach(stopped)) {
      return;
    }
    LOG.warn("restarting the node after it stopped: {}", stop.why());
    replace(stopped, () -> pause(RETRY_MS));
  }

  private void replace(Node stopped, Runnable afterFirstFailure) {
    try {
      stopped.close().toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException e) {
      LOG.warn("the node did not shut down gracefully; acknowledged writes are safe", e);
    }
    startUntilRunning(afterFirstFailure);
  }

  /** Repeats the failed start of a first node until it succeeds, or this supervisor is closed. */
  Future<Node> retryStart(Throwable failure) {
    LOG.error("the node failed to start; retrying", failure);
    Promise<Node> result = Promise.promise();
    inBackground(() -> {
      startUntilRunning(() -> pause(RETRY_MS));
      Node started = node;
      result.handle(
          started == null ? Future.failedFuture(failure) : Future.succeededFuture(started));
    });
    return result.future();
  }

  private void startUntilRunning(Runnable afterFirstFailure) {
    for (int attempt = 0; !isClosed(); attempt++) {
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
        if (attempt == 0) {
          afterFirstFailure.run();
        } else {
          pause(RETRY_MS);
        }
      }
    }
  }

  private synchronized Node supervise(Node started) {
    node = started;
    starting = null;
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
    if (managed != null) {
      use(new ConfigSource.Loaded(config, shared));
      managed.attach(started);
    }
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
