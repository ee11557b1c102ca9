package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.derived.Derived;

/**
 * The steps that are read one after the other for an answer. An answer has a station's rows
 * together, while rows come day by day: more than a day of many stations is read some stations at a
 * time, so that what is held stays small.
 */
public final class MesonetPlan {
  /** About as many rows as are held at once. */
  private static final long ROWS_HELD = 100_000;

  /** The same for an ordered response, whose groups are held even within one day. */
  private static final long ORDERED_ROWS_HELD = 20_000;

  /** Most stations that a read names; peers refuse a query that names more than 10,000. */
  static final int STATIONS_MAX = 8_192;

  /** Most stations in a group of an ordered response. */
  private static final int ORDERED_STATIONS_MAX = 4_096;

  /** Rows of observations that take the memory of one row of statistics. */
  private static final long FIGURES_ROWS = 3;

  /** Factor by which groups grow while a limit is not reached. */
  private static final int GROWTH = 8;

  /**
   * Heap per selected station: in the request's lists and maps, and in each query that names it.
   */
  private static final long STATION_BYTES = 176;

  private static final long SELECTOR_BYTES = 64;

  private MesonetPlan() {}

  /** Estimates the heap that a request for these stations holds beside its rows. */
  public static long heapBytes(MesonetRequest request, List<Found> found) {
    int queries = request.latestOfEach(found).size();
    long bytes = 0;
    for (Found one : found) {
      bytes +=
          STATION_BYTES
              + SELECTOR_BYTES * Math.max(1, Math.min(queries, one.site().variables().size()));
    }
    return bytes;
  }

  /** What is read at once. */
  public sealed interface Step {
    /**
     * The stations, in output order, that no later step reads; null while the next step continues
     * the same group.
     */
    @Nullable List<Found> completes();
  }

  /** Questions for statistics, which are asked together. */
  public record Statistics(List<StatisticsRead> reads, @Nullable List<Found> completes)
      implements Step {}

  /**
   * One query of observations.
   *
   * @param latest whether only each station's latest row is read
   */
  public record Rows(Query query, boolean latest, @Nullable List<Found> completes) implements Step {
    /** This step for the rows in a range. */
    public Rows within(TimeRange range) {
      Query part = query.within(range);
      // The stations of one day are written as they arrive, so they must come in key order.
      boolean streams = isOneDay(part.selection().range());
      return new Rows(streams ? part.hinting(ScanHint.NONE) : part, latest, completes);
    }

    /** Whether each station's rows are consecutive. */
    public boolean isTogether() {
      return latest || isOneDay(query.selection().range());
    }
  }

  /**
   * Stations that are read together.
   *
   * @param unlisted requested ids that the station list lacks
   * @param rows estimate
   */
  private record Group(List<Found> stations, List<StationSelector> unlisted, long rows) {
    List<StationSelector> selectors(Predicate<Site> wanted) {
      var listed = stations.stream().filter(one -> wanted.test(one.site()));
      return Stream.concat(unlisted.stream(), listed.map(MesonetPlan::selector)).toList();
    }
  }

  /** Whether rows of a selection of this range come station by station. */
  public static boolean isTogether(MesonetRequest request) {
    return request.isAnyAge() ? !looksBack(request) : isOneDay(request.readRange());
  }

  private static boolean isOneDay(TimeRange range) {
    return range.isEmpty() || range.firstDay().equals(range.lastDay());
  }

  /** The latest row of an airport may be one that is excluded. */
  private static boolean looksBack(MesonetRequest request) {
    return request.isAnyAge() && !request.options().highFrequency();
  }

  /** The selections of {@link #steps}. */
  public static List<Selection> selections(MesonetRequest request, List<Found> found) {
    return queries(request, found).stream().map(Query::selection).toList();
  }

  /** The queries of {@link #steps}. */
  public static List<Query> queries(MesonetRequest request, List<Found> found) {
    return steps(request, found, Set.of()).stream()
        .filter(Rows.class::isInstance)
        .map(step -> ((Rows) step).query())
        .toList();
  }

