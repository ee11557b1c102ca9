package org.mesohub.query.local;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.mesohub.api.NodeApi;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.DaySummaries.Recipe;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.statistics.DayRecipes;
import org.mesohub.weather.statistics.DayRecorder;
import org.mesohub.weather.statistics.HeldColumns;
import org.mesohub.weather.statistics.StationFacts;
import org.mesohub.weather.statistics.StationZones;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;

/**
 * The daily summaries of a node.
 *
 * @param release of this node, since any may change a check or a rule of the summary
 */
public record StoredSummaries(
    StationDirectory directory, StationPreparation listing, String release)
    implements DaySummaries {
  /** What indices and reports read, then what statistics read. */
  private static final List<Recipe> DEFAULTS =
      Stream.of(
              DayRecipes.of(
                  List.of(),
                  "air_temperature.max",
                  "air_temperature.min",
                  Subject.PRECIPITATION,
                  "air_temperature.midrange",
                  "wind_speed.mean",
                  "wind_speed_of_gust.max",
                  "peak_wind_speed.max",
                  "thickness_of_snowfall_amount"),
              DayRecipes.of(List.of(), "air_temperature", "daily_temperature"))
          .flatMap(List::stream)
          .toList();

  /** Builds with the same version number may have different rules. */
  @Override
  public String revision() {
    return release + " " + StatisticsRequest.REVISION;
  }

  @Override
  public List<Recipe> defaults() {
    return DEFAULTS;
  }

  @Override
  public boolean isReady(CatalogueState at) {
    return listing.isAffordable(at);
  }

  @Override
  public Query query(Recipe recipe) {
    return DayRecipes.request(recipe, TimeRange.ALL).query();
  }

  @Override
  public Recorder recorder(
      CatalogueState at, Recipe recipe, TimeRange period, List<Column> header) {
    StatisticsRequest ofRange = DayRecipes.request(recipe, period);
    List<StationFacts> stations =
        directory.list(at, Selection.ALL).stream()
            .filter(station -> station.rows() > 0)
            .map(station -> facts(ofRange, station))
            .toList();
    return new DayRecorder(DayRecipes.request(recipe, TimeRange.ALL), period, header, stations);
  }

  private static StationFacts facts(StatisticsRequest request, NodeApi.StationInfo station) {
    return StationZones.facts(
        request,
        station.key(),
        StationTimeline.of(station.history(), station.description(), station.places()),
        new TimeRange(station.firstMicros(), station.lastMicros() + 1),
        station.variables(),
        station.history());
  }

  @Override
  public String zones() {
    return directory.zonesHash();
  }

  @Override
  public Map<StationKey, Set<Column>> held() {
    return HeldColumns.among(directory.held());
  }
}
