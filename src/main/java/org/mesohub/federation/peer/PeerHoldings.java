package org.mesohub.federation.peer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.PeerView;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.catalog.DayEntry;

/**
 * What a peer and the clusters behind it are known to hold. Immutable. The names of the components
 * are those in the {@link HoldingsFile}.
 *
 * @param clusters by name; lacks the peer itself before its first digest
 * @param stations station ids by network; a network is absent until it has been listed
 * @param formerIds those of the ids that are no longer current
 * @param days the epoch days of each network that this cluster owns; absent until they have been
 *     listed
 */
public record PeerHoldings(
    Map<String, Cluster> clusters,
    Map<String, Set<String>> stations,
    Map<String, Set<String>> formerIds,
    Map<String, Set<Integer>> days) {
  static final PeerHoldings UNKNOWN = new PeerHoldings(Map.of(), Map.of(), Map.of(), Map.of());

  /**
   * @param networks null before its first digest
   * @param filterMicros changes whenever one of its networks gains or loses a day
   */
  public record Cluster(int hops, @Nullable Set<String> networks, long filterMicros) {
    Set<String> known() {
      return networks == null ? Set.of() : networks;
    }
  }

  /** Applies the digests of a view, and drops the lists that they outdate. */
  PeerHoldings with(PeerView view) {
    var routes = new ArrayList<>(view.behind());
    routes.add(new PeerView.Behind(0, view));
    var next = new TreeMap<String, Cluster>();
    if (routes.stream().anyMatch(route -> route.view().digest() == null)) {
      next.putAll(clusters); // a restarted hub does not know what is behind a cluster that is down
    }
    for (PeerView.Behind route : routes) {
      Digest digest = route.view().digest();
      if (digest == null) {
        next.putIfAbsent(route.view().peer(), new Cluster(route.hops(), null, 0));
      } else {
        next.put(
            route.view().peer(),
            new Cluster(route.hops(), digest.networks(), digest.completeToMicros()));
      }
    }
    if (next.equals(clusters)) {
      return this;
    }
    var validStations = new HashMap<>(stations);
    var validDays = new HashMap<>(days);
    next.forEach((name, cluster) -> {
      if (!cluster.equals(clusters.get(name))) {
        cluster.known().forEach(validDays::remove);
        cluster.known().stream()
            .filter(network -> !networks(name).contains(network))
            .forEach(validStations::remove);
      }
    });
    return new PeerHoldings(next, validStations, formerIds, validDays);
  }

  private Set<String> networks(String cluster) {
    Cluster known = clusters.get(cluster);
    return known == null ? Set.of() : known.known();
  }

  /** The networks of all clusters; a new, mutable set. */
  public Set<String> networks() {
    var all = new TreeSet<String>();
    clusters.values().forEach(cluster -> all.addAll(cluster.known()));
    return all;
  }

  /** Applies lists that were requested after these holdings were known. */
  public PeerHoldings with(
      Listed<NodeApi.StationInfo> stationList,
      Listed<Map.Entry<Day, DayEntry>> dayList,
      Set<String> owned) {
    var ids = new HashMap<String, Set<String>>();
    var former = new HashMap<String, Set<String>>();
    for (NodeApi.StationInfo station : stationList.items()) {
      Set<String> ofNetwork = ids.computeIfAbsent(station.key().network(), absent -> newIds());
      ofNetwork.add(station.key().station());
    }
    for (NodeApi.StationInfo station : stationList.items()) {
      String network = station.key().network();
      for (String id : station.keys().map(StationKey::station).toList()) {
        // Only former ids are new here; a released one may be current for another station.
        if (Objects.requireNonNull(ids.get(network)).add(id)) {
          former.computeIfAbsent(network, absent -> new TreeSet<>()).add(id);
        }
      }
    }
    var held = new HashMap<String, Set<Integer>>();
    for (Map.Entry<Day, DayEntry> day : dayList.items()) {
      day.getValue().present().stream()
          .filter(owned::contains)
          .forEach(network ->
              held.computeIfAbsent(network, absent -> new TreeSet<>())
                  .add(day.getKey().epochDay()));
    }
    return new PeerHoldings(
        clusters,
        updated(networks(), stations, ids, stationList),
        updated(networks(), formerIds, former, stationList),
        updated(owned, days, held, dayList));
  }

  /** Ignores letter case, as some interfaces do. */
  static Set<String> newIds() {
    return new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
  }

  /** The networks of a cluster that has failed keep their previous entries. */
  private <T> Map<String, Set<T>> updated(
      Set<String> networks,
      Map<String, Set<T>> previous,
      Map<String, Set<T>> listed,
      Listed<?> list) {
    var next = new HashMap<String, Set<T>>();
    networks.forEach(network -> next.put(network, listed.getOrDefault(network, Set.of())));
    for (PeerOutcome outcome : list.peers()) {
      if (outcome.isIncomplete()) {
        Cluster failed = clusters.get(outcome.cluster());
        clusters.values().stream()
            .filter(other -> failed == null || other.equals(failed) || other.hops > failed.hops)
            .flatMap(other -> other.known().stream())
            .forEach(network -> next.compute(network, (name, partial) -> previous.get(name)));
      }
    }
    return next;
  }
}
