package org.mesohub.node.host;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.mesohub.storage.placement.Room;
import org.mesohub.storage.store.DiskSpace;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A ballast file, deleted to free space when the disk is full. A disk that other programs fill
 * within seconds would stop the log before the nodes have reported the shortage to each other. The
 * freed space lets the log write until puts are rejected, and reads continue.
 */
public final class BallastFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BallastFile.class);

  private static final String FILE = "spare";

  /** Many times what the log takes in the seconds until all nodes know. */
  public static final int BYTES = 4 << 20;

  /** Free space below which the file is given up, bytes: less than the log may ask for at once. */
  public static final long LOW_BYTES = 1 << 20;

  private static final int BLOCK_BYTES = 64 << 10;

  private static final long LOOK_MS_MIN = 50;
  private static final long LOOK_MS_MAX = 1_000;

  /** The highest rate at which a disk is expected to fill. */
  private static final long FILL_BYTES_PER_MS = 4 << 20;

  private final Path file;
  private final LongSupplier freeBytes;
  private final ScheduledExecutorService thread = Threads.scheduler("mesohub-spare-file");

  /** Whether the file is there; used on that thread only. */
  private boolean kept;

  /**
   * @param freeBytes what the disk of the file has left
   */
  BallastFile(Path file, LongSupplier freeBytes) {
    this.file = file;
    this.freeBytes = freeBytes;
  }

  /** Keeps one in a data folder for as long as it is not closed. */
  public static BallastFile in(Path data) {
    var spare = new BallastFile(data.resolve(FILE), () -> DiskSpace.of(data).usableBytes());
    spare.lookAfter(0);
    return spare;
  }

  private void lookAfter(long delayMs) {
    var unused = thread.schedule(() -> lookAfter(look()), delayMs, TimeUnit.MILLISECONDS);
  }

  /** Releases an existing ballast file if the disk is full, so that the node can start. */
  public static void releaseIfFull(Path data) {
    if (Files.isDirectory(data) && DiskSpace.of(data).usableBytes() < BYTES) {
      try (var spare = new BallastFile(data.resolve(FILE), () -> 0)) {
        spare.look();
      }
    }
  }

  /** Deletes or creates the file as needed; returns the milliseconds until the next check. */
  long look() {
    long free = freeBytes.getAsLong();
    try {
      if (free < LOW_BYTES) {
        kept = false;
        if (Files.deleteIfExists(file)) { // also one of an earlier run
          LOG.warn("the disk is full; released the ballast file of {} MiB", BYTES >> 20);
        }
      } else if (!kept && free > 2 * Room.FREE_BYTES_MIN) {
        if (!Files.exists(file) || Files.size(file) != BYTES) {
          write();
        }
        kept = true;
      }
    } catch (IOException | RuntimeException e) { // it is tried again
      LOG.debug("{} could not be created or deleted", file, e);
    }
    return Math.clamp(free / FILL_BYTES_PER_MS, LOOK_MS_MIN, LOOK_MS_MAX);
  }

  /** Noise: some file systems store zeros without taking room. */
  private void write() throws IOException {
    var random = new Random(BYTES);
    var block = new byte[BLOCK_BYTES];
    try (OutputStream out = Files.newOutputStream(file)) {
      for (int written = 0; written < BYTES; written += BLOCK_BYTES) {
        random.nextBytes(block);
        out.write(block);
      }
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
