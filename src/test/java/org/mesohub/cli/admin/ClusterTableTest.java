package org.mesohub.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.TerminalWidth;
import org.mesohub.proto.v1.ClusterStatusResponse;
import org.mesohub.proto.v1.MemberStatus;

class ClusterTableTest {
  private static MemberStatus member(String id, long free, long capacity) {
    return MemberStatus.newBuilder()
        .setId(id)
        .setRole("FOLLOWER")
        .setFreeBytes(free)
        .setCapacityBytes(capacity)
        .setVersion("0.1")
        .setPublicAddress(id + ":1")
        .build();
  }

  private static String table(long underReplicated) {
    return ClusterTable.render(
        ClusterStatusResponse.newBuilder()
            .addMembers(member("n1", 0, 1 << 30))
            .addMembers(member("n2", 5 << 20, -1))
            .setUnderReplicatedChunks(underReplicated)
            .build(),
        TerminalWidth.UNLIMITED);
  }

  @Test
  void tellsWhoIsFullAndWhatEachMayTake() {
    assertThat(table(0).lines().map(line -> line.replaceAll(" +", " ")))
        .anyMatch(line -> line.contains("free capacity"))
        .anyMatch(
            line -> line.startsWith("n1 ") && line.contains(" full " + Numbers.bytes(1 << 30)))
        .anyMatch(line -> line.startsWith("n2 ") && line.contains(Numbers.bytes(5 << 20) + " - "));
  }

  @Test
  void tellsWhenNobodyKnowsOfCopiesThatLack() {
    assertThat(table(0)).doesNotContain("under-replicated", "replication status");
    assertThat(table(3)).contains("3 chunks are under-replicated");
    assertThat(table(-1)).contains("replication status unknown");
  }
}
