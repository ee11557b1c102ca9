package org.mesohub.input.ingest.session;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.format.FormatException;
import org.mesohub.format.MeteredSink;
import org.mesohub.format.RowSink;

/**
 * The sink that a put gives to its reader. At every call it may end the reader's time slice, or
 * abort the put: if its client has disconnected, or if the work since the last rows is out of
 * proportion to the input. Work is decompressed bytes and thread CPU time, so a busy node refuses
 * nothing more than an idle one. Rejected rows are not progress. One thread at a time, except for
 * cancellation.
 */
final class ParseGuard extends MeteredSink {
  static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** Decompressed bytes allowed between rows. Readers report rows by the batch, of up to 65,000. */
  static final long NO_PROGRESS_BYTES = 256L << 20;

  /**
   * Extra allowance per byte received: for example, a workbook's shared strings precede all its
   * rows.
   */
  static final int NO_PROGRESS_BYTES_PER_BYTE = 100;

  /** CPU time allowed between rows. */
  static final long NO_PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(10);

  static final int NO_PROGRESS_NANOS_PER_BYTE = 20_000;

  /** CPU time left to a complete input without a client, which need not await its response. */
  static final long ABANDONED_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Replaces {@link #ABANDONED_NANOS} for a small input; it covers class loading in a cold JVM. */
  static final long ABANDONED_SMALL_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Most bytes of a small input, received and decompressed together. */
  static final long SMALL_BYTES = 4 << 20;

  /** Reading the CPU clock is a system call, made once for this many decompressed bytes. */
  private static final int CLOCK_BYTES = 32 << 10;

  /** The minimum that each checkpoint counts towards {@link #CLOCK_BYTES}. */
  private static final int CALL_BYTES = 512;

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final LongSupplier cpuNanos;

  /** Ends the slice; null outside of {@link #run}. */
  private @Nullable Runnable yielding;

  private @Nullable ApiException failure;
  private long received;
  private long decompressed;
  private long bytesSinceRows;
  private long nanosSinceRows;
  private long sliceNanos;
  private long abandonedNanos;
  private long unclockedBytes;
  private long clockNanos;
  private volatile boolean cancelled;
  private volatile boolean abandoned;

  ParseGuard(RowSink sink) {
    this(sink, THREADS::getCurrentThreadCpuTime);
  }

  ParseGuard(RowSink sink, LongSupplier cpuNanos) {
    super(sink);
    this.cpuNanos = cpuNanos;
  }

  /** Aborts parsing at the next checkpoint. */
  void cancel() {
    cancelled = true;
  }

  /** Aborts parsing unless it ends within a grace period that depends on the input's size. */
  void abandon() {
    abandoned = true;
  }

  boolean hasClient() {
    return !cancelled && !abandoned;
  }

  /** Counts input bytes before decompression. */
  void received(int bytes) {
    received += bytes;
  }

  /** Runs a task of the {@link FairScheduler}. */
  <T> T run(Runnable yielding, Supplier<T> task) {
    requireAlive();
    this.yielding = yielding;
    sliceNanos = 0;
    restartClock();
    try {
      return task.get();
    } finally {
      this.yielding = null;
    }
  }

  /** Measures the CPU time of the current thread from now on. */
  void restartClock() {
    clockNanos = cpuNanos.getAsLong();
  }

  /**
   * Calls the reader. An abort takes precedence over the reader's own outcome, because a library
   * may have wrapped or swallowed it.
   *
   * @throws ApiException INVALID for unreadable input
   */
  void read(Runnable call) {
    try {
      call.run();
    } catch (RuntimeException e) {
      requireAlive();
      throw e instanceof FormatException
          ? new ApiException(ApiException.Reason.INVALID, String.valueOf(e.getMessage()), e)
          : e;
    }
    requireAlive();
  }

  @Override
  public void checkpoint(long decompressedBytes) {
    decompressed += decompressedBytes;
    bytesSinceRows += decompressedBytes;
    if (bytesSinceRows > NO_PROGRESS_BYTES + NO_PROGRESS_BYTES_PER_BYTE * received) {
      abort("expanded to %,d MiB".formatted(bytesSinceRows >> 20));
    }
    unclockedBytes += Math.max(CALL_BYTES, decompressedBytes);
    if (unclockedBytes >= CLOCK_BYTES) {
      chargeCpu(false);
    }
    requireAlive();
  }

  @Override
  protected void progress() {
    bytesSinceRows = 0;
    chargeCpu(true);
    requireAlive();
  }

  /** Charges the CPU time since the last call, and yields at the end of a slice. */
  private void chargeCpu(boolean progressed) {
    unclockedBytes = 0;
    Runnable endSlice = yielding;
    if (endSlice == null) {
      return;
    }
    long spent = cpuNanos.getAsLong() - clockNanos;
    clockNanos += spent;
    sliceNanos += spent;
    nanosSinceRows = progressed ? 0 : nanosSinceRows + spent;
    abandonedNanos += abandoned ? spent : 0;
    long grace = received + decompressed <= SMALL_BYTES ? ABANDONED_SMALL_NANOS : ABANDONED_NANOS;
    if (abandonedNanos > grace) {
      cancel();
    } else if (nanosSinceRows > NO_PROGRESS_NANOS + NO_PROGRESS_NANOS_PER_BYTE * received) {
      abort("took %d s of CPU time".formatted(TimeUnit.NANOSECONDS.toSeconds(nanosSinceRows)));
    } else if (sliceNanos >= SLICE_NANOS) {
      sliceNanos = 0;
      endSlice.run();
    }
  }

  private void abort(String work) {
    if (failure == null) {
      failure =
          ApiException.invalid(
              ("the input of %,d bytes %s without yielding rows; nothing was stored: remove its"
                      + " empty or unreadable content, or unpack it and put it as text")
                  .formatted(received, work));
    }
  }

  private void requireAlive() {
    if (failure == null && cancelled) {
      failure =
          ApiException.unavailable(
              "the put was cancelled before its input was read; nothing was stored");
    }
    if (failure != null) {
      throw failure;
    }
  }
}
