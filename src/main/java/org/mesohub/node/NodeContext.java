package org.mesohub.node;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.settings.Names;
import org.mesohub.cluster.raft.CatalogueMachine;
import org.mesohub.cluster.raft.RosterFile;
import org.mesohub.format.profile.Profiles;
import org.mesohub.node.Shutdown.Step;
import org.mesohub.node.host.NodeIdentity;
import org.mesohub.node.metrics.NodeRegistry;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.support.concurrent.NameResolution;
import org.mesohub.support.concurrent.Startup;

/**
 * What exists of a node before anything is opened, and is shared by all stages of its start.
 *
 * @param config the one that the node started with
 * @param membership null on a standalone node
 */
record NodeContext(
    NodeConfig config,
    NodeEnvironment environment,
    Profiles profiles,
    NodeIdentity identity,
    Supplier<Names> names,
    Vertx vertx,
    Startup startup,
    CatalogueMachine machine,
    NodeClock clock,
    @Nullable Membership membership,
    NodeRegistry registry,
    Shutdown shutdown) {
  /** How long a worker may run one task of a query before Vert.x reports it as blocked. */
  private static final long WORKER_WARN_SECONDS = 60;

  static NodeContext of(NodeConfig config, NodeEnvironment environment) {
    var registry = new NodeRegistry(Version.TEXT);
    var machine = new CatalogueMachine();
    Profiles profiles = ProfileFolder.load(config.profiles());
    NodeIdentity identity = NodeIdentity.of(config.data(), config.cluster().id(), config.nodeId());
    Supplier<Names> names =
        ComponentSettings.names(config, identity.clusterId())
            .following(() -> machine.state().registers());
    Vertx vertx =
        NameResolution.bySystem(
            Vertx.vertx(
                new VertxOptions()
                    .setEventLoopPoolSize(Math.max(2, Runtime.getRuntime().availableProcessors()))
                    .setMaxWorkerExecuteTime(WORKER_WARN_SECONDS)
                    .setMaxWorkerExecuteTimeUnit(TimeUnit.SECONDS)));
    var startup = new Startup(vertx, environment.timeouts().startReport());
    Members members = config.cluster().members();
    Membership membership =
        members == null ? null : new RosterFile(config.data()).membership(members, machine);
    var shutdown = new Shutdown();
    shutdown.add(Step.METRICS, registry::close);
    shutdown.await(Step.EVENT_LOOPS, vertx::close, "the event loops");
    return new NodeContext(
        config,
        environment,
        profiles,
        identity,
        names,
        vertx,
        startup,
        machine,
        new NodeClock(
            environment.clockMicros(),
            environment.uptimeNanos(),
            () -> machine.state().timeMicros()),
        membership,
        registry,
        shutdown);
  }

  /** A component that an earlier stage of the start has created. */
  static <T> T started(@Nullable T component) {
    if (component == null) {
      throw new IllegalStateException("this component is not started yet");
    }
    return component;
  }
}
