package org.mesohub.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.CapturedLog;
import org.mesohub.node.NodeFixture;
import org.mesohub.query.local.Blocking;

/** The start of a sole voter whose entries take long to apply. */
@Tag("long")
class ReplayIT {
  private static final int ENTRIES = 60;

  @TempDir Path folder;
  private final Vertx vertx = Vertx.vertx();
  private RaftConfig config;

  @BeforeEach
  void writeALogWithoutASnapshot() throws Exception {
    config =
        RaftConfig.alone("n1", "uni", folder)
            .withSnapshots(new RaftConfig.Snapshots(1_000_000, 1L << 30, false));
    try (var fixture = RaftFixture.start(config)) {
      for (int i = 0; i < ENTRIES; i++) {
        fixture.submit("entry " + i);
      }
    }
  }

  @AfterEach
  void close() throws Exception {
    RaftFixture.await(vertx.close());
  }

  @Test
  void waitsWhileTheReplayMakesProgressAndThenBoundsItByASnapshot() throws Exception {
    var snapshots = new AtomicInteger();
    var slow =
        new LedgerMachine() {
          @Override
          public synchronized byte[] apply(long index, long timeMicros, byte[] entry) {
            Blocking.pause(150);
            return super.apply(index, timeMicros, entry);
          }

          @Override
          public synchronized List<ByteBuffer> snapshot() {
            snapshots.incrementAndGet();
            return super.snapshot();
          }
        };
    var verticle = new RaftVerticle(config, slow, LogWitness.NONE, () -> 1);
    verticle.stallMillis = 5_000;
    RaftFixture.await(vertx.deployVerticle(verticle));

    assertThat(slow.entries()).hasSize(ENTRIES);
    NodeFixture.eventually("a snapshot", () -> assertThat(snapshots).hasPositiveValue());
  }

  @Test
  void waitsAndWarnsWhileTheReplayStalls() throws Exception {
    try (var fixture = RaftFixture.start(config)) {
      fixture.machine.release.countDown();
      fixture.submit(LedgerMachine.STALL);
    }
    var stalling = new LedgerMachine();
    var verticle = new RaftVerticle(config, stalling, LogWitness.NONE, () -> 1);
    verticle.stallMillis = 200;
    try (var log = new CapturedLog()) {
      Future<String> deployed = vertx.deployVerticle(verticle);
      NodeFixture.eventually(
          "two warnings",
          () ->
              assertThat(log.lines())
                  .filteredOn(line -> line.contains("has made no progress"))
                  .hasSizeGreaterThan(1));
      assertThat(deployed.isComplete()).isFalse();

      stalling.release.countDown();
      RaftFixture.await(deployed);
      assertThat(stalling.entries()).hasSize(ENTRIES + 1);
    } finally {
      stalling.release.countDown();
    }
  }
}
