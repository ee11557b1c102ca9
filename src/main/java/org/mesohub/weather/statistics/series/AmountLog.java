package org.mesohub.weather.statistics.series;

import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.precipitation.Amount;
import org.mesohub.weather.statistics.precipitation.Amounts;

/**
 * Holds the amounts of one layer until the others are known. Consecutive equal amounts, as in dry
 * weather, are stored as one run.
 */
final class AmountLog implements Amounts {
  private static final int RUNS_MAX = 16;
  static final int BYTES = 32 * RUNS_MAX;
  private static final TimeRange UNUSED = new TimeRange(0, 0);

  private final int kind;
  private final PeriodStore.Log log;

  /** For each run: its start, the length of its amounts, and their number. */
  private final long[] runs = new long[3 * RUNS_MAX];

  private final double[] values = new double[RUNS_MAX];
  private int size;
  private long lastEnd;

  AmountLog(int kind, PeriodStore.Log log) {
    this.kind = kind;
    this.log = log;
  }

  @Override
  public void add(long start, long end, double millimetres) {
    if (size > 0
        && start == lastEnd
        && end - start == runs[3 * size - 2]
        && millimetres == values[size - 1]) {
      runs[3 * size - 1]++;
    } else {
      if (size == RUNS_MAX) {
        flush();
      }
      runs[3 * size] = start;
      runs[3 * size + 1] = end - start;
      runs[3 * size + 2] = 1;
      values[size++] = millimetres;
    }
    lastEnd = end;
  }

  private void flush() {
    log.append(
        new Summary(
            UNUSED, 0, 0, false, Arrays.copyOf(runs, 3 * size), Arrays.copyOf(values, size)));
    size = 0;
  }

  /** Supplies the amounts in order, then null. Once, after the last {@link #add}. */
  Supplier<@Nullable Amount> read() {
    flush();
    Supplier<@Nullable Summary> blocks = log.read();
    return new Supplier<@Nullable Amount>() {
      private @Nullable Summary block = blocks.get();
      private int run;
      private long done;

      @Override
      public @Nullable Amount get() {
        while (block != null && run == block.values().length) {
          block = blocks.get();
          run = 0;
        }
        if (block == null) {
          return null;
        }
        long length = block.timing()[3 * run + 1];
        long start = block.timing()[3 * run] + done * length;
        var amount = new Amount(start, start + length, block.values()[run], kind, null);
        if (++done == block.timing()[3 * run + 2]) {
          run++;
          done = 0;
        }
        return amount;
      }
    };
  }
}
