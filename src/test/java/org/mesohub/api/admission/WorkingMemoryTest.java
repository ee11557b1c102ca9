package org.mesohub.api.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.api.Caller;
import org.mesohub.api.admission.WorkingMemory.Reservation;

class WorkingMemoryTest {
  private static final long MIB = 1 << 20;

  private final WorkingMemory memory = new WorkingMemory(8 * MIB);

  private Reservation reserve(long bytes) {
    return memory.reserve(Caller.ANYBODY, bytes);
  }

  @Test
  void a_large_release_admits_all_that_fit_and_leaves_room_for_another_caller() {
    Reservation large = reserve(20 * MIB);
    List<Reservation> queued = Stream.generate(() -> reserve(MIB)).limit(10).toList();
    assertThat(large.granted().succeeded()).isTrue();
    assertThat(queued).noneMatch(one -> one.granted().isComplete());
    assertThat(reserve(1_000).granted().succeeded()).as("a small request").isTrue();

    large.release();
    large.release();

    assertThat(queued).filteredOn(one -> one.granted().succeeded()).hasSize(7);
    assertThat(memory.isCrowded()).isTrue();
    assertThat(memory.reserve(new Caller("other", Long.MAX_VALUE), MIB).granted().succeeded())
        .isTrue();
    assertThat(memory.reservedBytes()).isEqualTo(8 * MIB);
  }

  @Test
  void a_reservation_released_while_it_waits_takes_nothing() {
    Reservation all = reserve(8 * MIB);
    reserve(MIB).release();
    all.release();

    assertThat(memory.reservedBytes()).isZero();
    assertThat(memory.isCrowded()).isFalse();
  }

  @Test
  void a_long_queue_of_failing_tasks_releases_everything() throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      Context context = vertx.getOrCreateContext();
      var failure = new IllegalStateException("broken");
      Reservation all = reserve(8 * MIB);
      List<Future<Object>> tasks =
          Stream.generate(() ->
                  reserve(8 * MIB)
                      .during(
                          context,
                          () -> {
                            throw failure;
                          }))
              .limit(5_000)
              .toList();

      all.release();
      Future.join(tasks).otherwiseEmpty().await(30, TimeUnit.SECONDS);

      assertThat(tasks).allMatch(task -> failure.equals(task.cause()));
      assertThat(memory.reservedBytes()).isZero();
    } finally {
      vertx.close().await();
    }
  }
}
