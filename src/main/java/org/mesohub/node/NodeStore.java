package org.mesohub.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.LogStop;
import org.mesohub.cluster.RatisLog;
import org.mesohub.config.NodeConfig;
import org.mesohub.host.DiskSpaceMonitor;
import org.mesohub.store.DatabaseSpace;
import org.mesohub.store.EmbeddedMongo;
import org.mesohub.store.MongoOptions;
import org.mesohub.store.MongoVerticle;

/**
 * The MongoDB of this node, a configured one or the embedded engine, and its verticle.
 *
 * @param engine null where MongoDB is configured
 */
record NodeStore(@Nullable EmbeddedMongo engine, MongoVerticle mongo) {
  private static final Duration COMPACTION = Duration.ofSeconds(60);

  /** Time without a write after which the embedded engine shrinks its file. */
  private static final Duration IDLE = Duration.ofSeconds(5);

  /** How long a starting node waits for a configured server, which may be starting too. */
  private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);

  static Future<NodeStore> start(Vertx vertx, NodeConfig config) {
    String uri = config.mongoUri();
    if (uri != null) {
      var mongo = new MongoVerticle(MongoOptions.of(uri), STARTUP_TIMEOUT);
      return vertx.deployVerticle(mongo).map(id -> new NodeStore(null, mongo));
    }
    return vertx
        .executeBlocking(() -> EmbeddedMongo.open(config.data().resolve("mongo"), 0))
        .compose(
            engine -> {
              engine.compactWhenIdle(IDLE);
              var options = MongoOptions.of(engine.connectionString());
              var store =
                  new NodeStore(
                      engine, new MongoVerticle(options, engine, () -> shrink(vertx, engine)));
              return vertx
                  .deployVerticle(store.mongo)
                  .map(id -> store)
                  .recover(
                      failure ->
                          vertx
                              .executeBlocking(
                                  () -> {
                                    store.close();
                                    return null;
                                  })
                              .transform(closed -> Future.failedFuture(failure)));
            });
  }

  private static Future<Void> shrink(Vertx vertx, EmbeddedMongo engine) {
    return vertx.executeBlocking(
        () -> {
          engine.compact(COMPACTION);
          return null;
        },
        false);
  }

  /** Room for this node's data: in its folder, and in the database where that is elsewhere. */
  DiskSpaceMonitor room(NodeConfig config) {
    return new DiskSpaceMonitor(
        config.data(),
        config.capacityBytes(),
        engine == null
            ? mongo::space
            : () -> Future.succeededFuture(DatabaseSpace.NOTHING_ELSEWHERE));
  }

  /** Where the embedded engine listens on loopback. */
  OptionalInt enginePort() {
    return engine == null ? OptionalInt.empty() : OptionalInt.of(engine.port());
  }

  /** Completes when the embedded engine has closed itself, as it does when a write fails. */
  CompletableFuture<LogStop> stopped() {
    return engine == null
        ? new CompletableFuture<>()
        : engine.failure().thenApply(NodeStore::stopped);
  }

  /** Stops the log when the store stays closed: a node without one must neither lead nor vote. */
  void takeAlong(RatisLog log) {
    stopped()
        .thenAcceptAsync(
            stop -> {
              if (stop.kind() == LogStop.Kind.OTHER) {
                log.fail(stop.why());
              }
            });
  }

  /**
   * Opening it anew helps, for what it has acknowledged is on the disk; unless that has failed. The
   * system may still have in memory what the disk did not take, and shows it as if it were there:
   * what is written next would build on it, and be lost with it when the machine is restarted.
   */
  static LogStop stopped(Throwable failure) {
    String what = "the embedded store has closed itself after " + failure;
    LogStop stop = LogStop.of(what, failure);
    if (stop.kind() != LogStop.Kind.OTHER) {
      return stop;
    }
    return hasDiskFailed(failure)
        ? new LogStop(
            LogStop.Kind.OTHER,
            what + ": check its disk, and restart the machine before the node is started again")
        : new LogStop(LogStop.Kind.SHUT_DOWN, what);
  }

  private static boolean hasDiskFailed(Throwable failure) {
    for (Throwable t = failure; t != null; t = t.getCause()) {
      if (t instanceof IOException && !(t instanceof ClosedChannelException)) {
        return true;
      }
    }
    return false;
  }

  /** Closes the embedded engine; its verticle ends with Vert.x. */
  void close() {
    if (engine != null) {
      engine.close();
    }
  }
}
