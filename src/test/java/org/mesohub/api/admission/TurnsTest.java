package org.mesohub.api.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.mesohub.api.Caller;

class TurnsTest {
  private static final long LONG_AFTER_NANOS = TimeUnit.HOURS.toNanos(1);

  private final AtomicLong clockNanos = new AtomicLong();

  private Turns turns(int places) {
    return new Turns(places, "answers are made", 10, clockNanos::get);
  }

  @Test
  void who_finds_no_place_waits_and_gets_one_in_the_order_of_coming() {
    var turns = turns(2);
    Future<Void> first = turns.enter(Caller.ANYBODY, () -> true);
    Future<Void> second = turns.enter(Caller.ANYBODY, () -> true);
    Future<Void> third = turns.enter(Caller.ANYBODY, () -> true);
    Future<Void> fourth = turns.enter(Caller.ANYBODY, () -> true);
    assertThat(first.succeeded() && second.succeeded()).isTrue();
    assertThat(third.isComplete() || fourth.isComplete()).isFalse();

    turns.leave(Caller.ANYBODY);
    assertThat(third.succeeded()).isTrue();
    assertThat(fourth.isComplete()).isFalse();
    turns.leave(Caller.ANYBODY);
    assertThat(fourth.succeeded()).isTrue();
    assertThat(turns.taken()).isEqualTo(2);

    turns.leave(Caller.ANYBODY);
    turns.leave(Caller.ANYBODY);
    assertThat(turns.taken()).isZero();
  }

  @Test
  void a_full_queue_and_places_that_stay_taken_turn_away() {
    var turns = turns(1);
    assertThat(turns.enter(Caller.ANYBODY, () -> true).succeeded()).isTrue();
    List<Future<Void>> waiting = new ArrayList<>();
    Future<Void> last = turns.enter(Caller.ANYBODY, () -> true);
    while (!last.failed()) {
      waiting.add(last);
      last = turns.enter(Caller.ANYBODY, () -> true);
    }
    assertThat(waiting.size()).isEqualTo(turns.waiting()).isGreaterThan(10);
    assertThat(last.cause()).hasMessageContaining("1 answers are made and ");

    turns.turnAway(clockNanos.get());
    assertThat(waiting).noneMatch(Future::isComplete);
    turns.turnAway(clockNanos.get() + LONG_AFTER_NANOS);
    assertThat(waiting).allMatch(Future::failed);
    assertThat(turns.waiting()).isZero();

    turns.leave(Caller.ANYBODY);
    assertThat(turns.taken()).isZero();
  }

  @Test
  void callers_take_turns_however_many_each_has_waiting() {
    var turns = turns(1);
    var many = new Caller("many", Long.MAX_VALUE);
    var few = new Caller("few", Long.MAX_VALUE);
    turns.enter(many, () -> true);
    Future<Void> second = turns.enter(many, () -> true);
    Future<Void> third = turns.enter(many, () -> true);
    Future<Void> only = turns.enter(few, () -> true);
    turns.leave(many);
    assertThat(second.succeeded()).isTrue();
    turns.leave(many);
    assertThat(only.succeeded()).isTrue();
    assertThat(third.isComplete()).isFalse();
    turns.leave(few);
    assertThat(third.succeeded()).isTrue();
  }

  @Test
  void some_places_are_for_those_who_have_none() {
    var turns = turns(16);
    var greedy = new Caller("greedy", Long.MAX_VALUE);
    List<Future<Void>> all = new ArrayList<>();
    for (int i = 0; i < 16; i++) {
      all.add(turns.enter(greedy, () -> true));
    }
    assertThat(all.stream().filter(Future::succeeded)).hasSize(14);
    assertThat(turns.enter(new Caller("one", Long.MAX_VALUE), () -> true).succeeded()).isTrue();
    assertThat(turns.enter(new Caller("other", Long.MAX_VALUE), () -> true).succeeded()).isTrue();
    assertThat(turns.taken()).isEqualTo(16);
  }

  @Test
  void the_last_to_come_is_first_when_the_others_have_waited_too_long() {
    var turns = turns(1);
    turns.enter(Caller.ANYBODY, () -> true);
    var hasty = new Caller("hasty", clockNanos.get() + 1_000_000);
    Future<Void> early = turns.enter(hasty, () -> true);
    Future<Void> late = turns.enter(hasty, () -> true);
    clockNanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(2));
    turns.leave(Caller.ANYBODY);
    assertThat(late.succeeded()).isTrue();
    assertThat(early.isComplete()).isFalse();
  }

  @Test
  void who_has_gone_gets_no_place() {
    var turns = turns(1);
    turns.enter(Caller.ANYBODY, () -> true);
    Future<Void> gone = turns.enter(Caller.ANYBODY, () -> false);
    Future<Void> there = turns.enter(Caller.ANYBODY, () -> true);
    turns.leave(Caller.ANYBODY);
    assertThat(there.succeeded()).isTrue();
    assertThat(gone.failed()).isTrue();
    assertThat(turns.waiting()).isZero();
  }

  @Test
  void one_caller_cannot_fill_the_queue() {
    var turns = turns(1);
    var greedy = new Caller("greedy", Long.MAX_VALUE);
    turns.enter(greedy, () -> true);
    Future<Void> last = turns.enter(greedy, () -> true);
    while (!last.failed()) {
      last = turns.enter(greedy, () -> true);
    }
    Future<Void> other = turns.enter(Caller.ANYBODY, () -> true);
    assertThat(other.isComplete()).isFalse();
    turns.leave(greedy);
    turns.leave(greedy);
    assertThat(other.succeeded()).isTrue();
  }

  @Test
  void the_next_wait_is_told_by_the_last_turns() {
    long one = TimeUnit.MILLISECONDS.toNanos(1);
    var turns = turns(1);
    var many = new Caller("many", Long.MAX_VALUE);
    assertThat(turns.expectedNanos("many")).isZero();
    for (int i = 0; i < 41; i++) {
      turns.enter(many, () -> true);
    }
    for (int i = 0; i < 20; i++) {
      clockNanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(2));
      turns.leave(many);
    }
    long alone = turns.expectedNanos("many");
    assertThat(alone).isGreaterThan(20 * one);
    var few = new Caller("few", Long.MAX_VALUE);
    for (int i = 0; i < 5; i++) {
      turns.enter(few, () -> true);
    }
    assertThat(turns.expectedNanos("few")).isZero();
    assertThat(turns.expectedNanos("many")).isBetween(alone, alone * 13 / 10);

    while (turns.taken() > 0) {
      turns.leave(turns.waiting() % 2 == 0 ? many : few);
    }
    assertThat(turns.expectedNanos("many")).isZero();
  }

  @Test
  void what_was_slow_once_is_forgotten() {
    var turns = turns(1);
    for (int i = 0; i < 30; i++) {
      turns.enter(Caller.ANYBODY, () -> true);
    }
    clockNanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(300));
    turns.leave(Caller.ANYBODY);
    turns.enter(Caller.ANYBODY, () -> true);
    long slow = turns.expectedNanos(Caller.ANYBODY.name());
    assertThat(slow).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(10));
    for (int i = 0; i < 200; i++) {
      turns.leave(Caller.ANYBODY);
      turns.enter(Caller.ANYBODY, () -> true);
    }
    assertThat(turns.expectedNanos(Caller.ANYBODY.name())).isLessThan(slow / 3);
  }
}
