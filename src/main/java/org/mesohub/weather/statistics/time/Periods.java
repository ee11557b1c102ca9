package org.mesohub.weather.statistics.time;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.station.GaugeRecord;

/** Divides time into periods and days in one zone. Not thread-safe. */
public final class Periods {
  private static final LocalDate MONDAY = LocalDate.of(1970, 1, 5);
  public static final List<String> SEASONS = List.of("DJF", "MAM", "JJA", "SON");

  private final Every every;
  private final ZoneId zone;
  private final LocalTime dayStart;
  private final TimeRange range;
  private final boolean fromStart;
  private final LocalDate firstDate;
  private boolean zoneStated;
  private boolean hasClockHours;

  private long now = Long.MAX_VALUE;
  private @Nullable ZoneId stationZone;
  private GaugeRecord gauges = GaugeRecord.NONE;
  private NavigableMap<Long, Long> intervals = Collections.emptyNavigableMap();

  /**
   * Times that are far from a clock change, in which days start {@link #dayOffset} after 00 UTC.
   */
  private TimeRange steady = new TimeRange(0, 0);

  private long dayOffset;
  private ZoneOffset steadyOffset = ZoneOffset.UTC;
  private final byte[] text = new byte[Timestamps.BYTES_MAX];

  /**
   * @param fromStart whether periods count from the start of the range, and not from midnight,
   *     Monday or January; those that fit no day, week or year always do
   */
  public Periods(Every every, ZoneId zone, LocalTime dayStart, TimeRange range, boolean fromStart) {
    this.every = every;
    this.zone = zone;
    this.dayStart = dayStart;
    this.range = range;
    this.fromStart = hasStart() && (fromStart || !fitsCalendar());
    this.zoneStated = !zone.normalized().equals(ZoneOffset.UTC);
    this.firstDate = this.fromStart ? date(range.fromMicros()) : calendarOrigin();
  }

  /**
   * Completes the construction.
   *
   * @param stated whether the zone is the station's; any zone but UTC is taken to be
   * @param nowMicros where the future begins
   */
  public Periods asRequested(boolean stated, long nowMicros) {
    zoneStated |= stated;
    now = nowMicros;
    return this;
  }

  /** Completes the construction with a station's recorded intervals, each from a time on. */
  @Internal
  public Periods withIntervals(NavigableMap<Long, Long> recorded) {
    intervals = recorded;
    return this;
  }

  /** Completes the construction with what the station's record says about its rain gauges. */
  public Periods withGauges(GaugeRecord recorded) {
    gauges = recorded;
    return this;
  }

  public GaugeRecord gauges() {
    return gauges;
  }

  /** The reporting interval that the station's record states for a time; 0 for none. */
  @Internal
  public long recordedInterval(long time) {
    Map.Entry<Long, Long> entry = intervals.isEmpty() ? null : intervals.floorEntry(time);
    return entry == null ? 0 : entry.getValue();
  }

  /** Completes the construction with the zone of a station's record; null for none. */
  @Internal
  public Periods withStationZone(@Nullable ZoneId recorded) {
    stationZone = recorded;
    return this;
  }

  /**
   * The zone of the station's own midnight; null if unknown. A stated zone within an hour of the
   * recorded one, in both January and July, prevails, since a logger may keep standard time. A
   * fallback, as in {@code station,UTC}, does not count as the station's zone.
   */
  @Internal
  public @Nullable ZoneId stationZone() {

    if (stationZone == null || !isZoneStated()) {
      return isZoneStated() ? zone : stationZone;
    }
    // At fixed times in January and July 2024: the choice must not depend on the range.
    for (long time : new long[] {19_737 * Micros.DAY, 19_919 * Micros.DAY}) {
      int apart =
          Micros.local(time, stationZone).getOffset().getTotalSeconds()
              - Micros.local(time, zone).getOffset().getTotalSeconds();
      if (Math.abs(apart) > 3_600) {
        return stationZone;
      }
    }
    return zone;
  }

  /** Whether the zone is the station's, and not merely the default. */
  public boolean isZoneStated() {
    return zoneStated;
  }

  /** The approximate length of a period. */
  public long usualMicros() {
    return every.unit() == Every.Unit.ALL ? Micros.length(range) : every.seconds() * Micros.SECOND;
  }

  /**
   * The length of a period without its future, and without the time for which no report is due yet.
   *
   * @param dataEnd the time up to which its data reaches
   * @param interval from then until the next report
   */
  public long elapsed(TimeRange period, long dataEnd, long interval) {
    if (!period.contains(now)) {
      return Micros.length(period);
    }
    long end = now - dataEnd <= interval ? dataEnd : now;
    return Math.max(1, Math.min(end, period.toMicros()) - period.fromMicros());
  }

  /** The next bound of a period or of the range; the time must precede the end of the range. */
  public long boundAfter(long time) {
    return time < range.fromMicros()
        ? range.fromMicros()
        : Math.min(at(time).toMicros(), range.toMicros());
  }

