package org.mesohub.node.recovery;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.CatalogueImage;
import org.mesohub.support.disk.DurableFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link CommitMark} current, on a thread of its own: no put waits for it. The mark
 * follows an applied entry, so it is never ahead of the log. It reaches the operating system within
 * {@link #WRITE_DELAY_MS} and the disk within {@link #SYNC_PERIOD_MS}.
 */
final class CommitMarkWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CommitMarkWriter.class);
  private static final long WRITE_DELAY_MS = 20;
  private static final long SYNC_PERIOD_MS = 1_000;

  private final Path data;
  private final Supplier<CatalogueImage> applied;
  private final @Nullable LongSupplier freshAsOfMicros;
  private final ScheduledExecutorService thread = BackgroundThread.named("mesohub-commit-mark");
  private final AtomicBoolean scheduled = new AtomicBoolean();

  /** No channel: an interrupt would close that. */
  private @Nullable RandomAccessFile file;

  private @Nullable CommitMark written;
  private boolean unsynced;
  private boolean failing;

  /**
   * @param found the mark in the folder
   * @param freshAsOfMicros see {@link CommitMark}; null for a lone node, whose mark moves with
   *     commits only, so that it does not refuse to start over a lost readiness probe
   */
  CommitMarkWriter(
      Path data,
      @Nullable CommitMark found,
      Supplier<CatalogueImage> applied,
      @Nullable LongSupplier freshAsOfMicros) {
    this.data = data;
    this.written = found;
    this.applied = applied;
    this.freshAsOfMicros = freshAsOfMicros;
    thread.scheduleWithFixedDelay(() -> update(true), 0, SYNC_PERIOD_MS, TimeUnit.MILLISECONDS);
  }

  /** An entry was applied. Does not block. */
  void advanced() {
    if (scheduled.compareAndSet(false, true)) {
      try {
        thread.schedule(
            () -> {
              scheduled.set(false);
              update(false);
            },
            WRITE_DELAY_MS,
            TimeUnit.MILLISECONDS);
      } catch (RejectedExecutionException e) {
        LOG.debug("the commit mark is closed", e);
      }
    }
  }

  private synchronized void update(boolean sync) {
    try {
      write();
      if (sync && unsynced && file != null) {
        file.getFD().sync();
        unsynced = false;
      }
      failing = false;
    } catch (IOException | RuntimeException e) {
      if (!failing) {
        LOG.warn("cannot write {}; check the disk", data.resolve(CommitMark.FILE), e);
      }
      failing = true;
    }
  }

  private void write() throws IOException {
    // In this order: the state must be at least as new as the time says.
    long fresh = freshAsOfMicros == null ? 0 : freshAsOfMicros.getAsLong();
    CatalogueImage image = applied.get();
    CommitMark before = written;
    long index = image.history().lastIndex();
    long indexBefore = before == null ? -1 : before.span().lastIndex();
    if (index < 0 || index < indexBefore) {
      return; // the log is being replayed
    }
    boolean sameCommit = before != null && before.commit() == image.state().commit();
    if (sameCommit && freshAsOfMicros == null) {
      return;
    }
    CommitMark next =
        CommitMark.of(
            image,
            before != null && sameCommit ? before.rows() : image.state().rows(),
            before != null && fresh == 0 ? before.freshAsOfMicros() : fresh);
    if (next.equals(before)) {
      return;
    }
    RandomAccessFile out = file;
    if (out == null) {
      out = new RandomAccessFile(data.resolve(CommitMark.FILE).toFile(), "rw");
      file = out;
      DurableFile.syncFolder(data);
    }
    out.seek(0);
    out.write(next.encode().array());
    written = next;
    unsynced |= index != indexBefore;
  }

  /** Writes and syncs the final mark. */
  @Override
  public void close() throws IOException {
    thread.shutdown();
    synchronized (this) {
      update(true);
      if (file != null) {
        file.close();
      }
      failing = true; // a task that was already scheduled finds the file closed
    }
  }
}
