package org.mesohub.node.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.cluster.raft.CatalogueMachine;
import org.mesohub.cluster.raft.ReplicatedLog;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Put;
import org.mesohub.proto.internal.v1.PutOutcome;
import org.mesohub.proto.internal.v1.Token;
import org.mesohub.storage.catalog.Entries;
import org.mesohub.storage.catalog.TokenWindow;

class PutTokenExpirerTest {
  private static final int ROOM = 64;

  private final CatalogueMachine machine = new CatalogueMachine();
  private int entries;
  private long nowMicros;
  private long reign = 1;

  private final CatalogueLog log =
      new CatalogueLog(
          new ReplicatedLog() {
            @Override
            public Future<byte[]> submit(byte[] entry) {
              entries++;
              return Future.succeededFuture(machine.apply(entries, ++nowMicros, entry));
            }

            @Override
            public Future<Void> barrier() {
              return Future.succeededFuture();
            }

            @Override
            public LogStatus status() {
              return new LogStatus("n", "n", "LEADER", 1, entries, entries, List.of("n"));
            }
          },
          machine);

  private final ClusterView cluster =
      new ClusterView() {
        @Override
        public long reign() {
          return reign;
        }

        @Override
        public boolean readBefore(long runsEpoch) {
          return false;
        }

        @Override
        public boolean isFull() {
          return false;
        }
      };

  private void put(int sequence) {
    put("c", sequence);
  }

  private void put(String client, int sequence) {
    var token =
        Token.newBuilder()
            .setClient(client)
            .setSequence(sequence)
            .setContent(ByteString.copyFrom(Entries.id("rows").hash()));
    var put = Put.newBuilder().setToken(token).setOutcome(PutOutcome.newBuilder().setPutId("p"));
    log.propose(Entry.newBuilder().setCommitRows(CommitRows.newBuilder().addPuts(put)));
  }

  @Test
  void theLeaderMakesRoomForTokens() {
    try (var keeper = new PutTokenExpirer(log, cluster, ROOM << 11)) {
      for (int i = 0; i < 60; i++) {
        put(i);
      }
      keeper.look();
      assertThat(entries).as("there is room").isEqualTo(60);
      put(60);
      reign = 0;
      keeper.look();
      assertThat(machine.state().tokens().size()).isEqualTo(61);
      reign = 2;
      keeper.look();
      assertThat(machine.state().tokens().size()).isEqualTo(48);
      keeper.look();
      assertThat(entries).isEqualTo(62);
    }
  }

  @Test
  void clientsThatHaveNotComeForLongestAreForgottenWhenThereAreMany() {
    try (var keeper = new PutTokenExpirer(log, cluster, ROOM << 11)) {
      for (int i = 0; i < 2 * ROOM; i++) {
        put("client " + i, 1);
      }
      nowMicros += 3 * TokenWindow.KEPT_MICROS;
      put("c", 1);
      assertThat(verdict("client 0")).startsWith("Expired");

      keeper.look();
      assertThat(verdict("client 0")).startsWith("New");
      assertThat(verdict("client " + (2 * ROOM - 1))).startsWith("Expired");
    }
  }

  private String verdict(String client) {
    return machine.state().tokens().check(client, 1, Entries.id("rows")).toString();
  }
}
