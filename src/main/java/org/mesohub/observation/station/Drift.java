package org.mesohub.observation.station;

import java.math.BigDecimal;
import org.mesohub.observation.TimeRange;

/**
 * The linear change of an adjustment's amount.
 *
 * @param end the amount at the end of the span
 * @param span the period for which it was entered. An edit that is cut to a shorter period keeps
 *     it, so that no value changes.
 */
public record Drift(BigDecimal end, TimeRange span) {
  /** The digits of an amount that follow the first digit of the whole change. */
  private static final int DIGITS = 3;

  /** No amount has more digits after the point. */
  private static final int SCALE_MAX = 6;

  public Drift {
    end = end.stripTrailingZeros();
  }

  /**
   * The amounts over time, in steps of their last digit. Beyond the span they are those of its
   * bounds.
   */
  public record Line(long startDigits, long steps, int scale, TimeRange span) {
    /** The digits of the amount at a time. */
    public long digitsAt(long micros) {
      long elapsed = Math.clamp(micros, span.fromMicros(), span.toMicros()) - span.fromMicros();
      double share = (double) elapsed / (double) (span.toMicros() - span.fromMicros());
      return startDigits + Math.round(share * (double) steps);
    }

    public BigDecimal amountAt(long micros) {
      return BigDecimal.valueOf(digitsAt(micros), scale).stripTrailingZeros();
    }
  }

  /** Its amounts, given that at the start of its span. */
  public Line line(BigDecimal start) {
    BigDecimal change = end.subtract(start);
    int firstDigit = change.precision() - change.scale() - 1;
    int scale =
        Math.max(
            Math.clamp(DIGITS - firstDigit, 0, SCALE_MAX), Math.max(start.scale(), end.scale()));
    return new Line(
        start.movePointRight(scale).longValueExact(),
        change.movePointRight(scale).longValueExact(),
        scale,
        span);
  }
}
