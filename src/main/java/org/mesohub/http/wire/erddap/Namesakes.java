package org.mesohub.http.wire.erddap;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * Keeps apart the stations of different networks that have one id. A table that shows the network
 * groups by it too. One that does not is refused if it has such stations.
 */
final class Namesakes {
  /** What would merge them, for the message. */
  private final String merger;

  private final Map<String, String> networks = new HashMap<>();

  private Namesakes(String merger) {
    this.merger = merger;
  }

  /**
   * The request with the network after the station in the groups of each function, if it shows it.
   */
  static TableRequest apart(TableRequest request) {
    if (isOfOneNetwork(request) || !request.names().contains("network")) {
      return request;
    }
    var calls = new ArrayList<Functions.Call>();
    for (Functions.Call call : request.calls()) {
      var arguments = new ArrayList<>(call.arguments());
      if (merges(call)) {
        arguments.add(arguments.indexOf("station") + 1, "network");
      }
      calls.add(new Functions.Call(call.name(), arguments));
    }
    return new TableRequest(
        request.dataset(),
        request.columns(),
        request.constraints(),
        List.copyOf(calls),
        request.quality(),
        request.places(),
        request.derives(),
        request.raw());
  }

  /** Null if the response cannot merge any. */
  static @Nullable Namesakes of(TableRequest request, TableWriter writer) {
    if (isOfOneNetwork(request) || request.names().contains("network")) {
      return null;
    }
    if (writer instanceof NetcdfWriter netcdf && netcdf.layout() instanceof RaggedLayout) {
      return new Namesakes(".ncCF");
    }
    return request.calls().stream()
        .filter(Namesakes::merges)
        .findFirst()
        .map(call -> new Namesakes(call.name()))
        .orElse(null);
  }

  private static boolean isOfOneNetwork(TableRequest request) {
    return request.dataset().networks().size() == 1;
  }

  private static boolean merges(Functions.Call call) {
    return !call.onlySorts()
        && call.arguments().contains("station")
        && !call.arguments().contains("network");
  }

  /** Throws {@link InvalidQueryException} at the first station whose id another one has had. */
  void check(ObservationBatch batch, Matching.Matched matched) {
    for (int row = 0, last = -1; row < matched.rows().count(); row++) {
      int index = batch.station()[matched.source().applyAsInt(row)];
      if (index != last) {
        last = index;
        StationKey station = batch.stations().get(index);
        String other = networks.computeIfAbsent(station.station(), id -> station.network());
        if (!other.equals(station.network())) {
          throw new InvalidQueryException(
              "%s: the networks %s and %s both have a station %s; add network to the variables, or select one network"
                  .formatted(merger, other, station.network(), station.station()));
        }
      }
    }
  }
}
