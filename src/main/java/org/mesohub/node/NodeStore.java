package org.mesohub.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cluster.raft.LogStop;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.cluster.raft.RatisLog;
import org.mesohub.node.host.DiskSpaceMonitor;
import org.mesohub.node.recovery.offline.StoreLocation;
import org.mesohub.storage.store.DatabaseSpace;
import org.mesohub.storage.store.EmbeddedMongo;
import org.mesohub.storage.store.MongoOptions;
import org.mesohub.storage.store.MongoVerticle;
import org.mesohub.support.concurrent.Startup;
import org.mesohub.support.concurrent.Threads;

/**
 * This node's MongoDB, external or embedded, and the verticle that accesses it.
 *
 * @param engine null with an external MongoDB
 */
record NodeStore(@Nullable EmbeddedMongo engine, MongoVerticle mongo) {
  private static final Duration COMPACTION = Duration.ofSeconds(60);

  /** Time without a write after which the embedded engine shrinks its file. */
  private static final Duration IDLE = Duration.ofSeconds(5);

  /** How long a starting node waits for a configured server, which may be starting too. */
  private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);

  private static final long PROBE_PAUSE_MS = 1_000;

  /**
   * @param deadline of an operation of the embedded engine, once the start has ended
   */
  static Future<NodeStore> start(
      Vertx vertx, NodeConfig config, Startup startup, Duration deadline) {
    String uri = config.mongoUri();
    if (uri != null) {
      var mongo = new MongoVerticle(MongoOptions.of(uri), STARTUP_TIMEOUT);
      return vertx.deployVerticle(mongo).map(id -> new NodeStore(null, mongo));
    }
    return vertx
        .executeBlocking(() -> EmbeddedMongo.open(config.data().resolve("mongo"), 0))
        .compose(engine -> {
          engine.compactWhenIdle(IDLE);
          var options =
              new MongoOptions(
                  engine.connectionString(),
                  MongoOptions.of(engine.connectionString()).database(),
                  deadline.toMillis(),
                  MongoOptions.IN_FLIGHT_MAX,
                  MongoOptions.WAITING_MAX);
          var store =
              new NodeStore(
                  engine, new MongoVerticle(options, engine, () -> shrink(vertx, engine), startup));
          return vertx
              .deployVerticle(store.mongo)
              .map(id -> store)
              .recover(failure ->
                  vertx
                      .executeBlocking(Executors.callable(store::close))
                      .transform(closed -> Future.failedFuture(failure)));
        });
  }

  /** Brings the node's data into this store, which may take hours; then watches for outages. */
  Future<?> settle(Vertx vertx, NodeConfig config, RaftConfig log, Startup startup) {
    var done = new CompletableFuture<Void>();
    Runnable settle =
        () -> {
          try {
            new StoreLocation(config).settle(vertx, mongo, log, startup);
            done.complete(null);
          } catch (IOException | RuntimeException | Error e) {
            done.completeExceptionally(e);
          }
        };
    Threads.daemon("mesohub-store-copy", settle).start();
    return Future.fromCompletionStage(done, vertx.getOrCreateContext())
        .onSuccess(settled -> watch(vertx));
  }

  private void watch(Vertx vertx) {
    if (engine == null) {
      mongo.probe().onComplete(probed -> vertx.setTimer(PROBE_PAUSE_MS, due -> watch(vertx)));
    }
  }

  /** Fails, and names MongoDB, if an external one is down. */
  Future<Void> ready() {
    return engine == null ? mongo.probe() : Future.succeededFuture();
  }

  private static Future<Void> shrink(Vertx vertx, EmbeddedMongo engine) {
    return vertx.executeBlocking(Executors.callable(() -> engine.compact(COMPACTION), null), false);
  }

  /** Creates a monitor of the space in the data folder and, if it is external, in the database. */
  DiskSpaceMonitor diskMonitor(NodeConfig config) {
    return new DiskSpaceMonitor(
        config.data(),
        config.capacityBytes(),
        engine == null
            ? mongo::space
            : () -> Future.succeededFuture(DatabaseSpace.NOTHING_ELSEWHERE));
  }

  /** The embedded engine's loopback port; empty with an external MongoDB. */
  OptionalInt enginePort() {
    return engine == null ? OptionalInt.empty() : OptionalInt.of(engine.port());
  }

  /** Completes when the embedded engine has closed itself, as it does when a write fails. */
  CompletableFuture<LogStop> stopped() {
    return engine == null
        ? new CompletableFuture<>()
        : engine.failure().thenApply(NodeStore::stopped);
  }

  /** Fails the log when the store stops: a node without a store must neither lead nor vote. */
  void propagateFailure(RatisLog log) {
    stopped()
        .thenAcceptAsync(stop -> {
          if (stop.kind() == LogStop.Kind.DISK_FAILED) {
            log.fail(stop.why());
          }
        });
  }

  /**
   * Classifies a failure of the embedded engine. Reopening is safe, because acknowledged writes are
   * on disk, unless the disk has failed. The page cache may then show data that the disk never
   * stored: later writes would build on it, and be lost with it at the next reboot.
   */
  static LogStop stopped(Throwable failure) {
    String message = "the embedded store has closed itself after " + failure;
    LogStop stop = LogStop.of(message, failure);
    return stop.kind() == LogStop.Kind.OTHER ? new LogStop(LogStop.Kind.SHUT_DOWN, message) : stop;
  }

  /** Closes the embedded engine. The verticle is undeployed when Vert.x closes. */
  void close() {
    if (engine != null) {
      engine.close();
    }
  }
}
