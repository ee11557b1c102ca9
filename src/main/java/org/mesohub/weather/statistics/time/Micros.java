package org.mesohub.weather.statistics.time;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.TimeRange;

/** Durations in microseconds, and conversions to and from {@code java.time}. */
public final class Micros {
  public static final long SECOND = 1_000_000;
  public static final long MINUTE = 60 * SECOND;
  public static final long HOUR = 60 * MINUTE;
  public static final long DAY = 24 * HOUR;

  /** How far a day's reports may be from its bounds, as on summer time, and still fit it. */
  public static final long LAG = HOUR + MINUTE;

  private Micros() {}

  /** The clock time in a zone, to the second. */
  public static ZonedDateTime local(long micros, ZoneId zone) {
    return Instant.ofEpochSecond(Math.floorDiv(micros, SECOND)).atZone(zone);
  }

  /** A repeated clock time means its first occurrence, a skipped one the end of the gap. */
  public static long of(LocalDateTime time, ZoneId zone) {
    ZonedDateTime zoned = time.atZone(zone);
    return zoned.toLocalDateTime().equals(time)
        ? zoned.toEpochSecond() * SECOND + time.getNano() / 1_000
        : zone.getRules().getTransition(time).toEpochSecond() * SECOND;
  }

  public static long length(TimeRange range) {
    return range.toMicros() - range.fromMicros();
  }

  /** See {@link Assignment#ofInterval}. */
  public static long anchor(long start, long end) {
    return Assignment.ofInterval(start, end);
  }
}
