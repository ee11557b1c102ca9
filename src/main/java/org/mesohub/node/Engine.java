package org.mesohub.node;

import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.settings.Names;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.input.ingest.Ingest;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.Space;
import org.mesohub.node.Shutdown.Step;
import org.mesohub.node.host.DiskSpaceMonitor;
import org.mesohub.node.upkeep.damage.DamageMonitor;
import org.mesohub.node.upkeep.damage.ReportingStore;
import org.mesohub.query.local.CachedChunks;
import org.mesohub.query.local.IdleThreads;
import org.mesohub.query.local.Pins;
import org.mesohub.query.local.Preparer;
import org.mesohub.query.local.Retrieval;
import org.mesohub.query.local.StationDirectory;
import org.mesohub.query.local.StationPreparation;
import org.mesohub.query.local.StationRegister;
import org.mesohub.query.local.StoredSummaries;
import org.mesohub.query.local.SummaryFolder;
import org.mesohub.query.local.TileCache;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.segment.VersionRank;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.RejectStore;

/** The storage and the read path of a node, which all its services share. */
final class Engine {
  /** Scan tasks of a query that may run ahead of its reader. */
  private static final int LOOK_AHEAD = 2;

  /** A member that lags further behind its leader prepares nothing for queries. */
  private static final Duration PREPARE_LAG_MAX = Duration.ofSeconds(10);

  final CatalogueLog catalogue;
  final ChunkStore chunkStore;

  /** The chunk store for work that may use the disk's reserve. */
  final ChunkStore reserve;

  final RejectStore rejects;
  final CachedChunks chunks;
  final StationRegister stations;
  final StationDirectory directory;
  final QueryEngine queries;
  final Retrieval retrieval;
  final WorkerExecutor workers;
  final Leases leases;
  final Pins pins;
  final Space space;

  final DamageMonitor damage;
  final TileCache tiles;
  final StationPreparation stationPreparation;

  Engine(
      NodeContext node,
      CatalogueLog catalogue,
      ChunkStore localStore,
      RejectStore localRejects,
      Pins pins,
      DiskSpaceMonitor disk,
      @Nullable ClusterModule cluster) {
    NodeConfig config = node.config();
    Supplier<Names> names = node.names();
    this.catalogue = catalogue;
    this.pins = pins;
    DamageMonitor.Scope scope =
        cluster == null
            ? new DamageMonitor.Scope(
                localStore, localStore::present, catalogue::linearizable, () -> true)
            : cluster.damageScope(catalogue);
    damage = new DamageMonitor(catalogue::rows, pins, scope);
    node.shutdown().add(Step.DAMAGE_CHECK, damage::close);
    chunkStore = new ReportingStore(scope.store(), damage);
    chunks = new CachedChunks(chunkStore, ComponentSettings.cacheBytes(config.limits()));
    Supplier<VersionRank> rank = () -> new VersionRank(names.get().owned(), names.get().cluster());
    stations = new StationRegister(chunkStore, () -> names.get().closed().keySet());
    var summaries = new SummaryFolder(config.data().resolve("stations"), disk::spareBytes);
    directory = new StationDirectory(chunks, stations, summaries);
    tiles =
        new TileCache(
            config.data().resolve("tiles"),
            config.cache().tileBytes(),
            disk::spareBytes,
            () -> pins.pin(catalogue::rows),
            System::nanoTime);
    node.shutdown().add(Step.TILES, tiles::close);
    stationPreparation = new StationPreparation(directory, chunks, System::nanoTime);
    var days = new StoredSummaries(directory, stationPreparation, Version.TEXT);
    ExecutorService lookAhead = IdleThreads.pool(Ports.cores(), "mesohub-scan");
    node.shutdown().add(Step.SCANS, lookAhead::shutdownNow);
    queries =
        new QueryEngine(chunks, rank, stations, lookAhead, LOOK_AHEAD)
            .withStations(directory.stored())
            .withTiles(tiles, ComponentSettings.tiles(config.limits()))
            .withSummaries(days, tiles::summarizeWith);
    tiles.start(queries::tilePeriods);
    workers = node.vertx().createSharedWorkerExecutor("mesohub-work", 2 * Ports.cores());
    reserve = cluster == null ? localStore : cluster.chunksInReserve();
    rejects = cluster == null ? localRejects : cluster.rejects(localRejects);
    retrieval =
        new Retrieval(
            catalogue,
            queries,
            pins,
            workers,
            config.limits().queriesMax(),
            cluster == null ? catalogue::linearizable : cluster.reads::barrier);
    leases = new Leases();
    space = disk.space(cluster == null ? null : cluster::shortage);
  }

  /** Creates the background work that builds tiles, station summaries and daily summaries. */
  Preparer preparer(Ingest ingest, @Nullable ClusterModule cluster) {
    var activity =
        new Preparer.Activity(
            () -> cluster == null || cluster.leadership().within(PREPARE_LAG_MAX),
            ingest::isBusy,
            () -> retrieval.running() > 0);
    var created = new Preparer(catalogue::rows, pins, activity, System::nanoTime);
    created.add(tiles.preparation());
    created.add(stationPreparation);
    created.add(tiles.summarization());
    return created;
  }
}
