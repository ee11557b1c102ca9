package org.mesohub.storage.store;

import com.mongodb.MongoException;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import io.vertx.ext.mongo.MongoClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.connection.DriverFailure;
import org.mesohub.storage.store.connection.MongoConnector;
import org.mesohub.storage.store.connection.StartupRetry;
import org.mesohub.storage.store.connection.TopologyMonitor;
import org.mesohub.storage.store.mongo.Bulkhead;
import org.mesohub.storage.store.mongo.EngineChunks;
import org.mesohub.storage.store.mongo.IdentityClaim;
import org.mesohub.storage.store.mongo.MajorityLookup;
import org.mesohub.storage.store.mongo.MongoChunkStore;
import org.mesohub.storage.store.mongo.MongoCommands;
import org.mesohub.storage.store.mongo.MongoRejectStore;
import org.mesohub.support.concurrent.Startup;

/**
 * Owns the connections to this node's database.
 *
 * <p>Deployed once the database answered a probe. The stores may be taken before and used after;
 * they fail as UNAVAILABLE when the verticle is gone.
 */
public final class MongoVerticle extends VerticleBase {
  /** Threads that verify what was read. */
  private static final int VERIFIERS = 2;

  /** The first write of a database that has just started may take long. */
  private static final int CLAIMS_MAX = 6;

  private final MongoOptions options;
  private final @Nullable EmbeddedMongo engine;
  private final Supplier<Future<Void>> compactor;
  private final Duration startupTimeout;
  private final @Nullable Startup startup;
  private final TopologyMonitor monitor;
  private volatile @Nullable MongoClient client;
  private @Nullable WorkerExecutor verifiers;
  private volatile @Nullable MongoCommands database;
  private volatile @Nullable ChunkStore chunks;
  private volatile @Nullable MongoRejectStore rejects;
  private volatile @Nullable IdentityClaim identity;

  /** For a server that reclaims space by itself. */
  public MongoVerticle(MongoOptions options) {
    this(options, Duration.ZERO);
  }

  /** For a server that may not be up yet: deployment retries until {@code startupTimeout}. */
  public MongoVerticle(MongoOptions options, Duration startupTimeout) {
    this(options, null, Future::succeededFuture, startupTimeout, null);
  }

  /**
   * For the embedded engine, whose file is shrunk on demand.
   *
   * @param engine what the options lead to; null: a server
   * @param compactor what {@link ChunkStore#compact} does; must not block
   */
  public MongoVerticle(
      MongoOptions options, @Nullable EmbeddedMongo engine, Supplier<Future<Void>> compactor) {
    // On a busy machine, loading the driver can outlast the first probe.
    this(options, engine, compactor, Duration.ofSeconds(engine == null ? 0 : 30), null);
  }

  /** For the embedded engine of a node: operations have no deadline until the start has ended. */
  public MongoVerticle(
      MongoOptions options,
      EmbeddedMongo engine,
      Supplier<Future<Void>> compactor,
      Startup startup) {
    this(options, engine, compactor, Duration.ZERO, startup);
  }

  private MongoVerticle(
      MongoOptions options,
      @Nullable EmbeddedMongo engine,
      Supplier<Future<Void>> compactor,
      Duration startupTimeout,
      @Nullable Startup startup) {
    this.startupTimeout = startupTimeout;
    this.startup = startup;
    this.options = options;
    this.engine = engine;
    this.compactor = compactor;
    this.monitor = new TopologyMonitor(engine == null);
  }

  @Override
  public Future<?> start() {
    WorkerExecutor workers = vertx.createSharedWorkerExecutor("mesohub-store-verify", VERIFIERS);
    verifiers = workers;
    // Loading the driver and its commands takes long enough to be noticed on an event loop.
    return StartupRetry.run(
            vertx,
            startupTimeout,
            () -> vertx.executeBlocking(() -> open(workers).probe()).compose(probing -> probing))
        .recover(failure -> stop().transform(stopped -> Future.failedFuture(failure)));
  }

  /** Creates the client and the stores, unless an earlier attempt has. */
  private ChunkStore open(WorkerExecutor workers) {
    ChunkStore store = chunks;
    if (store == null) {
      MongoCommands opened = connect();
      database = opened;
      rejects = new MongoRejectStore(opened, RejectStore.KEPT_MAX);
      identity = new IdentityClaim(opened);
      EngineChunks direct = engine == null ? null : engine.chunks(options.database());
      store = new MongoChunkStore(opened, direct, workers, compactor);
      chunks = store;
    }
    return store;
  }

