package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.precipitation.Reports;

/**
 * One question for statistics, of the stations that need the same.
 *
 * @param window see {@link Aggregate.Span}
 */
public record StatisticsRead(StatisticsOptions options, int window) {
  private static final List<String> OF_DIRECTIONS =
      List.of("mean", "count", "first_time", "last_time");

  private record Need(Aggregate.Span span, List<String> variables, boolean derive) {}

  /**
   * @param unlisted requested ids that the station list lacks
   * @param whole selects just the stations of the group, by their networks; null if nothing does
   */
  static List<StatisticsRead> of(
      MesonetRequest request,
      Aggregate aggregate,
      List<Found> group,
      List<StationSelector> unlisted,
      @Nullable Selection whole) {
    List<Site> sites =
        Stream.concat(
                group.stream().map(Found::site),
                unlisted.stream().map(id -> Site.of(new StationKey(id.network(), id.station()))))
            .toList();
    List<String> common =
        aggregate.totals().isEmpty() ? common(request, sites) : aggregate.totals();
    var needs = new LinkedHashMap<Need, List<StationSelector>>();
    for (Site site : sites) {
      if (aggregate.totals().isEmpty()) {
        requireAllReports(request, site);
      }
      List<String> variables =
          aggregate.totals().isEmpty() ? withOwn(common, request, site) : common;
      boolean derive =
          aggregate.totals().isEmpty() && DerivedSensors.derivesAny(request.wanted(), site);
      var selector = new StationSelector(site.key().network(), site.key().station());
      Sitings.selectedTimes(site, request).stream()
          .flatMap(times -> aggregate.spans(site, times))
          .forEach(span ->
              needs
                  .computeIfAbsent(new Need(span, variables, derive), any -> new ArrayList<>())
                  .add(selector));
    }
    var reads = new ArrayList<StatisticsRead>();
    needs.forEach((need, stations) -> {
      List<Selection> selections =
          whole != null && stations.size() == sites.size()
              ? List.of(whole)
              : windows(stations, MesonetPlan.STATIONS_MAX)
                  .map(Selection.ALL::withStations)
                  .toList();
      for (Selection keys : selections) {
        windows(need.variables, StatisticsRequest.NAMES_MAX)
            .map(some -> options(request, aggregate, need, keys, some))
            .forEach(options -> reads.add(new StatisticsRead(options, need.span.window())));
      }
    });
    return reads;
  }

  private static <T> Stream<List<T>> windows(List<T> all, int sizeMax) {
    return all.stream().gather(Gatherers.windowFixed(sizeMax));
  }

  /** Totals need no such check: they count rain once, however many reports have it. */
  private static void requireAllReports(MesonetRequest request, Site site) {
    if (!request.options().highFrequency() && HighFrequencyReports.mayOccurAt(site)) {
      throw new InvalidQueryException(
          "hfmetars: statistics use all reports of station %s; remove the parameter, or compute them from timeseries"
              .formatted(site.key()));
    }
  }

  /** The numeric variables that every cluster knows. */
  private static List<String> common(MesonetRequest request, List<Site> sites) {
    List<String> asked = request.wanted().asked();
    return (asked.isEmpty()
            ? sites.stream().flatMap(site -> site.variables().stream())
            : asked.stream())
        .distinct()
        .filter(Sensor::isVariable)
        .filter(id ->
            VariableDictionary.variable(id)
                .map(Variable::kind)
                .or(() -> Derived.named(id).map(derived -> derived.column().kind()))
                .filter(kind -> kind != ValueKind.TEXT)
                .isPresent())
        .sorted()
        .toList();
  }

  /** A name from a station's own files is asked only of the stations that have it. */
  private static List<String> withOwn(List<String> common, MesonetRequest request, Site site) {
    List<String> own =
        site.variables().stream()
            .filter(id -> VariableDictionary.variable(id).isEmpty() && !common.contains(id))
            .filter(id -> Sensor.isVariable(id) && request.wanted().has(id, id))
            .toList();
    return own.isEmpty() ? common : Stream.concat(common.stream(), own.stream()).toList();
  }

  private static StatisticsOptions options(
      MesonetRequest request,
      Aggregate aggregate,
      Need need,
      Selection keys,
      List<String> variables) {
    Aggregate.Span span = need.span;
    var options = new StatisticsOptions();
    options.selection = keys.withRange(span.range());
    options.from = span.from();
    options.to = span.to();
    options.every = span.every();
    options.zone = span.zone();
    options.dayStarts = span.dayStarts();
    options.fromStart = !span.dayStarts().isEmpty();
    options.variables = List.copyOf(variables);
    options.statistics =
        variables.stream().allMatch(id -> id.endsWith("_from_direction"))
            ? OF_DIRECTIONS
            : aggregate.statistics();
    options.derive = need.derive;
    options.units =
        request.units().choice(aggregate.totals().isEmpty() ? variables : Reports.VARIABLES);
    options.quality = request.checks().removesValues() ? Quality.REMOVE : Quality.KEEP;
    options.raw = request.options().raw();
    return options;
  }
}
