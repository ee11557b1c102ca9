package org.mesohub.api.routing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Federation diagnostics: finds conflicts between clusters that none of them sees alone, such as
 * clashing names or network owners, and describes them for operators.
 */
public final class Contradictions {
  private Contradictions() {}

  /**
   * The identity that a cluster has announced.
   *
   * @param where where it was seen, such as {@code at 10.0.0.1:8080} or {@code behind hub}
   */
  public record Heard(About about, String where) {}

  /** Returns one message for each conflict, in a deterministic order. */
  public static List<String> of(About self, List<Heard> announcements) {
    var conflicts = new ArrayList<String>();
    findNameConflicts(self, announcements, conflicts);
    findOwnerConflicts(self, announcements, conflicts);
    return conflicts;
  }

  private static void findNameConflicts(
      About self, List<Heard> announcements, List<String> conflicts) {
    Map<String, Map<String, SortedSet<String>>> locationsByName = new TreeMap<>();
    for (Heard announcement : announcements) {
      About about = announcement.about();
      if (about.identity().isEmpty()) {
        continue;
      }
      boolean isSelf = about.identity().equals(self.identity());
      if (isSelf && announcement.where().startsWith("at ")) {
        conflicts.add(
            "peer %s %s is this cluster itself: remove it from the list of peers"
                .formatted(about.cluster(), announcement.where()));
      }
      locationsByName
          .computeIfAbsent(about.cluster(), name -> new TreeMap<>())
          .computeIfAbsent(isSelf ? "" : about.identity(), identity -> new TreeSet<>())
          .add(isSelf ? "this one" : announcement.where());
    }
    if (!self.identity().isEmpty()) {
      locationsByName.computeIfPresent(
          self.cluster(),
          (name, byIdentity) -> {
            byIdentity.computeIfAbsent("", identity -> new TreeSet<>()).add("this one");
            return byIdentity;
          });
    }
    locationsByName.forEach((name, byIdentity) -> {
      if (byIdentity.size() > 1) {
        var all = new TreeSet<String>();
        byIdentity.values().forEach(where -> all.add(where.first()));
        conflicts.add(
            "%d clusters are named %s: %s. Rows of one may be mistaken for the other's; give each a"
                    .formatted(byIdentity.size(), name, String.join(", ", all))
                + " unique name (cluster.id)");
      }
    });
  }

  private static void findOwnerConflicts(
      About self, List<Heard> announcements, List<String> conflicts) {
    Map<String, SortedSet<String>> claims = new TreeMap<>();
    self.owned().forEach(network -> claim(claims, network, self.cluster()));
    for (Heard announcement : announcements) {
      announcement
          .about()
          .owned()
          .forEach(network -> claim(claims, network, announcement.about().cluster()));
    }
    claims.forEach((network, clusters) -> {
      if (clusters.size() > 1) {
        conflicts.add(
            "network %s is claimed by %s (owner in their configurations): each prefers its own"
                    .formatted(network, String.join(" and ", clusters))
                + " rows; agree on one");
      }
    });
  }

  private static void claim(Map<String, SortedSet<String>> claims, String network, String cluster) {
    claims.computeIfAbsent(network, name -> new TreeSet<>()).add(cluster);
  }
}