  private MongoCommands connect() {
    MongoClient created;
    try {
      created =
          engine == null
              ? MongoConnector.connect(vertx, options, monitor)
              : MongoConnector.connectEmbedded(vertx, options, monitor);
    } catch (MongoException e) {
      // The DNS look-up of a mongodb+srv:// URI.
      throw new StoreException(StoreException.Reason.UNAVAILABLE, DriverFailure.explain(e), e);
    }
    client = created;
    // Half the deadline, so that the look-up's own message precedes the bulkhead's timeout.
    return new MongoCommands(
        created,
        new Bulkhead(vertx, options, monitor, startup),
        engine == null ? new MajorityLookup(vertx, created, options.deadlineMs() / 2) : null);
  }

  @Override
  public Future<?> stop() {
    monitor.close();
    MongoClient opened = client;
    Future<Void> closed =
        opened == null ? Future.succeededFuture() : MongoConnector.close(vertx, opened);
    return closed.eventually(
        () -> verifiers == null ? Future.succeededFuture() : verifiers.close());
  }

  /** The chunks of this node; after deployment. */
  public ChunkStore chunks() {
    return deployed(chunks);
  }

  /** The rejected rows of this node; after deployment. */
  public RejectStore rejects() {
    return deployed(rejects);
  }

  /** Adds all rejected rows to another store; after deployment. */
  public Future<Void> copyRejectsTo(RejectStore target) {
    return deployed(rejects).copyTo(target);
  }

  /** Why the database is down, as its driver or the last {@link #probe} found; does not block. */
  public Optional<String> problem() {
    return monitor.problem();
  }

  /** Probes the database, and fails within seconds if it is down; after deployment. */
  public Future<Void> probe() {
    return monitor.watch(chunks().probe());
  }

  /** The checkpoints of the catalogue; after deployment. */
  public CheckpointStore checkpoints() {
    return new CheckpointStore(deployed(database));
  }

  /**
   * The lengths of those of some chunks that are stored, for statistics: what cannot be read counts
   * 0 bytes. After deployment.
   */
  public Future<List<Integer>> sizes(Collection<ChunkId> ids) {
    MongoCommands opened = deployed(database);
    if (engine == null) {
      List<String> names = ids.stream().map(ChunkId::hex).toList();
      return opened
          .lengths(MongoChunkStore.COLLECTION, names, MongoChunkStore.BYTES)
          .otherwise(Collections.nCopies(ids.size(), 0));
    }
    EngineChunks near = engine.chunks(options.database());
    Future<List<Integer>> sizes = Future.succeededFuture(new ArrayList<>());
    for (ChunkId id : ids) {
      sizes =
          sizes.compose(before ->
              opened
                  .run("a read of " + MongoChunkStore.COLLECTION, () -> near.get(id))
                  .otherwise(new byte[0])
                  .map(bytes -> {
                    if (bytes != null) {
                      before.add(bytes.length);
                    }
                    return before;
                  }));
    }
    return sizes;
  }

  /** Whose database it is; empty while nobody has claimed it. After deployment. */
  public Future<Optional<Identity>> owner() {
    return deployed(identity).owner();
  }

  /** Makes it a node's whatever it says, or fails to say; for recovery. After deployment. */
  public Future<Void> reclaim(Identity owner) {
    return deployed(identity).overwrite(owner);
  }

  /** The name under which its node last used this database; empty if it never did. */
  public Future<String> location() {
    return deployed(identity).location();
  }

  /** Sets {@link #location}; after deployment. */
  public Future<Void> setLocation(String name) {
    return deployed(identity).setLocation(name);
  }

  /** What the database takes on its server's disk, and what that has left; after deployment. */
  public Future<DatabaseSpace> space() {
    return deployed(database).space();
  }

  /**
   * Takes an empty database for its owner or accepts the one it has; any other fails as FOREIGN.
   */
  public Future<Identity> claim(Identity wanted) {
    return claim(wanted, CLAIMS_MAX);
  }

  private Future<Identity> claim(Identity wanted, int attempts) {
    return deployed(identity)
        .claim(wanted)
        .recover(failure ->
            attempts > 1
                    && failure instanceof StoreException store
                    && store.reason() == StoreException.Reason.UNAVAILABLE
                ? claim(wanted, attempts - 1)
                : Future.failedFuture(failure));
  }

  private static <T> T deployed(@Nullable T part) {
    if (part == null) {
      throw new IllegalStateException("deploy the verticle first");
    }
    return part;
  }

  /** Why a URI cannot be used, as far as its text shows; never quotes a password. */
  public static Optional<String> uriProblem(String uri) {
    try {
      MongoConnector.checkSyntax(uri);
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of("invalid mongo URI: " + e.getMessage());
    }
  }
}
