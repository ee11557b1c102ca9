package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cluster.raft.RatisLog;
import org.mesohub.cluster.raft.ReplicatedLog;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.node.host.SystemClock;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

/** A node whose own log takes no part any more, while the others serve. */
class StoppedLogIT {
  private static final byte[] ROWS =
      OracleWorld.file(
          List.of("TMPF"),
          List.of(new Row(new Key("1", "A", 1_521_194_400_000_000L), Map.of("TMPF", "1.5"))));

  @TempDir Path folder;

  private final Map<String, ReplicatedLog> logs = new ConcurrentHashMap<>();
  private List<NodeFixture> nodes = List.of();

  private NodeFixture node(Member member, List<Member> members) {
    UnaryOperator<ReplicatedLog> seen =
        log -> {
          logs.put(member.id(), log);
          return log;
        };
    return new NodeFixture(
        NodeFixture.config(folder.resolve(member.id()), new Members(member.id(), members)),
        new NodeEnvironment(SystemClock::micros, UnaryOperator.identity(), seen));
  }

  @AfterEach
  void close() {
    NodeFixture.closeAll(nodes);
  }

  @Test
  @Tag("slow")
  void servesItsClientsByTheLeaderThatTheOthersName() throws Exception {
    List<Member> members = NodeFixture.three();
    nodes = NodeFixture.startAll(members, member -> node(member, members));
    NodeFixture asked = nodes.get(0);
    eventually("a put", () -> asked.put(ROWS, 1));
    String leader = eventually("a leader", () -> asked.status().getLeader());

    // The worst of the three: those that are left must agree on another one first.
    NodeFixture stopped = nodes.get(members.stream().map(Member::id).toList().indexOf(leader));
    ((RatisLog) logs.get(leader)).fail("the disk of this test is broken");

    assertThat(eventually("a read", () -> stopped.rows(QueryRequest.getDefaultInstance())))
        .hasSize(1);
    assertThat(eventually("a put", () -> stopped.put(ROWS, 2)).getUnchanged()).isEqualTo(1);
  }
}
