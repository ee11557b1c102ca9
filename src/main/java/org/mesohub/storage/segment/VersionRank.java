package org.mesohub.storage.segment;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Which of two versions of a key wins: (its cluster owns the network, origin commit time, cluster
 * id, origin commit, local commit). But for the last, which only tells apart what one commit has
 * brought, it comes out the same wherever the versions are.
 */
public final class VersionRank {
  /** Owning clusters by network. */
  private final Map<String, Set<String>> owners = new HashMap<>();

  /** The same as pairs, as they were given. */
  private final Set<String> owned;

  /** Id of the cluster whose versions name none. */
  private final String self;

  /** Where every version names its cluster, or all are of one. */
  public VersionRank(Set<String> owned) {
    this(owned, "");
  }

  /**
   * @param owned pairs written {@code network + "\t" + cluster}
   * @param self id of this cluster, as others and {@code owned} name it
   */
  public VersionRank(Set<String> owned, String self) {
    this.owned = Set.copyOf(owned);
    this.self = self;
    for (String pair : owned) {
      int tab = pair.indexOf('\t');
      if (tab < 0) {
        throw new IllegalArgumentException(
            "an owner is written network, tab, cluster; got \"" + pair + "\"");
      }
      owners
          .computeIfAbsent(pair.substring(0, tab), network -> new HashSet<>())
          .add(pair.substring(tab + 1));
    }
  }

  /** Pairs of a network and a cluster that owns it, written {@code network + "\t" + cluster}. */
  public Set<String> owned() {
    return owned;
  }

  /** The clusters that own a network. */
  public Set<String> owners(String network) {
    return owners.getOrDefault(network, Set.of());
  }

  /** Compares versions of one key; the greater wins, of equal ones the later in the batch. */
  @SuppressWarnings("ReferenceEquality") // of one batch, mostly
  public int compare(Origin a, Origin b, Set<String> owners) {
    if (a == b) {
      return 0;
    }
    String clusterA = cluster(a);
    String clusterB = cluster(b);
    if (!owners.isEmpty()) {
      int byOwner = Boolean.compare(owners.contains(clusterA), owners.contains(clusterB));
      if (byOwner != 0) {
        return byOwner;
      }
    }
    int byTime = Long.compare(a.originTimeMicros(), b.originTimeMicros());
    if (byTime != 0) {
      return byTime;
    }
    int byCluster = clusterA.compareTo(clusterB);
    if (byCluster != 0) {
      return byCluster;
    }
    int byCommit = Long.compare(a.originCommit(), b.originCommit());
    return byCommit != 0 ? byCommit : Long.compare(a.commit(), b.commit());
  }

  private String cluster(Origin origin) {
    return origin.cluster().isEmpty() ? self : origin.cluster();
  }
}
