package org.mesohub.format.source.influx;

import java.util.Map;
import org.mesohub.format.FormatException;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Day;

/** The unit of timestamps. */
record Precision(String name, long nanos) {
  private static final long SECOND = 1_000_000_000L;

  private static final Map<String, Long> NANOS =
      Map.of(
          "n", 1L,
          "ns", 1L,
          "u", 1_000L,
          "us", 1_000L,
          "ms", 1_000_000L,
          "s", SECOND,
          "m", 60 * SECOND,
          "h", 3_600 * SECOND);

  /** Times of this century fall before it, if they are read in too small a unit. */
  private static final long MISREAD_MICROS = 60 * Day.MICROS;

  /**
   * @param name empty for nanoseconds
   */
  static Precision of(String name) {
    String unit = name.isEmpty() ? "ns" : name;
    Long nanos = NANOS.get(unit);
    if (nanos == null) {
      throw new FormatException(
          "precision %s is unknown: expected ns, us, ms, s, m or h"
              .formatted(FieldText.quote(name)));
    }
    return new Precision(unit, nanos);
  }

  /** A timestamp, rounded down to microseconds. */
  long micros(String time) throws LinePoint.Invalid {
    long micros;
    try {
      micros = Math.floorDiv(Math.multiplyExact(Long.parseLong(time), nanos), 1_000);
    } catch (ArithmeticException | NumberFormatException e) {
      throw misread(time, "outside the years 1677 to 2262");
    }
    if (nanos < SECOND && micros >= 0 && micros < MISREAD_MICROS) {
      throw misread(time, "in early 1970");
    }
    return micros;
  }

  private LinePoint.Invalid misread(String time, String when) {
    return new LinePoint.Invalid(
        "timestamp %s in %s is %s: state its unit, as in precision=s or --time-format s"
            .formatted(FieldText.quote(time), name, when));
  }
}
