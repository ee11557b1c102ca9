package org.mesohub.input.ingest.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.support.concurrent.Threads;

class FairSchedulerTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  /** Tasks that have a slot; each holds it until the test runs it. */
  private final Deque<Runnable> granted = new ArrayDeque<>();

  private final List<String> ran = new ArrayList<>();
  private final FairScheduler scheduler = new FairScheduler(4, granted::add);

  @Test
  void a_lone_caller_has_all_slots_and_a_newcomer_starts_although_none_is_yielded() {
    submit("greedy", 100);
    assertThat(granted).hasSize(4);
    submit("feed", 1);
    granted.removeLast().run();
    assertThat(ran).containsExactly("feed");
    assertThat(granted).hasSize(4);
  }

  @Test
  void two_callers_converge_on_equal_shares_however_much_each_has_queued() {
    submit("greedy", 1_000);
    submit("feed", 50);
    runGranted(6);
    ran.clear();
    runGranted(40);
    assertThat(granted).hasSize(4);
    assertThat(ran).filteredOn("feed"::equals).hasSize(20);
  }

  @Test
  void many_callers_are_served_round_robin_on_a_bounded_number_of_threads() {
    for (int caller = 0; caller < 30; caller++) {
      submit("c" + caller, 5);
    }
    assertThat(granted).hasSize(8);
    runGranted(8 + 30); // those that have a slot, then one round
    assertThat(ran.stream().distinct()).hasSize(30);
    runGranted(150 - 38);
    assertThat(granted).isEmpty();
  }

  @Test
  void a_failed_task_frees_its_slot() {
    for (int task = 0; task < 10; task++) {
      CompletableFuture<Object> failed =
          scheduler.submit(
              "feed",
              yielding -> {
                throw new StackOverflowError();
              });
      runGranted(1);
      assertThat(failed).isCompletedExceptionally();
    }
  }

  @Test
  void a_task_after_shutdown_fails_as_retryable() {
    ExecutorService threads = Executors.newCachedThreadPool();
    threads.shutdown();
    assertThat(new FairScheduler(1, threads).submit("feed", yielding -> true))
        .failsWithin(LONG)
        .withThrowableThat()
        .havingCause()
        .isInstanceOfSatisfying(
            ApiException.class,
            e -> assertThat(e.reason()).isEqualTo(ApiException.Reason.UNAVAILABLE));
  }

  @Test
  void a_task_that_yields_resumes_after_the_one_that_waited() {
    var oneSlot = new FairScheduler(1, work -> Threads.daemon("parse-test", work).start());
    var queued = new CountDownLatch(1);
    CompletableFuture<Boolean> slow =
        oneSlot.submit(
            "feed",
            yielding -> {
              await(queued);
              yielding.run();
              return ran.add("slow");
            });
    CompletableFuture<Boolean> quick = oneSlot.submit("feed", yielding -> ran.add("quick"));
    queued.countDown();
    assertThat(CompletableFuture.allOf(slow, quick)).succeedsWithin(LONG);
    assertThat(ran).containsExactly("quick", "slow");
  }

  private void submit(String caller, int tasks) {
    for (int task = 0; task < tasks; task++) {
      assertThat(scheduler.submit(caller, yielding -> ran.add(caller))).isNotDone();
    }
  }

  private void runGranted(int tasks) {
    for (int task = 0; task < tasks; task++) {
      granted.removeFirst().run();
    }
  }

  static boolean await(CountDownLatch latch) {
    try {
      return latch.await(2, TimeUnit.MINUTES);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
