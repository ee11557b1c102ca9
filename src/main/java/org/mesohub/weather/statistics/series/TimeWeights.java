package org.mesohub.weather.statistics.series;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.aggregate.WeightedMean;

/** Statistics of a {@link WeightedMean}. */
public abstract class TimeWeights implements Accumulator {
  private WeightedMean values = new WeightedMean();

  final void weigh(long time, double value) {
    values.weigh(time, value);
  }

  double mean() {
    return values.mean();
  }

  double hours() {
    return values.hours();
  }

  abstract double result();

  @Override
  public final double finish() {
    double result = result();
    values = new WeightedMean();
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