  /**
   * What to read, in order and until the limit is reached; nothing when no station is selected.
   *
   * @param held the stations whose values hold until they change
   */
  public static List<Step> steps(MesonetRequest request, List<Found> found, Set<StationKey> held) {
    StationFilter filter = request.filter();
    List<Sensor.Wanted> each = request.latestOfEach(found);
    boolean everything =
        filter.isPlain()
            && filter.stations().isEmpty()
            && request.product() instanceof Product.Plain
            && request.options().minMax() == null;
    if (everything && each.isEmpty() && !request.isOrdered() && !looksBack(request)) {
      return List.of(step(request, List.of(), found, found));
    }
    var steps = new ArrayList<Step>();
    List<Group> groups = groups(request, found);
    Aggregate aggregate = request.aggregate();
    Selection whole = groups.size() == 1 ? networks(request, found) : null;
    for (Group group : groups) {
      List<StatisticsRead> reads =
          aggregate == null
              ? List.of()
              : StatisticsRead.of(request, aggregate, group.stations, group.unlisted, whole);
      List<Rows> own =
          request.product() instanceof Aggregate ? List.of() : steps(request, group, each, held);
      if (!reads.isEmpty()) {
        steps.add(new Statistics(reads, own.isEmpty() ? group.stations : null));
      }
      if (!own.isEmpty()) {
        Rows last = own.getLast();
        steps.addAll(own.subList(0, own.size() - 1));
        steps.add(new Rows(last.query, last.latest, group.stations));
      }
    }
    return steps;
  }

  /** The networks of some stations; null unless the request selects all stations of those. */
  private static @Nullable Selection networks(MesonetRequest request, List<Found> found) {
    StationFilter filter = request.filter();
    if (!filter.selectsNetworks() || filter.limit() > 0) {
      return null;
    }
    return filter.networks().isEmpty()
        ? Selection.ALL
        : Selection.ALL.withNetworks(
            found.stream().map(one -> one.site().key().network()).collect(Collectors.toSet()));
  }

  /** Rows of several days are held by station anyway, so tiles need not restore their key order. */
  private static Rows step(
      MesonetRequest request,
      List<StationSelector> stations,
      List<Found> listed,
      @Nullable List<Found> completes) {
    Query query = request.query(of(request, stations));
    boolean isHeld = !request.isAnyAge() && !isOneDay(request.readRange()) && !query.history();
    return new Rows(
        isHeld ? query.hinting(request.product().hint(listed)) : query,
        request.isAnyAge(),
        completes);
  }

  private static List<Rows> steps(
      MesonetRequest request, Group group, List<Sensor.Wanted> each, Set<StationKey> held) {
    Predicate<Site> airport = site -> looksBack(request) && HighFrequencyReports.mayOccurAt(site);
    var steps = new ArrayList<Rows>();
    if (each.isEmpty()) {
      List<StationSelector> stations = group.selectors(airport.negate());
      if (!stations.isEmpty()) {
        steps.add(step(request, stations, group.stations, null).within(request.readRange()));
      }
    }
    for (Sensor.Wanted one : each) {
      // A search at a station that never had the variable would read all its days.
      List<StationSelector> stations =
          group.selectors(airport.negate().and(site -> one.isMet(site.variables())));
      apart(stations, held)
          .forEach(some -> steps.add(latestValue(request, some, one, List.of(one))));
      for (Derived derived : one.derived()) {
        byInputs(group, derived, airport.negate())
            .forEach((inputs, deriving) -> {
              List<Sensor.Wanted> required =
                  inputs.stream().map(id -> Sensor.Wanted.of(List.of(id), false)).toList();
              apart(deriving, held)
                  .forEach(some -> steps.add(latestValue(request, some, one, required)));
            });
      }
    }
    group.stations.stream()
        .filter(one -> airport.test(one.site()) && one.site().rows() > 0)
        .collect(
            Collectors.groupingBy(
                one -> Math.floorDiv(one.site().lastMicros(), HighFrequencyReports.LOOKBACK_MICROS),
                TreeMap::new,
                Collectors.toList()))
        .forEach((day, stations) -> steps.add(lookBack(request, stations)));
    return steps;
  }

  /**
   * A search among held values reads all rows of its query, so it must not include other stations.
   */
  private static Collection<List<StationSelector>> apart(
      List<StationSelector> stations, Set<StationKey> held) {
    return stations.stream()
        .collect(
            Collectors.groupingBy(
                one -> held.contains(new StationKey(one.network(), one.station())),
                TreeMap::new,
                Collectors.toList()))
        .values();
  }

  /** The stations that never observed a variable, by the inputs from which they derive it. */
  private static Map<List<String>, List<StationSelector>> byInputs(
      Group group, Derived derived, Predicate<Site> wanted) {
    var stations = new LinkedHashMap<List<String>, List<StationSelector>>();
    for (Found one : group.stations) {
      List<String> had = one.site().variables();
      List<String> inputs = DerivedSensors.sufficient(derived, had);
      if (wanted.test(one.site()) && !had.contains(derived.variable()) && !inputs.isEmpty()) {
        stations.computeIfAbsent(inputs, absent -> new ArrayList<>()).add(selector(one));
      }
    }
    return stations;
  }

