package org.mesohub.http.pages;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Located;
import org.mesohub.weather.statistics.RequestZone;

/**
 * Finds the nearest stations that have one of some variables, and whose record overlaps a period:
 * {@code /pages/stations?near=LAT,LON&var=&from=&to=}. Positions are those at the period's end.
 */
final class NearbyStations {
  private static final int RESULTS_MAX = 40;

  private record Hit(Site site, double metres) {}

  private final double[] centre;
  private final List<String> variables;
  private final TimeRange range;

  NearbyStations(Params params, long nowMicros) {
    params.allow(Set.of("near", "var", "from", "to", "scope", "partial", "token"));
    centre = params.numbers("near", "LAT,LON", 2);
    variables = params.list("var");
    range =
        new TimeRange(
            RequestZone.bound("from", params.get("from"), ZoneOffset.UTC, nowMicros),
            RequestZone.bound("to", params.get("to"), ZoneOffset.UTC, nowMicros));
  }

  /** Keys and distances, nearest first. */
  JsonObject json(List<Site> sites) {
    List<JsonObject> found =
        sites.stream()
            .filter(site -> range.overlapsClosed(site.firstMicros(), site.lastMicros()))
            .filter(site -> !Collections.disjoint(site.variables(), variables))
            .filter(site -> place(site).hasPosition())
            .map(site -> new Hit(site, metresTo(place(site))))
            .sorted(Comparator.comparingDouble(Hit::metres))
            .limit(RESULTS_MAX)
            .map(hit -> JsonObject.of("key", hit.site().key().toString(), "metres", hit.metres()))
            .toList();
    return JsonObject.of("stations", new JsonArray(found));
  }

  private Located place(Site site) {
    return site.asAt(range.toMicros() - 1);
  }

  private double metresTo(Located place) {
    double north = Double.parseDouble(place.latitude());
    double east = Double.parseDouble(place.longitude());
    return Site.EARTH_RADIUS_METRES * Located.centralAngle(north, east, centre[0], centre[1]);
  }
}
