package org.mesohub.query.monitor;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Edit;
import org.mesohub.weather.overview.Listing;

/**
 * The stations of the networks that peers hold, including this cluster's part of joint ones.
 *
 * @param rules the flags and adjustments of all clusters, under current station ids
 * @param failed the clusters that did not complete a response
 */
record Survey(
    List<Route> routes, Map<StationKey, Entry> stations, List<Edit> rules, Set<String> failed) {
  static final Survey NONE = new Survey(List.of(), Map.of(), List.of(), Set.of());

  /**
   * A cluster and its networks, as a direct peer reports them.
   *
   * @param open those that it has announced for anonymous readers
   */
  record Route(
      String cluster, String peer, Set<String> networks, Set<String> open, boolean connected) {
    Route only(Predicate<String> kept) {
      return new Route(
          cluster,
          peer,
          networks.stream().filter(kept).collect(Collectors.toSet()),
          open,
          connected);
    }
  }

  /** A station and the cluster at which it reports, which is empty for this one. */
  record Entry(Listing listing, String cluster) {}

  private boolean works(Route route) {
    return route.connected && !failed.contains(route.cluster) && !failed.contains(route.peer);
  }

  /** The clusters without a working route, or with a network of their own that has none. */
  SortedSet<String> down() {
    var down = new TreeSet<>(failed);
    routes.forEach(route -> down.add(route.cluster));
    routes.stream().filter(this::works).forEach(route -> down.remove(route.cluster));
    Set<String> reachable = reachableNetworks();
    networks(route -> !works(route)).stream()
        .filter(network -> !reachable.contains(network))
        .filter(network -> holders(network).contains(QualifiedName.owner(network)))
        .forEach(network -> down.add(QualifiedName.owner(network)));
    return down;
  }

  /** Those that are {@link #down} and have no working route at all. */
  Set<String> unreached() {
    Set<String> unreached = down();
    routes.stream().filter(this::works).forEach(route -> unreached.remove(route.cluster));
    return unreached;
  }

  /** Tells whether a cluster's own network has a working route, even if its others have none. */
  BiPredicate<String, String> carried() {
    Set<String> unreached = unreached();
    Set<String> reachable = reachableNetworks();
    return (cluster, network) ->
        !unreached.contains(cluster)
            && QualifiedName.owner(network).equals(cluster)
            && reachable.contains(network);
  }

  /** Tells the stations that cannot be read. */
  Predicate<Entry> unread() {
    Set<String> down = down();
    BiPredicate<String, String> isCarried = carried();
    return one ->
        down.contains(one.cluster) && !isCarried.test(one.cluster, one.listing.key().network());
  }

  Set<String> networks(Predicate<Route> of) {
    return routes.stream()
        .filter(of)
        .flatMap(route -> route.networks.stream())
        .collect(Collectors.toSet());
  }

  Set<String> reachableNetworks() {
    return networks(this::works);
  }

  List<String> holders(String network) {
    return routes.stream()
        .filter(route -> route.networks.contains(network))
        .map(Route::cluster)
        .distinct()
        .toList();
  }

  /**
   * The cluster of a station: its network's owner, else the origin of its last row, else a holder.
   */
  String cluster(StationKey station, @Nullable String origin) {
    List<String> holders = holders(station.network());
    String owner = QualifiedName.owner(station.network());
    if (holders.isEmpty() || holders.contains(owner)) {
      return owner;
    }
    return origin != null && (origin.isEmpty() || holders.contains(origin))
        ? origin
        : holders.get(0);
  }

  /** Whether every peer that holds a network shows it to anonymous readers. */
  boolean isOpen(String network) {
    return routes.stream()
        .allMatch(route -> !route.networks.contains(network) || route.open.contains(network));
  }

  Survey failing(Collection<String> clusters) {
    var all = new HashSet<>(failed);
    all.addAll(clusters);
    return new Survey(routes, stations, rules, all);
  }
}