  /** The day that stands for a daily table's date, given as its 00 UTC: the one with its noon. */
  public TimeRange dayOfDate(long midnightUtc) {
    LocalDate date = LocalDate.ofEpochDay(Math.floorDiv(midnightUtc, Micros.DAY));
    return day(start(dayStart.isAfter(LocalTime.NOON) ? date.minusDays(1) : date));
  }

  /** The day that starts on a date, given in days since 1970. */
  public TimeRange dayStartingOn(long epochDay) {
    long usual = epochDay * Micros.DAY + dayOffset;
    if (steady.contains(usual)) {
      return new TimeRange(usual, usual + Micros.DAY);
    }
    LocalDate date = LocalDate.ofEpochDay(epochDay);
    return new TimeRange(start(date), start(date.plusDays(1)));
  }

  /**
   * The hours of the clock, for the same range, zone and station. Two of them overlap where the
   * clocks change by half an hour.
   */
  public Periods hourly() {
    var hours =
        new Periods(new Every(Every.Unit.SECONDS, 3_600), zone, LocalTime.MIDNIGHT, range, false);
    hours.hasClockHours = true;
    return hours
        .asRequested(zoneStated, now)
        .withStationZone(stationZone)
        .withIntervals(intervals)
        .withGauges(gauges);
  }

  /** The {@link #label} of a period that recurs each year: {@code 03-16}, {@code DJF}. */
  public static String withoutYear(String label) {
    return label.length() > 4 ? label.substring(5) : "year";
  }

  private boolean fitsCalendar() {
    return switch (every.unit()) {
      case SECONDS -> 86_400 % every.count() == 0;
      case DAYS -> 7 % every.count() == 0;
      case MONTHS, SEASON, ALL -> 12 % every.count() == 0;
    };
  }

  private LocalDate calendarOrigin() {
    return switch (every.unit()) {
      case DAYS -> MONDAY;
      case SEASON -> LocalDate.EPOCH.minusMonths(1);
      default -> LocalDate.EPOCH;
    };
  }

  public ZoneId zone() {
    return zone;
  }

  /** The requested times. */
  public TimeRange range() {
    return range;
  }

  public boolean hasStart() {
    return range.fromMicros() > TimeRange.TIME_MIN_MICROS;
  }

  public boolean hasEnd() {
    return range.toMicros() < TimeRange.TIME_END_MICROS;
  }

  /** Whether periods count from the start of the range. */
  @Internal
  public boolean isFromStart() {
    return fromStart;
  }

  /** The periods from the range's first day to its last whole day; an open end stays open. */
  @Internal
  public TimeRange whole() {
    long from = range.fromMicros();
    long to = range.toMicros();
    return new TimeRange(
        hasStart() ? at(from).fromMicros() : from,
        hasEnd() ? at(Math.max(from, day(to).fromMicros() - 1)).toMicros() : to);
  }

  /** The period that contains a time. */
  public TimeRange at(long time) {
    long count = every.count();
    return switch (every.unit()) {
      case ALL -> range;
      case SECONDS -> hasClockHours ? clockHour(time) : part(time, count * Micros.SECOND);
      case DAYS -> {
        if (count == 1) {
          yield day(time);
        }
        LocalDate date = date(time);
        LocalDate first =
            date.minusDays(Math.floorMod(date.toEpochDay() - firstDate.toEpochDay(), count));
        yield new TimeRange(start(first), start(first.plusDays(count)));
      }
      case MONTHS, SEASON -> {
        long months = YearMonth.from(firstDate).until(date(time), ChronoUnit.MONTHS);
        months -= start(firstDate.plusMonths(months)) > time ? 1 : 0;
        months -= Math.floorMod(months, count);
        yield new TimeRange(
            start(firstDate.plusMonths(months)), start(firstDate.plusMonths(months + count)));
      }
    };
  }

  private TimeRange clockHour(long time) {
    if (steady.contains(time) || Micros.length(day(time)) % Micros.HOUR == 0) {
      return part(time, Micros.HOUR);
    }
    long offset = Micros.local(time, zone).getOffset().getTotalSeconds() * Micros.SECOND;
    long start = time - Math.floorMod(time + offset, Micros.HOUR);
    return new TimeRange(start, start + Micros.HOUR);
  }

  /** The period of a fixed length that contains a time, aligned with the requested periods. */
  public TimeRange part(long time, long length) {
    if ((fromStart && every.unit() == Every.Unit.SECONDS) || Micros.DAY % length != 0) {
      long start = time - Math.floorMod(time - (hasStart() ? range.fromMicros() : 0), length);
      return new TimeRange(start, start + length);
    }
    TimeRange day = day(time);
    if (length <= Micros.HOUR || Micros.length(day) == Micros.DAY) {
      long start = time - (time - day.fromMicros()) % length;
      return new TimeRange(start, Math.min(start + length, day.toMicros()));
    }
    // Parts longer than an hour keep their clock times when the clocks change.
    LocalDateTime clock = date(time).atTime(dayStart);
    for (long start = day.fromMicros(), end; ; start = end) {
      clock = clock.plusSeconds(length / Micros.SECOND);
      end = Micros.of(clock, zone);
      if (end > time) {
        return new TimeRange(start, end);
      }
    }
  }

