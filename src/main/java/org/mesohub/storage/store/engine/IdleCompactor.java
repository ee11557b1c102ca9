package org.mesohub.storage.store.engine;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread that compacts a sparse store file while no client writes to it. It is never interrupted,
 * as that would close the file.
 *
 * <p>Garbage collection is not the only source of dead space: every checkpoint replaces an older
 * one, and MVStore's own housekeeping frees nothing without further commits.
 */
public final class IdleCompactor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(IdleCompactor.class);

  private final EngineFile file;
  private final LongSupplier writes;
  private final Consumer<BooleanSupplier> pass;
  private final long periodNanos;
  private final IdleCompactionSchedule schedule = new IdleCompactionSchedule();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread = Threads.daemon("mesohub-store-idle", this::run);

  /**
   * @param writes a count that every write of a client raises
   * @param pass compacts in slices while the condition that it is given holds
   * @param period between two checks; the store is idle after a whole one without a write
   */
  public IdleCompactor(
      EngineFile file, LongSupplier writes, Consumer<BooleanSupplier> pass, Duration period) {
    this.file = file;
    this.writes = writes;
    this.pass = pass;
    this.periodNanos = period.toNanos();
  }

  public void start() {
    thread.start();
  }

  private void run() {
    try {
      while (!closing.await(periodNanos, TimeUnit.NANOSECONDS) && !file.failure().isDone()) {
        compactIfDue();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void compactIfDue() {
    long begin = System.nanoTime();
    long writesBefore = writes.getAsLong();
    long bytesBefore = file.size();
    try {
      if (!schedule.isDue(writesBefore, bytesBefore, file.liveBytes()) || !file.canTidy()) {
        return;
      }
      pass.accept(
          () -> closing.getCount() > 0 && writes.getAsLong() == writesBefore && file.canTidy());
    } catch (RuntimeException e) {
      LOG.warn("the store file could not be compacted and will be retried", e);
    }
    schedule.compacted((System.nanoTime() - begin) / periodNanos, bytesBefore - file.size());
  }

  /** Waits for the slice in progress. */
  @Override
  public void close() {
    closing.countDown();
    Threads.joinUninterruptibly(thread);
  }
}
