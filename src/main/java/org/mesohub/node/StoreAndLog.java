package org.mesohub.node;

import static org.mesohub.node.NodeContext.started;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.cluster.raft.CatalogueMachine;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.cluster.raft.LogStop;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.cluster.raft.RaftVerticle;
import org.mesohub.input.ingest.Ingest;
import org.mesohub.node.Shutdown.Step;
import org.mesohub.node.host.FolderPermissions;
import org.mesohub.node.host.NodeIdentity;
import org.mesohub.node.recovery.DiskFailure;
import org.mesohub.node.recovery.FolderOwner;
import org.mesohub.node.recovery.LogGuard;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Init;
import org.mesohub.storage.placement.Membership;
import org.mesohub.storage.store.Identity;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.concurrent.Startup;

/** Opens the durable state of a node: its store, the bus to the other members, and the log. */
final class StoreAndLog {
  private final NodeConfig config;
  private final NodeEnvironment environment;
  private final NodeIdentity identity;
  private final Vertx vertx;
  private final Startup startup;
  private final CatalogueMachine machine;
  private final @Nullable Membership membership;
  private final Shutdown shutdown;
  private final Ports ports;
  private final NodeClock clock;
  private @Nullable NodeStore store;
  private @Nullable ClusterBus bus;
  private volatile @Nullable RaftVerticle raft;
  private @Nullable LogGuard guard;

  StoreAndLog(NodeContext node, Ports ports) {
    this.config = node.config();
    this.environment = node.environment();
    this.identity = node.identity();
    this.vertx = node.vertx();
    this.startup = node.startup();
    this.machine = node.machine();
    this.membership = node.membership();
    this.shutdown = node.shutdown();
    this.ports = ports;
    this.clock = node.clock();
  }

  /** Completes when the log is replayed and the data folder is ready for the services. */
  Future<?> open() {
    // Wait for both: if one fails, the shutdown must also see the one that finishes later.
    return Future.join(startStore(), startBus())
        .compose(ignored -> startLog())
        .compose(ignored -> initClusterId())
        .compose(ignored -> emptySpill())
        .compose(ignored -> restrictFolders());
  }

  /** Opens and claims the store, and reads the evidence that the log will be checked against. */
  private Future<?> startStore() {
    RaftConfig log = RaftConfig.alone(identity.nodeId(), identity.clusterId(), config.data());
    Identity owner = Identity.of(identity.clusterId(), identity.nodeId());
    Duration deadline = environment.timeouts().store();
    return startup
        .step("the store to open", () -> NodeStore.start(vertx, config, startup, deadline))
        .map(opened -> {
          store = opened;
          recordDiskFailure(opened.stopped());
          shutdown.add(Step.DATABASE, opened::close);
          return opened;
        })
        .compose(opened -> startup.step("the store's identity", () -> opened.mongo().claim(owner)))
        .compose(claimed -> startup.step("the store to be checked or copied", () -> settle(log)))
        .compose(settled -> startup.step("the checkpoint to be read", () -> readEvidence(log)))
        .recover(failure -> Future.failedFuture(withRemedy(failure)));
  }

  private Future<?> settle(RaftConfig log) {
    return started(store).settle(vertx, config, log, startup);
  }

  private Future<?> readEvidence(RaftConfig log) {
    return vertx.executeBlocking(() -> {
      guard = new LogGuard(vertx, log, started(store).mongo(), machine);
      shutdown.add(Step.CHECKPOINT, guard::close);
      return guard;
    });
  }

  private static Throwable withRemedy(Throwable failure) {
    return failure instanceof StoreException store
            && (store.reason() == StoreException.Reason.FOREIGN
                || store.reason() == StoreException.Reason.CORRUPT)
        ? new StoreException(
            store.reason(), store.getMessage() + " " + FolderOwner.IF_DAMAGED + ".", failure)
        : failure;
  }

