package org.mesohub.http.wire.mesonet;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.RequestZone;
import org.mesohub.weather.statistics.StationZones;

/** The statistics that a service needs for its response. */
interface Aggregate {
  /**
   * A range and its periods, in the words of {@link StatisticsOptions}.
   *
   * @param window tells the results of several spans apart; those of one window are shown together
   */
  record Span(
      int window,
      TimeRange range,
      String from,
      String to,
      String every,
      String zone,
      String dayStarts) {
    static final String UTC = "UTC";

    /** One period. The station's zone decides when its counters reset, and its tables' dates. */
    static Span whole(int window, TimeRange range) {
      return new Span(window, range, "", "", "all", StationZones.OWN, "");
    }

    /**
     * Days or months.
     *
     * @param end excluded
     * @param local whether they are the station's own, and not those of UTC
     */
    static Span calendar(LocalDate first, LocalDate end, String every, boolean local) {
      String zone = local ? StationZones.OWN : UTC;
      return new Span(0, TimeRange.ALL, first.toString(), end.toString(), every, zone, "");
    }

    /** Its part within some times; none if they do not overlap. */
    Stream<Span> within(TimeRange times) {
      TimeRange part = range.intersect(times);
      TimeRange dates =
          zone.equals(UTC) && !from.isEmpty() ? utcDates() : RequestZone.widest(from, to, 0);
      return part.intersect(dates).isEmpty()
          ? Stream.empty()
          : Stream.of(new Span(window, part, from, to, every, zone, dayStarts));
    }

    private TimeRange utcDates() {
      return new TimeRange(
          Times.start(LocalDate.parse(from), Times.UTC),
          Times.start(LocalDate.parse(to), Times.UTC));
    }
  }

  /**
   * @param times in which the request selects the station
   */
  Stream<Span> spans(Site site, TimeRange times);

  List<String> statistics();

  /** The totals of precipitation that it needs; empty if it needs the requested variables. */
  default List<String> totals() {
    return List.of();
  }

  /** About the most result rows of one series. */
  long periods();

  /** Whether a window counts in {@code QC_SUMMARY}, which must not count a value twice. */
  default boolean isCounted(int window) {
    return true;
  }
}
