package org.mesohub.cli.station;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.grpc.ListCodec;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.ShowRequest;
import org.mesohub.proto.v1.StationInfo;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.proto.v1.StationsResponse;
import org.mesohub.storage.catalog.EditCodec;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.StationPositions;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.statistics.StationZones;

/**
 * The records of a station, and what its rows say.
 *
 * @param listed the default instance if it is not listed
 */
record KnownStation(StationKey key, RecordHistory history, StationInfo listed) {
  /** The stations that some ids name, and the outcomes of the peers that were queried. */
  record Found(List<KnownStation> stations, List<PeerOutcome> peers) {}

  static KnownStation unknown(StationKey key) {
    return new KnownStation(key, RecordHistory.NONE, StationInfo.getDefaultInstance());
  }

  /** The records that this cluster had at a commit; 0 for the latest. */
  static Map<StationKey, KnownStation> asOf(NodeClient client, List<StationKey> keys, long commit) {
    var request = ShowRequest.newBuilder().setAsOfCommit(commit).setScope(Scope.SCOPE_LOCAL);
    keys.forEach(key -> request.addStations(StationArguments.selector(key)));
    var stations = new LinkedHashMap<StationKey, KnownStation>();
    for (var entry : StationCalls.show(client, request.build()).getStationsList()) {
      var key = new StationKey(entry.getNetwork(), entry.getStation());
      RecordHistory history = EditCodec.read(entry.getHistory());
      stations.put(key, new KnownStation(key, history, StationInfo.getDefaultInstance()));
    }
    return stations;
  }

  /** Also finds stations that have only rows, and those of peers. */
  static Found find(NodeClient client, List<StationKey> keys, Scope scope) {
    Map<StationKey, KnownStation> stations = asOf(client, keys, 0);
    var request = StationsRequest.newBuilder().setScope(scope);
    keys.forEach(key -> request.addStations(StationArguments.selector(key)));
    List<PeerOutcome> peers = List.of();
    try (var pages =
        ResponseReader.open(client, ObservationServiceGrpcClient.Stations, request.build())) {
      for (StationsResponse page = pages.next(); page != null; page = pages.next()) {
        for (StationInfo info : page.getStationsList()) {
          var key = new StationKey(info.getStation().getNetwork(), info.getStation().getId());
          KnownStation local = stations.get(key);
          RecordHistory history =
              info.hasHistory() || local == null ? history(info) : local.history;
          stations.put(key, new KnownStation(key, history, info));
        }
        peers = page.getPeersList();
      }
    }
    return new Found(new ArrayList<>(stations.values()), peers);
  }

  /** Throws {@link CliException} unless an id names exactly one station. */
  static KnownStation one(NodeClient client, StationKey key) {
    List<KnownStation> found = find(client, List.of(key), Scope.SCOPE_AUTO).stations();
    if (found.size() == 1) {
      return found.get(0);
    }
    String name = StationArguments.selector(key);
    throw CliException.usage(
        found.isEmpty()
            ? "station '%s' is unknown, and so is its zone; 'mesohub stations' lists the stations"
                .formatted(name)
            : "station '%s' is in several networks; name one as NETWORK/ID".formatted(name));
  }

  private static RecordHistory history(StationInfo info) {
    return ListCodec.station(info).history();
  }

  /** Its positions after some further edits. */
  StationPositions positions(List<Edit> edits) {
    return new StationPositions(
        history.withAll(edits), hasRows() ? ListCodec.station(listed).places() : List.of());
  }

  /** The zone of its days at a time. */
  ZoneId zoneAt(long timeMicros) {
    return zoneOf(StationZones.OWN, timeMicros);
  }

  /** Its zone by the option {@code --zone} at the first bound of a period, or else now. */
  ZoneId zoneOf(String option, TimeRange period) {
    long bound =
        EditText.hasStart(period)
            ? period.fromMicros()
            : Math.min(period.toMicros(), SelectionOptions.nowMicros());
    try {
      return zoneOf(option, bound);
    } catch (InvalidQueryException e) {
      throw CliException.usage("--" + e.getMessage());
    }
  }

  private ZoneId zoneOf(String option, long timeMicros) {
    StationTimeline timeline =
        StationTimeline.of(
            history,
            hasRows()
                ? ListCodec.station(listed).description()
                : history.listedAt(timeMicros).with(ListCodec.impliedZones(listed)),
            positions(List.of()).places());
    return StationZones.of(option, key, timeline.at(timeMicros));
  }

  boolean hasRows() {
    return listed.getRows() > 0;
  }

  /** Whether some of its rows have coordinates. */
  boolean hasOwnCoordinates() {
    return listed.getPlacesCount() > 0 || listed.getVariablesList().contains("surface_altitude");
  }
}
