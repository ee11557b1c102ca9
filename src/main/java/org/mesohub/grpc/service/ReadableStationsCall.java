package org.mesohub.grpc.service;

import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.api.StationSearch;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.Selection;

/** {@code Stations} with {@code skip_damaged}: the stations of intact chunks, then the failure. */
final class ReadableStationsCall {
  private ReadableStationsCall() {}

  static void handle(NodeApi node, Call call, StationsRequest request) {
    Selection selection = RequestCodec.stationSelection(request);
    StationSearch search = RequestCodec.search(request);
    long now = System.currentTimeMillis() * 1_000;
    NodeApi reader =
        request.getMaxStalenessMs() > 0
            ? node.allowing(Duration.ofMillis(request.getMaxStalenessMs()))
            : node;
    reader
        .readableStations(selection)
        .onComplete(
            found -> {
              Iterator<NodeApi.StationInfo> remaining =
                  found.stations().stream()
                      .filter(search::matches)
                      .filter(
                          one -> selection.groups().matches(Groups.attributes(one.history(), now)))
                      .iterator();
              Outbound.pump(call, () -> next(remaining, found), () -> null);
            },
            call::fail);
  }

  private static @Nullable Buffer next(
      Iterator<NodeApi.StationInfo> remaining, NodeApi.ReadableStations found) {
    if (!remaining.hasNext()) {
      found.requireComplete(TimeRange.ALL);
      return null;
    }
    return ObservationReads.nextStations(remaining);
  }
}
