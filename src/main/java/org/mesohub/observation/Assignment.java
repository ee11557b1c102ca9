package org.mesohub.observation;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Assigns values to periods, for statistics and for rules of whole days. A value belongs to the
 * period that contains its instant. Times are microseconds since 1970.
 */
public final class Assignment {
  /** Stands for no instant. */
  public static final long NONE = Long.MIN_VALUE;

  private static final long SECOND = 1_000_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;

  /** No value of up to a day is stamped further from its day, whatever the zone of its table. */
  public static final long REACH = 36 * HOUR;

  /** The length of a day on which the clocks go back. */
  private static final int DAY_SECONDS_MAX = 25 * 3_600;

  /** Offsets from UTC are multiples of this. */
  private static final long OFFSET_STEP = 15 * MINUTE;

  /** The local hour at which a day is usually warmest. */
  private static final int WARMEST_HOUR = 14;

  /** Without a stated interval, these describe the time before their row. */
  private static final Set<String> CLOSING =
      Set.of(
          PlainNames.PRECIPITATION,
          PlainNames.SINCE_LOCAL_MIDNIGHT,
          PlainNames.SINCE_0000_UTC,
          PlainNames.GAUGE_TOTAL,
          "wind_speed_of_gust",
          "peak_wind_speed",
          PlainNames.DAILY_GUST,
          "thickness_of_snowfall_amount",
          "thickness_of_ice_accretion");

  private Assignment() {}

  /**
   * The instant of a value over {@code (start, end]}: the last of up to an hour, else just after
   * the middle, so that reports around noon do not split between two days. A daily summary at 23:59
   * standard time thus keeps its date in summer.
   */
  public static long ofInterval(long start, long end) {
    return end - start > HOUR ? start + (end - start) / 48 * 25 : Math.max(start, end - 1);
  }

  /**
   * The last usual hour of a temperature's extreme up to a time, which may precede the report.
   *
   * @param sign 1 for a maximum, -1 for a minimum
   * @return {@link #NONE} for a report of less than half a day
   */
  public static long usualTime(int sign, long start, long end, ZoneId zone) {
    if (end - start < 12 * HOUR) {
      return NONE;
    }
    int hour = sign < 0 ? IntervalExtremes.COLDEST_HOUR : WARMEST_HOUR;
    LocalDateTime clock =
        LocalDateTime.ofInstant(Instant.ofEpochSecond(Math.floorDiv(end, SECOND)), zone);
    return micros(clock.minusHours(hour).toLocalDate().atTime(hour, 0), zone) - 1;
  }

  /** Whether the values of a column belong to single days, and not to longer periods. */
  public static boolean hasDays(Column column) {
    return column.intervalSeconds() <= DAY_SECONDS_MAX;
  }

  /**
   * Whether all values of a column have their instants equally long before their rows, except in a
   * daily table.
   */
  public static boolean isUniform(Column column) {
    return temperatureSign(column) == 0;
  }

  /**
   * The instant of a column's value.
   *
   * @param tableDate the row's {@link Day#TABLE_DATE}; null if it has none
   */
  public static long of(Column column, long time, @Nullable LocalDate tableDate, ZoneId zone) {
    boolean isDaily = IntervalExtremes.coversDay(column);
    if (tableDate != null
        && isOfDate(time, tableDate)
        && (isDaily || (column.intervalSeconds() == 0 && !isLastMinute(time)))) {
      // Beside a bare date, a value over 24 hours has ended at its start.
      LocalDate date = isDaily && !isLastMinute(time) ? tableDate.minusDays(1) : tableDate;
      return micros(date.atTime(LocalTime.NOON), zone);
    }
    if (column.intervalSeconds() == 0) {
      return CLOSING.contains(column.variable()) ? time - 1 : time;
    }
    long start = time - column.intervalSeconds() * SECOND;
    int sign = temperatureSign(column);
    boolean isSummary = isDaily && (sign > 0 || !IntervalExtremes.mayBeReading(time));
    long usual = sign == 0 || isSummary ? NONE : usualTime(sign, start, time, zone);
    if (usual > start) {
      return usual;
    }
    // The summary decides by the samples on both sides of midnight, and a night is usually coldest
    // at its end.
    return sign < 0 && !isDaily && date(start, zone).isBefore(date(time - HOUR - 1, zone))
        ? time - 1
        : ofInterval(start, time);
  }

  /**
   * Whether a value is an extreme of temperature over several hours that counts for the day in
   * which the samples peak. Its {@link #of instant} is then only the likelier one.
   */
  public static boolean goesBySamples(Column column, long time, ZoneId zone) {
    int sign = temperatureSign(column);
    long start = time - column.intervalSeconds() * SECOND;
    return sign != 0
        && !IntervalExtremes.coversDay(column)
        && usualTime(sign, start, time, zone) <= start;
  }

  /** Whether a row's time fits a date in some zone: as its last minute, or else as its start. */
  public static boolean isOfDate(long time, LocalDate date) {
    long stamp = (date.toEpochDay() + (isLastMinute(time) ? 1 : 0)) * Day.MICROS;
    return Math.abs(stamp - time) < Day.MICROS;
  }

  /** Whether a time is 23:59 in some zone, as that of a daily summary is. */
  public static boolean isLastMinute(long time) {
    return (time + MINUTE) % OFFSET_STEP == 0;
  }

  /** The date in a cell of {@link Day#TABLE_DATE}; null for any other text that a user has put. */
  public static @Nullable LocalDate tableDate(String text) {
    try {
      return LocalDate.parse(text);
    } catch (DateTimeParseException e) {
      return null;
    }
  }

  /** The cells of {@link Day#TABLE_DATE}; null if the rows have none. */
  public static @Nullable ColumnVector tableDates(ObservationBatch batch) {
    int position = batch.indexOf(Day.TABLE_DATE).orElse(-1);
    return position < 0 ? null : batch.columns().get(position);
  }

  /** The date of a row in those cells; null for none. */
  public static @Nullable LocalDate tableDate(@Nullable ColumnVector cells, int row) {
    return cells instanceof ColumnVector.Texts dates && dates.isPresent(row)
        ? tableDate(dates.dictionary()[dates.codes()[row]])
        : null;
  }

  /** Whether a period has a bound, and each of its bounds begins a day in a zone. */
  public static boolean isWholeDays(TimeRange period, ZoneId zone) {
    return !period.equals(TimeRange.ALL)
        && (period.fromMicros() == TimeRange.TIME_MIN_MICROS
            || beginsDay(period.fromMicros(), zone))
        && (period.toMicros() == TimeRange.TIME_END_MICROS || beginsDay(period.toMicros(), zone));
  }

  /** The date of an instant. */
  public static LocalDate date(long instant, ZoneId zone) {
    return LocalDate.ofInstant(Instant.ofEpochSecond(Math.floorDiv(instant, SECOND)), zone);
  }

  /** Whether a time is the first of its date in a zone. */
  public static boolean beginsDay(long time, ZoneId zone) {
    return !date(time, zone).equals(date(time - 1, zone));
  }

  /** 1 for maxima of a temperature over more than an hour, -1 for such minima, and else 0. */
  private static int temperatureSign(Column column) {
    if (column.intervalSeconds() * SECOND <= HOUR) {
      return 0;
    }
    String variable = LoggedStatistic.asExtreme(column).variable();
    if (variable.endsWith("_temperature_minimum")) {
      return -1;
    }
    return variable.endsWith("_temperature_maximum") ? 1 : 0;
  }

  private static long micros(LocalDateTime clock, ZoneId zone) {
    return clock.atZone(zone).toEpochSecond() * SECOND;
  }
}
