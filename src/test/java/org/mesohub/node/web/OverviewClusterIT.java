package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.TestPeers;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.OverviewRequest;
import org.mesohub.proto.v1.OverviewServiceGrpcClient;
import org.mesohub.proto.v1.Scope;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

/** The overview of three members whose cluster has a peer, which is down. */
@Tag("long")
class OverviewClusterIT {
  private static final String NOTICE = "only stations stored in this cluster";

  @TempDir Path folder;

  @Test
  void everyMemberServesItAndSaysThatPeersAreLeftOut() throws Exception {
    List<Member> members = NodeFixture.three();
    var peer =
        TestPeers.of("b", List.of(new HostPort("127.0.0.1", FreePorts.some(1).get(0))), null);
    var federation = new NodeConfig.Federation(List.of(peer), Duration.ofSeconds(5), 4, false);
    List<NodeFixture> nodes =
        NodeFixture.startAll(
            members,
            member ->
                new NodeFixture(
                    NodeFixture.config(
                        folder.resolve(member.id()),
                        new Members(member.id(), members),
                        federation)));
    try {
      byte[] row = "network,station,time,TMPF\nn,HERE,2018-03-16T22:00:00Z,50\n".getBytes(UTF_8);
      NodeFixture.eventually("a leader", () -> nodes.get(0).put(row));
      for (NodeFixture node : nodes) {
        var http = new HttpProbe(node.port());
        assertThat(http.get("/overview.json").expect(200).text()).contains("HERE", NOTICE);
        var local = new JsonObject(http.get("/overview.json?scope=local").expect(200).text());
        assertThat(local.getInteger("total")).isOne();
        assertThat(local.getJsonArray("notices")).isEmpty();
        assertThat(call(node, Scope.SCOPE_UNSPECIFIED)).contains("HERE", NOTICE);
        assertThat(call(node, Scope.SCOPE_LOCAL)).contains("HERE").doesNotContain(NOTICE);
      }
    } finally {
      NodeFixture.closeAll(nodes);
    }
  }

  private static String call(NodeFixture node, Scope scope) {
    var request = OverviewRequest.newBuilder().setScope(scope).build();
    return NodeFixture.await(node.call(OverviewServiceGrpcClient.List, List.of(request)))
        .toString();
  }
}
