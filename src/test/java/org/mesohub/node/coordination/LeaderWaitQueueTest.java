package org.mesohub.node.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.node.NodeFixture;

class LeaderWaitQueueTest {
  private final Vertx vertx = Vertx.vertx();
  private final AtomicBoolean known = new AtomicBoolean();
  private final AtomicInteger successfulLooks = new AtomicInteger();
  private final LeaderWaitQueue waiting =
      new LeaderWaitQueue(
          vertx,
          () -> {
            boolean found = known.get();
            successfulLooks.addAndGet(found ? 1 : 0);
            return found;
          });

  @AfterEach
  void close() {
    NodeFixture.await(vertx.close());
  }

  @Test
  void oneLookServesAllCallsThatWait() {
    List<Future<Void>> calls = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      calls.add(waiting.join(Duration.ofMinutes(1)));
    }
    known.set(true);
    NodeFixture.await(Future.all(calls));
    assertThat(successfulLooks).hasValue(1);

    known.set(false);
    Future<Void> later = waiting.join(Duration.ofMinutes(1));
    known.set(true);
    NodeFixture.await(later);
  }

  @Test
  void whoHasNoPatienceLeftIsToldSoAndHoldsNobodyUp() {
    Future<Void> patient = waiting.join(Duration.ofMinutes(1));
    Future<Void> hasty = waiting.join(Duration.ZERO);
    assertThatThrownBy(() -> NodeFixture.await(hasty)).hasStackTraceContaining("no leader");
    assertThat(patient.isComplete()).isFalse();
    known.set(true);
    NodeFixture.await(patient);
  }
}
