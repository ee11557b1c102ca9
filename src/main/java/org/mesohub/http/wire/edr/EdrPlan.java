package org.mesohub.http.wire.edr;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;

/**
 * The queries of a data request. A coverage has a station's rows together, while rows come day by
 * day, so stations are read in groups whose rows fit into memory. Immutable.
 */
public final class EdrPlan {
  /** Expected cells of a group. */
  private static final long CELLS_HELD = 1_000_000;

  /** Peers refuse a query that names more than 10,000 stations. */
  private static final int STATIONS_MAX = 8_192;

  /** Factor by which groups grow while a limit is not reached. */
  private static final int GROWTH = 8;

  final EdrRequest request;
  final List<Parameter> parameters;

  /** The stations that may have rows, in the order of the response. */
  final List<List<Location>> groups = new ArrayList<>();

  /** Whether all parameters are read. A forwarded query may not name those that its rows lack. */
  private final boolean readsAll;

  private EdrPlan(
      EdrRequest request, List<Parameter> parameters, boolean readsAll, List<Location> candidates) {
    this.readsAll = readsAll;
    this.request = request;
    this.parameters = parameters;
    TimeRange range = request.range();
    if (parameters.isEmpty() || range.isEmpty()) {
      return;
    }
    long size = Math.min(request.limit, STATIONS_MAX);
    long cells = 0;
    var group = new ArrayList<Location>();
    for (Location next : candidates) {
      long columns = 2L + Math.min(parameters.size(), next.site().variables().size());
      long more = columns * next.site().rowsIn(range.toMicros() - range.fromMicros());
      if (!group.isEmpty() && (cells + more > CELLS_HELD || group.size() >= size)) {
        group = new ArrayList<>();
        cells = 0;
        size = Math.min(size * GROWTH, STATIONS_MAX);
      }
      if (group.isEmpty()) {
        groups.add(group);
      }
      group.add(next);
      cells += more;
    }
  }

  /**
   * Plans a request for a region, or for one location. Throws {@link InvalidQueryException} for an
   * unknown parameter or an ambiguous id.
   *
   * @param id of the location; ignored for a region
   * @return empty if there is no such location
   */
  public static Optional<EdrPlan> of(EdrRequest request, EdrCollection collection, String id) {
    List<Parameter> parameters = request.select(collection.parameters());
    Shape shape = request.shape;
    List<Location> candidates =
        shape == null ? named(collection, id) : near(collection, shape, request.range());
    return shape == null && candidates.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new EdrPlan(
                request,
                parameters,
                parameters.size() == collection.parameters().size(),
                candidates));
  }

  private static List<Location> named(EdrCollection collection, String id) {
    List<Location> named = collection.locations(id).toList();
    List<Location> exact = named.stream().filter(one -> one.id().equals(id)).toList();
    List<Location> found = exact.isEmpty() ? named : exact;
    if (found.size() > 1) {
      throw new InvalidQueryException(
          "location: '%s' names several stations; use one of %s, or the collection of one network"
              .formatted(id, found.stream().map(Location::id).toList()));
    }
    return found;
  }

  /** A track has only the latest positions, so its station may have been anywhere. */
  private static List<Location> near(EdrCollection collection, Shape shape, TimeRange range) {
    Stream<Location> near =
        collection
            .locations(shape.band())
            .filter(one -> !one.track().isEmpty() || one.during(range).anyMatch(shape::isNear));
    if (!(shape instanceof Shape.Circles circles)) {
      return near.toList();
    }
    return near.map(one ->
            Map.entry(
                one, one.during(range).mapToDouble(circles::metresTo).min().orElse(Double.NaN)))
        .sorted(Comparator.comparingDouble(Map.Entry::getValue))
        .map(Map.Entry::getKey)
        .toList();
  }

  public int stations() {
    return groups.stream().mapToInt(List::size).sum();
  }

  /** One query for each group. */
  public List<Query> queries() {
    List<String> variables =
        Stream.concat(
                parameters.stream().map(one -> one.column().variable()),
                Stream.of("longitude", "latitude"))
            .distinct()
            .toList();
    return groups.stream()
        .map(group ->
            Query.builder(selection(group))
                .variables(readsAll ? List.of() : variables)
                .quality(request.quality)
                .rules(request.rules)
                .hint(ScanHint.BY_STATION)
                .build())
        .toList();
  }

  private Selection selection(List<Location> group) {
    List<StationSelector> stations =
        group.stream()
            .map(one -> new StationSelector(one.site().key().network(), one.site().key().station()))
            .toList();
    return Selection.ALL.withRange(request.range()).withStations(stations);
  }

  /** All that the response depends on beside its URL and its rows. */
  public Stream<String> key() {
    return Stream.concat(parameters.stream(), groups.stream().flatMap(List::stream))
        .map(Object::toString);
  }
}
