package org.mesohub.forward.peer;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.KnownHoldings;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.NameRegisters;
import org.mesohub.forward.FederationSettings;
import org.mesohub.forward.LocalCommits;
import org.mesohub.observation.QualifiedName;
import org.mesohub.routing.LinkNames;

/**
 * Determines which cluster a network name refers to, from the catalogue and the peers. Thread-safe.
 */
public final class NetworkOwners {
  /** Bounds the cache, since clients choose the names. */
  private static final int CACHED_MAX = 10_000;

  public static final long REFRESH_MS = 250;

  private record Stored(long commit, Map<String, Boolean> own) {}

  private final FederationSettings settings;
  private final LocalCommits commits;
  private final ReplicatedDays copies;
  private final Supplier<List<PeerTracker>> peers;
  private volatile Stored stored = new Stored(-1, Map.of());

  /** The networks with station records or rules here, as of {@link #recordedCommit}. */
  private volatile Set<String> recorded = Set.of();

  private long recordedCommit;

  /** The networks that partners have offered since this node started. */
  private final Set<String> seen = ConcurrentHashMap.newKeySet();

  public NetworkOwners(
      FederationSettings settings, LocalCommits commits, Supplier<List<PeerTracker>> peers) {
    this.settings = settings;
    this.commits = commits;
    this.copies = new ReplicatedDays(commits);
    this.peers = peers;
  }

  /**
   * The current names of a link. A partner's networks arrive only by its own link, and a partner
   * passes on no direct peer, whose rows would then have two names.
   */
  public LinkNames link(PeerTracker peer) {
    Set<String> joint = peer.peer().joint();
    var excluded = new HashSet<>(Set.of(settings.cluster()));
    var behindPartners = new HashSet<String>();
    for (PeerTracker other : peers.get()) {
      boolean partner = other.peer().joint() != null;
      if (partner || joint != null) {
        excluded.add(other.cluster());
      }
      if (partner) {
        behindPartners.addAll(behind(other));
      }
    }
    excluded.remove(peer.cluster());
    Set<String> behind = peer.connects() == 0 ? null : behind(peer);
    return new LinkNames(
        peer.cluster(),
        joint,
        settings.names().get().former().keySet(),
        behind,
        excluded,
        behindPartners,
        this::isOwn);
  }

  private static Set<String> behind(PeerTracker peer) {
    // A restarted hub does not announce what is behind a cluster that is down.
    var clusters = new HashSet<>(peer.remembered().clusters().keySet());
    clusters.remove(peer.cluster());
    peer.view().behind().forEach(one -> clusters.add(one.view().peer()));
    return clusters;
  }

  /** The networks that a peer and the clusters behind it are known to have, or hold jointly. */
  static Set<String> at(PeerTracker peer) {
    var networks = new HashSet<>(Objects.requireNonNullElse(peer.peer().joint(), Set.<String>of()));
    peer.announced().forEach(one -> networks.add(one.network()));
    peer.view().digests().forEach(digest -> networks.addAll(digest.networks()));
    for (KnownHoldings held : peer.holdings()) {
      networks.addAll(Objects.requireNonNullElse(held.networks(), Set.of()));
    }
    return networks;
  }

  /** Records the partners' networks, and finds the own ones that have no rows yet. Blocks. */
  public synchronized @Nullable Void refresh() {
    for (PeerTracker peer : peers.get()) {
      if (peer.peer().joint() != null && seen.size() < CACHED_MAX) {
        seen.addAll(at(peer));
      }
    }
    CatalogueState state = commits.now();
    long commit = Math.max(state.edits().commit(), NameRegisters.lastRename(state.registers()));
    if (commit != recordedCommit && !settings.partners().get().isEmpty()) {

      recorded =
          commits.editsAfter(0).stream()
              .map(edit -> edit.station().network())
              .collect(Collectors.toSet());
      recordedCommit = commit;
    }
    return null;
  }

