package org.mesohub.api.routing;

import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Disclosures;

/**
 * Decides what other clusters and anonymous readers may read, at one moment.
 *
 * @param partners by partner, the networks that are shared with it
 * @param removed former partners, which read only what a partner passes on to them
 * @param received the grants that other owners have announced for their networks
 * @param owners the clusters whose networks have qualified names here
 * @param unreached the owners whose grants are unknown, and of which no rows are stored here.
 *     Queries are forwarded to them, so that their absence is reported.
 * @param transit whether peers that are not partners read through this cluster
 * @param chosen what everybody outside the organisation gets of the networks that it may read
 */
public record AccessRules(
    Sharing policy,
    Map<String, Map<String, Set<Grant>>> partners,
    Set<String> removed,
    Map<String, Set<Grant>> received,
    Set<String> owners,
    Set<String> unreached,
    boolean transit,
    Disclosures chosen) {
  /**
   * Prefix of the registers that mark former partners, with their key's fingerprint if they had
   * one; the name follows.
   */
  public static final String REMOVED = "former-partner/";

  /** For a cluster without partners. */
  public static AccessRules of(Sharing policy) {
    return new AccessRules(
        policy, Map.of(), Set.of(), Map.of(), Set.of(), Set.of(), false, Disclosures.DEFAULT);
  }

  /** Whether a cluster is a current or former partner. */
  public boolean isPartner(String cluster) {
    return partners.containsKey(cluster) || removed.contains(cluster);
  }

  /** Whether a network belongs to another cluster alone. */
  public boolean isForeign(String network) {
    return owners.contains(QualifiedName.owner(network));
  }

  /** What a request with the path of a {@link Ticket} may read. */
  public NetworkAccess along(List<String> path) {
    return along(path, policy.denied(path));
  }

  /**
   * What a request with the path of a {@link Ticket} gets of the networks that it may read. Peers
   * that are not partners belong to the organisation.
   */
  public Disclosures disclosedAlong(List<String> path) {
    if (path.stream().noneMatch(reader -> reader.equals(Ticket.ANONYMOUS) || isPartner(reader))) {
      return Disclosures.WHOLE;
    }
    Disclosures disclosed = chosen;
    if (path.size() == 1) {
      for (String network :
          having(partners.getOrDefault(path.get(0), Map.of()), Set.of(Grant.INDOOR))) {
        if (!isForeign(network)) {
          disclosed = disclosed.with(network, chosen.of(network).withIndoor(true));
        }
      }
    }
    return disclosed;
  }

  /**
   * What a cluster's copy of some networks gets. A partner's has the private parts only with their
   * grant. A joint network never has them, because they would merge with the partner's own.
   *
   * @param keptUnread the networks whose private parts no reader at that cluster would get
   */
  public Disclosures copiedTo(String peer, Collection<String> networks, Set<String> keptUnread) {
    Disclosures disclosed = disclosedAlong(List.of(peer));
    if (disclosed.isWhole()) {
      return disclosed;
    }
    SortedSet<String> whole = granted(peer, Grant.PRIVATE);
    whole.retainAll(keptUnread);
    whole.removeAll(granted(peer, Grant.JOINT));
    var copied = new TreeMap<String, Disclosure>();
    networks.forEach(network ->
        copied.put(network, whole.contains(network) ? Disclosure.WHOLE : disclosed.of(network)));
    return new Disclosures(copied, Disclosure.DEFAULT);
  }

  /** What the authenticated users of a cluster may read. */
  public NetworkAccess to(String cluster) {
    return along(List.of(cluster));
  }

  /** What a cluster may pass on to at least one other. */
  public NetworkAccess beyond(String cluster) {
    return along(List.of(Sharing.PEERS, cluster), policy.deniedBeyond(cluster));
  }

  private NetworkAccess along(List<String> path, SortedSet<String> denied) {
    // The nearest partner needs the grants for the readers that precede it, and so does this
    // cluster. What those readers are granted directly does not limit what it passes on.
    var needed = EnumSet.noneOf(Grant.class);
    SortedSet<String> only = null;
    for (String reader : path) {
      Map<String, Set<Grant>> shared = partners.get(reader);
      if (shared != null) {
        only = having(shared, needed);
      }
      needed.add(reader.equals(Ticket.ANONYMOUS) ? Grant.ANONYMOUS : Grant.FORWARD);
    }
    if (only == null && path.stream().anyMatch(removed::contains)) {
      only = new TreeSet<>();
    }
    SortedSet<String> granted = having(received, needed);
    granted.removeIf(network -> path.contains(QualifiedName.owner(network)));
    var withheld = new TreeSet<>(owners);
    if (needed.contains(Grant.FORWARD)) {
      if (transit || isPartner(path.get(path.size() - 1))) {
        withheld.removeAll(unreached);
      } else {
        granted.clear();
      }
    }
    return new NetworkAccess(only, denied, withheld, granted);
  }

  private static SortedSet<String> having(Map<String, Set<Grant>> networks, Set<Grant> needed) {
    var having = new TreeSet<String>();
    networks.forEach((network, grants) -> {
      if (grants.containsAll(needed)) {
        having.add(network);
      }
    });
    return having;
  }

  /** Those of some networks that a peer may read, each with the grants that are in effect. */
  public SortedMap<String, Set<Grant>> grants(String peer, Collection<String> networks) {
    NetworkAccess beyond = beyond(peer);
    NetworkAccess anonymous = along(List.of(Ticket.ANONYMOUS, peer));
    Map<String, Set<Grant>> shared = partners.get(peer);
    var all = new TreeMap<String, Set<Grant>>();
    for (String network : to(peer).among(networks)) {
      var grants = EnumSet.allOf(Grant.class);
      grants.removeIf(grant ->
          !switch (grant) {
            case FORWARD -> beyond.allows(network);
            case ANONYMOUS -> anonymous.allows(network);
            case INDOOR, PRIVATE ->
                !isForeign(network)
                    && shared != null
                    && shared.getOrDefault(network, Set.of()).contains(grant);
            case COPY, JOINT ->
                !isForeign(network)
                    && (shared == null || shared.getOrDefault(network, Set.of()).contains(grant));
          });
      all.put(network, grants);
    }
    return all;
  }

  /** The shares of a partner that are in effect and have some grants; none for any other peer. */
  public SortedSet<String> granted(String partner, Grant... needed) {
    return having(
        grants(partner, partners.getOrDefault(partner, Map.of()).keySet()), Set.of(needed));
  }
}
