package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.ChildJvm;
import org.mesohub.FreePorts;
import org.mesohub.query.cache.Memcached;
import org.mesohub.storage.store.Mongod;

/** What an operator sees of a node whose MongoDB or memcached hangs or is killed. */
@Tag("slow")
class ServiceOutageIT {
  @TempDir Path folder;

  @Test
  void each_outage_is_named_and_logged_once() throws Exception {
    Path log = folder.resolve("log");
    int port = FreePorts.one();
    try (var mongo = Mongod.start(folder.resolve("server"));
        var cache = Memcached.start(16)) {
      Path config =
          Files.writeString(
              folder.resolve("node.yaml"),
              "data: %s\nlisten: 127.0.0.1:%d\nmongo: %s\ncache: {memcached: ['127.0.0.1:%d']}\n"
                  .formatted(folder.resolve("data"), port, mongo.uri("node"), cache.port()));
      Process process =
          ChildJvm.of(
                  List.of(
                      "-cp",
                      System.getProperty("java.class.path"),
                      "org.mesohub.Mesohub",
                      "serve",
                      "--config",
                      config.toString()))
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      try (var node = new NodeFixture(port)) {
        while (process.isAlive() && !Files.readString(log).contains("gRPC and HTTP")) {
          Thread.sleep(100);
        }
        await(node, 200);
        cache.freeze();
        await(node, 200, "memcached");
        mongo.signal("STOP");
        await(node, 503, "MongoDB", "memcached");
        cache.thaw();
        mongo.signal("CONT");
        await(node, 200);

        cache.kill();
        mongo.kill();
        node.put(RecoveryRig.file("SMALL", 0, 3)); // makes a checkpoint due
        assertThat(RecoveryRig.run(node, "compact").err()).contains("MongoDB is unavailable");
        await(node, 503, "MongoDB", "memcached");
        cache.start();
        mongo.start();
        await(node, 200);
        LeakCheck.assertReleased(process.pid(), port, folder.resolve("data"));
      } finally {
        process.destroyForcibly().waitFor();
      }
    }
    List<String> lines = Files.readAllLines(log);
    assertThat(lines).filteredOn(line -> line.contains("MongoDB is")).hasSize(4);
    assertThat(lines).filteredOn(line -> line.contains("memcached")).hasSize(4);
    assertThat(lines)
        .noneMatch(line -> line.contains(" ERROR ") || line.contains("StoreException"));
  }

  private static void await(NodeFixture node, int code, String... down) throws Exception {
    var client = HttpClient.newHttpClient();
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + "/health/ready"))
            .build();
    NodeFixture.eventually(
        "the health check",
        90,
        () -> {
          var response = client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
          assertThat(response.statusCode()).isEqualTo(code);
          assertThat(response.body()).doesNotContain("127.0.0.1", "Timeout");
          assertThat(new JsonObject(response.body()).getJsonArray("problems", new JsonArray()))
              .map(line -> line.toString().split(" ", 2)[0])
              .containsExactly(down);
          return assertThat(node.status().getProblemsList())
              .map(line -> line.split(" ", 2)[0])
              .containsExactly(down);
        });
  }
}
