package org.mesohub.cli.terminal;

import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleFunction;
import org.mesohub.cli.Console;
import org.mesohub.format.ControlCodes;
import org.mesohub.support.concurrent.Threads;

/** Repaints a progress line on standard error while work runs; silent without a terminal. */
public final class ProgressMeter implements AutoCloseable {
  private static final int REPAINT_MILLIS = 200;

  /** Erases from the cursor to the end of the line. */
  private static final String ERASE = "\r\u001b[K";

  private final PrintStream err;
  private final boolean visible;
  private final DoubleFunction<String> line;
  private final long startNanos = System.nanoTime();
  private final Thread painter;

  /** Takes the line away when the process is interrupted, so that the prompt gets a clean one. */
  private final Thread onExit;

  private boolean painted;
  private volatile boolean done;

  /**
   * @param line text by seconds since the start; called from another thread
   */
  public ProgressMeter(Console console, boolean wanted, DoubleFunction<String> line) {
    this.err = console.err();
    this.visible = wanted && console.errTerminal();
    this.line = line;
    this.painter = Threads.daemon("progress", this::paint);
    this.onExit = new Thread(this::stop, "progress-end");
    if (visible) {
      Runtime.getRuntime().addShutdownHook(onExit);
      painter.start();
    }
  }

  /** A meter of one transfer; {@code done} and {@code total} are in bytes. */
  public static ProgressMeter ofBytes(
      Console console, boolean wanted, AtomicLong done, long total) {
    return new ProgressMeter(
        console, wanted, s -> ProgressText.upload(done.get(), total, 0, s, 0, 1));
  }

  private void paint() {
    try {
      while (!done) {
        Thread.sleep(REPAINT_MILLIS);
        synchronized (this) {
          if (!done) {
            err.print(ERASE + ControlCodes.inLine(line.apply(seconds())));
            err.flush();
            painted = true;
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Whether somebody looks. */
  public boolean isVisible() {
    return visible;
  }

  public double seconds() {
    return (System.nanoTime() - startNanos) / 1e9;
  }

  /** Runs something that prints, with the line out of the way. */
  public synchronized void aside(Runnable print) {
    if (painted) {
      err.print(ERASE);
      err.flush();
      painted = false;
    }
    print.run();
  }

  private void stop() {
    done = true;
    aside(() -> {});
  }

  @Override
  public void close() {
    stop();
    if (visible) {
      try {
        Runtime.getRuntime().removeShutdownHook(onExit);
      } catch (IllegalStateException e) {
        // The process is ending: the hook has nothing left to do.
      }
    }
  }
}
