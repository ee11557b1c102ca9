package org.mesohub.cli.terminal;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets a command that runs until it is stopped finish its current put on SIGTERM or SIGINT. The
 * process exits when this is closed, or after five seconds.
 */
public final class StopSignal implements AutoCloseable {
  private static final long FINISH_SECONDS_MAX = 5;

  /** Unwinds a command that was asked to stop. */
  public static final class Stopped extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final CountDownLatch requested = new CountDownLatch(1);
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread hook = new Thread(this::stopAndWait, "stop");

  public StopSignal() {
    Runtime.getRuntime().addShutdownHook(hook);
  }

  private void stopAndWait() {
    requested.countDown();
    try {
      closed.await(FINISH_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Waits for a time.
   *
   * @throws Stopped as soon as the command should stop or the thread is interrupted
   */
  public void sleep(Duration time) {
    try {
      if (requested.await(time.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new Stopped();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Stopped();
    }
  }

  @Override
  public void close() {
    requested.countDown();
    closed.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The process is ending, and the hook has been released.
    }
  }
}
