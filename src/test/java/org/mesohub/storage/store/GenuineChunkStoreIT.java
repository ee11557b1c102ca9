package org.mesohub.storage.store;

import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The contract over a genuine MongoDB server, a database for each test. */
@Tag("long")
class GenuineChunkStoreIT extends DatabaseContract {
  @TempDir static Path folder;
  private static Mongod server;

  @BeforeAll
  static void startServer() throws Exception {
    server = Mongod.start(folder);
  }

  @AfterAll
  static void stopServer() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @Override
  MongoOptions open() {
    return patient(server.uri("test-" + UUID.randomUUID()));
  }

  @Override
  MongoVerticle verticle(Vertx vertx, MongoOptions options) {
    return new MongoVerticle(options);
  }

  @Override
  void close() {}
}
