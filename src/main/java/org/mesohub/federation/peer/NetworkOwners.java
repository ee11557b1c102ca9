package org.mesohub.federation.peer;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.KnownHoldings;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.LocalCommits;
import org.mesohub.observation.QualifiedName;
import org.mesohub.storage.catalog.CatalogueState;

/**
 * Determines which cluster a network name refers to, from the catalogue and the peers. Thread-safe.
 */
public final class NetworkOwners {
  /** Bounds the cache, since clients choose the names. */
  private static final int CACHED_MAX = 10_000;

  /** How long the response to a write waits for a {@link #refresh}. */
  public static final long REFRESH_TIMEOUT_MS = 2_000;

  private record Stored(long commit, Map<String, Boolean> own) {}

  /**
   * The networks here that have rows or station records after a commit.
   *
   * @param commit negative if it is unknown
   * @param offered the bare names of the networks of other clusters
   * @param recorded those with station records
   * @param used those with rows or station records; exact for the offered names
   * @param emptied the offered names whose networks here have had rows, and are no longer used
   */
  public record Usage(
      long commit,
      Set<String> offered,
      Set<String> recorded,
      Set<String> used,
      Set<String> emptied) {
    private static final Usage UNKNOWN = new Usage(-1, Set.of(), Set.of(), Set.of(), Set.of());

    /** Whether rows in a network would take its name from a partner's network. */
    public boolean isVacant(String name) {
      return offered.contains(name) && !used.contains(name);
    }

    /** The offered names that networks here have taken since an earlier usage, ascending. */
    public List<String> takenSince(Usage earlier) {
      return earlier.commit < 0
          ? List.of()
          : offered.stream()
              .filter(name -> used.contains(name) && !earlier.used.contains(name))
              .sorted()
              .toList();
    }
  }

  private final FederationSettings settings;
  private final LocalCommits commits;
  private final ReplicatedDays copies;
  private final Supplier<List<PeerTracker>> peers;
  private volatile Stored stored = new Stored(-1, Map.of());

  private final NetworksInUse inUse;
  private volatile Usage usage = Usage.UNKNOWN;

  /** The networks that partners have offered since this node started. */
  private final Set<String> seen = ConcurrentHashMap.newKeySet();

  public NetworkOwners(
      FederationSettings settings, LocalCommits commits, Supplier<List<PeerTracker>> peers) {
    this.settings = settings;
    this.commits = commits;
    this.copies = new ReplicatedDays(commits);
    this.peers = peers;
    this.inUse = new NetworksInUse(commits);
  }

