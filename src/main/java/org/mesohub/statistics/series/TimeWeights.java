package org.mesohub.statistics.series;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.statistics.time.Micros;

/**
 * Statistics that weigh values by time. A value holds until the next one, but across an outage only
 * for as long as the value before it did, or an hour. The last holds as long as the one before.
 */
public abstract class TimeWeights implements Accumulator {
  /** Between samples that have no earlier one, a longer gap is an outage. */
  private static final long FIRST_MAX = 6 * Micros.HOUR;

  private long count;
  private long firstTime;
  private long lastTime;
  private double lastValue;
  private long lastWeight;
  private double sum;
  private double weights;

  final void weigh(long time, double value) {
    if (count++ > 0) {
      long gap = time - lastTime;
      long usual = lastWeight == 0 ? FIRST_MAX : Math.max(lastWeight, Micros.HOUR);
      lastWeight = 2 * gap <= 3 * usual ? gap : usual;
      sum += lastValue * (double) lastWeight;
      weights += (double) lastWeight;
    } else {
      firstTime = time;
    }
    lastTime = time;
    lastValue = value;
  }

  double mean() {
    return count == 1
        ? lastValue
        : (sum + lastValue * (double) lastWeight) / (weights + (double) lastWeight);
  }

  /** The sum of each value times its hours; NaN for values that are too far apart for that. */
  double hours() {
    return count < 2 || lastTime - firstTime > FIRST_MAX * (count - 1)
        ? Double.NaN
        : (sum + lastValue * (double) lastWeight) / Micros.HOUR;
  }

  abstract double result();

  @Override
  public final double finish() {
    double result = result();
    count = 0;
    lastWeight = 0;
    sum = 0;
    weights = 0;
    return result;
  }

  /** The time-weighted mean, in which a trace is zero. */
  public static final class Mean extends TimeWeights {
    private final @Nullable Trace trace;
    private final Units.Conversion conversion;

    public Mean(String variable, String storedUnit, Units.Conversion conversion) {
      this.trace = Trace.of(variable, storedUnit);
      this.conversion = conversion;
    }

    @Override
    public void add(long[] times, double[] values, int from, int to) {
      for (int i = from; i < to; i++) {
        weigh(times[i], trace != null && trace.matches(values[i]) ? 0 : values[i]);
      }
    }

    @Override
    public void addSummary(long time, double mean) {
      weigh(time, mean);
    }

    @Override
    double result() {
      return conversion.apply(mean());
    }
  }

  /** The hours from 32 to 45 °F; NaN if the stored unit is not one of temperature. */
  public static final class Chill extends TimeWeights {
    private final double low;
    private final double high;

    public Chill(String variable, String storedUnit, Units.Conversion conversion) {
      boolean known = Units.convertible(storedUnit, "K");
      this.low = known ? Digits.round(Units.convert(32, "[degF]", storedUnit)) : Double.NaN;
      this.high = known ? Digits.round(Units.convert(45, "[degF]", storedUnit)) : Double.NaN;
    }

    @Override
    public void add(long[] times, double[] values, int from, int to) {
      for (int i = from; i < to; i++) {
        weigh(times[i], values[i] >= low && values[i] <= high ? 1 : 0);
      }
    }

    @Override
    double result() {
      return Double.isNaN(low) ? Double.NaN : hours();
    }
  }
}
