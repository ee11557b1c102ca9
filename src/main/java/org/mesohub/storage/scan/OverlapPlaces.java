package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;

/**
 * The places of a joined station whose ids report different ones for the same period. Summaries do
 * not show which id prevails, so the rows of that period are read. Blocks.
 */
record OverlapPlaces(
    BiFunction<CatalogueState, Query, Answer> open, CatalogueState state, long commit) {
  /**
   * @param sum the sum of {@code parts}, which are the summaries of each id
   */
  StationSummary resolve(StationKey id, StationSummary sum, List<StationSummary> parts) {
    TimeRange overlap = overlap(parts);
    if (overlap.isEmpty()
        || sum.places().size() >= StationPlace.PLACES_MAX
        || parts.stream()
            .flatMap(part -> part.places().stream())
            .allMatch(sum.places().get(0)::isNear)) {
      return sum;
    }
    var places = new ArrayList<>(sum.places());
    places.removeIf(place -> place.sinceMicros() >= overlap.fromMicros());
    long readUntil =
        read(
            id,
            new TimeRange(overlap.fromMicros(), placed(sum).toMicros()),
            overlap.toMicros(),
            places);
    parts.stream()
        .flatMap(part -> part.places().stream())
        .filter(place -> place.sinceMicros() > readUntil)
        .sorted(Comparator.comparingLong(StationPlace::sinceMicros))
        .forEach(place -> place.addTo(places));
    return new StationSummary(
        sum.key(),
        sum.firstMicros(),
        sum.lastMicros(),
        sum.rows(),
        sum.latitude(),
        sum.longitude(),
        sum.elevation(),
        sum.variables(),
        List.copyOf(
            places.subList(Math.max(0, places.size() - StationPlace.PLACES_MAX), places.size())),
        sum.positionAgeMicros(),
        sum.elevationAgeMicros());
  }

  private static TimeRange overlap(List<StationSummary> parts) {
    List<TimeRange> periods =
        parts.stream().filter(part -> !part.places().isEmpty()).map(OverlapPlaces::placed).toList();
    var overlap = new TimeRange(0, 0);
    for (int i = 0; i < periods.size(); i++) {
      for (TimeRange earlier : periods.subList(0, i)) {
        overlap = overlap.span(earlier.intersect(periods.get(i)));
      }
    }
    return overlap;
  }

  /** From the first row with coordinates through the last. */
  private static TimeRange placed(StationSummary rows) {
    return new TimeRange(
        rows.places().get(0).sinceMicros(), rows.lastMicros() - rows.positionAgeMicros() + 1);
  }

  /** Adds the places of rows through the first from {@code end} on, whose time it returns. */
  private long read(StationKey id, TimeRange range, long end, List<StationPlace> places) {
    var station = List.of(new StationSelector(id.network(), id.station()));
    Query query =
        Query.builder(Selection.ALL.withRange(range).withStations(station))
            .variables(StationSummaryCollector.POSITION)
            .rules(RuleMode.RAW)
            .asOfCommit(commit < state.commit() ? commit : 0)
            .build();
    try (Answer rows = open.apply(state, query)) {
      for (AnswerBatch batch; (batch = rows.next()) != null; ) {
        for (StationPlace place : StationSummaryCollector.placesOfRows(batch.rows())) {
          place.addTo(places);
          if (place.sinceMicros() >= end) {
            return place.sinceMicros();
          }
        }
      }
    }
    return range.toMicros();
  }
}