  /**
   * The current names of a link. A partner's networks arrive only by its own link, unless a request
   * chooses another. A partner passes on no other direct peer, whose rows would then have two
   * names.
   */
  public LinkNames link(PeerTracker peer) {
    Set<String> joint = peer.peer().joint();
    var excluded = new HashSet<>(Set.of(settings.cluster()));
    var behindPartners = new HashSet<String>();
    var partners = new HashMap<String, Set<String>>();
    for (PeerTracker other : peers.get()) {
      boolean partner = other.peer().joint() != null;
      if (partner || joint != null) {
        excluded.add(other.cluster());
      }
      if (partner) {
        behindPartners.addAll(behind(other));
        partners.put(other.cluster(), Objects.requireNonNull(other.peer().joint()));
      }
    }
    excluded.remove(peer.cluster());
    partners.remove(peer.cluster());
    Set<String> behind = peer.connects() == 0 ? null : behind(peer);
    return new LinkNames(
        peer.cluster(),
        joint,
        settings.names().get().former().keySet(),
        behind,
        excluded,
        behindPartners,
        this::isOwn,
        partners);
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

  /** Records the partners' networks, and finds the own ones that are in use. Blocks. */
  public synchronized Usage refresh() {
    if (peers.get().isEmpty()) {
      return usage = Usage.UNKNOWN;
    }
    for (PeerTracker peer : peers.get()) {
      if (peer.peer().joint() != null && seen.size() < CACHED_MAX) {
        seen.addAll(at(peer));
      }
    }
    Set<String> offered =
        Stream.concat(seen.stream(), atPeers().stream())
            .filter(network -> !QualifiedName.owner(network).isEmpty())
            .map(QualifiedName::bare)
            .collect(Collectors.toSet());
    if (usage.commit != commits.now().commit() || !usage.offered.equals(offered)) {
      try (LocalCommits.Kept kept = commits.keep()) {
        usage = usageIn(kept.state(), offered);
      } catch (RuntimeException e) {
        // An emptied network may have rows again, so it takes its name back.
        usage = new Usage(-1, offered, usage.recorded, usage.used, Set.of());
        throw e;
      }
    }
    return usage;
  }

  private Usage usageIn(CatalogueState state, Set<String> offered) {
    Set<String> recorded =
        settings.partners().get().isEmpty() ? Set.of() : inUse.withRecords(state);
    var used = new HashSet<>(inUse.withRows(state, offered));
    used.addAll(recorded);
    var emptied = new HashSet<String>();
    state.days().values().forEach(day -> emptied.addAll(day.networks()));
    emptied.retainAll(offered);
    emptied.removeAll(used);
    return new Usage(state.commit(), offered, recorded, used, emptied);
  }

  /** As of the last {@link #refresh}. */
  public Usage usage() {
    return usage;
  }

  /** Whether a write can change which network a bare name means. */
  public boolean mayChangeMeanings() {
    return !usage.offered.isEmpty() || !settings.partners().get().isEmpty();
  }

  private Set<String> atPeers() {
    var known = new HashSet<String>();
    peers.get().forEach(peer -> known.addAll(at(peer)));
    return known;
  }

  /**
   * Who names a network, and for which read.
   *
   * @param visible the networks that the reader may see; no other is returned or revealed
   * @param withFormer whether a network that is no longer shared counts if there is no other
   * @param local whether it reads this cluster alone, where an own network without rows still has a
   *     history
   * @param named all networks that the read names
   */
  public record Reader(
      Predicate<String> visible, boolean withFormer, boolean local, Set<String> named) {}

  /**
   * The network that a reader means: the own or joint one of that name, else the only partner's. An
   * own network without rows and station records hides no partner's. Fails as INVALID if several
   * partners have the name.
   */
  public String resolve(String name, Reader reader) {
    if (name.isEmpty() || isInDigest(name) || keepsName(name, reader)) {
      return name;
    }
    if (atPeers().contains(name) || mayBeLegacy(name)) {
      return name;
    }
    String bare = QualifiedName.bare(name);
    // Callers may resolve a name twice, so it stays qualified if the bare one means a partner's.
    if (QualifiedName.owner(name).equals(settings.cluster())
        && keepsName(bare, reader)
        && reader.visible.test(bare)) {
      return bare;
    }
    List<String> candidates = namesakes(name, reader.visible, reader.withFormer);
    if (candidates.size() > 1) {
      throw ApiException.invalid(
          "network '%s' is at several clusters; name one of %s"
              .formatted(name, String.join(", ", candidates)));
    }
    return candidates.isEmpty() ? name : candidates.get(0);
  }

  /** Whether a name means a network that is stored here. */
  private boolean keepsName(String name, Reader reader) {
    Usage known = usage;
    if (!isOwn(name)) {
      return known.recorded.contains(name);
    }
    if (reader.local || !known.emptied.contains(name)) {
      return true;
    }
    // A read that also names a partner's, as a list of all networks does, tells the two apart.
    List<String> others = namesakes(name, reader.visible, reader.withFormer);
    return others.isEmpty() || others.stream().anyMatch(reader.named::contains);
  }

  /**
   * The visible networks of other clusters that have a bare name, or else had it, ascending. None
   * has the name of a joint network.
   */
  public List<String> namesakes(String name, Predicate<String> visible, boolean withFormer) {
    Set<String> known = atPeers();
    if (known.contains(name) || mayBeLegacy(name)) {
      return List.of();
    }
    Predicate<String> meant = one -> QualifiedName.bare(one).equals(name) && visible.test(one);
    if (known.stream().anyMatch(meant)) {
      return known.stream().filter(meant).sorted().toList();
    }
    Map<String, String> followed = settings.names().get().followed();
    return Stream.concat(followed.keySet().stream(), withFormer ? seen.stream() : Stream.empty())
        .filter(one -> QualifiedName.bare(one).equals(name))
        .map(one -> followed.getOrDefault(one, one))
        .filter(visible.and(one -> withFormer || known.contains(one)))
        .distinct()
        .sorted()
        .toList();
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
        && !owner.equals(settings.cluster())
        && !isInDigest(network)
        && !isOwn(network)
        && (seen.contains(network) || !settings.partners().get().isEmpty())
        && peers.get().stream()
            .noneMatch(peer ->
                at(peer).contains(network)
                    || peer.holdings().stream()
                        .anyMatch(held -> held.cluster().equals(owner) && held.networks() == null));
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
            .anyMatch(peer ->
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

  /** Whether a network has rows here, deleted ones too, and is no copy of a qualified one. */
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
