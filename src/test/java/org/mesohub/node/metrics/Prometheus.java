package org.mesohub.node.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.mesohub.FreePorts;

/** A real Prometheus on loopback that scrapes nodes and evaluates the shipped rules. */
final class Prometheus implements AutoCloseable {
  static final Path SHIPPED = Path.of("deploy/monitoring").toAbsolutePath();

  private final HttpClient client = HttpClient.newHttpClient();
  private final String address;
  private final Process process;

  Prometheus(Path folder, List<Integer> ports) throws IOException {
    address = "127.0.0.1:" + FreePorts.some(1).get(0);
    Files.writeString(
        folder.resolve("prometheus.yml"),
        """
        global: {scrape_interval: 1s, evaluation_interval: 1s}
        rule_files: ['%s']
        scrape_configs:
          - job_name: mesohub
            static_configs:
              - targets: %s
        """
            .formatted(
                SHIPPED.resolve("alerts.yml"),
                ports.stream().map(port -> "'127.0.0.1:" + port + "'").toList()));
    process =
        new ProcessBuilder(
                program("prometheus"),
                "--config.file=" + folder.resolve("prometheus.yml"),
                "--storage.tsdb.path=" + folder.resolve("tsdb"),
                "--web.listen-address=" + address,
                "--log.level=error")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
  }

  /**
   * Finds a program, or skips the test. MESOHUB_PROMETHEUS names the server's binary, its folder or
   * its installation prefix.
   */
  static String program(String name) {
    Path given =
        Path.of(System.getenv().getOrDefault("MESOHUB_PROMETHEUS", "target/tools/prometheus"));
    return Stream.of(
            given.resolve("bin").resolve(name),
            given.resolve(name),
            given.resolveSibling(name),
            Path.of("/usr/bin", name))
        .filter(Files::isRegularFile)
        .map(path -> path.toAbsolutePath().toString())
        .findFirst()
        .orElseGet(() -> abort("no " + name + ": install Prometheus or set MESOHUB_PROMETHEUS"));
  }

  JsonArray query(String expression) {
    return get("query?query=" + URLEncoder.encode(expression, UTF_8)).getJsonArray("result");
  }

  JsonObject get(String path) {
    var request = HttpRequest.newBuilder(URI.create("http://" + address + "/api/v1/" + path));
    try {
      var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
      return new JsonObject(response.body()).getJsonObject("data");
    } catch (IOException | InterruptedException e) {
      throw new AssertionError("Prometheus does not respond at " + address, e);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
