package org.mesohub.weather.statistics.series;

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
  static final int BYTES = 200;

  private final int kind;
  private final PeriodStore.Log log;

  /** The open run. */
  private long runStart;

  private long runEnd;
  private long length;
  private long count;
  private double depth;

  AmountLog(int kind, PeriodStore.Log log) {
    this.kind = kind;
    this.log = log;
  }

  @Override
  public void add(long start, long end, double millimetres) {
    if (count == 0 || start != runEnd || end - start != length || millimetres != depth) {
      endRun();
      runStart = start;
      length = end - start;
      depth = millimetres;
    }
    count++;
    runEnd = end;
  }

  private void endRun() {
    if (count > 0) {
      PeriodEntry run = log.begin(new TimeRange(runStart, runEnd), runStart, runEnd);
      run.accept(length);
      run.accept(count);
      run.add(depth);
      log.end();
    }
    count = 0;
  }

  /** Supplies the amounts in order, then null. Once, after the last {@link #add}. */
  Supplier<@Nullable Amount> read() {
    endRun();
    Supplier<@Nullable PeriodEntry> runs = log.read();
    return new Supplier<@Nullable Amount>() {
      private @Nullable PeriodEntry run = runs.get();
      private long done;

      @Override
      public @Nullable Amount get() {
        if (run == null) {
          return null;
        }
        long start = run.first() + done * run.word(0);
        var amount = new Amount(start, start + run.word(0), run.number(2), kind, null);
        if (++done == run.word(1)) {
          run = runs.get();
          done = 0;
        }
        return amount;
      }
    };
  }
}
