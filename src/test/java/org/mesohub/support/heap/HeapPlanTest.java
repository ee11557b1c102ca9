package org.mesohub.support.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.support.heap.HeapPlan.Kind;

class HeapPlanTest {
  private static final long MIB = 1 << 20;
  private static final long HEAP = 512 * MIB;

  private final HeapPool pool = new HeapPool(HEAP);

  private static Stream<HeapPlan> uses(Kind kind) {
    return Stream.of(HeapPlan.values()).filter(use -> use.kind == kind);
  }

  @Test
  void the_parts_add_up_to_one_heap() {
    assertThat(uses(Kind.PART).mapToLong(use -> use.of(HEAP)).sum()).isEqualTo(HEAP);
    assertThat(HeapPlan.values()).allMatch(use -> use.of(HEAP) <= HeapPlan.POOL.of(HEAP));
  }

  @Test
  void caches_shrink_so_that_the_sum_fits_and_grow_again() {
    var limits = new EnumMap<HeapPlan, Long>(HeapPlan.class);
    List<LongConsumer> caches =
        uses(Kind.CACHE).map(use -> pool.lend(use, limit -> limits.put(use, limit))).toList();
    var used = new AtomicLong();
    pool.charge(caches, used::get);

    while (pool.makeRoom(MIB)) {
      assertThat(used.addAndGet(MIB) + limits.values().stream().mapToLong(limit -> limit).sum())
          .isLessThanOrEqualTo(368 * MIB);
    }
    assertThat(used).hasValue(352 * MIB);
    assertThat(limits.values()).allMatch(limit -> limit > 0);

    used.set(0);
    pool.makeRoom(0);
    assertThat(limits).containsEntry(HeapPlan.CHUNK_CACHE, 128 * MIB);
  }

  @Test
  void only_stations_lower_the_limit_of_one_request() {
    pool.charge(this, () -> 300 * MIB);
    assertThat(pool.requestBytesMax()).isEqualTo(256 * MIB);

    pool.chargeStations(this, () -> 200 * MIB);
    assertThat(pool.requestBytesMax()).isEqualTo(152 * MIB);

    pool.remove(this);
    assertThat(pool.freeBytes()).isEqualTo(352 * MIB);
  }

  @Test
  void background_work_counts_up_to_its_ceiling_while_it_runs() {
    long during = pool.run(HeapPlan.COMPACTION, HEAP, pool::freeBytes);

    assertThat(during).isEqualTo(224 * MIB);
    assertThat(pool.freeBytes()).isEqualTo(352 * MIB);
  }

  @Test
  void reservations_share_the_pool_and_small_ones_always_fit() {
    var first = pool.reservation();
    assertThat(first.growTo(200 * MIB)).isTrue();
    try (var second = pool.reservation();
        var small = pool.reservation()) {
      assertThat(second.growTo(152 * MIB)).isTrue();
      assertThat(second.growTo(153 * MIB)).isFalse();
      assertThat(small.growTo(MIB)).isTrue();
    }

    first.close();
    first.growTo(300 * MIB);
    assertThat(pool.freeBytes()).isEqualTo(352 * MIB);
  }

  @Test
  void background_work_waits_for_room_but_not_for_ever() {
    var deferral = new Deferral(pool);
    pool.charge(this, () -> 350 * MIB);

    assertThat(deferral.admits(3 * MIB, 7)).isFalse();
    assertThat(deferral.admits(3 * MIB, 6 + Deferral.NANOS_MAX)).isFalse();
    assertThat(deferral.admits(3 * MIB, 7 + Deferral.NANOS_MAX)).isTrue();
    assertThat(deferral.admits(3 * MIB, 8 + Deferral.NANOS_MAX)).isFalse();
    pool.remove(this);
    assertThat(deferral.admits(3 * MIB, 9 + Deferral.NANOS_MAX)).isTrue();
  }
}
