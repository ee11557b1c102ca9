package org.mesohub.node;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cluster.raft.LogStop;
import org.mesohub.node.Shutdown.Step;
import org.mesohub.node.metrics.NodeRegistry;
import org.mesohub.node.recovery.DiskFailure;
import org.mesohub.node.warmup.ReadWarmup;
import org.mesohub.query.local.Retrieval;
import org.mesohub.storage.store.MongoVerticle;

/**
 * A running node. It starts in dependency order, first {@link StoreAndLog}, then {@link
 * NodeServices} and their {@link Ports}, and stops in the order of {@link Shutdown}.
 */
public final class Node {
  private final NodeContext context;
  private final Ports ports;
  private final StoreAndLog durable;
  private final NodeServices services;

  private Node(NodeConfig config, NodeEnvironment environment) {
    DiskFailure.requireNone(config.data());
    this.context = NodeContext.of(config, environment);
    this.ports =
        new Ports(context.vertx(), config, context.registry(), environment, context.clock());
    context.shutdown().await(Step.PUBLIC_PORT, ports::close, "the public port");
    this.durable = new StoreAndLog(context, ports);
    this.services = new NodeServices(context, durable, ports);
  }

  /** Why a valid configuration cannot start, as far as that is known without its store. */
  public static Optional<String> startupProblem(NodeConfig config) {
    try {
      ProfileFolder.load(config.profiles());
    } catch (IllegalStateException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
    return Optional.ofNullable(config.mongoUri())
        .flatMap(MongoVerticle::uriProblem)
        .or(() -> Optional.ofNullable(config.mongoFrom()).flatMap(MongoVerticle::uriProblem));
  }

  /** Starts a node. If a component fails to start, closes the others and fails with its error. */
  public static Future<Node> start(NodeConfig config) {
    return start(config, NodeEnvironment.system());
  }

  /** Starts a node with injected clocks and hooks. */
  static Future<Node> start(NodeConfig config, NodeEnvironment environment) {
    return start(config, environment, created -> {});
  }

  /** Passes the node to a consumer before it starts, which may close it at any time. */
  static Future<Node> start(
      NodeConfig config, NodeEnvironment environment, Consumer<Node> created) {
    Node node;
    try {
      node = new Node(config, environment);
    } catch (RuntimeException e) {
      return Future.failedFuture(e);
    }
    created.accept(node);
    return node.durable
        .open()
        .compose(ignored -> node.services.start())
        .map(ignored -> node)
        .recover(failure -> node.close().transform(closed -> Future.failedFuture(failure)));
  }

  /** Whether the store or the bus is still opening, so that no other member can add this node. */
  boolean isOpening() {
    return durable.isOpening();
  }

  /** Completes when the log or the store has stopped; with the store's reason if both have. */
  CompletableFuture<LogStop> stopped() {
    return durable.stopped();
  }

  /** Fails the liveness check: nothing in this process restarts the node. */
  void failLiveness(String reason) {
    ports.fatal.complete(reason);
  }

  /** The API of this cluster alone, without federation or access control. */
  NodeApi api() {
    return services.api();
  }

  LinkModule links() {
    return services.links();
  }

  /** Null on a standalone node. */
  @Nullable ClusterModule cluster() {
    return services.cluster();
  }

  NodeSecurity security() {
    return services.security();
  }

  /** Null on a standalone node. */
  @Nullable ClusterBus bus() {
    return durable.bus();
  }

  NodeStore store() {
    return durable.store();
  }

  Retrieval retrieval() {
    return services.retrieval();
  }

  /** Applies the settings that can change while the node runs. Blocks. */
  void reload(NodeConfig next) {
    services.reload(next);
  }

  /** Starts the read warm-up, and returns as {@link ReadWarmup#start}. */
  CompletableFuture<List<String>> warmUpReads(ReadWarmup.Settings settings) {
    return services.warmUpReads(settings);
  }

  /** The public port; 0 before it is open. */
  public int port() {
    return ports.port();
  }

  /** A human-readable line with the version, the listening addresses and the data folder. */
  public String listening() {
    return "mesohub "
        + Version.TEXT
        + ": "
        + String.join(", ", ports.addresses(durable.store()))
        + (durable.store().enginePort().isEmpty() ? ", MongoDB at the configured URI" : "")
        + ", data in "
        + config().data();
  }

  /** Shuts down gracefully: refuses new calls, drains calls and commits, closes log and store. */
  public Future<Void> close() {
    context.startup().end();
    return context.shutdown().run();
  }

  NodeRegistry registry() {
    return context.registry();
  }

  NodeConfig config() {
    return context.config();
  }
}
