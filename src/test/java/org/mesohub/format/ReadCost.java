package org.mesohub.format;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.observation.ObservationBatch;

/**
 * The memory and time oracle of the readers. What a read allocates, and the CPU time of its thread,
 * must be linear in the input, the rows and rejects it yields, and the memory it reserves. Neither
 * measure counts other threads or waiting.
 */
public final class ReadCost {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final ReaderOptions OPTIONS = new ReaderOptions(1_000, "default", 64 << 20);

  private static final Budget BYTES = new Budget(96 << 20, 512, 32 << 10, 8);
  private static final Budget NANOS = new Budget(2_000_000_000, 10_000, 200_000, 50);

  private record Budget(long base, long perInputByte, long perRow, long perReservedByte) {
    long of(byte[] input, Meter meter) {
      return base
          + perInputByte * input.length
          + perRow * meter.rows
          + perReservedByte * meter.reserved;
    }
  }

  private static final class Meter extends ForwardingSink {
    long rows;
    long reserved;

    Meter(RowSink sink) {
      super(sink);
    }

    @Override
    public void batch(ObservationBatch batch) {
      rows += batch.rows();
      super.batch(batch);
    }

    @Override
    public void reject(Reject reject) {
      rows++;
      super.reject(reject);
    }

    @Override
    public void reserve(long bytes) {
      reserved = Math.max(reserved, bytes);
    }
  }

  public static final class OverBudget extends AssertionError {
    private static final long serialVersionUID = 1L;

    OverBudget(String message, Throwable refusal) {
      super(message, refusal);
    }
  }

  private ReadCost() {}

  public static Collected read(byte[] input) {
    return read(input, OPTIONS);
  }

  /**
   * Reads an input of any format. A read over budget is repeated, because the first also pays for
   * loading and instrumenting classes.
   *
   * @throws FormatException if the input is refused within the budget
   * @throws OverBudget if the budget is exceeded
   */
  public static Collected read(byte[] input, ReaderOptions options) {
    for (boolean warm = false; ; warm = true) {
      var sink = new Collected();
      var meter = new Meter(sink);
      long bytes = -THREADS.getCurrentThreadAllocatedBytes();
      long nanos = -THREADS.getCurrentThreadCpuTime();
      FormatException refusal = null;
      FormatReader reader = FormatReaders.detect(options, meter);
      try {
        reader.read(input);
      } catch (FormatException e) {
        refusal = e;
      }
      bytes += THREADS.getCurrentThreadAllocatedBytes();
      nanos += THREADS.getCurrentThreadCpuTime();
      if (bytes <= BYTES.of(input, meter) && nanos <= NANOS.of(input, meter)) {
        if (refusal != null) {
          throw refusal;
        }
        return sink;
      }
      if (warm) {
        throw new OverBudget(
            "%,d bytes of input and %,d rows cost %,d bytes (budget %,d) and %,d ns (budget %,d)"
                .formatted(
                    input.length,
                    meter.rows,
                    bytes,
                    BYTES.of(input, meter),
                    nanos,
                    NANOS.of(input, meter)),
            refusal);
      }
    }
  }
}
