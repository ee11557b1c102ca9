package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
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
  private record Coordinate(
      String variable, Function<StationSummary, String> text, ToLongFunction<StationSummary> age) {
    long observed(StationSummary rows) {
      return rows.lastMicros() - age.applyAsLong(rows);
    }
  }

  private static final Coordinate LATITUDE =
      new Coordinate("latitude", StationSummary::latitude, StationSummary::positionAgeMicros);
  private static final Coordinate LONGITUDE =
      new Coordinate("longitude", StationSummary::longitude, StationSummary::positionAgeMicros);
  private static final Coordinate ELEVATION =
      new Coordinate(
          "surface_altitude", StationSummary::elevation, StationSummary::elevationAgeMicros);

  /**
   * @param sum the sum of {@code parts}, which are the summaries of each id
   */
  StationSummary resolve(StationKey id, StationSummary sum, List<StationSummary> parts) {
    return new StationSummary(
        sum.key(),
        sum.firstMicros(),
        sum.lastMicros(),
        sum.rows(),
        last(LATITUDE, id, sum, parts),
        last(LONGITUDE, id, sum, parts),
        last(ELEVATION, id, sum, parts),
        sum.variables(),
        places(id, sum, parts),
        sum.positionAgeMicros(),
        sum.elevationAgeMicros());
  }

  /** The last value of a coordinate. It is read if two ids have different ones at that time. */
  private String last(
      Coordinate coordinate, StationKey id, StationSummary sum, List<StationSummary> parts) {
    long time = coordinate.observed(sum);
    String summed = coordinate.text.apply(sum);
    if (parts.stream()
        .filter(part -> coordinate.observed(part) == time)
        .map(coordinate.text)
        .allMatch(text -> text.isEmpty() || text.equals(summed))) {
      return summed;
    }
    String variable = coordinate.variable;
    var read = new StationSummary.Position(1, variable);
    try (Answer answer = coordinates(id, new TimeRange(time, time + 1))) {
      for (AnswerBatch batch; (batch = answer.next()) != null; ) {
        ObservationBatch rows = batch.rows();
        for (ColumnVector cells : rows.columns()) {
          if (rows.rows() > 0 && cells.column().variable().equals(variable)) {
            read.take(cells, new int[1], rows.timeMicros(), new int[] {0, 1}, 0);
          }
        }
      }
    }
    return read.text[0].isEmpty() ? summed : read.text[0];
  }

  private List<StationPlace> places(StationKey id, StationSummary sum, List<StationSummary> parts) {
    TimeRange overlap = overlap(parts);
    if (overlap.isEmpty()
        || sum.places().size() >= StationPlace.PLACES_MAX
        || parts.stream()
            .flatMap(part -> part.places().stream())
            .allMatch(sum.places().get(0)::isNear)) {
      return sum.places();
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
    return List.copyOf(
        places.subList(Math.max(0, places.size() - StationPlace.PLACES_MAX), places.size()));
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
    try (Answer rows = coordinates(id, range)) {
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

  private Answer coordinates(StationKey id, TimeRange range) {
    var station = List.of(new StationSelector(id.network(), id.station()));
    return open.apply(
        state,
        Query.builder(Selection.ALL.withRange(range).withStations(station))
            .variables(StationSummaryCollector.POSITION)
            .rules(RuleMode.RAW)
            .asOfCommit(commit < state.commit() ? commit : 0)
            .build());
  }
}