  /**
   * The network that a reader means: the own or joint one of that name, else the only partner's.
   * Fails as INVALID if several partners have it.
   *
   * @param visible the networks that the reader may see; no other is returned or revealed
   * @param withFormer whether a network that is no longer shared counts if there is no other
   */
  public String resolve(String name, Predicate<String> visible, boolean withFormer) {
    if (name.isEmpty() || recorded.contains(name) || isInDigest(name) || isOwn(name)) {
      return name;
    }
    var known = new HashSet<String>();
    peers.get().forEach(peer -> known.addAll(at(peer)));
    if (known.contains(name) || mayBeLegacy(name)) {
      return name;
    }
    String bare = QualifiedName.bare(name);
    if (QualifiedName.owner(name).equals(settings.cluster()) && isOwn(bare) && visible.test(bare)) {
      return bare;
    }
    Predicate<String> meant = one -> QualifiedName.bare(one).equals(name) && visible.test(one);
    Set<String> among = withFormer && known.stream().noneMatch(meant) ? seen : known;
    List<String> candidates = among.stream().filter(meant).sorted().toList();
    if (candidates.size() > 1) {
      throw ApiException.invalid(
          "network '%s' is at several clusters; name one of %s"
              .formatted(name, String.join(", ", candidates)));
    }
    return candidates.isEmpty() ? name : candidates.get(0);
  }

  /** A 2018 cluster announces no networks, so it may hold any that has a number. */
  private boolean mayBeLegacy(String network) {
    return peers.get().stream()
            .anyMatch(peer -> peer.peer().dial() == FederationSettings.Dial.CONTRACT)
        && (network.matches("[0-9]+") || settings.aliases().containsValue(network));
  }

  /** Whether a name refers to another cluster's network that no peer is known to offer. */
  public boolean isUnshared(String network) {
    String owner = QualifiedName.owner(network);
    return !owner.isEmpty()
        && !isInDigest(network)
        && !isOwn(network)
        && (seen.contains(network) || !settings.partners().get().isEmpty())
        && peers.get().stream()
            .noneMatch(
                peer ->
                    at(peer).contains(network)
                        || peer.holdings().stream()
                            .anyMatch(
                                held -> held.cluster().equals(owner) && held.networks() == null));
  }

  /** A fast path for selections that list all networks. */
  private boolean isInDigest(String network) {
    return peers.get().stream()
        .flatMap(peer -> peer.view().digests().stream())
        .anyMatch(digest -> digest.networks().contains(network));
  }

  /** Whether a name refers to the network of a partner, or of a cluster behind one. */
  public boolean isForeign(String network) {
    String owner = QualifiedName.owner(network);
    return !owner.isEmpty()
        && !isOwn(network)
        && peers.get().stream()
            .anyMatch(
                peer ->
                    peer.peer().joint() != null
                        && (peer.cluster().equals(owner)
                            || behind(peer).contains(owner)
                            || at(peer).contains(network)));
  }

  /** Fails as INVALID for a network that {@link #isForeign}. */
  public void requireWritable(String network) {
    if (isForeign(network)) {
      throw ApiException.invalid(
          "nothing was stored: network '%s' belongs to cluster %s; put the rows there, or give them another network"
              .formatted(network, QualifiedName.owner(network)));
    }
  }

  /** Whether a network has rows here, other than as the copy of a qualified one. */
  private boolean isOwn(String network) {
    CatalogueState state = commits.now();
    Stored known = stored;
    if (known.commit != state.commit() || known.own.size() > CACHED_MAX) {
      known = new Stored(state.commit(), new ConcurrentHashMap<>());
      stored = known;
    }
    return known.own.computeIfAbsent(
        network,
        name ->
            !isCopy(name)
                && state.days().values().stream().anyMatch(day -> day.networks().contains(name)));
  }

  private boolean isCopy(String network) {
    return !QualifiedName.owner(network).isEmpty()
        && copies.now().days().values().stream().anyMatch(day -> day.contains(network));
  }
}
