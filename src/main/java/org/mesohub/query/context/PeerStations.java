package org.mesohub.query.context;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.FederationApi;
import org.mesohub.api.KnownHoldings;
import org.mesohub.api.access.NetworkView;
import org.mesohub.api.routing.Grant;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;

/**
 * What other clusters last announced, within the networks that a caller may see. Makes no request.
 */
public final class PeerStations {
  /** Half of the stations that a peer accepts in one request. */
  private static final int NAMES_MAX = 5_000;

  private final List<KnownHoldings> holdings;
  private final Predicate<String> visible;
  private final @Nullable FederationApi federation;

  PeerStations(@Nullable FederationApi federation, NetworkView view) {
    this.federation = federation;
    this.holdings = federation == null ? List.of() : federation.holdings();
    this.visible = federation == null ? view::shows : visible(view, federation);
  }

  /** A digest also has networks that its cluster withholds from anonymous readers. */
  public static Predicate<String> visible(NetworkView view, FederationApi federation) {
    if (!view.scope().publicOnly()) {
      return view::shows;
    }
    Set<String> open =
        federation.announced().stream()
            .filter(one -> one.grants().contains(Grant.ANONYMOUS))
            .map(AnnouncedNetwork::network)
            .collect(Collectors.toSet());
    return network -> view.shows(network) && open.contains(network);
  }

  /** Whether any result can include a partner's network, from the partner or from a copy. */
  boolean hasPartners() {
    return federation != null
        && (allNetworks().anyMatch(QualifiedName::isQualified)
            || !federation.frozenCopies().isEmpty());
  }

  /** Whether a peer has rows but cannot list its stations, as one of the 2018 contract. */
  boolean hasUnlisted() {
    return federation != null
        && !holdings.isEmpty()
        && federation.peers().stream().anyMatch(peer -> peer.dial().equals("contract"));
  }

  private Stream<String> allNetworks() {
    return holdings.stream()
        .flatMap(held -> Stream.ofNullable(held.networks()))
        .flatMap(Set::stream);
  }

  Set<String> networks() {
    return allNetworks().filter(visible).collect(Collectors.toSet());
  }

  /** Whether the network is of another cluster, and no peer offers it. */
  boolean isUnshared(String network) {
    return QualifiedName.isQualified(network)
        && !(federation != null && federation.cluster().equals(QualifiedName.owner(network)))
        && !mayOffer(network);
  }

  /** Whether a peer offers a network, or may do so because its owner was never heard from. */
  private boolean mayOffer(String network) {
    String owner = QualifiedName.owner(network);
    return allNetworks().anyMatch(network::equals)
        || holdings.stream()
            .anyMatch(held -> held.networks() == null && held.cluster().equals(owner))
        || (federation != null
            && federation.announced().stream().anyMatch(one -> one.network().equals(network)));
  }

  /** The stations that have or had an id. */
  Stream<StationKey> withId(String id) {
    return lists()
        .filter(ids -> ids.getValue().contains(id))
        .map(ids -> new StationKey(ids.getKey(), id));
  }

  Stream<StationKey> all() {
    return lists()
        .flatMap(ids -> ids.getValue().stream().map(id -> new StationKey(ids.getKey(), id)));
  }

  private Stream<Map.Entry<String, Set<String>>> lists() {
    return holdings.stream()
        .flatMap(held -> held.stations().entrySet().stream())
        .filter(ids -> visible.test(ids.getKey()));
  }

  /**
   * The networks of peers that no partner owns, in which an id may be that of an own station. The
   * list of a peer that is up may be outdated, so it excludes a network only if the request would
   * otherwise be too long.
   *
   * @param ids the number of ids in the request
   */
  Set<String> jointNetworks(String id, int ids) {
    Set<String> joint =
        allNetworks()
            .filter(visible.and(network -> !QualifiedName.isQualified(network)))
            .collect(Collectors.toCollection(TreeSet::new));
    boolean isLong = (long) ids * joint.size() > NAMES_MAX;
    joint.removeIf(network ->
        holders(network).noneMatch(held -> mayHold(held, network, id))
            && (isLong || holders(network).anyMatch(KnownHoldings::isDown)));
    return joint;
  }

  private Stream<KnownHoldings> holders(String network) {
    return holdings.stream()
        .filter(held -> held.networks() != null && held.networks().contains(network));
  }

  private static boolean mayHold(KnownHoldings held, String network, String id) {
    Set<String> ids = held.stations().get(network);
    return ids == null || ids.contains(id);
  }
}