  private Future<?> startBus() {
    return membership == null
        ? Future.succeededFuture()
        : Future.succeededFuture(membership.now())
            .map(ports::memberBind)
            .compose(bind ->
                startup.step(
                    "the cluster bus to open",
                    () ->
                        ClusterBus.start(
                            identity.clusterId(), membership, bind, config.cluster().tls())))
            .map(opened -> {
              bus = opened;
              shutdown.add(Step.BUS, () -> opened.close(Shutdown.STEP_MS));
              return opened;
            });
  }

  private Future<?> startLog() {
    var verticle =
        new RaftVerticle(
            membership == null
                ? RaftConfig.alone(identity.nodeId(), identity.clusterId(), config.data())
                : started(bus)
                    .raftConfig(identity.clusterId(), membership, config.data())
                    .withElection(environment.timeouts().election()),
            machine,
            started(guard).witness(),
            clock::commitMicros);
    raft = verticle;
    if (bus != null) {
      bus.watchdog()
          .onFenced(reason ->
              vertx.executeBlocking(Executors.callable(() -> verticle.fence(reason)), false));
    }
    return startup.step(
        membership == null ? "the log to be replayed" : "the join handshake and the log",
        () ->
            vertx
                .deployVerticle(verticle)
                .andThen(deployed -> {
                  if (deployed.succeeded()) {
                    recordDiskFailure(verticle.log().stopped());
                  }
                }));
  }

  private void recordDiskFailure(CompletableFuture<LogStop> stopped) {
    stopped.thenAccept(stop -> {
      if (stop.kind() == LogStop.Kind.DISK_FAILED) {
        DiskFailure.record(config.data());
      }
    });
  }

  /** Whether the store or the bus is still opening, so that no other member can add this node. */
  boolean isOpening() {
    return raft == null;
  }

  /** A step of the start that writes to the log of a single node. It must be idempotent. */
  <T> Future<T> logStep(String what, Supplier<Future<T>> write) {
    return startup.step(what, () -> startup.retryTimeouts(this::isLogTimeout, write));
  }

  private boolean isLogTimeout(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof LogException log) {
        return !started(raft).log().stopped().isDone()
            && (log.reason() == LogException.Reason.INDETERMINATE
                || log.reason() == LogException.Reason.OVERLOADED);
      }
    }
    return false;
  }

  /** Records the cluster id on a single node. In a cluster, the leader does so. */
  private Future<?> initClusterId() {
    if (membership != null) {
      return Future.succeededFuture();
    }
    var init = Entry.newBuilder().setInit(Init.newBuilder().setCluster(identity.clusterId()));
    return logStep("the log to record the cluster id", () -> catalogue().submit(init))
        .compose(applied ->
            applied.hasRefused()
                ? Future.failedFuture(new IllegalStateException(applied.getRefused().getMessage()))
                : Future.succeededFuture());
  }

  private Future<?> emptySpill() {
    return startup.step(
        "the spill folder to be emptied",
        () -> vertx.executeBlocking(() -> Ingest.emptyFolder(config.data().resolve("spill"))));
  }

  private Future<?> restrictFolders() {
    return vertx.executeBlocking(
        Executors.callable(() -> FolderPermissions.restrict(config.data())));
  }

  /** Starts to write the checkpoints that the log is checked against at the next start. */
  Future<?> startGuard(@Nullable ClusterModule cluster) {
    if (cluster == null) {
      return started(guard).start(null);
    }
    started(guard).mark().ifPresent(cluster.leadership()::resume);
    return started(guard).start(cluster.leadership()::freshAsOfMicros);
  }

  /** Completes when the log or the store has stopped; with the store's reason if both have. */
  CompletableFuture<LogStop> stopped() {
    return started(store).stopped().applyToEither(started(raft).log().stopped(), stop -> stop);
  }

  CatalogueLog catalogue() {
    return new CatalogueLog(environment.log().apply(started(raft).log()), machine);
  }

  NodeStore store() {
    return started(store);
  }

  RaftVerticle raft() {
    return started(raft);
  }

  LogGuard guard() {
    return started(guard);
  }

  /** Null on a standalone node. */
  @Nullable ClusterBus bus() {
    return bus;
  }
}
