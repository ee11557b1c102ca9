package org.mesohub.ingest.buffer;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.segment.ChunkLimits;
import org.mesohub.segment.VersionBatch;

/**
 * The spilled runs of one put, in input order. One batch at a time may be written in the background
 * while the put parses the next. For one caller at a time.
 */
final class SpillWriter {
  private final Path folder;
  private final Executor background;

  /** Held while a batch is written; guards the next three fields. */
  private final ReentrantLock lock = new ReentrantLock();

  private final List<SpillRun> runs = new ArrayList<>();
  private @Nullable VersionBatch pending;
  private @Nullable Throwable failure;
  private volatile boolean discarded;

  SpillWriter(Path folder, Executor background) {
    this.folder = folder;
    this.background = background;
  }

  /**
   * Writes sorted rows.
   *
   * @param wait whether to write them on this thread; otherwise the next call reports a failure
   */
  void write(VersionBatch sorted, boolean wait) {
    await();
    lock.lock();
    try {
      pending = sorted;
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

  /** Completes the pending write, here if no other thread has begun it; returns the run count. */
  int await() {
    writePending();
    if (failure instanceof RuntimeException e) {
      throw e;
    }
    if (failure instanceof Error e) {
      throw e;
    }
    return runs.size();
  }

  private void writePending() {
    lock.lock();
    try {
      VersionBatch sorted = pending;
      pending = null;
      if (sorted != null && !discarded) {
        add(sorted);
      }
    } catch (RuntimeException | Error e) {
      failure = e;
    } finally {
      lock.unlock();
    }
    if (discarded) {
      discard();
    }
  }

  private void add(VersionBatch sorted) {
    int last = runs.size() - 1;
    if (last >= 0 && runs.get(last).isContinuedBy(sorted)) {
      runs.set(last, runs.get(last).append(sorted));
    } else {
      runs.add(SpillRun.write(folder, sorted));
    }
  }

  /**
   * The runs, few enough to be read at once. Each pass merges all neighbours once, so a row is
   * rewritten a logarithmic number of times and input order stays.
   *
   * @param admission runs a merge when there is memory for it
   */
  List<SpillRun> finish(Function<Supplier<SpillRun>, SpillRun> admission) {
    while (await() > ChunkLimits.FAN_IN_MAX) {
      for (int first = 0; first < runs.size() - 1; first++) {
        List<SpillRun> oldest =
            runs.subList(first, Math.min(first + ChunkLimits.FAN_IN_MAX, runs.size()));
        SpillRun merged = admission.apply(() -> SpillRun.write(folder, SpillRun.merge(oldest)));
        oldest.forEach(SpillRun::delete);
        oldest.clear();
        runs.add(first, merged);
      }
    }
    return List.copyOf(runs);
  }

  /** Deletes the runs. Never waits: a write in progress deletes them when it ends. */
  void discard() {
    discarded = true;
    if (lock.tryLock()) {
      try {
        pending = null;
        runs.forEach(SpillRun::delete);
        runs.clear();
      } finally {
        lock.unlock();
      }
    }
  }
}