  /** The day that contains a time. */
  public TimeRange day(long time) {
    if (steady.contains(time)) {
      long start = time - Math.floorMod(time - dayOffset, Micros.DAY);
      return new TimeRange(start, start + Micros.DAY);
    }
    LocalDate date = date(time);
    return new TimeRange(start(date), start(date.plusDays(1)));
  }

  /** The days whose middle lies in a range. */
  public TimeRange daysOf(TimeRange middles) {
    return new TimeRange(
        nearestDayStart(middles.fromMicros()), nearestDayStart(middles.toMicros()));
  }

  private long nearestDayStart(long time) {
    TimeRange day = day(time);
    return time - day.fromMicros() <= day.toMicros() - time ? day.fromMicros() : day.toMicros();
  }

  /** The part of a time's day that lies on the same side of each bound of the range. */
  public TimeRange partOfDay(long time) {
    TimeRange day = day(time);
    if (time < range.fromMicros()) {
      return new TimeRange(day.fromMicros(), Math.min(day.toMicros(), range.fromMicros()));
    }
    return time < range.toMicros()
        ? day.intersect(range)
        : new TimeRange(Math.max(day.fromMicros(), range.toMicros()), day.toMicros());
  }

  /** Whether a time is the first of its day. */
  public boolean beginsDay(long time) {
    return day(time).fromMicros() == time;
  }

  /** Whether days are those of the calendar. */
  public boolean startsAtMidnight() {
    return dayStart.equals(LocalTime.MIDNIGHT);
  }

  /** The date on which the day of a time starts. */
  public LocalDate date(long time) {
    if (steady.contains(time)) {
      return LocalDate.ofEpochDay(Math.floorDiv(time - dayOffset, Micros.DAY));
    }
    ZonedDateTime clock = Micros.local(time, zone);
    findSteady(clock);
    LocalDate date = clock.toLocalDate();
    return clock.toLocalTime().isBefore(dayStart) && time < start(date) ? date.minusDays(1) : date;
  }

  /** The {@link #date} in days since 1970. */
  @Internal
  public long epochDay(long time) {
    return steady.contains(time)
        ? Math.floorDiv(time - dayOffset, Micros.DAY)
        : date(time).toEpochDay();
  }

  private long start(LocalDate date) {
    long usual = date.toEpochDay() * Micros.DAY + dayOffset;
    return steady.contains(usual) ? usual : Micros.of(date.atTime(dayStart), zone);
  }

  private void findSteady(ZonedDateTime clock) {
    var before = zone.getRules().previousTransition(clock.toInstant().plusSeconds(1));
    var after = zone.getRules().nextTransition(clock.toInstant());
    steady =
        new TimeRange(
            before == null
                ? Long.MIN_VALUE
                : before.toEpochSecond() * Micros.SECOND + 2 * Micros.DAY,
            after == null
                ? Long.MAX_VALUE
                : after.toEpochSecond() * Micros.SECOND - 2 * Micros.DAY);
    steadyOffset = clock.getOffset();
    dayOffset = (dayStart.toSecondOfDay() - clock.getOffset().getTotalSeconds()) * Micros.SECOND;
  }

  /** A period, with the open ends of a whole range replaced by those of its data. */
  public TimeRange closed(TimeRange period, long first, long last) {
    return every.unit() != Every.Unit.ALL
        ? period
        : new TimeRange(
            hasStart() ? period.fromMicros() : first, hasEnd() ? period.toMicros() : last);
  }

  /** The local name of a period: {@code 2018-03-16T22:00-06:00}, {@code 2018-03}. */
  public String label(TimeRange period) {
    long start = period.fromMicros();
    return switch (every.unit()) {
      case ALL -> "all";
      case SECONDS -> timeLabel(start);
      case DAYS -> dateLabel(start);
      case SEASON -> {
        LocalDate middle = date(start).plusMonths(1);
        yield middle.getYear() + "-" + SEASONS.get((middle.getMonthValue() - 1) / 3);
      }
      case MONTHS -> {
        boolean years = every.count() % 12 == 0 && firstDate.getDayOfYear() == 1;
        int months = firstDate.getDayOfMonth() == 1 ? 7 : 10;
        yield dateLabel(start).substring(0, years ? 4 : months);
      }
    };
  }

  private String dateLabel(long time) {
    return DateLabels.of(epochDay(time));
  }

  private String timeLabel(long time) {
    long local = time + steadyOffset.getTotalSeconds() * Micros.SECOND;
    if (steady.contains(time) && TimeRange.ALL.contains(time) && local % Micros.MINUTE == 0) {
      Timestamps.writeIso(text, 0, local);
      return new String(text, 0, "yyyy-mm-ddThh:mm".length(), StandardCharsets.ISO_8859_1)
          .concat(steadyOffset.getId());
    }
    ZonedDateTime clock = Micros.local(time, zone);
    findSteady(clock);
    return clock.toOffsetDateTime().toString();
  }
}
