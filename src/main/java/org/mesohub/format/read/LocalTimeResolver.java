package org.mesohub.format.read;

import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.List;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;

/**
 * Converts local times of a time zone to instants. Times in an overlap or gap of daylight saving
 * time are rejected: only a fixed offset makes them unambiguous.
 */
public final class LocalTimeResolver {
  private static final long SECOND = 1_000_000L;
  private static final int ZONE_AFTER = 10;

  private final ZoneId zone;
  private final ZoneRules rules;

  /**
   * Times shown from {@code knownFrom} on and before {@code knownTo} are ahead of UTC by {@code
   * offset}; microseconds.
   */
  private long knownFrom;

  private long knownTo;
  private long offset;

  /** Why the last time was {@link Timestamps#INVALID}. */
  public String error = "";

  public LocalTimeResolver(ZoneId zone) {
    this.zone = zone;
    this.rules = zone.getRules();
  }

  /** A time as text, which may name its own offset; 24:00 is the midnight that ends the day. */
  public long parse(byte[] b, int from, int to) {
    long time = Timestamps.parse(b, from, to - from);
    long later = 0;
    if (time == Timestamps.INVALID) {
      int clock = from + ZONE_AFTER + 1;
      if (to - clock >= 5
          && b[clock] == '2'
          && b[clock + 1] == '4'
          && onlyZeros(b, clock + 2, to)) {
        time = Timestamps.parse(b, from, ZONE_AFTER);
        later = time == Timestamps.INVALID ? 0 : Day.MICROS;
      }
    }
    if (time == Timestamps.INVALID) {
      error = "time " + FieldText.quote(b, from, to) + " is not a date yyyy-MM-dd HH:mm:ss";
      return Timestamps.INVALID;
    }
    return namesZone(b, from, to) ? checked(time, b, from, to) : toUtc(time + later, b, from, to);
  }

  /** The instant when a clock showed a time that is given as if it were UTC. */
  public long toUtc(long shown, byte[] b, int from, int to) {
    if ((shown < knownFrom || shown >= knownTo) && !learn(shown)) {
      error =
          "time "
              + FieldText.quote(b, from, to)
              + " is repeated or skipped by daylight saving time in "
              + zone
              + ": pass the fixed offset of the clock as the zone";
      return Timestamps.INVALID;
    }
    return checked(shown - offset, b, from, to);
  }

  /** Finds the offset that holds from a time on; false when that is not one. */
  private boolean learn(long shown) {
    LocalDateTime clock =
        LocalDateTime.ofEpochSecond(Math.floorDiv(shown, SECOND), 0, ZoneOffset.UTC);
    List<ZoneOffset> valid = rules.getValidOffsets(clock);
    if (valid.size() != 1) {
      return false;
    }
    ZoneOffset only = valid.get(0);
    ZoneOffsetTransition next = rules.nextTransition(clock.toInstant(only));
    knownFrom = shown;
    knownTo =
        next == null
            ? Long.MAX_VALUE
            : SECOND
                * Math.min(
                    next.getDateTimeBefore().toEpochSecond(ZoneOffset.UTC),
                    next.getDateTimeAfter().toEpochSecond(ZoneOffset.UTC));
    offset = only.getTotalSeconds() * SECOND;
    return true;
  }

  private long checked(long time, byte[] b, int from, int to) {
    if (time >= TimeRange.TIME_MIN_MICROS && time < TimeRange.TIME_END_MICROS) {
      return time;
    }
    error = "time " + FieldText.quote(b, from, to) + " is not within 1800 to 2199";
    return Timestamps.INVALID;
  }

  private static boolean onlyZeros(byte[] b, int from, int to) {
    for (int i = from; i < to; i++) {
      if (b[i] != '0' && b[i] != ':' && b[i] != '.') {
        return false;
      }
    }
    return true;
  }

  private static boolean namesZone(byte[] b, int from, int to) {
    for (int i = from + ZONE_AFTER; i < to; i++) {
      if (b[i] == '+' || b[i] == '-' || b[i] == 'Z' || b[i] == 'z') {
        return true;
      }
    }
    return false;
  }

  /** The same of text. */
  public long parse(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return parse(bytes, 0, bytes.length);
  }
}
