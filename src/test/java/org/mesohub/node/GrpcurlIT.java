package org.mesohub.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

/** grpcurl knows no service of a node beforehand: it asks for them by reflection. */
@Tag("long")
class GrpcurlIT {
  private static final Path GRPCURL =
      Path.of(System.getenv().getOrDefault("MESOHUB_GRPCURL", "target/tools/grpcurl/bin/grpcurl"))
          .toAbsolutePath();

  @TempDir Path folder;

  @Test
  void services_are_found_and_called() throws Exception {
    assumeTrue(Files.isExecutable(GRPCURL), "no grpcurl: name one in MESOHUB_GRPCURL");
    try (var node = new NodeFixture(folder.resolve("data"))) {
      node.put("network,station,time,TMPF\n1,KSLC,2018-03-16T22:00:00Z,50.2\n".getBytes(UTF_8));
      assertThat(said(node, "", "list").lines())
          .contains("grpc.health.v1.Health", "mesohub.v1.ObservationService");
      assertThat(said(node, "", "grpc.health.v1.Health/Check")).contains("\"SERVING\"");
      assertThat(said(node, "", "mesohub.v1.ObservationService/Status"))
          .contains("\"node\": \"node1\"", "\"rows\": \"1\"");
      String asked = "{\"selection\": {\"stations\": [\"KSLC\"]}, \"variables\": [\"TMPF\"]}";
      assertThat(said(node, asked, "mesohub.v1.ObservationService/Query"))
          .contains("\"KSLC\"", "\"rows\": 1", "\"end\": {");
    }
  }

  @Test
  void a_refusal_keeps_its_status_through_a_follower() throws Exception {
    assumeTrue(Files.isExecutable(GRPCURL), "no grpcurl: name one in MESOHUB_GRPCURL");
    List<Member> members = NodeFixture.three();
    List<NodeFixture> nodes =
        NodeFixture.startAll(
            members,
            member ->
                new NodeFixture(
                    NodeFixture.config(
                        folder.resolve(member.id()), new Members(member.id(), members))));
    try {
      for (NodeFixture node : nodes) {
        NodeFixture.eventually("a leader", () -> new StationCalls(node).commits(""));
        Process call =
            new ProcessBuilder(
                    GRPCURL.toString(),
                    "-plaintext",
                    "-max-time",
                    "60",
                    "-d",
                    "{\"commit\": 9}",
                    "127.0.0.1:" + node.port(),
                    "mesohub.v1.ObservationService/Revert")
                .redirectErrorStream(true)
                .start();
        assertThat(new String(call.getInputStream().readAllBytes(), UTF_8))
            .contains("NotFound", "cannot revert commit 9");
      }
    } finally {
      NodeFixture.closeAll(nodes);
    }
  }

  /**
   * @param message as JSON; empty: without fields
   */
  private String said(NodeFixture node, String message, String what) throws IOException {
    var command = new ArrayList<>(List.of(GRPCURL.toString(), "-plaintext"));
    if (!message.isEmpty()) {
      command.addAll(List.of("-d", message));
    }
    command.addAll(List.of("127.0.0.1:" + node.port(), what));
    return ClientPrograms.run(folder, command.toArray(String[]::new));
  }
}
