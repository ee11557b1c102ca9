package org.mesohub.api.routing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of this node's knowledge of a peer's holdings.
 *
 * @param peer id of the cluster
 * @param digest the latest digest received; null before the first
 * @param version the highest version that the peer has announced
 * @param confirmedNanos when the peer last confirmed that version, on the planner's clock
 * @param behind the downstream clusters, to which the peer forwards queries
 */
public record PeerView(
    String peer, @Nullable Digest digest, long version, long confirmedNanos, List<Behind> behind) {
  /** Creates the view of a peer without downstream clusters. */
  public PeerView(String peer, @Nullable Digest digest, long version, long confirmedNanos) {
    this(peer, digest, version, confirmedNanos, List.of());
  }

  /**
   * A downstream cluster, to which the peer forwards queries.
   *
   * @param hops its distance from the peer
   */
  public record Behind(int hops, PeerView view) {}

  /** How long a digest stays fresh after the peer has confirmed its version. */
  public static final long CONFIRMED_NANOS = 2_000_000_000L;

  /**
   * Whether the digests of the peer and of all downstream clusters are fresh: each has the latest
   * announced version, which was confirmed recently. Only then may the peer be skipped.
   */
  public boolean isCurrent(long nowNanos) {
    return digest != null
        && digest.version() >= version
        && nowNanos - confirmedNanos <= CONFIRMED_NANOS
        && behind.stream().allMatch(other -> other.view().isCurrent(nowNanos));
  }

  /** The view of the peer alone, or of one downstream cluster; without a digest for any other. */
  public PeerView of(String cluster) {
    return cluster.equals(peer)
        ? new PeerView(peer, digest, version, confirmedNanos)
        : behind.stream()
            .map(Behind::view)
            .filter(other -> other.peer.equals(cluster))
            .findFirst()
            .orElseGet(() -> new PeerView(cluster, null, 0, 0));
  }

  /** Returns a copy in which the digests of some clusters are stale. */
  public PeerView expired(Predicate<String> clusters, long nowNanos) {
    return new PeerView(
        peer,
        digest,
        version,
        clusters.test(peer)
            ? Math.min(nowNanos - CONFIRMED_NANOS - 1, confirmedNanos)
            : confirmedNanos,
        behind.stream()
            .map(other -> new Behind(other.hops, other.view.expired(clusters, nowNanos)))
            .toList());
  }

  /** Returns a copy without the given downstream clusters. */
  public PeerView without(Set<String> clusters) {
    return new PeerView(
        peer,
        digest,
        version,
        confirmedNanos,
        behind.stream().filter(other -> !clusters.contains(other.view().peer())).toList());
  }

  /** Whether the peer or a downstream cluster may have objects in an inclusive range of days. */
  public boolean mayHoldObjects(int firstDay, int lastDay, long nowNanos) {
    return !isCurrent(nowNanos)
        || digests().stream().anyMatch(one -> one.mayHoldObjects(firstDay, lastDay));
  }

  /** The known digests of the peer and of its downstream clusters. */
  public List<Digest> digests() {
    var digests = new ArrayList<Digest>();
    if (digest != null) {
      digests.add(digest);
    }
    behind.forEach(other -> digests.addAll(other.view().digests()));
    return digests;
  }

  /** Whether each cluster of this view that {@code versions} lists has a digest that recent. */
  public boolean hasReached(Map<String, Long> versions) {
    Long required = versions.get(peer);
    return (required == null || (digest != null && digest.version() >= required))
        && behind.stream().allMatch(other -> other.view().hasReached(versions));
  }

  /** Returns a copy whose digests do not list the given networks. */
  public PeerView withoutNetworks(SortedSet<String> networks) {
    return new PeerView(
        peer,
        digest == null ? null : digest.without(networks),
        version,
        confirmedNanos,
        behind.stream()
            .map(other -> new Behind(other.hops, other.view.withoutNetworks(networks)))
            .toList());
  }
}
