package org.mesohub.input.ingest.buffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.ChunkLimits;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * Spills the rows of one put. While they arrive in key order they are encoded as one {@link
 * SpillRun}, whose chunks may be stored as they are. From the first spill that does not continue
 * it, all rows are {@link PackedRuns}. One spill at a time may be written in the background while
 * the put parses the next. For one caller at a time.
 */
final class SpillWriter {
  private final Path folder;
  private final Executor background;

  /** Held while rows are written; guards the next five fields. */
  private final ReentrantLock lock = new ReentrantLock();

  private @Nullable SpillRun encoded;
  private @Nullable PackedRunWriter packed;
  private @Nullable Spill finished;
  private @Nullable Write pending;
  private @Nullable Throwable failure;
  private volatile boolean discarded;

  private interface Write {
    void run() throws IOException;
  }

  SpillWriter(Path folder, Executor background) {
    this.folder = folder;
    this.background = background;
  }

  /**
   * Whether the rows so far are encoded, so that sorted ones may continue them. Blocks for the
   * pending write.
   */
  boolean isOrdered() {
    await();
    return packed == null;
  }

  /**
   * Writes narrow rows in key order.
   *
   * @param wait whether to write them on this thread; otherwise the next call reports a failure
   */
  void writeSorted(VersionBatch sorted, boolean wait) {
    start(() -> addSorted(sorted), wait);
  }

  /**
   * Writes rows of any width in input order, and takes ownership of the list.
   *
   * @param wait whether to write them on this thread; otherwise the next call reports a failure
   */
  void write(List<ObservationBatch> batches, boolean wait) {
    start(
        () -> {
          ObservationBatch all = Sorter.concat(batches);
          batches.clear();
          packedRuns().add(all);
        },
        wait);
  }

  private void start(Write write, boolean wait) {
    await();
    lock.lock();
    try {
      pending = write;
    } finally {
      lock.unlock();
    }
    if (wait) {
      await();
      return;
    }
    try {
      background.execute(this::writePending);
    } catch (RejectedExecutionException e) {
      await();
    }
  }

  /** Completes the pending write, on this thread if no other thread has begun it. */
  private void await() {
    writePending();
    if (failure instanceof RuntimeException e) {
      throw e;
    }
    if (failure instanceof Error e) {
      throw e;
    }
  }

  private void writePending() {
    lock.lock();
    try {
      Write write = pending;
      pending = null;
      if (write != null && !discarded) {
        write.run();
      }
    } catch (IOException e) {
      failure = unwritable(e);
    } catch (RuntimeException | Error e) {
      failure = e;
    } finally {
      lock.unlock();
    }
    if (discarded) {
      discard();
    }
  }

  private UncheckedIOException unwritable(IOException cause) {
    return new UncheckedIOException("cannot write a temporary run below " + folder, cause);
  }

  private void addSorted(VersionBatch sorted) throws IOException {
    if (encoded != null && encoded.isContinuedBy(sorted)) {
      encoded = encoded.append(sorted);
    } else if (encoded == null && packed == null && sorted.rows().rows() >= ChunkLimits.ROWS_MAX) {
      encoded = SpillRun.write(folder, sorted);
    } else {
      packedRuns().add(sorted.rows());
    }
  }

  /**
   * Returns the writer of packed runs, creating it on first use and moving the encoded rows into
   * it.
   */
  private PackedRunWriter packedRuns() throws IOException {
    PackedRunWriter writer = packed == null ? new PackedRunWriter(folder) : packed;
    packed = writer;
    SpillRun run = encoded;
    if (run != null) {
      try (VersionCursor blocks = run.reader()) {
        for (VersionBatch block = blocks.next(); block != null; block = blocks.next()) {
          writer.add(Batches.withOwnStations(block.rows()));
        }
      }
      run.delete();
      encoded = null;
    }
    return writer;
  }

  /** Returns the completed spill. At least one row must have been written. */
  Spill finish() {
    await();
    lock.lock();
    try {
      Spill all = encoded == null ? packedRuns().finish() : encoded;
      finished = all;
      encoded = null;
      packed = null;
      return all;
    } catch (IOException e) {
      throw unwritable(e);
    } finally {
      lock.unlock();
    }
  }

  /** Deletes the files. Never waits: a write in progress deletes them when it ends. */
  void discard() {
    discarded = true;
    if (lock.tryLock()) {
      try {
        pending = null;
        Stream.of(encoded, finished).filter(Objects::nonNull).forEach(Spill::delete);
        if (packed != null) {
          packed.delete();
        }
        encoded = null;
        packed = null;
      } finally {
        lock.unlock();
      }
    }
  }
}
