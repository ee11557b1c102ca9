package org.mesohub.storage.store.connection;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.ReadConcern;
import com.mongodb.WriteConcern;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.mongo.MongoClient;
import io.vertx.ext.mongo.impl.config.MongoClientOptionsParser;
import java.util.UUID;
import org.mesohub.storage.store.MongoOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the client. The driver applies the connection string itself, because the parser of Vert.x
 * drops some options, such as {@code appName}.
 */
public final class MongoConnector {
  private static final Logger LOG = LoggerFactory.getLogger(MongoConnector.class);

  private static final long CLOSE_TIMEOUT_MS = 2_000;
  private static final long IDLE_MS = 60_000;

  private MongoConnector() {}

  /** Blocks. Throws IllegalArgumentException if the URI or a file that it names is unusable. */
  public static MongoClient connect(Vertx vertx, MongoOptions options, TopologyMonitor monitor) {
    return connect(vertx, options, monitor, settings(vertx, options));
  }

  /**
   * Connects to the embedded engine, without socket timeouts. No packet is lost within a process,
   * so they would only turn a pause of the machine into an outage. Blocks.
   */
  public static MongoClient connectEmbedded(
      Vertx vertx, MongoOptions options, TopologyMonitor monitor) {
    MongoClientSettings settings =
        MongoClientSettings.builder(settings(vertx, options))
            .applyToSocketSettings(
                socket -> socket.connectTimeout(0L, MILLISECONDS).readTimeout(0L, MILLISECONDS))
            .build();
    return connect(vertx, options, monitor, settings);
  }

  private static MongoClient connect(
      Vertx vertx, MongoOptions options, TopologyMonitor monitor, MongoClientSettings base) {
    MongoClientSettings settings =
        MongoClientSettings.builder(base)
            .applyToClusterSettings(cluster -> cluster.addClusterListener(monitor))
            .build();
    var config = new JsonObject().put("db_name", options.database());
    return MongoClient.createWithMongoSettings(
        vertx, config, UUID.randomUUID().toString(), settings);
  }

  /**
   * Closes a client and waits for the driver, which needs the event loops to end its sessions.
   * Vert.x only queues that on the context's ordered worker, so a second task marks its end.
   */
  public static Future<Void> close(Vertx vertx, MongoClient client) {
    return client
        .close()
        .compose(queued -> vertx.executeBlocking(() -> true))
        .timeout(CLOSE_TIMEOUT_MS, MILLISECONDS)
        .otherwise(false)
        .mapEmpty();
  }

  /** Throws IllegalArgumentException for a malformed URI or an unsupported option; no I/O. */
  public static void checkSyntax(String uri) {
    var unused = new MongoUri(uri);
  }

  static MongoClientSettings settings(Vertx vertx, MongoOptions options) {
    try {
      var uri = new MongoUri(options.connectionString());
      var parsed = new ConnectionString(uri.forDriver());
      MongoClientSettings.Builder settings =
          defaults(vertx, options)
              .applyConnectionString(parsed)
              .writeConcern(durable(parsed, options))
              // Whatever the server's default is: see MajorityLookup.
              .readConcern(ReadConcern.LOCAL);
      if (uri.customizesTls()) {
        settings.applyToSslSettings(tls -> tls.context(MongoTls.context(vertx, uri)));
      }
      // Only now: an unknown option could be the tail of a key password that lacks its encoding.
      uri.warnings().forEach(warning -> LOG.warn("mongo URI: {}", warning));
      return settings.build();
    } catch (IllegalArgumentException | IllegalStateException | UnsupportedOperationException e) {
      throw new IllegalArgumentException("invalid mongo URI: " + e.getMessage(), e);
    }
  }

  private static MongoClientSettings.Builder defaults(Vertx vertx, MongoOptions options) {
    long deadline = options.deadlineMs();
    MongoClientSettings ofVertx = new MongoClientOptionsParser(vertx, new JsonObject()).settings();
    MongoClientSettings.Builder settings =
        MongoClientSettings.builder()
            .codecRegistry(ofVertx.getCodecRegistry())
            .applicationName("mesohub")
            .applyToClusterSettings(
                cluster -> cluster.serverSelectionTimeout(deadline, MILLISECONDS))
            .applyToConnectionPoolSettings(pool ->
                pool.maxSize(options.inFlightMax())
                    .maxWaitTime(deadline, MILLISECONDS)
                    .maxConnectionIdleTime(IDLE_MS, MILLISECONDS))
            .applyToSocketSettings(socket ->
                socket
                    .connectTimeout(deadline, MILLISECONDS)
                    .readTimeout(2 * deadline, MILLISECONDS));
    var eventLoops = ofVertx.getTransportSettings();
    return eventLoops == null ? settings : settings.transportSettings(eventLoops);
  }

  /** A write counts when a majority has it in its journal; the embedded engine always syncs. */
  private static WriteConcern durable(ConnectionString uri, MongoOptions options) {
    WriteConcern requested = uri.getWriteConcern();
    Integer timeout = requested == null ? null : requested.getWTimeout(MILLISECONDS);
    return WriteConcern.MAJORITY
        .withJournal(true)
        .withWTimeout(timeout == null ? options.deadlineMs() : timeout.longValue(), MILLISECONDS);
  }
}
