package org.mesohub.api.routing;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The access policy that determines which networks other clusters may read. It applies to every
 * cluster on a query's path, because all of them see the rows.
 *
 * @param closed the restricted networks, each with the clusters that may read it, possibly none
 */
public record Sharing(Map<String, ? extends Collection<String>> closed) {
  /** The policy without restrictions. */
  public static final Sharing OPEN = new Sharing(Map.of());

  /** The wildcard for all current peers; not a valid cluster name. */
  public static final String PEERS = "*";

  /** Prefix of the registers with a replication source's policy; the source's name follows. */
  public static final String CLOSED = "closed/";

  /** Prefix of the registers that list the networks replicated from a source, one per line. */
  public static final String GIVEN = "given/";

  /** Id prefix of archived input files, whose networks are unknown. */
  private static final String SOURCES = "sources/";

  public Sharing {
    closed = Map.copyOf(closed);
  }

  /** Returns this policy with {@link #PEERS} expanded to the given clusters. */
  public Sharing among(Collection<String> peers) {
    if (closed.values().stream().noneMatch(clusters -> clusters.contains(PEERS))) {
      return this;
    }
    var expanded = new HashMap<String, Collection<String>>();
    closed.forEach((network, clusters) -> {
      var all = new TreeSet<String>(clusters);
      if (all.remove(PEERS)) {
        all.addAll(peers);
      }
      expanded.put(network, all);
    });
    return new Sharing(expanded);
  }

  /** Returns the policy that allows only what both policies allow. */
  public Sharing and(Sharing other) {
    if (closed.isEmpty() || other.closed.isEmpty()) {
      return closed.isEmpty() ? other : this;
    }
    Map<String, Collection<String>> intersection = new HashMap<>(closed);
    other.closed.forEach((network, clusters) ->
        intersection.merge(
            network,
            clusters,
            (a, b) ->
                a.stream().filter(b::contains).collect(Collectors.toCollection(TreeSet::new))));
    return new Sharing(intersection);
  }

  /** Returns a copy that takes the rules for the given networks from {@code other}. */
  public Sharing with(Collection<String> networks, Sharing other) {
    Map<String, Collection<String>> all = new HashMap<>(closed);
    for (String network : networks) {
      Collection<String> clusters = other.closed.get(network);
      if (clusters == null) {
        all.remove(network);
      } else {
        all.put(network, new TreeSet<>(clusters));
      }
    }
    return new Sharing(all);
  }

  /** Serializes this policy: a line per network, followed by its readers, separated by tabs. */
  public String toText() {
    return new TreeMap<>(closed)
        .entrySet().stream()
            .map(e -> e.getKey() + "\t" + String.join("\t", new TreeSet<>(e.getValue())))
            .collect(Collectors.joining("\n"));
  }

  /** Parses the output of {@link #toText}. */
  public static Sharing of(String text) {
    Map<String, Collection<String>> closed = new HashMap<>();
    for (String line : text.isEmpty() ? new String[0] : text.split("\n")) {
      List<String> names = List.of(line.split("\t", -1));
      var clusters = new TreeSet<>(names.subList(1, names.size()));
      clusters.remove(""); // a network without readers ends with a tab
      closed.put(names.get(0), clusters);
    }
    return new Sharing(closed);
  }

  /** The networks that at least one cluster on a path may not read. */
  public SortedSet<String> denied(Collection<String> path) {
    var denied = new TreeSet<String>();
    closed.forEach((network, clusters) -> {
      if (!clusters.containsAll(path)) {
        denied.add(network);
      }
    });
    return denied;
  }

  /** The networks that a cluster cannot forward: it may not read them, or is their only reader. */
  public SortedSet<String> deniedBeyond(String cluster) {
    var denied = new TreeSet<String>();
    closed.forEach((network, clusters) -> {
      if (!clusters.contains(cluster) || clusters.size() == 1) {
        denied.add(network);
      }
    });
    return denied;
  }

  /**
   * Whether an object is hidden from a caller that is denied the given networks. Any denial hides
   * archived input files, because they may contain rows of any network.
   */
  public static boolean hides(Collection<String> denied, String id) {
    return denied.contains(Digest.OBJECTS) || (!denied.isEmpty() && id.startsWith(SOURCES));
  }
}
