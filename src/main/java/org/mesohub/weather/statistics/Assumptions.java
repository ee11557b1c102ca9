package org.mesohub.weather.statistics;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.weather.statistics.time.Bound;
import org.mesohub.weather.statistics.time.Every;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** States the defaults of a request for statistics that are likely to surprise. */
public final class Assumptions {

  private Assumptions() {}

  /**
   * The notes on a request for statistics, but not for indices, whose defaults follow their
   * standard.
   */
  public static List<Notice> of(StatisticsRequest request) {
    return cuts(request.timing(), ReadCode.CUT_AT_START, ReadCode.CUT_AT_END);
  }

  /** The notes on the range of indices, whose periods are computed whole. */
  public static List<Notice> ofIndices(Timing timing, boolean accumulates) {
    return cuts(timing, accumulates ? null : ReadCode.WHOLE_PERIOD, ReadCode.WHOLE_PERIOD);
  }

  /**
   * The periods that a date or a clock time divides. These have the same names in every zone; an
   * instant such as now-6h is meant to divide.
   *
   * @param atStart null if the start is meant to divide its period
   */
  private static List<Notice> cuts(Timing timing, @Nullable ReadCode atStart, ReadCode atEnd) {
    Periods periods = timing.in(Objects.requireNonNullElse(timing.zone().fixed(), ZoneOffset.UTC));
    TimeRange range = periods.range();
    boolean hasPeriods = timing.every().unit() != Every.Unit.ALL;
    var notes = new ArrayList<Notice>();
    if (range.isEmpty()) {
      return notes;
    }
    if (hasPeriods && atStart != null && timing.from().kind() != Bound.Kind.INSTANT) {
      cut(atStart, periods, range.fromMicros()).ifPresent(notes::add);
    }
    if (timing.to().kind() != Bound.Kind.INSTANT) {
      (hasPeriods ? cut(atEnd, periods, range.toMicros()) : Optional.<Notice>empty())
          .or(() -> excludedLastDay(timing, periods))
          .ifPresent(notes::add);
    }
    return notes;
  }

  /** A range that has all of a month but its last day was probably meant to include that. */
  private static Optional<Notice> excludedLastDay(Timing timing, Periods periods) {
    LocalDate end = Micros.local(periods.range().toMicros(), periods.zone()).toLocalDate();
    LocalDate start = Micros.local(periods.range().fromMicros(), periods.zone()).toLocalDate();
    return timing.to().kind() == Bound.Kind.DATE
            && end.getDayOfMonth() == end.lengthOfMonth()
            && !start.isAfter(end.withDayOfMonth(1))
        ? Optional.of(ReadCode.LAST_DAY_EXCLUDED.of(end.toString(), end.plusDays(1).toString()))
        : Optional.empty();
  }

  private static Optional<Notice> cut(ReadCode code, Periods periods, long bound) {
    TimeRange period = periods.at(bound);
    String clock = Micros.local(bound, periods.zone()).toLocalDateTime().toString();
    return period.fromMicros() == bound
        ? Optional.empty()
        : Optional.of(code.of(periods.label(period), clock));
  }
}
