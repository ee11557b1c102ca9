package org.mesohub.query.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.pcollections.TreePVector;

class PreparerTest {
  private static final int TODAY = 20_000;

  private final Pins pins = new Pins();
  private CatalogueState state = CatalogueState.empty("here");
  private long nanos;
  private boolean isCurrent = true;
  private boolean putsRun;
  private boolean due = true;
  private boolean fails;
  private Runnable meanwhile = () -> {};
  private int finished;

  private final Preparer preparer =
      new Preparer(
          () -> state,
          pins,
          new Preparer.Activity(() -> isCurrent, () -> putsRun, () -> false),
          () -> nanos);

  PreparerTest() {
    preparer.add(
        new Preparer.Step() {
          @Override
          public boolean isDue(CatalogueState at) {
            return due;
          }

          @Override
          public void advance(CatalogueState at, Runnable checkpoint) throws IOException {
            meanwhile.run();
            checkpoint.run();
            if (fails) {
              throw new IOException("No space left on device");
            }
            finished++;
            due = false;
          }
        });
  }

  @AfterEach
  void close() {
    preparer.close();
    assertThat(pins.held()).isZero();
  }

  private void put(int epochDay, int rows) {
    var day = new Day(epochDay);
    long before = state.days().containsKey(day) ? state.days().get(day).rows() : 0;
    var entry = new DayEntry(1, TreePVector.empty(), before + rows, new TreeSet<>());
    state =
        new CatalogueState(
            "here",
            state.commit() + 1,
            TODAY * Day.MICROS,
            state.days().plus(day, entry),
            state.tombstones(),
            state.tokens(),
            state.condemned(),
            0,
            state.runsEpoch() + 1);
    due = true;
  }

  /** Ticks ten times a second. */
  private void pass(double seconds, Runnable each) {
    for (int i = 0; i < seconds * 10; i++) {
      each.run();
      preparer.tick();
      nanos += TimeUnit.MILLISECONDS.toNanos(100);
    }
  }

  @Test
  void aBulkLoadDefersWorkUntilASecondAfterItsEnd() {
    pass(0.1, () -> due = false);
    pass(10, () -> put(1, 10_000));
    pass(0.8, () -> {});
    assertThat(finished).isZero();
    assertThat(preparer.pending()).isOne();

    pass(0.3, () -> {});
    assertThat(finished).isOne();
    assertThat(preparer.pending()).isZero();
  }

  @Test
  void liveFeedsAndLateRowsDeferNothing() {
    pass(5, () -> put(TODAY, 100_000));
    pass(5, () -> put(1, 1));
    assertThat(finished).isEqualTo(100);
  }

  @Test
  void putsThatNeverPauseLetSomeWorkThrough() {
    putsRun = true;
    pass(2, () -> due = false);
    pass(70, () -> due = true);
    assertThat(finished).isEqualTo(2);
  }

  @Test
  void aLoadThatResumesCancelsTheWork() {
    meanwhile = () -> put(1, 10_000);
    pass(0.1, () -> {});
    assertThat(finished).isZero();
    assertThat(preparer.pending()).isOne();
  }

  @Test
  void aLoadThatResumesDuringEveryAttemptLetsSomeWorkThrough() {
    meanwhile = () -> put(1, 10_000);
    pass(29, () -> {});
    assertThat(finished).isZero();

    pass(2, () -> {});
    assertThat(finished).isOne();
  }

  @Test
  void aMemberThatLagsPreparesNothing() {
    isCurrent = false;
    pass(1, () -> {});
    assertThat(finished).isZero();
  }

  @Test
  void aFailedStepIsNotPendingUntilItsRetry() {
    fails = true;
    pass(0.1, () -> {});
    fails = false;
    pass(59, () -> {});
    assertThat(finished).isZero();
    assertThat(preparer.pending()).isZero();

    pass(2, () -> {});
    assertThat(finished).isOne();
  }
}
