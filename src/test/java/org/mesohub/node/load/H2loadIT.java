package org.mesohub.node.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;

/** The load generator of nghttp2 against a node: HTTP/2 without TLS, plain and as gRPC. */
@Tag("long")
class H2loadIT {
  private static final Path H2LOAD = Path.of("/usr/bin/h2load");
  private static final int CALLS = 2_000;

  @TempDir Path folder;

  @Test
  void every_call_is_answered() throws Exception {
    assumeTrue(Files.isExecutable(H2LOAD), "no h2load: install nghttp2-client");
    Path empty = Files.write(folder.resolve("empty"), new byte[5]);
    List<String> grpc =
        List.of(
            "-d", empty.toString(), "-H", "content-type: application/grpc", "-H", "te: trailers");
    try (var node = new NodeFixture(folder.resolve("node"))) {
      load(node, "/health/live", List.of());
      load(node, "/mesohub.v1.ObservationService/Status", grpc);
      load(node, "/grpc.health.v1.Health/Check", grpc);
    }
  }

  private void load(NodeFixture node, String path, List<String> options) throws Exception {
    List<String> command = new ArrayList<>(List.of(H2LOAD.toString(), "-c", "10", "-m", "4"));
    command.addAll(List.of("-n", Integer.toString(CALLS)));
    command.addAll(options);
    command.add("http://127.0.0.1:" + node.port() + path);
    Path output = folder.resolve("output");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
    assertThat(Files.readString(output, UTF_8))
        .as(path)
        .contains(CALLS + " succeeded, 0 failed, 0 errored, 0 timeout")
        .contains("status codes: " + CALLS + " 2xx");
  }
}
