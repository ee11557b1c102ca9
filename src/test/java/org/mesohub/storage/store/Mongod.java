package org.mesohub.storage.store;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.FreePorts;
import org.mesohub.storage.store.connection.MongoConnector;
import org.mesohub.storage.store.connection.TopologyMonitor;

/**
 * A genuine MongoDB server on loopback; tests that start one are skipped where there is none.
 * {@code deploy/test-extended.sh} installs one where it can; {@code MESOHUB_MONGOD} names another.
 */
public final class Mongod implements AutoCloseable {
  private static final List<Path> PLACES =
      List.of(Path.of("target/tools/mongodb/bin/mongod"), Path.of("/usr/bin/mongod"));

  private final List<String> command = new ArrayList<>();
  private final Path folder;
  private final int port;
  private @Nullable Process process;

  private Mongod(Path program, Path folder, List<String> options) throws IOException {
    this.folder = Files.createDirectories(folder);
    this.port = FreePorts.one();
    command.addAll(
        List.of(program.toString(), "--bind_ip=127.0.0.1", "--port=" + port, "--nounixsocket"));
    command.addAll(options);
  }

  /** Starts one with an empty folder of its own; skips the test when none is installed. */
  public static Mongod start(Path folder, String... options) throws Exception {
    Mongod server = stopped(folder, options);
    server.start();
    return server;
  }

  /** One that has its port and is not started yet. */
  public static Mongod stopped(Path folder, String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of(options));
    all.addAll(List.of("--dbpath=" + folder.toAbsolutePath(), "--wiredTigerCacheSizeGB=0.25"));
    return new Mongod(program(), folder, all);
  }

  /** A mongos that is not started yet. */
  static Mongod router(Path folder, String configServers) throws IOException {
    Path mongos = program().resolveSibling("mongos");
    assumeTrue(Files.isExecutable(mongos), "no mongos beside mongod");
    return new Mongod(mongos, folder, List.of("--configdb=" + configServers));
  }

  private static Path program() {
    @Nullable Path program =
        Stream.concat(
                Stream.ofNullable(System.getenv("MESOHUB_MONGOD")).map(Path::of), PLACES.stream())
            .filter(Files::isExecutable)
            .findFirst()
            .orElse(null);
    assumeTrue(program != null, "no mongod here: deploy/test-extended.sh installs one");
    return Objects.requireNonNull(program);
  }

  public String address() {
    return "127.0.0.1:" + port;
  }

  /** Runs a command on this very server. */
  public JsonObject run(String database, String json) throws Exception {
    return runAt(uri(database), json);
  }

  /** Runs a command, written as JSON with single quotes, on the database of a URI. */
  public static JsonObject runAt(String uri, String json) throws Exception {
    var request = new JsonObject(json.replace('\'', '"'));
    var options = new MongoOptions(uri, MongoOptions.of(uri).database(), 30_000, 1, 0);
    Vertx vertx = Vertx.vertx();
    try {
      var client = MongoConnector.connect(vertx, options, new TopologyMonitor(false));
      return ChunkStoreContract.await(
          client
              .runCommand(request.fieldNames().iterator().next(), request)
              .eventually(() -> MongoConnector.close(vertx, client)));
    } finally {
      ChunkStoreContract.await(vertx.close());
    }
  }

  /** Address of one of its databases. */
  public String uri(String database) {
    return "mongodb://" + address() + "/" + database;
  }

  /** Starts it, with what it has on its disk, and waits until it listens. */
  public void start() throws Exception {
    process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log.json").toFile())
            .start();
    for (int i = 0; ; i++) {
      try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        return;
      } catch (IOException e) {
        if (i == 1_200 || !process.isAlive()) {
          throw new IllegalStateException(
              "mongod does not listen: " + Files.readString(folder.resolve("log.json")), e);
        }
        Thread.sleep(50);
      }
    }
  }

  /** Sends it a signal, such as STOP or CONT. */
  public void signal(String name) throws Exception {
    new ProcessBuilder("kill", "-" + name, "" + Objects.requireNonNull(process).pid())
        .start()
        .waitFor();
  }

  /** Shuts it down in order, as a service manager does. */
  public void stop() throws Exception {
    Process running = Objects.requireNonNull(process);
    running.destroy();
    running.waitFor(60, TimeUnit.SECONDS);
    kill();
  }

  /** Ends it at once, as a power cut would but for what the system still writes. */
  public void kill() throws Exception {
    Process running = process;
    if (running != null) {
      running.destroyForcibly().waitFor(20, TimeUnit.SECONDS);
      process = null;
    }
  }

  @Override
  public void close() throws Exception {
    kill();
  }
}
