package org.mesohub.node;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.HeartbeatPace;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.cluster.raft.RaftVerticle;
import org.mesohub.cluster.raft.ReplicatedLog;
import org.mesohub.federation.ForwardingVerticle;
import org.mesohub.node.host.SystemClock;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.MongoOptions;
import org.mesohub.support.concurrent.Startup;
import org.mesohub.support.disk.Platform;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What is injected into a node: clocks, and test hooks around its chunk store and its log.
 *
 * @param clockMicros wall clock, microseconds since 1970
 * @param steadyNanos monotonic clock
 * @param uptimeNanos monotonic clock that also runs while the machine sleeps
 * @param chunks decorates the chunk store
 * @param log decorates the replicated log
 * @param onJoin called before the node joins its cluster, and so before it can become leader
 * @param timeouts of protocols that have no configuration key
 */
record NodeEnvironment(
    LongSupplier clockMicros,
    LongSupplier steadyNanos,
    LongSupplier uptimeNanos,
    UnaryOperator<ChunkStore> chunks,
    UnaryOperator<ReplicatedLog> log,
    Consumer<ClusterModule> onJoin,
    Timeouts timeouts) {
  /**
   * @param digest of a peer's confirmation of its digest
   * @param quiet without a request of a peer, after which its digest stream is quiet
   * @param store of an operation of the embedded store
   * @param startReport time between the log lines about a step of the start that has not finished
   */
  record Timeouts(
      RaftConfig.Election election,
      Duration digest,
      Duration quiet,
      Duration store,
      Duration startReport) {
    static final Timeouts DEFAULT =
        new Timeouts(
            RaftConfig.Election.DEFAULT,
            ForwardingVerticle.DIGEST_TIMEOUT,
            HeartbeatPace.QUIET_AFTER);

    Timeouts(RaftConfig.Election election, Duration digest, Duration quiet) {
      this(
          election,
          digest,
          quiet,
          Duration.ofMillis(MongoOptions.DEADLINE_MS),
          Startup.REPORT_PERIOD);
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(NodeEnvironment.class);

  /**
   * Longest time that warm-up keeps the client port closed. Once the port opens, a rolling restart
   * proceeds and commits wait for this node.
   */
  private static final long WARM_UP_MS = 30_000;

  /**
   * Longest wait to learn the leader before the client port opens: there may be no majority. On a
   * busy machine it has taken more than four seconds.
   */
  private static final Duration LEADER_WAIT_MAX = Duration.ofSeconds(10);

  /** How often warm-up checks that the cluster still has a leader. */
  private static final long POLL_MS = 100;

  NodeEnvironment(
      LongSupplier clockMicros,
      UnaryOperator<ChunkStore> chunks,
      UnaryOperator<ReplicatedLog> log) {
    this(
        clockMicros,
        System::nanoTime,
        () -> clockMicros.getAsLong() * 1_000, // an injected clock never jumps
        chunks,
        log,
        cluster -> {},
        Timeouts.DEFAULT);
  }

  /** An environment without hooks. */
  static NodeEnvironment of(LongSupplier clockMicros) {
    return new NodeEnvironment(clockMicros, UnaryOperator.identity(), UnaryOperator.identity());
  }

  /** The environment of a real node. */
  static NodeEnvironment system() {
    return of(SystemClock::micros).withUptime(Platform::uptimeNanos);
  }

  NodeEnvironment withUptime(LongSupplier nanos) {
    return new NodeEnvironment(clockMicros, steadyNanos, nanos, chunks, log, onJoin, timeouts);
  }

  /** Returns a copy with another monotonic clock. */
  NodeEnvironment withSteadyClock(LongSupplier nanos) {
    return new NodeEnvironment(clockMicros, nanos, uptimeNanos, chunks, log, onJoin, timeouts);
  }

  NodeEnvironment withJoinListener(Consumer<ClusterModule> listener) {
    return new NodeEnvironment(
        clockMicros, steadyNanos, uptimeNanos, chunks, log, listener, timeouts);
  }

  NodeEnvironment withTimeouts(Timeouts others) {
    return new NodeEnvironment(clockMicros, steadyNanos, uptimeNanos, chunks, log, onJoin, others);
  }

  /**
   * Joins the cluster. Call it when other members can reach this node; completes when the client
   * port may open. Clients rotate among the nodes, so cold caches would delay each of them. A node
   * that rejoins a serving cluster therefore warms up first, on the most recently written days,
   * unless the cluster loses its leader. Until it knows the leader, it could only queue calls.
   */
  Future<?> join(Vertx vertx, RaftVerticle raft, @Nullable ClusterModule cluster) {
    if (cluster != null) {
      onJoin.accept(cluster);
    }
    raft.takePart();
    return cluster == null
        ? Future.succeededFuture()
        : cluster
            .leadership()
            .awaitKnown(LEADER_WAIT_MAX)
            .otherwiseEmpty()
            .compose(known -> cluster.hasEstablishedLeader())
            .compose(established ->
                established ? warmUpFirst(vertx, cluster) : Future.succeededFuture());
  }

  private Future<Void> warmUpFirst(Vertx vertx, ClusterModule cluster) {
    Promise<Void> finished = Promise.promise();
    long timer =
        vertx.setPeriodic(
            POLL_MS,
            id -> {
              if (cluster.leadership().leader().isEmpty()) {
                finished.tryComplete();
              }
            });
    cluster
        .monitor()
        .prepare()
        .onFailure(failure ->
            LOG.info("warm-up for leadership failed; the first puts may be slow", failure))
        .onComplete(done -> finished.tryComplete());
    return finished
        .future()
        .timeout(WARM_UP_MS, TimeUnit.MILLISECONDS)
        .onFailure(
            timeout -> LOG.info("warm-up has not finished in time; accepting clients anyway"))
        .otherwiseEmpty()
        .onComplete(done -> vertx.cancelTimer(timer));
  }
}
