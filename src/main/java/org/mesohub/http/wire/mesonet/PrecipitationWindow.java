package org.mesohub.http.wire.mesonet;

import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.stream.Stream;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.weather.statistics.StationZones;

/**
 * A span whose precipitation is totalled: after {@code start} and up to {@code end}.
 *
 * @param hours the length of its intervals, or 0
 * @param months the same in calendar months; without either there is one total
 */
record PrecipitationWindow(long start, long end, int hours, int months) {
  static String unit(MesonetUnits units) {
    return units.of(VariableDictionary.variable(PlainNames.PRECIPITATION).orElseThrow());
  }

  /** What to ask for its totals within some times. */
  Stream<Aggregate.Span> spans(int window, TimeRange times) {
    TimeRange part = new TimeRange(start, end).intersect(times);
    if (part.isEmpty() || (hours == 0 && months == 0)) {
      return Aggregate.Span.whole(window, new TimeRange(start, end)).within(times);
    }
    // Periods count from the start of their range, so one that is cut is asked for by itself.
    TimeRange first = interval(number(part.fromMicros()));
    long aligned = first.fromMicros() == part.fromMicros() ? first.fromMicros() : first.toMicros();
    // Days must not follow the clock changes of the station's zone.
    boolean hasDays = hours % 24 == 0;
    var intervals =
        new Aggregate.Span(
            window,
            new TimeRange(aligned, Math.max(aligned, end)),
            "",
            "",
            months > 0 ? months + "months" : hours + "h",
            hasDays ? Aggregate.Span.UTC : StationZones.OWN,
            hasDays ? Times.at(start, Times.UTC).toLocalTime().toString() : "00:00");
    return Stream.concat(
        Aggregate.Span.whole(window, new TimeRange(first.fromMicros(), aligned)).within(part),
        intervals.within(part));
  }

  /** The number, from 1, of the interval that contains a time. */
  long number(long micros) {
    if (months > 0) {
      ZonedDateTime from = Times.at(start, Times.UTC).withDayOfMonth(1);
      long number = 1 + ChronoUnit.MONTHS.between(from, Times.at(micros, Times.UTC)) / months;
      return micros < bound(number - 1) ? number - 1 : number;
    }
    return hours == 0 ? 1 : 1 + (micros - start) / (hours * Times.HOUR);
  }

  /** The last one may reach beyond the end. */
  TimeRange interval(long number) {
    return hours == 0 && months == 0
        ? new TimeRange(start, end)
        : new TimeRange(bound(number - 1), bound(number));
  }

  private long bound(long intervals) {
    return Times.at(start, Times.UTC)
            .plusMonths(intervals * months)
            .plusHours(intervals * hours)
            .toEpochSecond()
        * 1_000_000;
  }
}
