package org.mesohub.query.context;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.routing.Scope;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.storage.scan.Suggestions;

/**
 * Makes the notices for names that select nothing, with the nearest names that the caller may see.
 */
public final class UnknownNames {
  /** The cost of a comparison grows with the name, and no stored NETWORK/ID is longer than this. */
  private static final int COMPARED_MAX = 2 * StationKey.ID_BYTES_MAX + 1;

  private final ReadContext context;
  private @Nullable Future<List<StationKey>> known;

  public UnknownNames(ReadContext context) {
    this.context = context;
  }

  /** As a user writes it. */
  public static String spelling(StationSelector station) {
    boolean bare = station.network().isEmpty() && !station.station().contains("/");
    return bare ? station.station() : station.network() + "/" + station.station();
  }

  public Future<Notice> station(StationSelector station) {
    Function<StationKey, String> spelling =
        station.network().isEmpty() ? StationKey::station : StationKey::toString;
    return notice(ReadCode.UNKNOWN_STATION, spelling(station), spelling);
  }

  public Future<Notice> network(String name) {
    return notice(ReadCode.UNKNOWN_NETWORK, name, StationKey::network);
  }

  /** For a station that exists only outside the selected networks. */
  public static Notice inOtherNetwork(
      StationSelector station, Set<String> networks, Stream<StationKey> stored) {
    return ReadCode.STATION_IN_OTHER_NETWORK.of(
        spelling(station),
        networks.stream().sorted().map(Argument.Network::new).toList(),
        stored.distinct().sorted().toList());
  }

  private Future<Notice> notice(ReadCode code, String name, Function<StationKey, String> spelling) {
    String compared = name.substring(0, Math.min(name.length(), COMPARED_MAX));
    return known()
        .compose(keys ->
            Vertx.currentContext()
                .executeBlocking(
                    () ->
                        Suggestions.nearest(
                            compared, keys.stream().map(spelling).distinct().toList()),
                    false))
        .map(nearest ->
            code.of(
                compared,
                nearest.isEmpty()
                    ? "no stations are stored"
                    : "the nearest names are " + String.join(", ", nearest)))
        .otherwise(notListed -> code.of(compared, "check its spelling"));
  }

  private Future<List<StationKey>> known() {
    if (known == null) {
      known =
          context
              .recentStations()
              .map(own ->
                  Stream.concat(own.stream().map(StationInfo::key), atPeers()).sorted().toList());
    }
    return known;
  }

  private Stream<StationKey> atPeers() {
    return context.scope() == Scope.LOCAL ? Stream.empty() : context.peerStations().all();
  }
}
