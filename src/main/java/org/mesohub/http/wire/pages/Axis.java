package org.mesohub.http.wire.pages;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import org.mesohub.Internal;

/**
 * A straight scale from numbers to pixels.
 *
 * @param from number at {@code start}
 * @param to number at {@code end}
 */
@Internal
public record Axis(double from, double to, double start, double end) {
  /** Steps of time axes in seconds. */
  private static final long[] TIME_STEPS = {
    300, 900, 1800, 3600, 10_800, 21_600, 43_200, 86_400, 172_800, 432_000, 864_000, 2_592_000
  };

  private static final int MARGIN = 7_200;

  public double at(double number) {
    return start + (number - from) / (to - from) * (end - start);
  }

  /** An axis that has some numbers well inside, from zero on where wanted. */
  static Axis around(double low, double high, boolean zero, double start, double end) {
    double air = Math.max((high - low) * 0.08, zero ? 0.5 : 1);
    return new Axis(zero ? 0 : low - air, high + air, start, end);
  }

  /** Round numbers, at least so many pixels apart. */
  public List<Double> ticks(double pixels) {
    double least = (to - from) * pixels / Math.abs(end - start);
    double power = Math.pow(10, Math.floor(Math.log10(least)));
    double part = least / power;
    double step = power * (part <= 1 ? 1 : part <= 2 ? 2 : part <= 5 ? 5 : 10);
    var ticks = new ArrayList<Double>();
    for (long i = (long) Math.ceil(from / step); i * step <= to; i++) {
      ticks.add(i * step);
    }
    return ticks;
  }

  /** Full hours or days of a zone's clock, at least so many pixels apart. */
  List<ZonedDateTime> times(double pixels, ZoneId zone) {
    // The margin covers a change of offset; the scale stays that of this axis.
    double shift = offset(from, zone);
    var clock =
        new Axis(from + shift - MARGIN, to + shift + MARGIN, at(from - MARGIN), at(to + MARGIN));
    return clock.times(pixels).stream()
        .map(second -> LocalDateTime.ofEpochSecond(second, 0, ZoneOffset.UTC).atZone(zone))
        .filter(time -> time.toEpochSecond() >= from && time.toEpochSecond() <= to)
        .distinct()
        .toList();
  }

  private static int offset(double second, ZoneId zone) {
    return zone.getRules().getOffset(Instant.ofEpochSecond((long) second)).getTotalSeconds();
  }

  /** Seconds that are full hours or days, at least so many pixels apart. */
  List<Long> times(double pixels) {
    double least = (to - from) * pixels / Math.abs(end - start);
    long step = TIME_STEPS[TIME_STEPS.length - 1];
    for (int i = TIME_STEPS.length - 1; i >= 0 && TIME_STEPS[i] >= least; i--) {
      step = TIME_STEPS[i];
    }
    var ticks = new ArrayList<Long>();
    for (long i = (long) Math.ceil(from / step); i * step <= to; i++) {
      ticks.add(i * step);
    }
    return ticks;
  }
}
