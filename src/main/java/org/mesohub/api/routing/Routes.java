package org.mesohub.api.routing;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.mesohub.observation.QualifiedName;

/**
 * The link by which one request reads each network that several links offer. A partner may share
 * one network directly, and another through a hub.
 *
 * @param links by peer; a link that is absent carries all that it offers, and reaches no partner
 * @param bypassed the peers whose own link is down and not needed, while a hub reaches them
 */
public record Routes(Map<String, Use> links, Set<String> bypassed) {
  public static final Routes NONE = new Routes(Map.of(), Set.of());

  /**
   * How a request uses one link.
   *
   * @param reached the clusters behind the peer that it needs, even if they are peers too
   * @param refused the networks that it reads by another link
   */
  public record Use(Set<String> reached, Set<String> refused) {
    static final Use DEFAULT = new Use(Set.of(), Set.of());
  }

  /**
   * What one link offers.
   *
   * @param networks those of other owners than this cluster, with their grants
   * @param hops the distance from the peer of each cluster behind it
   * @param down those of the peer and the clusters behind it that are down
   */
  public record Offer(
      String peer,
      boolean isPartner,
      Map<String, Set<Grant>> networks,
      Map<String, Integer> hops,
      Set<String> down) {
    private boolean grants(String network, Set<Grant> needed) {
      return networks.getOrDefault(network, Set.of()).containsAll(needed);
    }

    private boolean isDown(String network) {
      return down.contains(peer) || down.contains(QualifiedName.owner(network));
    }

    private int distance(String network) {
      String owner = QualifiedName.owner(network);
      return owner.equals(peer) ? 0 : hops.getOrDefault(owner, Ticket.PATH_MAX);
    }
  }

  /**
   * Prefers for each network a link with the grants that the reader needs, then one that is up,
   * then the shortest.
   */
  public static Routes choose(List<Offer> offers, Set<Grant> needed) {
    var chosen = new HashMap<String, Offer>();
    for (Offer offer : offers) {
      for (String network : offer.networks.keySet()) {
        chosen.merge(network, offer, BinaryOperator.minBy(preference(network, needed)));
      }
    }
    var links = new HashMap<String, Use>();
    for (Offer offer : offers) {
      var carried = new HashSet<String>();
      var refused = new HashSet<String>();
      chosen.forEach(
          (network, best) -> (best.peer.equals(offer.peer) ? carried : refused).add(network));
      links.put(offer.peer, new Use(onTheWay(carried, offer.hops, offer.isPartner), refused));
    }
    return new Routes(links, Set.of());
  }

  private static Comparator<Offer> preference(String network, Set<Grant> needed) {
    return Comparator.<Offer, Boolean>comparing(offer -> !offer.grants(network, needed))
        .thenComparing(offer -> offer.isDown(network))
        .thenComparingInt(offer -> offer.distance(network))
        .thenComparing(Offer::peer);
  }

  /**
   * The clusters behind a peer that a request for some networks may have to reach: their owners,
   * and the nearer clusters, if the peer is a partner and so names only those that it needs.
   *
   * @param hops the distance from the peer of each cluster behind it
   */
  public static Set<String> onTheWay(
      Collection<String> networks, Map<String, Integer> hops, boolean isPartner) {
    var clusters = new HashSet<String>();
    networks.stream().map(QualifiedName::owner).filter(hops::containsKey).forEach(clusters::add);
    int farthest = clusters.stream().mapToInt(owner -> hops.getOrDefault(owner, 0)).max().orElse(0);
    hops.forEach((cluster, distance) -> {
      if (isPartner && distance < farthest) {
        clusters.add(cluster);
      }
    });
    return clusters;
  }

  public Use of(String peer) {
    return links.getOrDefault(peer, Use.DEFAULT);
  }

  /** Returns a copy by which no link reaches the given clusters. */
  public Routes skipping(Collection<String> clusters) {
    var rest = new HashMap<>(links);
    rest.replaceAll((peer, use) -> {
      var reached = new HashSet<>(use.reached);
      reached.removeAll(clusters);
      return new Use(reached, use.refused);
    });
    return new Routes(rest, bypassed);
  }

  public Routes bypassing(Set<String> peers) {
    var all = new HashSet<>(bypassed);
    all.addAll(peers);
    return new Routes(links, all);
  }
}
