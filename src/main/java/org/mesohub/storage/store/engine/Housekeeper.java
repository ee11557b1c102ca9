package org.mesohub.storage.store.engine;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.h2.mvstore.MVStore;
import org.mesohub.support.concurrent.PollPace;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread that runs MVStore's housekeeping and commits what it changed. It is never interrupted,
 * as that would close the file.
 *
 * <p>It replaces MVStore's background thread, which cannot be had without a pipeline in which
 * commits overlap. Overlapping commits lose data: see docs/development/dependencies.md.
 */
public final class Housekeeper implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Housekeeper.class);

  /** That of MVStore's own thread, for which its thresholds are chosen. */
  private static final Duration PERIOD = Duration.ofMillis(333);

  /** Periods without a commit, after which unsaved changes get one of their own. */
  private static final int COMMIT_PERIODS = 3;

  private final MVStore store;
  private final EngineFile file;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread = Threads.daemon("mesohub-store-tidy", this::run);
  private long versionSeen;
  private long quietPeriods;

  public Housekeeper(MVStore store, EngineFile file) {
    this.store = store;
    this.file = file;
  }

  public void start() {
    thread.start();
  }

  private void run() {
    try {
      var pace = new PollPace(PERIOD.toMillis());
      while (!closing.await(pace.after(quietPeriods == 0), TimeUnit.MILLISECONDS)
          && !store.isClosed()) {
        pass();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void pass() throws InterruptedException {
    quietPeriods = store.getCurrentVersion() == versionSeen ? quietPeriods + 1 : 0;
    versionSeen = store.getCurrentVersion();
    try {
      if (quietPeriods >= COMMIT_PERIODS) {
        store.tryCommit();
      }
      file.doHousekeeping(store);
    } catch (RuntimeException | Error e) {
      // A failure in a step that changes the file has closed the store, and is reported as fatal.
      if (!store.isClosed()) {
        LOG.warn("the store file could not be tidied and will be retried", e);
      }
    }
  }

  /** Waits for the pass in progress. */
  @Override
  public void close() {
    closing.countDown();
    Threads.joinUninterruptibly(thread);
  }
}
