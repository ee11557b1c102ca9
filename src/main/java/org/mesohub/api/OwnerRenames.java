package org.mesohub.api;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.observation.QualifiedName;

/**
 * What the announcements of peers say about the former names of other clusters' networks.
 *
 * @param current the present names, by former name
 * @param reused the former names that an owner has given to another network
 */
public record OwnerRenames(Map<String, String> current, Set<String> reused) {
  public static final OwnerRenames NONE = new OwnerRenames(Map.of(), Set.of());

  /**
   * A name changes only within one owner's networks. A hub may lag, so its word does not count
   * against a name that is still announced.
   *
   * @param live tests whether a peer's announcement is known to be its latest
   * @param followed the renames that this cluster has recorded, by former name
   */
  public static OwnerRenames of(
      List<AnnouncedNetwork> announced, Predicate<String> live, Map<String, String> followed) {
    Set<String> anywhere = names(announced.stream());
    Set<String> atOwners = names(announced.stream().filter(OwnerRenames::isByOwner));
    var current = new TreeMap<String, String>();
    for (AnnouncedNetwork one : announced) {
      Set<String> inUse = isByOwner(one) ? atOwners : anywhere;
      for (String name : one.former()) {
        if (live.test(one.peer())
            && QualifiedName.haveSameOwner(name, one.network())
            && !inUse.contains(name)) {
          current.merge(name, one.network(), (known, other) -> isByOwner(one) ? other : known);
        }
      }
    }
    // An owner that was restored or reinstalled has an old name again, and knows no later one.
    Set<String> revived = names(announced.stream().filter(one -> live.test(one.peer())));
    revived.retainAll(followed.keySet());
    announced.forEach(one -> one.former().forEach(revived::remove));
    var reused = new TreeSet<String>();
    for (String name : revived) {
      String later = followed.getOrDefault(name, name);
      if (anywhere.contains(later) || current.putIfAbsent(later, name) != null) {
        reused.add(name);
      }
    }
    return new OwnerRenames(current, reused);
  }

  private static boolean isByOwner(AnnouncedNetwork one) {
    return QualifiedName.owner(one.network()).equals(one.peer());
  }

  private static Set<String> names(Stream<AnnouncedNetwork> networks) {
    return networks.map(AnnouncedNetwork::network).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Adds for each former name in a map an entry under the present one, unless it has one. */
  public <V> Map<String, V> extend(Map<String, ? extends V> byNetwork) {
    var all = new HashMap<String, V>(byNetwork);
    byNetwork.forEach(
        (network, value) -> all.putIfAbsent(current.getOrDefault(network, network), value));
    return all;
  }
}
