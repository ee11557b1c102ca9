package org.mesohub.cluster.bus;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.junit.jupiter.api.Test;

class StopAndWaitAppenderTest {
  @Test
  void theFirstAppendCommitsOnlyItsOwnEntries() {
    var append = AppendEntriesRequestProto.newBuilder().setLeaderCommit(5);
    append.addEntriesBuilder().setIndex(0);
    assertThat(StopAndWaitAppender.withSafeCommit(append.build()).getLeaderCommit()).isZero();
  }

  @Test
  void aHeartbeatThatComparesNoEntryCommitsNone() {
    var heartbeat = AppendEntriesRequestProto.newBuilder().setLeaderCommit(1);
    assertThat(StopAndWaitAppender.withSafeCommit(heartbeat.build()).getLeaderCommit())
        .isEqualTo(-1);

    heartbeat.setPreviousLog(TermIndexProto.newBuilder().setTerm(2));
    assertThat(StopAndWaitAppender.withSafeCommit(heartbeat.build()).getLeaderCommit())
        .isEqualTo(1);
  }
}
