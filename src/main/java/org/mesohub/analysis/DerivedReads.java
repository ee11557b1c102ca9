package org.mesohub.analysis;

import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PreparedRead;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.Query;
import org.mesohub.query.derived.Derivation;
import org.mesohub.query.derived.Derived;

/** Reads with derived variables. These are computed after the rows of all clusters are merged. */
public final class DerivedReads {
  private DerivedReads() {}

  /** As {@link NodeApi#prepare}, to which it is equal without variables to derive. */
  public static Future<PreparedRead> prepare(
      NodeApi node, Query query, boolean latest, List<Derived> derived) {
    if (derived.isEmpty()) {
      return node.prepare(query, latest);
    }
    Query input = Derivation.inputQuery(query, derived);
    Future<Listed<NodeApi.StationInfo>> listed =
        derived.stream().anyMatch(Derived::needsElevation)
            ? DependentRead.stations(node, query.selection())
            : Future.succeededFuture(Listed.own(List.of()));
    return listed.compose(
        stations -> {
          Map<StationKey, Double> elevations = elevations(stations.items());
          String variant = DependentRead.hash(Stream.of(query.variables(), derived, elevations));
          return node.prepare(input, latest)
              .map(
                  rows ->
                      new DependentRead(
                          rows,
                          variant,
                          stations.peers(),
                          header -> new Derivation(query, derived, header, elevations)));
        });
  }

  private static Map<StationKey, Double> elevations(List<NodeApi.StationInfo> stations) {
    ValueRange possible =
        VariableDictionary.range(Column.decimal("surface_altitude", 0, "m")).orElseThrow();
    var elevations = new LinkedHashMap<StationKey, Double>();
    for (NodeApi.StationInfo station : stations) {
      String metres = station.elevationMetres();
      if (!metres.isEmpty() && possible.contains(Double.parseDouble(metres))) {
        elevations.put(station.key(), Double.valueOf(metres));
      }
    }
    return elevations;
  }
}
