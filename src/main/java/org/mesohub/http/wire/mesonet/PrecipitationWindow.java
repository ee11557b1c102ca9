package org.mesohub.http.wire.mesonet;

import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.weather.statistics.Subject;

/**
 * A span whose precipitation is totalled: after {@code start} and up to {@code end}.
 *
 * @param hours the length of its intervals, or 0
 * @param months the same in calendar months; without either there is one total
 */
record PrecipitationWindow(long start, long end, int hours, int months) {
  private static final List<String> STATISTICS =
      List.of("sum", "count", "first_time", "last_time", "doubt");

  static String unit(MesonetUnits units) {
    return units.of(VariableDictionary.variable(PlainNames.PRECIPITATION).orElseThrow());
  }

  /** The intervals that have reports, each from all kinds of them. */
  List<SeriesStatistics.Period> totals(
      Site site,
      ObservationBatch reports,
      MesonetUnits units,
      long nowMicros,
      SeriesStatistics engine) {
    String every = months > 0 ? months + "months" : hours > 0 ? hours + "h" : "all";
    ZoneId zone = zone(site);
    var options = SeriesStatistics.options(new TimeRange(start, end), every, zone, STATISTICS);
    options.variables = List.of(Subject.PRECIPITATION);
    options.units = PlainNames.PRECIPITATION + "=" + unit(units);
    options.zone = zone.equals(Times.UTC) ? "" : options.zone; // not known to be the station's
    options.fromStart = true;
    options.dayStarts =
        Times.at(start, zone).toLocalTime().truncatedTo(ChronoUnit.MINUTES).toString();
    return engine.run(options, reports, site.timeZone(), site.gauges(), nowMicros);
  }

  /**
   * Daily counters reset in the station's zone, but intervals must not follow its clock changes.
   */
  private ZoneId zone(Site site) {
    if (months > 0) {
      return Times.UTC;
    }
    return hours > 0 && hours % 24 == 0
        ? Times.at(start, Times.zone(site)).getOffset()
        : Times.zone(site);
  }

  /** The number, from 1, of the interval that starts at a time. */
  long number(long micros) {
    if (months > 0) {
      ZonedDateTime from = Times.at(start, Times.UTC).withDayOfMonth(1);
      return 1 + ChronoUnit.MONTHS.between(from, Times.at(micros, Times.UTC)) / months;
    }
    return hours == 0 ? 1 : 1 + (micros - start) / (hours * Times.HOUR);
  }
}
