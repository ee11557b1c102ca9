package org.mesohub.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.cluster.raft.LogException.Reason;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Probe;

class CatalogueLogTest {
  /** A leader whom nobody confirms. */
  private record Silent(Reason reason) implements ReplicatedLog {
    private <T> Future<T> late() {
      return Future.failedFuture(new LogException(reason, "the entry may be applied", null));
    }

    @Override
    public Future<byte[]> submit(byte[] entry) {
      return late();
    }

    @Override
    public Future<Void> barrier() {
      return late();
    }

    @Override
    public LogStatus status() {
      return new LogStatus("n", "n", "LEADER", 1, 0, 0, List.of("n"));
    }
  }

  private static CatalogueLog log(Reason reason) {
    return new CatalogueLog(new Silent(reason), new CatalogueMachine());
  }

  private static Reason reason(Future<?> answer) {
    return ((LogException) answer.cause()).reason();
  }

  @Test
  void aReadAtALeaderThatIsCutOffIsNoChangeThatMayHaveHappened() {
    CatalogueLog cutOff = log(Reason.INDETERMINATE);
    assertThat(reason(cutOff.linearizable())).isEqualTo(Reason.NOT_LEADER);
    assertThat(cutOff.linearizable().cause()).hasMessageNotContaining("may be applied");
    assertThat(catchThrowableOfType(LogException.class, cutOff::confirmed).reason())
        .isEqualTo(Reason.NOT_LEADER);
    assertThat(reason(cutOff.submit(Entry.newBuilder().setProbe(Probe.getDefaultInstance()))))
        .isEqualTo(Reason.INDETERMINATE);
  }

  @Test
  void otherFailuresOfAReadStayWhatTheyAre() {
    assertThat(reason(log(Reason.OVERLOADED).linearizable())).isEqualTo(Reason.OVERLOADED);
    assertThat(reason(log(Reason.CLOSED).linearizable())).isEqualTo(Reason.CLOSED);
  }
}
