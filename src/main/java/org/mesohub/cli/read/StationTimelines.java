package org.mesohub.cli.read;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.grpc.ListCodec;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.StationInfo;
import org.mesohub.proto.v1.StationsResponse;
import org.mesohub.storage.scan.StationTimeline;

/** Looks up the positions, identifiers and sensors that an output format adds to rows. */
final class StationTimelines {
  private StationTimelines() {}

  /** The current records of a query's stations; nothing is read unless the format needs them. */
  static Function<StationKey, RecordHistory> of(
      OutputFormat format, NodeClient client, QueryRequest query) {
    if (format != OutputFormat.wis2box) {
      return key -> RecordHistory.NONE;
    }
    var request =
        StationCalls.stations(query.getSelection())
            .setMaxStalenessMs(query.getMaxStalenessMs())
            .setScope(query.getScope())
            .build();
    Map<StationKey, RecordHistory> timelines = new HashMap<>();
    try (var pages = ResponseReader.open(client, ObservationServiceGrpcClient.Stations, request)) {
      for (StationsResponse page = pages.next(); page != null; page = pages.next()) {
        page.getStationsList()
            .forEach(one -> timelines.put(ListCodec.station(one).key(), timeline(one)));
      }
    }
    return key -> timelines.getOrDefault(key, RecordHistory.NONE);
  }

  static RecordHistory timeline(StationInfo station) {
    var info = ListCodec.station(station);
    return StationTimeline.of(info.history(), info.description(), info.places()).history();
  }
}
