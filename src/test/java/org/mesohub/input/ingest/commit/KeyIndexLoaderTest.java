package org.mesohub.input.ingest.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.mesohub.observation.Day;

@Timeout(60)
class KeyIndexLoaderTest {
  private final AtomicLong nanos = new AtomicLong();
  private final Semaphore mayEnd = new Semaphore(0);
  private final List<Integer> learned = new CopyOnWriteArrayList<>();
  private final KeyIndexLoader learner =
      new KeyIndexLoader(
          day -> {
            mayEnd.acquireUninterruptibly();
            nanos.addAndGet(100);
            learned.add(day.epochDay());
          },
          nanos::get);

  private void finish() throws InterruptedException {
    mayEnd.release();
    while (learner.isBusy()) {
      Thread.sleep(1);
    }
  }

  @Test
  void takes_no_day_while_it_works_nor_for_nine_times_as_long_after_that() throws Exception {
    learner.request(new Day(1));
    learner.request(new Day(2));
    finish();
    nanos.set(999);
    learner.request(new Day(3));
    nanos.set(1_000);
    learner.request(new Day(4));
    finish();

    assertThat(learned).containsExactly(1, 4);
  }
}
