package org.mesohub.api.access;

import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.storage.scan.Selection;

/**
 * Lists the networks that a read could return, so that "all but these" becomes a selection.
 * Thread-safe.
 */
final class KnownNetworks {
  private record Stored(long epoch, Set<String> networks) {}

  private final FederationApi federation;
  private volatile Stored stored = new Stored(-1, Set.of());

  KnownNetworks(FederationApi federation) {
    this.federation = federation;
  }

  /** Includes those of every put acknowledged before the call. */
  Future<Set<String>> of(NodeApi node, Selection selection, boolean withPeers) {
    if (!withPeers || federation.peers().isEmpty()) {
      return local(node);
    }
    return node.peerVersions(true)
        .compose(confirmed -> local(node))
        .compose(local -> {
          List<FederationApi.PeerState> peers = federation.peers();
          Set<String> networks = withDigests(local, peers);
          return peers.stream().allMatch(FederationApi.PeerState::current)
              ? Future.succeededFuture(networks)
              : withListed(networks, node, selection);
        });
  }

  /**
   * Asks peers whose digests may be stale. The read must ask one that fails too, and report its
   * failure: so its remembered networks are added, and a name that no cluster is known to hold.
   */
  private Future<Set<String>> withListed(Set<String> networks, NodeApi node, Selection selection) {
    return node.skippingDamage()
        .listStations(selection.filteredBy(null, List.of()))
        .map(listed -> {
          listed.items().forEach(station -> networks.add(station.key().network()));
          if (listed.peers().stream().anyMatch(PeerOutcome::isIncomplete)) {
            networks.addAll(NetworkView.NO_NETWORK);
            federation.holdings().stream()
                .flatMap(known -> Stream.ofNullable(known.networks()))
                .forEach(networks::addAll);
          }
          return networks;
        });
  }

  private Future<Set<String>> local(NodeApi node) {
    return node.version()
        .compose(now -> {
          Stored known = stored;
          return known.epoch == now.epoch()
              ? Future.succeededFuture(known.networks)
              : read(node, now.epoch());
        });
  }

  private Future<Set<String>> read(NodeApi node, long epoch) {
    return node.networks()
        .map(networks -> {
          stored = new Stored(epoch, networks);
          return networks;
        });
  }

  private static Set<String> withDigests(Set<String> local, List<FederationApi.PeerState> peers) {
    var networks = new HashSet<>(local);
    for (FederationApi.PeerState peer : peers) {
      if (peer.dial().equals("contract")) {
        throw ApiException.invalid(
            "cluster %s cannot list its networks, so an anonymous query must name the networks that it reads, or use scope local"
                .formatted(peer.cluster()));
      }
      Stream.concat(
              Stream.ofNullable(peer.digest()),
              peer.seen().behind().stream().flatMap(behind -> Stream.ofNullable(behind.digest())))
          .forEach(digest -> networks.addAll(digest.networks()));
    }
    return networks;
  }
}
