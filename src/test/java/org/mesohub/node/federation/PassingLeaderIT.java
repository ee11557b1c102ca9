package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.OracleWorld;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.StatusResponse;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

/** Three nodes that pass rows on to another cluster, while the one that leads goes. */
@Tag("long")
class PassingLeaderIT {
  private static final long TEN_OCLOCK = 17_600 * 86_400_000_000L + 36_000_000_000L;

  @TempDir Path folder;
  private final List<NodeFixture> running = new ArrayList<>();

  @AfterEach
  void close() {
    running.forEach(NodeFixture::close);
  }

  private void start() throws Exception {
    List<Integer> ports = FreePorts.some(13);
    var idaho = List.of(new HostPort("127.0.0.1", ports.get(12)));
    var peer =
        new NodeConfig.Peer(
            "idaho",
            idaho,
            NodeConfig.Peer.Dial.BOTH,
            null,
            null,
            NodeConfig.Chosen.ALL,
            null,
            false);
    var federation = new NodeConfig.Federation(List.of(peer), Duration.ofSeconds(10), 4, false);
    List<Member> members = new ArrayList<>();
    for (int n = 0; n < 3; n++) {
      members.add(
          new Member(
              "node" + (n + 1),
              n + 1,
              "127.0.0.1",
              ports.get(4 * n),
              ports.get(4 * n + 1),
              ports.get(4 * n + 2),
              "127.0.0.1:" + ports.get(4 * n + 3),
              true));
    }
    List<NodeConfig> configs = new ArrayList<>();
    for (Member member : members) {
      configs.add(
          NodeFixture.config(
              folder.resolve(member.id()), new Members(member.id(), members), federation));
    }
    configs.add(
        NodeFixture.config(
            folder.resolve("idaho"), "idaho", ports.get(12), NodeConfig.Federation.NONE));
    List<CompletableFuture<NodeFixture>> starting =
        configs.stream()
            .map(config ->
                CompletableFuture.supplyAsync(
                    () -> new NodeFixture(config), work -> new Thread(work).start()))
            .toList();
    starting.forEach(node -> running.add(node.join()));
  }

  private static void put(NodeFixture node, int sequence) throws Exception {
    var row = new Row(new Key("1", "S" + sequence, TEN_OCLOCK), Map.of("TMPF", "1." + sequence));
    byte[] file = OracleWorld.file(List.of("TMPF"), List.of(row));
    eventually("a put", () -> node.put(file, sequence));
  }

  @Test
  void a_new_leader_goes_on_where_the_old_one_was() throws Exception {
    start();
    NodeFixture idaho = running.get(3);
    NodeFixture leader =
        eventually(
            "somebody leads",
            () ->
                running.subList(0, 3).stream()
                    .filter(node -> {
                      StatusResponse status = node.status();
                      return status.getNode().equals(status.getLeader());
                    })
                    .findFirst()
                    .orElseThrow(AssertionError::new));
    for (int sequence = 1; sequence <= 5; sequence++) {
      put(leader, sequence);
    }
    leader.interrupt();
    running.remove(leader);
    for (int sequence = 6; sequence <= 10; sequence++) {
      put(running.get(0), sequence);
    }
    arrive(idaho, 10);
  }

  /** A new cluster has noted nothing yet that tells what all its nodes can read. */
  @Test
  void rows_are_passed_on_when_a_node_has_gone_right_at_the_beginning() throws Exception {
    start();
    NodeFixture idaho = running.get(3);
    running.remove(2).stop();
    put(running.get(0), 1);
    arrive(idaho, 1);
  }

  private void arrive(NodeFixture idaho, int rows) throws InterruptedException {
    QueryRequest versions =
        QueryRequest.newBuilder().setHistory(true).setScope(Scope.SCOPE_LOCAL).build();
    List<String> all = eventually("rows", () -> running.get(0).rows(versions));
    assertThat(all).hasSize(rows);
    eventually(
        "the same rows there",
        () -> {
          assertThat(idaho.rows(versions)).isEqualTo(all);
          return 0;
        });
  }
}
