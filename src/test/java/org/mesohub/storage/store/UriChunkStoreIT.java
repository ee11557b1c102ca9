package org.mesohub.storage.store;

import io.vertx.core.Vertx;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** The contract over a {@code mongodb://} URI with options, of an embedded engine. */
class UriChunkStoreIT extends DatabaseContract {
  @TempDir Path folder;
  private EmbeddedMongo engine;

  @Override
  MongoOptions open() {
    engine = EmbeddedMongo.open(folder, 0);
    return patient(
        engine
            .connectionString()
            .replace("/?directConnection=true", "/weather?appName=mesohub&retryWrites=true"));
  }

  @Override
  MongoVerticle verticle(Vertx vertx, MongoOptions options) {
    return new MongoVerticle(options);
  }

  @Override
  void close() {
    engine.close();
  }
}
