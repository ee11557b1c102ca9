package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.await;

import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.NodeApi;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.cluster.raft.ReplicatedLog;
import org.mesohub.node.host.SystemClock;

/** Reads of objects confirm the leadership, whoever asks and however the call arrived. */
class ObjectBarrierIT {
  @TempDir Path folder;
  private volatile boolean deposed;

  @Test
  void a_deposed_leader_serves_no_objects_to_named_or_relayed_callers() {
    var surroundings =
        new NodeEnvironment(SystemClock::micros, UnaryOperator.identity(), this::deposable);
    Node node = await(Node.start(NodeFixture.config(folder), surroundings));
    try {
      NodeApi api = node.api();
      List<NodeApi> views = List.of(api, api.calledBy(Caller.ANYBODY), api.relayed(1));
      views.forEach(view -> assertStatFails(view, ApiException.Reason.NOT_FOUND));

      deposed = true;

      views.forEach(view -> assertStatFails(view, ApiException.Reason.UNAVAILABLE));
    } finally {
      deposed = false;
      LeakCheck.close(node);
    }
  }

  private static void assertStatFails(NodeApi view, ApiException.Reason reason) {
    assertThatThrownBy(() -> await(view.objects().stat("absent")))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }

  private ReplicatedLog deposable(ReplicatedLog log) {
    return new ReplicatedLog() {
      @Override
      public Future<byte[]> submit(byte[] entry) {
        return log.submit(entry);
      }

      @Override
      public Future<Void> barrier() {
        return deposed
            ? Future.failedFuture(new LogException(LogException.Reason.NOT_LEADER, "deposed", null))
            : log.barrier();
      }

      @Override
      public ReplicatedLog.LogStatus status() {
        return log.status();
      }
    };
  }
}
