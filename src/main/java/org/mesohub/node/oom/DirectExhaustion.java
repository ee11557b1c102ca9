package org.mesohub.node.oom;

import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that an allocation has found no direct memory, whoever catches the error.
 *
 * <p>No option of the JVM covers that error, and no management bean counts it, but the flight
 * recorder sees every exception. Its recording stays in memory. It is read only after a requested
 * collection, because the JDK calls {@link System#gc} before it gives up.
 */
final class DirectExhaustion {
  private static final Logger LOG = LoggerFactory.getLogger(DirectExhaustion.class);

  /** The JDK retries for half a second after its collection, and longer on a busy machine. */
  private static final int READS = 5;

  private static final long READ_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Recording recording = new Recording();
  private final Semaphore collections = new Semaphore(0);

  private DirectExhaustion() {}

  /**
   * Watches for the life of the process.
   *
   * @throws IllegalStateException if the flight recorder is not available
   */
  static void watch(Consumer<OutOfMemoryError> exhausted) {
    var direct = new DirectExhaustion();
    direct.recording.setName("mesohub-direct-memory");
    direct.recording.setToDisk(false);
    direct.recording.enable("jdk.JavaExceptionThrow").withoutStackTrace();
    direct.recording.start();
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      GcReport.listen(
          collector,
          report -> {
            if (report.isRequested()) {
              direct.collections.release();
            }
          });
    }
    Threads.daemon("mesohub-direct-watch", () -> exhausted.accept(direct.await())).start();
  }

  private OutOfMemoryError await() {
    while (true) {
      collections.acquireUninterruptibly();
      collections.drainPermits();
      for (int read = 0; read < READS; read++) {
        LockSupport.parkNanos(READ_PERIOD_NANOS);
        try {
          Optional<OutOfMemoryError> error = recordedError();
          if (error.isPresent()) {
            return error.get();
          }
        } catch (IOException | RuntimeException e) {
          LOG.warn("direct memory could not be checked in java.io.tmpdir: {}", e.toString());
          break;
        }
      }
    }
  }

  private Optional<OutOfMemoryError> recordedError() throws IOException {
    Path file = Files.createTempFile("mesohub-exceptions", ".jfr");
    try {
      recording.dump(file);
      try (var events = new RecordingFile(file)) {
        while (events.hasMoreEvents()) {
          RecordedEvent event = events.readEvent();
          if (isExhaustion(event)) {
            var error = new OutOfMemoryError(event.getString("message"));
            error.setStackTrace(new StackTraceElement[0]);
            return Optional.of(error);
          }
        }
      }
      return Optional.empty();
    } finally {
      Files.deleteIfExists(file);
    }
  }

  /** The file also has the events of any other recording in this JVM. */
  private static boolean isExhaustion(RecordedEvent event) {
    return event.getEventType().getName().equals("jdk.JavaExceptionThrow")
        && String.valueOf(event.getString("message")).contains("direct buffer memory")
        && event.getClass("thrownClass").getName().equals(OutOfMemoryError.class.getName());
  }
}
