package org.mesohub.query.question;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.statistics.StationZones;
import org.mesohub.weather.statistics.index.IndexRequest;
import org.mesohub.weather.statistics.time.Micros;

/** Decides whether a new flag or adjustment is one of whole days, and in which zone. */
final class RuleDays {
  private static final ZoneId UTC = ZoneId.of("UTC");

  private RuleDays() {}

  /**
   * The rule with its zone: the stated one, else the station's or UTC if its bounds are midnights
   * there.
   */
  static Change.Rule decide(
      Edit edit, Change.Rule rule, StationInfo station, Consumer<Notice> warnings) {
    TimeRange period = edit.period();
    if (rule.isOfDays()) {
      return rule;
    }
    long time =
        period.fromMicros() > TimeRange.TIME_MIN_MICROS
            ? period.fromMicros()
            : period.toMicros() - 1;
    StationTimeline timeline =
        StationTimeline.of(station.history(), station.description(), station.places());
    ZoneId own = StationZones.of(IndexRequest.DEFAULT_ZONE, station.key(), timeline.at(time));
    if (Assignment.isWholeDays(period, own)) {
      return rule.inDaysOf(own.normalized().equals(ZoneOffset.UTC) ? UTC.getId() : own.getId());
    }
    if (!Assignment.isWholeDays(period, UTC)) {
      return rule;
    }
    warnings.accept(
        ChangeCode.DAYS_IN_UTC.of(
            station.key(),
            localBounds(period, own),
            own.getId(),
            timeline.at(time).timeZone().isEmpty() ? "solar" : "station"));
    return rule.inDaysOf(UTC.getId());
  }

  /** {@code from 2024-06-01 18:00 to 2024-06-02 18:00}, without an open bound. */
  private static String localBounds(TimeRange period, ZoneId zone) {
    var bounds = new StringJoiner(" ");
    if (period.fromMicros() > TimeRange.TIME_MIN_MICROS) {
      bounds.add("from " + clock(period.fromMicros(), zone));
    }
    if (period.toMicros() < TimeRange.TIME_END_MICROS) {
      bounds.add("to " + clock(period.toMicros(), zone));
    }
    return bounds.toString();
  }

  private static String clock(long micros, ZoneId zone) {
    return Micros.local(micros, zone).toLocalDateTime().toString().replace('T', ' ');
  }
}
