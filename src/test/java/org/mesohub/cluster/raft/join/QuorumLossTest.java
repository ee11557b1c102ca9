package org.mesohub.cluster.raft.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.cluster.raft.join.QuorumLoss.TIMEOUT_NANOS;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.mesohub.proto.internal.v1.Greeting.Standing;
import org.mesohub.proto.internal.v1.GreetingAnswer;

class QuorumLossTest {
  private final QuorumLoss loss = new QuorumLoss();

  private static JoinTally round(Standing ofSecond) {
    return new JoinTally(
        "n1", Map.of("n2", GreetingAnswer.newBuilder().setStanding(ofSecond).build()));
  }

  private static JoinTally silence() {
    return new JoinTally("n1", Map.of());
  }

  @Test
  void membersThatAreMerelyDownMayComeBack() {
    assertThat(loss.isPermanent(silence(), 3, 0)).isFalse();
    assertThat(loss.isPermanent(round(Standing.MEMBER), 3, 100 * TIMEOUT_NANOS)).isFalse();
  }

  @Test
  void twoOfThreeWithoutALogAreFinalEvenWhenTheOtherHasExited() {
    assertThat(loss.isPermanent(round(Standing.JOINING), 3, 0)).isFalse();
    assertThat(loss.isPermanent(silence(), 3, TIMEOUT_NANOS)).isTrue();
  }

  @Test
  void twoOfFiveWithoutALogAreNot() {
    loss.isPermanent(round(Standing.NEW), 5, 0);
    assertThat(loss.isPermanent(round(Standing.NEW), 5, TIMEOUT_NANOS)).isFalse();
  }

  @Test
  void aMemberThatRegainsItsVoteEndsTheWait() {
    loss.isPermanent(round(Standing.JOINING), 3, 0);
    assertThat(loss.isPermanent(round(Standing.MEMBER), 3, TIMEOUT_NANOS)).isFalse();
  }
}
