package org.mesohub.federation.query;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.KnownHoldings;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.Selection;

/**
 * Decides which clusters without a fresh digest a selection cannot concern.
 *
 * @param ownNetworks the networks that this cluster holds or owns
 * @param ownStations this cluster's stations among those that are named without a network
 */
record OutageImpact(
    Selection selection,
    List<Route> routes,
    Set<String> ownNetworks,
    List<StationKey> ownStations) {
  /**
   * One route to a cluster.
   *
   * @param isCurrent whether its digest is fresh
   * @param required the networks that it may hold without announcing them: joint ones and overflow
   * @param copies the networks of which it has only days that this cluster holds as their owner
   */
  record Route(
      KnownHoldings known,
      LinkNames names,
      boolean isCurrent,
      boolean isDown,
      Set<String> required,
      Set<String> copies) {
    Set<String> networks() {
      return Objects.requireNonNullElse(known.networks(), Set.of());
    }

    /** A cluster that responds may have changed since a stale digest, and can be asked. */
    boolean isKnown() {
      return known.networks() != null && (isCurrent || isDown);
    }

    /** Whether it leads to a partner for networks that are not read by that partner's own link. */
    boolean isSecond() {
      return names.use().reached().contains(known.cluster());
    }

    boolean holds(String network) {
      return required.contains(network)
          || (networks().contains(network) && !copies.contains(network));
    }
  }

  Set<String> unaffected() {
    var unaffected = new HashSet<String>();
    routes.stream()
        .filter(route -> !route.isCurrent || route.isDown)
        .forEach(route -> unaffected.add(route.known.cluster()));
    Set<String> direct =
        routes.stream()
            .filter(route -> route.known.hops() == 0 && !route.isDown)
            .map(route -> route.known.cluster())
            .collect(Collectors.toSet());
    for (Route route : routes) {
      KnownHoldings needed = route.known;
      if (isConcerned(route)) {
        unaffected.remove(needed.cluster());
        if (!direct.contains(needed.cluster()) || route.isSecond()) {
          // Any nearer cluster may be on the way to it.
          routes.stream()
              .map(Route::known)
              .filter(one -> one.peer().equals(needed.peer()) && one.hops() < needed.hops())
              .forEach(one -> unaffected.remove(one.cluster()));
        }
      }
    }
    return unaffected;
  }

  /** The peers that are down, and of which the selection needs only what a hub passes on. */
  Set<String> bypassed() {
    Set<String> peers =
        routes.stream()
            .filter(Route::isSecond)
            .map(route -> route.known.cluster())
            .collect(Collectors.toSet());
    peers.removeIf(peer ->
        routes.stream()
            .filter(route -> route.known.peer().equals(peer))
            .anyMatch(route -> !route.isDown || isConcerned(route)));
    return peers;
  }

  private boolean isConcerned(Route route) {
    Set<String> networks = Forwarder.networks(selection);
    if (networks != null && networks.stream().noneMatch(network -> mayHold(route, network))) {
      return false;
    }
    List<String> held =
        Stream.concat(route.networks().stream(), route.required.stream())
            .filter(network -> route.holds(network) && isSelected(network))
            .toList();
    if (selection.stations().isEmpty()) {
      return networks != null || !route.isKnown() || !held.isEmpty();
    }
    // The station list of a cluster that is up may be outdated.
    boolean isListed =
        route.isKnown()
            && held.stream()
                .filter(route.networks()::contains)
                .allMatch(network -> route.isDown && route.known.stations().containsKey(network));
    return selection.stations().stream()
        .anyMatch(station ->
            station.network().isEmpty()
                ? !isListed || mayHoldStation(route, station.station())
                : mayHold(route, station.network()));
  }

  private boolean isSelected(String network) {
    return selection.networks().isEmpty() || selection.networks().contains(network);
  }

  /** A network that nobody is known to hold may be anywhere. */
  private boolean mayHold(Route route, String network) {
    return route.holds(network)
        || (route.names.toRemote(network) != null
            && (!route.isKnown()
                || (!ownNetworks.contains(network)
                    && routes.stream().noneMatch(other -> other.networks().contains(network)))));
  }

  private boolean mayHoldStation(Route route, String id) {
    Stream<String> own =
        ownStations.stream()
            .filter(key -> key.station().equalsIgnoreCase(id))
            .map(StationKey::network);
    Stream<String> remote =
        routes.stream()
            .flatMap(other -> other.known.stations().entrySet().stream())
            .filter(network -> network.getValue().contains(id))
            .map(Map.Entry::getKey);
    List<String> networks = Stream.concat(own, remote).filter(this::isSelected).toList();
    return networks.isEmpty() || networks.stream().anyMatch(route::holds);
  }
}
