package org.mesohub.node.recovery.offline;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.node.recovery.Checkpoints;
import org.mesohub.node.recovery.FolderOwner;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.EmbeddedMongo;
import org.mesohub.storage.store.Identity;
import org.mesohub.storage.store.MongoOptions;
import org.mesohub.storage.store.MongoVerticle;
import org.mesohub.support.concurrent.Startup;

/** The store of a stopped node, opened by this process. Blocks. */
final class OfflineStore implements AutoCloseable {
  private final Vertx vertx;
  private final @Nullable EmbeddedMongo engine;
  final MongoVerticle database;
  private final String deployment;

  OfflineStore(Vertx vertx, @Nullable EmbeddedMongo engine, String uri) {
    this(vertx, engine, new MongoVerticle(MongoOptions.of(uri), engine, Future::succeededFuture));
  }

  private OfflineStore(Vertx vertx, @Nullable EmbeddedMongo engine, MongoVerticle database) {
    this.vertx = vertx;
    this.engine = engine;
    this.database = database;
    try {
      this.deployment = await(vertx.deployVerticle(database));
    } catch (RuntimeException e) {
      if (engine != null) {
        engine.close();
      }
      throw e;
    }
  }

  /** The folder of a node's embedded engine. */
  static Path folder(NodeConfig config) {
    return config.data().resolve("mongo");
  }

  /** Opens it for writing; an embedded one is created when absent. */
  static OfflineStore open(Vertx vertx, NodeConfig config) {
    String uri = config.mongoUri();
    return uri == null ? openEmbedded(vertx, folder(config)) : new OfflineStore(vertx, null, uri);
  }

  static OfflineStore openEmbedded(Vertx vertx, Path folder) {
    return of(vertx, EmbeddedMongo.open(folder, 0));
  }

  /** Opens it so that the file of an embedded one, which must exist, does not change. */
  static OfflineStore inspect(Vertx vertx, NodeConfig config) {
    return config.mongoUri() == null
        ? of(vertx, EmbeddedMongo.inspect(folder(config)))
        : open(vertx, config);
  }

  static OfflineStore of(Vertx vertx, EmbeddedMongo engine) {
    return new OfflineStore(vertx, engine, engine.connectionString());
  }

  /** An embedded store that a starting node copies. */
  static OfflineStore of(Vertx vertx, EmbeddedMongo engine, Startup startup) {
    var options = MongoOptions.of(engine.connectionString());
    return new OfflineStore(
        vertx, engine, new MongoVerticle(options, engine, Future::succeededFuture, startup));
  }

  ChunkStore chunks() {
    return database.chunks();
  }

  Checkpoints checkpoints() {
    return new Checkpoints(database.checkpoints());
  }

  boolean hasChunks() {
    return !await(chunks().list(null, 1)).isEmpty();
  }

  /** Whose it says it is; fails with IllegalStateException for the format of a later release. */
  Optional<FolderOwner> owner() {
    Optional<Identity> owner = await(database.owner());
    if (engine == null && owner.isPresent() && owner.get().format() > Identity.FORMAT) {
      throw new IllegalStateException(
          "the database has format %d, this release reads up to %d: use the release that wrote it"
              .formatted(owner.get().format(), Identity.FORMAT));
    }
    return owner
        .filter(found -> found.format() <= Identity.FORMAT)
        .map(found -> new FolderOwner(found.cluster(), found.node()));
  }

  void claim(FolderOwner owner) {
    await(database.reclaim(Identity.of(owner.cluster(), owner.node())));
  }

  static <T> T await(Future<T> call) {
    return Blocking.await(call, "the store");
  }

  @Override
  public void close() {
    try {
      await(vertx.undeploy(deployment));
    } finally {
      if (engine != null) {
        engine.close();
      }
    }
  }
}