  /** Reads a variable from the latest row that has all the required ones. */
  private static Rows latestValue(
      MesonetRequest request,
      List<StationSelector> stations,
      Sensor.Wanted variable,
      List<Sensor.Wanted> required) {
    Checks checks = request.checks();
    List<Condition> present = required.stream().flatMap(one -> one.present().stream()).toList();
    Query query =
        request.query(new Selection(request.range(), stations, Set.of(), null, present), variable);

    if (checks.removesValues()) {
      // A read that removes values marks the suspect ones only on request.
      var variables = new ArrayList<>(query.variables());
      if (checks.told() && !variables.isEmpty()) {
        variables.add(Quality.FAILED_CHECKS.variable());
      }
      query = query.toBuilder().variables(variables).quality(Quality.REMOVE).build();
    }
    return new Rows(query, true, null);
  }

  private static Rows lookBack(MesonetRequest request, List<Found> stations) {
    long last = stations.stream().mapToLong(one -> one.site().lastMicros()).min().orElseThrow();
    long from = last - HighFrequencyReports.LOOKBACK_MICROS - HighFrequencyReports.NEIGHBOUR_MICROS;
    TimeRange range = new TimeRange(from, TimeRange.TIME_END_MICROS).intersect(TimeRange.ALL);
    List<StationSelector> selectors = stations.stream().map(MesonetPlan::selector).toList();
    return new Rows(
        request.query(Selection.ALL.withRange(range).withStations(selectors)), false, null);
  }

  /**
   * Where the order is free the largest come first, so that what is too large is refused before
   * anything is sent. Counting the rows first would add half the cost of reading them.
   */
  private static List<Group> groups(MesonetRequest request, List<Found> selected) {
    StationFilter filter = request.filter();
    boolean ordered = request.isOrdered();
    Aggregate aggregate = request.aggregate();
    boolean readsRows = !(request.product() instanceof Aggregate);
    // Statistics of whole networks need not name their stations, which takes a third of their time.
    boolean namesNone = !readsRows && networks(request, selected) != null;
    long rowsMax = ordered ? ORDERED_ROWS_HELD : ROWS_HELD;
    long sizeMax = ordered ? ORDERED_STATIONS_MAX : namesNone ? selected.size() : STATIONS_MAX;
    long size = filter.limit() > 0 ? Math.min(filter.limit(), sizeMax) : sizeMax;
    boolean streams = !ordered && isTogether(request);
    boolean isFree = !ordered && filter.radius() == null;
    // Tiles are ordered by id, so a group of neighbouring ids opens few of them.
    List<Found> found =
        isFree && !streams
            ? selected.stream()
                .sorted(Comparator.comparing(one -> one.site().key().station()))
                .toList()
            : selected;
    var groups = new ArrayList<Group>();
    int from = 0;
    long rows = 0;
    for (int i = 0; i < found.size(); i++) {
      Site site = found.get(i).site();
      long more = streams || !readsRows ? 0 : rows(site, request);
      if (aggregate != null) {
        more +=
            FIGURES_ROWS
                * Math.min(aggregate.periods(), site.rows())
                * series(request, aggregate, site);
      }
      if (i > from && (rows + more > rowsMax || i - from >= size)) {
        groups.add(new Group(found.subList(from, i), List.of(), rows));
        from = i;
        rows = 0;
        size = Math.min(size * GROWTH, sizeMax);
      }
      rows += more;
    }
    List<StationSelector> unlisted = filter.isPlain() ? filter.missing(found) : List.of();
    groups.add(new Group(found.subList(from, found.size()), unlisted, rows));
    if (isFree) {
      groups.sort(Comparator.comparingLong(Group::rows).reversed());
    }
    return groups;
  }

  /** A guess of the number of series in a station's statistics. */
  private static int series(MesonetRequest request, Aggregate aggregate, Site site) {
    List<String> asked = request.wanted().asked();
    return !aggregate.totals().isEmpty()
        ? 1
        : asked.isEmpty() ? site.variables().size() : asked.size();
  }

  private static StationSelector selector(Found one) {
    return new StationSelector(one.site().key().network(), one.site().key().station());
  }

  private static Selection of(MesonetRequest request, List<StationSelector> stations) {
    return Selection.ALL.withRange(request.readRange()).withStations(List.copyOf(stations));
  }

  /** A guess from how many there are over all times. */
  private static long rows(Site site, MesonetRequest request) {
    if (request.isAnyAge() && !(looksBack(request) && HighFrequencyReports.mayOccurAt(site))) {
      return 1;
    }
    TimeRange range = request.readRange();
    long span =
        request.isAnyAge()
            ? HighFrequencyReports.LOOKBACK_MICROS
            : range.toMicros() - range.fromMicros();
    return (long) Math.ceil((double) site.rowsIn(span) * request.product().share());
  }
}
