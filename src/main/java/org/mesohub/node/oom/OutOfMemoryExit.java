package org.mesohub.node.oom;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Halts the process on an {@link OutOfMemoryError}, whoever catches it. After one, any thread or
 * future may be lost, and a node would look alive and serve nothing. What was acknowledged survives
 * a halt as it does a kill.
 *
 * <ul>
 *   <li>Heap and metaspace: the launchers pass {@code -XX:+ExitOnOutOfMemoryError}, with which the
 *       JVM exits before the error is thrown. Without it, {@link HeapExhaustion} notices just
 *       afterwards.
 *   <li>Direct memory, which that option does not cover: {@link DirectExhaustion}.
 *   <li>Any other kind, such as a thread that cannot be created: as soon as it is passed to a
 *       logger, at any level, or ends a thread.
 * </ul>
 *
 * Only {@code mesohub serve} installs this, so that nodes inside another program do not halt it.
 */
public final class OutOfMemoryExit {
  /** The exit code of {@code -XX:+ExitOnOutOfMemoryError}. */
  private static final int EXIT_CODE = 3;

  /** Bounds the walk along a chain of causes, which may form a cycle. */
  private static final int CAUSES_MAX = 32;

  /** Encoded beforehand: there may be no memory for it later. */
  private static final byte[] LAST_LINE =
      "ERROR OutOfMemoryError: the node exits so that its supervisor restarts it; give it more memory (-Xmx, -XX:MaxDirectMemorySize) or lower its limits\n"
          .getBytes(StandardCharsets.UTF_8);

  private static final org.slf4j.Logger LOG = LoggerFactory.getLogger(OutOfMemoryExit.class);

  /** Unbuffered, so that an empty write loads the same classes as a real one. */
  private final PrintStream log =
      new PrintStream(new FileOutputStream(FileDescriptor.err), false, StandardCharsets.UTF_8);

  private final Runtime runtime = Runtime.getRuntime();

  private OutOfMemoryExit() {
    // Loads the classes for the last line and for halting, which would fail in a full heap.
    log.write(LAST_LINE, 0, 0);
    var hook = new Thread(() -> {});
    runtime.addShutdownHook(hook);
    runtime.removeShutdownHook(hook);
  }

  /**
   * Installs the checks for the life of the process, ahead of any uncaught-exception handler.
   *
   * @return completes once direct memory is watched too, which takes up to a second
   */
  public static CompletableFuture<Void> install() {
    var exit = new OutOfMemoryExit();
    Thread.UncaughtExceptionHandler previous = Thread.getDefaultUncaughtExceptionHandler();
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
      exit.check(failure);
      if (previous != null) {
        previous.uncaughtException(thread, failure);
      }
    });
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      context.addTurboFilter(new LoggedFailures(exit::check));
    }
    try {
      var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      if (!Boolean.parseBoolean(jvm.getVMOption("ExitOnOutOfMemoryError").getValue())) {
        HeapExhaustion.watch(exit::halt);
      }
    } catch (RuntimeException | LinkageError e) {
      LOG.warn(
          "this JVM may keep running after an OutOfMemoryError that is caught ({}): start it with -XX:+ExitOnOutOfMemoryError",
          e.toString());
    }
    return CompletableFuture.runAsync(
        exit::watchDirectMemory, task -> Threads.daemon("mesohub-recorder-start", task).start());
  }

  private void watchDirectMemory() {
    try {
      DirectExhaustion.watch(this::halt);
    } catch (RuntimeException | LinkageError e) {
      LOG.warn(
          "this JVM may keep running when its direct memory is exhausted ({}): it needs the module jdk.jfr and a writable java.io.tmpdir",
          e.toString());
    }
  }

  private void check(@Nullable Throwable failure) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
      if (cause instanceof OutOfMemoryError error) {
        halt(error);
      }
      cause = cause.getCause();
    }
  }

  /** Skips shutdown hooks, which need memory and may hang. */
  private synchronized void halt(OutOfMemoryError error) {
    try {
      log.write(LAST_LINE, 0, LAST_LINE.length);
      error.printStackTrace(log);
      log.flush();
    } finally {
      runtime.halt(EXIT_CODE);
    }
  }

  /** Sees the failure of every logging call, also where the logger's level drops the message. */
  private static final class LoggedFailures extends TurboFilter {
    private final Consumer<@Nullable Throwable> check;

    LoggedFailures(Consumer<@Nullable Throwable> check) {
      this.check = check;
    }

    @Override
    public FilterReply decide(
        @Nullable Marker marker,
        Logger logger,
        Level level,
        @Nullable String format,
        Object @Nullable [] arguments,
        @Nullable Throwable failure) {
      check.accept(failure);
      if (arguments != null) {
        for (Object argument : arguments) {
          if (argument instanceof Throwable thrown) {
            check.accept(thrown);
          }
        }
      }
      return FilterReply.NEUTRAL;
    }
  }
}
