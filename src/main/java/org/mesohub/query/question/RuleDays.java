package org.mesohub.query.question;

import java.time.ZoneId;
import java.time.ZoneOffset;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.statistics.StationZones;

/** Decides whether a new flag or adjustment is one of whole days, and in which zone. */
final class RuleDays {
  private static final ZoneId UTC = ZoneId.of("UTC");

  private RuleDays() {}

  /**
   * The rule with its zone: the stated one, else the station's or UTC if its bounds are midnights
   * there.
   */
  static Change.Rule decide(Edit edit, Change.Rule rule, StationInfo station) {
    TimeRange period = edit.period();
    if (rule.isOfDays()) {
      return rule;
    }
    ZoneId own = ownZone(period, station);
    if (Assignment.isWholeDays(period, own)) {
      return rule.inDaysOf(own.getId());
    }
    return Assignment.isWholeDays(period, UTC) ? rule.inDaysOf(UTC.getId()) : rule;
  }

  /** The zone of a station's days at the first bound of a period. */
  static ZoneId ownZone(TimeRange period, StationInfo station) {
    long time =
        period.fromMicros() > TimeRange.TIME_MIN_MICROS
            ? period.fromMicros()
            : period.toMicros() - 1;
    StationTimeline timeline =
        StationTimeline.of(station.history(), station.description(), station.places());
    ZoneId own = StationZones.of(StationZones.OWN, station.key(), timeline.at(time));
    return own.normalized().equals(ZoneOffset.UTC) ? UTC : own;
  }
}
