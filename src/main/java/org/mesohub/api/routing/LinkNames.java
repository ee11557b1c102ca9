package org.mesohub.api.routing;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;

/**
 * Translates network names between this cluster and one peer. The mapping is one to one, and a
 * local name always begins with the peer's name for the network.
 *
 * @param joint the networks held jointly with a partner; null for any other peer
 * @param apart the names that are qualified even if the peer is not a partner
 * @param behind the clusters that the peer forwards to; null before it has announced them
 * @param excluded the clusters whose networks do not arrive by this link, including this one
 * @param behindPartners the clusters that any partner forwards to
 * @param own tests whether a name that looks qualified is that of an own network
 * @param partners the excluded clusters that a request may {@link #using reach} by this link too,
 *     each with the networks that it holds jointly with this cluster
 * @param use what a request has chosen for this link
 */
public record LinkNames(
    String peer,
    @Nullable Set<String> joint,
    Set<String> apart,
    @Nullable Set<String> behind,
    Set<String> excluded,
    Set<String> behindPartners,
    Predicate<String> own,
    Map<String, Set<String>> partners,
    Routes.Use use) {

  /** Longer than any name with its qualifiers; bounds the work for an invalid one. */
  private static final int LENGTH_MAX = 4 * StationKey.ID_BYTES_MAX;

  /** Creates the names of a link that is no second route to any partner. */
  public LinkNames(
      String peer,
      @Nullable Set<String> joint,
      Set<String> apart,
      @Nullable Set<String> behind,
      Set<String> excluded,
      Set<String> behindPartners,
      Predicate<String> own,
      Map<String, Set<String>> partners) {
    this(peer, joint, apart, behind, excluded, behindPartners, own, partners, Routes.Use.DEFAULT);
  }

  /** The names of a link, without regard to other clusters. */
  public static LinkNames of(String peer, @Nullable Set<String> joint) {
    return new LinkNames(
        peer, joint, Set.of(), null, Set.of(), Set.of(), network -> false, Map.of());
  }

  public LinkNames withBehind(Set<String> clusters) {
    return new LinkNames(
        peer, joint, apart, clusters, excluded, behindPartners, own, partners, use);
  }

  /** The names for a request that has chosen its routes. */
  public LinkNames using(Routes.Use chosen) {
    var reached = new HashSet<>(chosen.reached());
    reached.retainAll(partners.keySet());
    var others = new HashSet<>(excluded);
    others.removeAll(reached);
    return new LinkNames(
        peer,
        joint,
        apart,
        behind,
        others,
        behindPartners,
        own,
        partners,
        new Routes.Use(reached, chosen.refused()));
  }

  /** The names for learning what the link offers, also of the partners behind it. */
  public LinkNames unrouted() {
    return using(new Routes.Use(partners.keySet(), Set.of()));
  }

  public boolean isPartner() {
    return joint != null;
  }

  /** Whether any accepted network can have another name here. */
  public boolean renames() {
    return isPartner() || !apart.isEmpty();
  }

  /** This cluster's name for a network of the peer; null if it is not accepted from the peer. */
  public @Nullable String toLocal(String remote) {
    String local = translated(remote);
    return local == null || use.refused().contains(local) ? null : local;
  }

  private @Nullable String translated(String remote) {
    if (remote.length() > LENGTH_MAX) {
      return null;
    }
    if (joint != null && joint.contains(remote)) {
      return remote;
    }
    String owner = QualifiedName.owner(remote);
    if (!owner.isEmpty() && !owner.equals(peer) && !own.test(remote)) {
      // A joint network arrives by its own link, under its bare name.
      if (excluded.contains(owner)
          || partners.getOrDefault(owner, Set.of()).contains(QualifiedName.bare(remote))) {
        return null;
      }
      if (behind == null || behind.contains(owner)) {
        return remote;
      }
      if (behindPartners.contains(owner) || partners.containsKey(owner)) {
        return null;
      }
    }
    return qualified(remote);
  }

  /**
   * The peer's {@code x}, {@code x@peer}, … get in turn the longer ones that no own network has.
   */
  private String qualified(String remote) {
    String local = remote;
    int rank = 0;
    for (; QualifiedName.owner(local).equals(peer); rank++) {
      local = QualifiedName.bare(local);
    }
    if (!isPartner() && !apart.contains(local)) {
      return remote;
    }
    while (rank >= 0) {
      local = QualifiedName.of(local, peer);
      rank -= own.test(local) ? 0 : 1;
    }
    return local;
  }

  public @Nullable StationKey toLocal(StationKey remote) {
    String network = toLocal(remote.network());
    return network == null ? null : new StationKey(network, remote.station());
  }

  /** Extends the aliases for a 2018 cluster's rows, so that they yield local names. */
  public Map<String, String> localAliases(Map<String, String> aliases) {
    var local = new HashMap<>(aliases);
    apart.forEach(name -> local.putIfAbsent(name, name));
    local.replaceAll((alias, name) -> apart.contains(name) ? qualified(name) : name);
    return local;
  }

  /** The local names of the accepted networks. An empty result means none, not all. */
  public SortedSet<String> toLocal(Collection<String> remote) {
    return remote.stream()
        .map(this::toLocal)
        .filter(Objects::nonNull)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The peer's name for a network; null if the peer cannot contribute to it. */
  public @Nullable String toRemote(String local) {
    if (local.length() > LENGTH_MAX) {
      return null;
    }
    String remote = local;
    while (!local.equals(toLocal(remote))) {
      if (!QualifiedName.owner(remote).equals(peer)) {
        return null;
      }
      remote = QualifiedName.bare(remote);
    }
    return remote.isEmpty() ? null : remote;
  }
}
