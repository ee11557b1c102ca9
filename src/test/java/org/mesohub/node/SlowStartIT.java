package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.await;

import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.cluster.raft.ReplicatedLog;
import org.mesohub.node.host.SystemClock;
import org.mesohub.storage.store.ChunkStore;

/** A starting node waits for local work that outlasts the deadlines of a serving one. */
class SlowStartIT {
  private static final NodeEnvironment.Timeouts USUAL = NodeEnvironment.Timeouts.DEFAULT;
  private static final Duration INSTANT = Duration.ofMillis(1);

  @TempDir private Path data;

  /** Why the log fails every entry; null while it works. */
  private volatile LogException.Reason failure;

  private final AtomicInteger submitted = new AtomicInteger();

  @Test
  void theEmbeddedStoreHasNoDeadlineUntilTheNodeServes() throws Exception {
    var chunks = new AtomicReference<ChunkStore>();
    UnaryOperator<ChunkStore> seen = store -> chunks.updateAndGet(former -> store);
    var environment =
        new NodeEnvironment(SystemClock::micros, seen, UnaryOperator.identity())
            .withTimeouts(
                new NodeEnvironment.Timeouts(
                    USUAL.election(), USUAL.digest(), USUAL.quiet(), INSTANT, USUAL.startReport()));
    // The first start claims the store and writes a checkpoint, and the second reads both.
    for (int start = 0; start < 2; start++) {
      Node node = await(Node.start(NodeFixture.config(data), environment));
      try {
        NodeFixture.eventually(
            "a timeout",
            () ->
                assertThatThrownBy(() -> await(chunks.get().probe()))
                    .hasMessageContaining("timed out"));
      } finally {
        await(node.close());
      }
    }
  }

  @Test
  void aLogThatTimesOutIsWaitedForAndNamed() throws Exception {
    failure = LogException.Reason.INDETERMINATE;
    try (var log = new CapturedLog()) {
      Future<Node> started = Node.start(NodeFixture.config(data), withFailingLog());
      NodeFixture.eventually("three attempts", () -> assertThat(submitted).hasValueGreaterThan(2));
      NodeFixture.eventually(
          "the obstacle",
          () ->
              assertThat(log.text())
                  .contains("still starting: waiting for the log to record the cluster id"));
      assertThat(started.isComplete()).isFalse();

      failure = null;
      LeakCheck.close(await(started));
    }
  }

  @Test
  void anotherFailureOfTheLogEndsTheStart() {
    failure = LogException.Reason.CLOSED;

    assertThatThrownBy(() -> await(Node.start(NodeFixture.config(data), withFailingLog())))
        .hasMessageContaining("injected CLOSED");
    assertThat(submitted).hasValue(1);
  }

  @Test
  void aWaitingNodeCanBeClosed() throws Exception {
    failure = LogException.Reason.OVERLOADED;
    var node = new AtomicReference<Node>();
    Future<Node> started = Node.start(NodeFixture.config(data), withFailingLog(), node::set);
    NodeFixture.eventually("two attempts", () -> assertThat(submitted).hasValueGreaterThan(1));

    await(node.get().close());

    assertThat(started.succeeded()).isFalse();
    new NodeFixture(data).close();
  }

  private NodeEnvironment withFailingLog() {
    return new NodeEnvironment(SystemClock::micros, UnaryOperator.identity(), this::failing)
        .withTimeouts(
            new NodeEnvironment.Timeouts(
                USUAL.election(),
                USUAL.digest(),
                USUAL.quiet(),
                USUAL.store(),
                Duration.ofMillis(100)));
  }

  private ReplicatedLog failing(ReplicatedLog log) {
    return new ReplicatedLog() {
      @Override
      public Future<byte[]> submit(byte[] entry) {
        submitted.incrementAndGet();
        LogException.Reason reason = failure;
        return reason == null
            ? log.submit(entry)
            : Future.failedFuture(new LogException(reason, "injected " + reason, null));
      }

      @Override
      public Future<Void> barrier() {
        return log.barrier();
      }

      @Override
      public LogStatus status() {
        return log.status();
      }
    };
  }
}
