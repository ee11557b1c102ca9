package org.mesohub.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.mesohub.cluster.replication.MemberStats.Health;

class MemberStatsTest {
  private static final Health ROOM = new Health(new ReplicaStat(100, -1, 0, true, ""), true);
  private static final Health FULL = new Health(new ReplicaStat(0, -1, 9, false, "no room"), true);
  private static final Health AWAY = new Health(ROOM.stat(), false);

  private static String shortage(Health n1, Health n2, Health n3) {
    var members = new TreeMap<String, Health>();
    members.put("n1", n1);
    members.put("n2", n2);
    members.put("n3", n3);
    return MemberStats.shortage(members, 2).orElse("");
  }

  @Test
  void aMemberThatIsAwayTakesNothingWhereAnotherIsFull() {
    assertThat(shortage(ROOM, FULL, AWAY))
        .isEqualTo(
            "1 of 3 members have free space, a chunk needs 2 (n2: no room; n3 does not respond)");
    assertThat(shortage(FULL, FULL, ROOM)).contains("n1: no room; n2: no room");
  }

  @Test
  void membersThatAreAwayAreNoWantOfRoom() {
    assertThat(shortage(ROOM, FULL, ROOM)).isEmpty();
    assertThat(shortage(ROOM, AWAY, AWAY)).isEmpty();
  }
}
