package org.mesohub.forward.listing;

import io.vertx.core.Future;
import io.vertx.grpc.common.ServiceMethod;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.ListCodec;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.RelayedList;
import org.mesohub.proto.v1.StationsResponse;
import org.mesohub.query.Selection;
import org.mesohub.query.StationPlace;

/** Lists and merges the stations of several clusters. */
public final class StationListing implements FederatedListing<StationInfo, StationsResponse> {
  /** Longest position history of a station. */
  private static final int PLACES_MAX = 20;

  @Override
  public Future<List<StationInfo>> here(NodeApi local, Selection selection) {
    return local.stations(selection);
  }

  @Override
  public ServiceMethod<StationsResponse, RelayedList> method() {
    return FederationServiceGrpcClient.Stations;
  }

  @Override
  public List<StationInfo> items(StationsResponse message) {
    return message.getStationsList().stream().map(ListCodec::station).toList();
  }

  @Override
  public List<PeerOutcome> others(StationsResponse message) {
    return FederationCodec.outcomes(message.getPeersList());
  }

  @Override
  public List<StationInfo> merge(List<? extends Collection<StationInfo>> lists) {
    var byKey = new TreeMap<StationKey, StationInfo>();
    lists.forEach(
        list -> list.forEach(one -> byKey.merge(one.key(), one, StationListing::together)));
    return List.copyOf(byKey.values());
  }

  /** Takes the latest position, the first station list entry, and the rows of both. */
  private static StationInfo together(StationInfo one, StationInfo other) {
    StationInfo later = other.lastMicros() > one.lastMicros() ? other : one;
    StationInfo placed = !later.latitude().isEmpty() ? later : later.equals(one) ? other : one;
    StationInfo named = one.source().isEmpty() ? other : one;
    return new StationInfo(
        one.key(),
        named.description().withPositionOf(placed.description()),
        one.rows() == 0
            ? other.firstMicros()
            : other.rows() == 0
                ? one.firstMicros()
                : Math.min(one.firstMicros(), other.firstMicros()),
        later.lastMicros(),
        one.rows() + other.rows(),
        named.source(),
        Stream.concat(one.variables().stream(), other.variables().stream())
            .distinct()
            .sorted()
            .toList(),
        Stream.concat(one.places().stream(), other.places().stream())
            .distinct()
            .sorted(Comparator.comparingLong(StationPlace::sinceMicros))
            .limit(PLACES_MAX)
            .toList(),
        named.listed(),
        named.history());
  }

  @Override
  public List<StationInfo> without(List<StationInfo> items, SortedSet<String> networks) {
    return items.stream().filter(one -> !networks.contains(one.key().network())).toList();
  }
}
