package org.mesohub.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cluster.replication.Scrub;
import org.mesohub.input.ingest.Ingest;
import org.mesohub.node.Shutdown.Step;
import org.mesohub.node.backup.LocalBackups;
import org.mesohub.node.backup.LocalRepairs;
import org.mesohub.node.service.ObjectModule;
import org.mesohub.node.upkeep.ClusterView;
import org.mesohub.node.upkeep.Rests;
import org.mesohub.node.upkeep.Upkeep;
import org.mesohub.node.upkeep.damage.DamageMonitor;
import org.mesohub.node.upkeep.damage.Repairer;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.support.heap.HeapPlan;

/** The work that keeps the stored data compact and intact: upkeep, scrub, repairs and backups. */
final class MaintenanceModule {
  final Upkeep upkeep;
  final Scrub scrub;
  final Repairer repairer;
  final LocalBackups backups;

  /**
   * Starts the background work.
   *
   * @param unguarded the local chunk store, which the scrub reads
   */
  MaintenanceModule(
      NodeContext node,
      Engine engine,
      Ingest ingest,
      ObjectModule objects,
      ChunkStore unguarded,
      @Nullable ClusterModule cluster) {
    NodeConfig config = node.config();
    if (config.tuning().commitPacing()) {
      ingest.committer().yieldTo(engine.retrieval::queueDelayNanos);
    }
    upkeep =
        new Upkeep(
            engine.catalogue,
            engine.queries,
            engine.chunks,
            engine.reserve,
            engine.leases,
            engine.pins,
            cluster == null ? ClusterView.alone(engine.pins, engine.space) : cluster.view(),
            ingest.committer(),
            new Rests(() -> ingest.isBusy() || engine.retrieval.running() > 0),
            HeapPlan.HEAP_BYTES,
            ComponentSettings.upkeep(config),
            objects.keeper()::look,
            ExpiryClock.of(node.environment(), node.machine().state(), cluster));
    node.shutdown().add(Step.UPKEEP, upkeep::close);
    upkeep.deferTo(() -> ingest.largePuts() > 0);
    upkeep.start();
    scrub = scrub(unguarded, cluster, engine.damage);
    node.shutdown().add(Step.SCRUB, scrub::close);
    engine.damage.start();
    scrub.start();
    repairer = repairer(engine, ingest);
    backups =
        backups(node.vertx(), engine, ingest, new LocalRepairs(node.vertx(), repairer, upkeep));
  }

  private static Repairer repairer(Engine engine, Ingest ingest) {
    return new Repairer(
        new Repairer.Parts(
            engine.catalogue,
            engine.chunks,
            engine.reserve,
            engine.leases,
            engine.pins,
            ingest.committer()),
        engine.damage);
  }

  private static LocalBackups backups(
      Vertx vertx, Engine engine, Ingest ingest, LocalRepairs repairs) {
    return new LocalBackups(
        new LocalBackups.Parts(
            vertx,
            engine.catalogue,
            engine.chunks,
            engine.chunkStore,
            engine.leases,
            engine.pins,
            ingest.committer(),
            engine.space),
        engine.queries,
        repairs,
        engine.damage);
  }

  /** A scrub that reports and heals corrupt chunks, and checks for missing ones after a round. */
  private static Scrub scrub(
      ChunkStore unguarded, @Nullable ClusterModule cluster, DamageMonitor monitor) {
    return new Scrub(
        unguarded,
        id -> {
          monitor.suspect(id);
          return cluster == null ? Future.succeededFuture(false) : cluster.heal(id);
        },
        () -> {
          monitor.check();
          if (cluster != null) {
            cluster.removeSurplus();
          }
        });
  }
}
