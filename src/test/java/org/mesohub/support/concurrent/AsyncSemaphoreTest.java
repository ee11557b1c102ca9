package org.mesohub.support.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class AsyncSemaphoreTest {
  @Test
  void grantsInOrderWhatFits() {
    AsyncSemaphore semaphore = new AsyncSemaphore(10);
    List<String> granted = new ArrayList<>();
    AsyncSemaphore.Permit first = semaphore.acquire(6, share -> granted.add("first"));
    semaphore.acquire(5, share -> granted.add("second"));
    semaphore.acquire(1, share -> granted.add("third, which would fit"));
    assertThat(granted).containsExactly("first");
    first.release();
    assertThat(granted).containsExactly("first", "second", "third, which would fit");
    assertThat(semaphore.free()).isEqualTo(4);
  }

  @Test
  void whoeverNoLongerWaitsIsNotGranted() {
    AsyncSemaphore semaphore = new AsyncSemaphore(10);
    List<String> granted = new ArrayList<>();
    AsyncSemaphore.Permit first = semaphore.acquire(10, share -> granted.add("first"));
    AsyncSemaphore.Permit second = semaphore.acquire(10, share -> granted.add("second"));
    semaphore.acquire(10, share -> granted.add("third"));
    assertThat(second.withdraw()).isTrue();
    assertThat(second.withdraw()).isFalse();
    assertThat(first.withdraw()).isFalse();
    first.release();
    assertThat(granted).containsExactly("first", "third");
  }

  @Test
  void neverGrantsMoreThanThereIs() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      AsyncSemaphore semaphore = new AsyncSemaphore(100);
      List<AsyncSemaphore.Permit> held = new ArrayList<>();
      for (int i = 0; i < 300; i++) {
        semaphore.acquire(1 + random.nextInt(100), held::add);
        assertThat(semaphore.free()).as("seed %d", seed).isBetween(0L, 100L);
        if (!held.isEmpty() && random.nextInt(3) > 0) {
          held.remove(random.nextInt(held.size())).release();
        }
      }
      while (!held.isEmpty()) {
        held.remove(0).release();
      }
      assertThat(semaphore.free()).as("seed %d", seed).isEqualTo(100);
    }
  }

  @Test
  void a_bounded_queue_rejects_only_requests_that_would_wait() {
    var semaphore = new AsyncSemaphore(1);
    List<AsyncSemaphore.Permit> held = new ArrayList<>();
    assertThat(semaphore.tryAcquire(1, 0, held::add)).isTrue();
    assertThat(semaphore.tryAcquire(1, 1, held::add)).isTrue();
    assertThat(semaphore.tryAcquire(1, 1, held::add)).isFalse();
    var last = semaphore.acquire(1);
    held.get(0).release();
    assertThat(last.isComplete()).isFalse();
    held.get(1).release();
    assertThat(last.succeeded()).isTrue();
    assertThat(held).hasSize(2);
  }
}
