package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.NodeProcess;

/** A node behind a real nginx: with its defaults at the root, and as documented below a prefix. */
@Tag("long")
class ReverseProxyIT {
  private static final Path NGINX = Path.of("/usr/sbin/nginx");
  private static final String TABLE = "/erddap/tabledap/observations.jsonlKVP";

  /** Far more bytes than the sockets between node and client buffer. */
  private static final int ROWS = 300_000;

  @TempDir Path folder;

  @Test
  @Timeout(300)
  void responsesAreWholeOrVisiblyTruncated() throws Exception {
    assumeTrue(Files.isExecutable(NGINX), "no nginx: install Debian's nginx-light");
    var http = new HttpProbe(FreePorts.some(1).get(0));
    try (var node = new NodeProcess(folder.resolve("data"), "", "-XX:TieredStopAtLevel=1");
        var client = new NodeFixture(node.port())) {
      client.put(HttpProbe.rows(ROWS));
      Process nginx = nginx(http.port(), node.port());
      try {
        NodeFixture.eventually(
            "nginx listens", () -> assertThat(folder.resolve("nginx.pid")).exists());
        assertThat(http.get(TABLE).expect(200).text().lines().count()).isEqualTo(ROWS);
        try (var events =
            new BufferedReader(
                new InputStreamReader(http.open("/events?station&.since=1"), UTF_8))) {
          client.put("network,station,time,TMPF\n1,LIVE,2018-03-17T00:00:00Z,1\n".getBytes(UTF_8));
          assertThat(events.lines().anyMatch(line -> line.contains("LIVE"))).isTrue();
        }
        assertLinksHaveThePrefix(http);
        try (InputStream stock = http.open(TABLE);
            InputStream documented = http.open("/weather" + TABLE)) {
          node.kill();
          assertThatThrownBy(stock::readAllBytes).isInstanceOf(IOException.class);
          assertThatThrownBy(documented::readAllBytes).isInstanceOf(IOException.class);
        }
      } finally {
        nginx.destroyForcibly().waitFor();
      }
    }
  }

  private static void assertLinksHaveThePrefix(HttpProbe http) {
    assertThat(
            new JsonObject(http.get("/weather/openapi.json").text())
                .getJsonArray("servers")
                .encode())
        .isEqualTo("[{\"url\":\"/weather\"}]");
    assertThat(http.get("/weather/erddap/").header("location"))
        .isEqualTo(http.url("/weather/erddap/info/index.html"));
    assertThat(http.get("/weather/erddap/info/index.csv").text())
        .contains(http.url("/weather/erddap/tabledap/observations"));
  }

  /**
   * Without temporary files, so that a client that does not read keeps the node in mid-response.
   */
  private Process nginx(int port, int upstream) throws IOException {
    String paths =
        Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
            .map(kind -> kind + "_temp_path " + kind + ";")
            .collect(Collectors.joining());
    String documented =
        Files.readString(Path.of("conf/nginx-location.conf")).replace(":8080", ":" + upstream);
    Files.writeString(
        folder.resolve("nginx.conf"),
        """
        daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
        http {
          access_log off; proxy_max_temp_file_size 0; %s
          server {
            listen 127.0.0.1:%d sndbuf=64k;
            location / { proxy_pass http://127.0.0.1:%d; }
            %s
          }
        }
        """
            .formatted(paths, port, upstream, documented));
    return new ProcessBuilder(
            NGINX.toString(), "-p", folder.toString(), "-c", "nginx.conf", "-e", "stderr")
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("nginx.log").toFile())
        .start();
  }
}
