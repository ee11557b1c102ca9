package org.mesohub.weather.statistics;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import org.mesohub.Internal;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.time.Bound;
import org.mesohub.weather.statistics.time.Every;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;
import org.mesohub.weather.statistics.time.ZoneChoice;

/**
 * The times of a request, before a station's zone is known.
 *
 * @param fromStart whether periods count from {@code from}
 * @param isDailyCycle whether the whole range is divided by the hour of the day
 * @param now where the future begins; Long.MAX_VALUE to measure every period whole
 */
@Internal
public record Timing(
    Bound from,
    Bound to,
    TimeRange within,
    Every every,
    ZoneChoice zone,
    LocalTime dayStart,
    boolean fromStart,
    boolean isDailyCycle,
    long now) {
  private static final TimeRange NONE = new TimeRange(0, 0);

  /** Throws {@link org.mesohub.storage.scan.InvalidQueryException}. */
  public static Timing of(StatisticsOptions options, long nowMicros) {
    return OptionParser.timing(options, nowMicros);
  }

  public Periods in(ZoneId chosen) {
    return in(chosen, false);
  }

  /**
   * @param isFallback whether the zone stands in for one that the station lacks
   */
  Periods in(ZoneId chosen, boolean isFallback) {
    // A spreadsheet takes a bare -07:00 for a formula.
    ZoneId named = chosen instanceof ZoneOffset offset ? ZoneId.ofOffset("UTC", offset) : chosen;
    return new Periods(every, named, dayStart, range(chosen), fromStart)
        .asRequested(zone.dependsOnStation() && !isFallback, now);
  }

  /** The clock is rounded down, so that results can be cached. */
  Timing measuredUntil(long nowMicros) {
    long step = (every.seconds() < 3_600 ? 1 : 15) * Micros.MINUTE;
    long rounded = nowMicros - Math.floorMod(nowMicros, step);
    return new Timing(from, to, within, every, zone, dayStart, fromStart, isDailyCycle, rounded);
  }

  /** Contains the rows of every period in progress; empty if no period can be. */
  TimeRange inProgress() {
    TimeRange range = widest();
    if (now == Long.MAX_VALUE) {
      return NONE;
    }
    if (every.unit() == Every.Unit.ALL) {
      // A range without an end ends with its data.
      boolean open = range.toMicros() >= TimeRange.TIME_END_MICROS - Micros.DAY;
      return open || range.toMicros() <= now ? NONE : range;
    }
    // Months are longer than their nominal length, and rows may lie outside their period.
    long reach = 2 * every.seconds() * Micros.SECOND + 2 * Micros.DAY;
    return now - reach >= range.toMicros()
        ? NONE
        : new TimeRange(now - reach, now + reach).intersect(TimeRange.ALL);
  }

  /** Contains the range of every station. */
  public TimeRange widest() {
    ZoneId fixed = zone.fixed();
    return fixed == null || zone.dependsOnStation()
        ? new TimeRange(from.earliest(dayStart), to.latest(dayStart)).intersect(within)
        : range(fixed);
  }

  /** The times whose days neither the clock nor a bound of the range cuts, at any station. */
  TimeRange uncutDays() {
    TimeRange range = widest();
    // A bound is up to 26 hours from its extremes over all zones, and its day reaches further.
    long edge = 3 * Micros.DAY;
    long first = range.fromMicros();
    long end = range.toMicros();
    long past =
        now == Long.MAX_VALUE
            ? now
            : Day.of(Math.max(now - edge, TimeRange.TIME_MIN_MICROS)).endMicros();
    boolean cutsStart =
        cuts(
            from,
            first,
            first == TimeRange.TIME_MIN_MICROS,
            within.fromMicros() > from.earliest(dayStart));
    boolean cutsEnd =
        cuts(to, end, end == TimeRange.TIME_END_MICROS, within.toMicros() < to.latest(dayStart));
    return new TimeRange(
        cutsStart ? Day.of(first + edge).startMicros() : TimeRange.TIME_MIN_MICROS,
        Math.min(cutsEnd ? Day.of(end - edge).endMicros() : TimeRange.TIME_END_MICROS, past));
  }

  private boolean cuts(Bound bound, long time, boolean isOpen, boolean isNarrowed) {
    ZoneId fixed = zone.fixed();
    if (isOpen || (fixed != null && !zone.dependsOnStation())) {
      return !isOpen && !in(Objects.requireNonNull(fixed)).beginsDay(time);
    }
    return isNarrowed
        || bound.kind() == Bound.Kind.INSTANT
        || bound.kind() == Bound.Kind.CLOCK_TIME;
  }

  /** Contains, in every zone, the periods from the range's first day to its last whole day. */
  public TimeRange wholePeriods() {
    TimeRange widest = widest();
    long length = every.seconds() * Micros.SECOND / 30 * 31;
    var padded = new TimeRange(widest.fromMicros() - length, widest.toMicros() + length);
    Periods west = in(ZoneOffset.MIN);
    Periods east = in(ZoneOffset.MAX);
    if (west.range().isEmpty() || east.range().isEmpty()) {
      return padded;
    }
    // A bound's date never falls as the offset grows, so other zones have the periods of these two,
    // or those between. Periods that count from the start may end anywhere.
    TimeRange both = west.whole().span(east.whole());
    long shift = 36 * Micros.HOUR;
    return new TimeRange(
            both.fromMicros() - shift,
            west.isFromStart() ? padded.toMicros() : both.toMicros() + shift)
        .intersect(padded);
  }

  boolean isEmpty() {
    return widest().isEmpty() || from.isNeverBefore(to);
  }

  private TimeRange range(ZoneId in) {
    return new TimeRange(from.in(in, dayStart), to.in(in, dayStart)).intersect(within);
  }
}
