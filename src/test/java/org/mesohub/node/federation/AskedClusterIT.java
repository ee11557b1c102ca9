package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;
import static org.mesohub.node.federation.FederationIT.MONDAY;
import static org.mesohub.node.federation.FederationIT.awaitRows;
import static org.mesohub.node.federation.FederationIT.query;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.TestPeers;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.OracleWorld;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.proto.v1.ClusterServiceGrpcClient;
import org.mesohub.proto.v1.ClusterStatusRequest;
import org.mesohub.proto.v1.MemberStatus;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Scope;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

/**
 * A cluster of three that another one asks, by two nodes of it only: the third is in a network that
 * nobody else reaches.
 */
class AskedClusterIT {
  private static final long DAY = 86_400_000_000L;
  private static final long MINUTE = 60_000_000L;

  @TempDir Path folder;
  private final List<NodeFixture> nodes = new ArrayList<>();
  private NodeFixture asker;

  private void start(int replication) throws Exception {
    List<Member> members = new ArrayList<>();
    for (Member member : NodeFixture.three()) {
      members.add(
          new Member(
              member.id(),
              member.number(),
              member.host(),
              member.discoveryPort(),
              member.busPort(),
              member.internalPort(),
              member.publicAddress(),
              member.number() != 3));
    }
    nodes.addAll(
        NodeFixture.startAll(
            members,
            member ->
                new NodeFixture(
                    NodeFixture.config(
                        folder.resolve(member.id()),
                        new Members(member.id(), members),
                        replication))));
    List<HostPort> reachable =
        members.stream()
            .filter(Member::contact)
            .map(member -> HostPort.parse(member.publicAddress()).orElseThrow())
            .toList();
    var peers = List.of(TestPeers.of("trio", reachable, null));
    asker =
        new NodeFixture(
            NodeFixture.config(
                folder.resolve("asker"),
                "asker",
                FreePorts.some(1).get(0),
                new NodeConfig.Federation(peers, Duration.ofSeconds(20), 4, false)));
  }

  @AfterEach
  void close() {
    asker.close();
    nodes.forEach(NodeFixture::close);
  }

  private List<MemberStatus> members() {
    return NodeFixture.await(
            nodes
                .get(0)
                .call(
                    ClusterServiceGrpcClient.Status,
                    List.of(ClusterStatusRequest.getDefaultInstance())))
        .get(0)
        .getMembersList();
  }

  private NodeFixture leader() throws InterruptedException {
    return eventually(
        "a node that can be reached leads",
        () ->
            nodes.subList(0, 2).stream()
                .filter(node -> node.status().getNode().equals(node.status().getLeader()))
                .findFirst()
                .orElseThrow(AssertionError::new));
  }

  /** Too much to travel in the log: its chunk is on one node. */
  private static byte[] day(int day) {
    var random = new Random(day);
    var rows = new ArrayList<Row>();
    for (int i = 0; i < 12_000; i++) {
      Map<String, String> values =
          Map.of(
              "TMPF", random.nextInt(10_000) + ".5",
              "RELH", random.nextInt(10_000) + ".5",
              "SKNT", random.nextInt(10_000) + ".5",
              "GUST", random.nextInt(10_000) + ".5");
      rows.add(new Row(new Key("11", "S" + i % 10, MONDAY + day * DAY + i / 10 * MINUTE), values));
    }
    return OracleWorld.file(List.of("TMPF", "RELH", "SKNT", "GUST"), rows);
  }

  @Test
  @Tag("slow")
  void what_only_a_private_node_has_is_told_by_the_others() throws Exception {
    start(1);
    NodeFixture leader = leader();
    for (int day = 0; day < 8; day++) {
      byte[] file = day(day);
      int token = day + 1;
      assertThat(eventually("a put", () -> leader.put(file, token)).getStored()).isEqualTo(12_000);
    }
    eventually(
        "chunks on the private node",
        () -> {
          assertThat(members()).hasSize(3).allMatch(member -> member.getChunks() > 0);
          return 0;
        });
    eventually(
        "all rows at the other cluster",
        () -> {
          assertThat(asker.count(query(Scope.SCOPE_AUTO).toBuilder())).isEqualTo(96_000);
          return 0;
        });
    assertThat(FederationIT.rows(asker, query(Scope.SCOPE_AUTO)))
        .isEqualTo(FederationIT.rows(nodes.get(1), query(Scope.SCOPE_LOCAL)))
        .hasSize(96_000);
  }

  @Test
  @Tag("long")
  void who_asks_while_the_leader_goes_gets_all_or_is_told_so() throws Exception {
    start(3);
    NodeFixture leader = leader();
    for (int day = 0; day < 4; day++) {
      FederationIT.put(leader, "11", "s", day, day + ".5");
    }
    List<String> all = List.of("11/s 0: 0.5", "11/s 1: 1.5", "11/s 2: 2.5", "11/s 3: 3.5");
    awaitRows(asker, query(Scope.SCOPE_AUTO), all);
    var over = new AtomicBoolean();
    var stopping =
        new Thread(() -> {
          leader.interrupt();
          over.set(true);
        });
    stopping.start();
    int after = 0;
    while (after < 20) {
      after += over.get() ? 1 : 0;
      List<QueryResponse> answer =
          NodeFixture.await(
              asker.call(ObservationServiceGrpcClient.Query, List.of(query(Scope.SCOPE_AUTO))));
      QueryEnd end = answer.get(answer.size() - 1).getEnd();
      if (end.getPeersList().stream().allMatch(p -> p.getState() == PeerOutcome.State.OK)) {
        assertThat(NodeFixture.rowsOf(answer)).as("%s", end).hasSize(all.size());
      }
    }
    stopping.join();
    awaitRows(asker, query(Scope.SCOPE_AUTO), all);
  }
}
