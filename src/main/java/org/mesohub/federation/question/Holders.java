package org.mesohub.federation.question;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.mesohub.api.KnownHoldings;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.api.routing.Routes;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.observation.QualifiedName;

/**
 * Which other clusters have rows of each network, on any day.
 *
 * @param routes by network, what each cluster that has it announces by each route
 * @param joint the networks that are not a partner's own, so that any cluster may have rows or
 *     records of them
 */
record Holders(Map<String, List<KnownHoldings>> routes, Set<String> joint) {

  static Holders of(List<PeerTracker> peers, Routes chosen, Predicate<String> readable) {
    var routes = new HashMap<String, List<KnownHoldings>>();
    var joint = new HashSet<String>();
    for (PeerTracker peer : peers) {
      LinkNames names = peer.names(chosen);
      for (KnownHoldings held : peer.holdings(chosen)) {
        for (String network : Objects.requireNonNullElse(held.networks(), Set.<String>of())) {
          if (readable.test(network) && names.toRemote(network) != null) {
            routes.computeIfAbsent(network, absent -> new ArrayList<>()).add(held);
            if (!isOwnedBehind(names, network)) {
              joint.add(network);
            }
          }
        }
      }
    }
    return new Holders(routes, joint);
  }

  private static boolean isOwnedBehind(LinkNames link, String network) {
    Set<String> shared = link.joint();
    return shared != null && QualifiedName.isQualified(network) && !shared.contains(network);
  }

  Set<String> networks() {
    return routes.keySet();
  }

  /** Whether a peer, or a cluster behind it, has a network. */
  boolean has(PeerTracker peer, String network) {
    return routes.getOrDefault(network, List.of()).stream()
        .anyMatch(held -> held.peer().equals(peer.cluster()));
  }

  /** The networks that one cluster alone has, if a peer is the shortest route to it; a new set. */
  Set<String> onlyAt(PeerTracker peer) {
    var networks = new TreeSet<String>();
    routes.forEach((network, all) -> {
      KnownHoldings nearest = Collections.min(all, Comparator.comparingInt(KnownHoldings::hops));
      if (nearest.peer().equals(peer.cluster())
          && all.stream().allMatch(held -> held.cluster().equals(nearest.cluster()))) {
        networks.add(network);
      }
    });
    return networks;
  }
}
