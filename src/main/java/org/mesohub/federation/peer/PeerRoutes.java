package org.mesohub.federation.peer;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.api.KnownHoldings;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.Routes;
import org.mesohub.api.routing.Ticket;
import org.mesohub.observation.QualifiedName;

/** Chooses the {@link Routes} of requests from what the peers have announced. */
public final class PeerRoutes {
  private PeerRoutes() {}

  /**
   * A header with routes among the peers that it may query. A request keeps the routes that it has,
   * because its calls may be in flight.
   *
   * @param cluster the name of this one
   */
  public static Ticket choose(Ticket ticket, List<PeerTracker> peers, String cluster) {
    if (!ticket.routes().links().isEmpty()) {
      return ticket;
    }
    var needed = EnumSet.noneOf(Grant.class);
    if (ticket.origin().equals(Ticket.ANONYMOUS)) {
      needed.add(Grant.ANONYMOUS);
    }
    if (!ticket.caller().equals(cluster)) {
      needed.add(Grant.FORWARD);
    }
    List<PeerTracker> usable =
        peers.stream().filter(peer -> ticket.mayAsk(peer.cluster())).toList();
    return ticket.with(choose(usable, needed).skipping(ticket.asked()).skipping(ticket.path()));
  }

  /** The routes of this cluster's authenticated users. */
  public static Routes ofOwnUsers(List<PeerTracker> peers) {
    return choose(peers, Set.of());
  }

  private static Routes choose(List<PeerTracker> peers, Set<Grant> needed) {
    return peers.stream().anyMatch(PeerRoutes::passesOn)
        ? Routes.choose(peers.stream().map(PeerRoutes::offer).toList(), needed)
        : Routes.NONE;
  }

  private static boolean passesOn(PeerTracker peer) {
    return peer.announced().stream()
        .anyMatch(one ->
            peer.isForeign(one) && !QualifiedName.owner(one.network()).equals(peer.cluster()));
  }

  private static Routes.Offer offer(PeerTracker peer) {
    var networks = new HashMap<String, Set<Grant>>();
    peer.announced().stream()
        .filter(peer::isForeign)
        .forEach(one -> networks.put(one.network(), one.grants()));
    var hops = new HashMap<String, Integer>();
    var down = new HashSet<String>();
    for (KnownHoldings held : peer.holdings()) {
      if (held.hops() > 0) {
        hops.put(held.cluster(), held.hops());
      }
      if (held.isDown()) {
        down.add(held.cluster());
      }
    }
    return new Routes.Offer(peer.cluster(), peer.peer().joint() != null, networks, hops, down);
  }
}
