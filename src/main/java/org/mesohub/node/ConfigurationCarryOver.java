package org.mesohub.node;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.mesohub.proto.internal.v1.SharedConfiguration;

/**
 * Compares the members' copies of the shared configuration while the log has none: during an
 * upgrade from 0.4.0, and at the first invitation of a cluster that was configured by hand. Only
 * content counts, since a copied folder has new file times. Not thread-safe.
 */
final class ConfigurationCarryOver {
  /** The YAML that each member had when it last responded. */
  private final Map<String, String> seen = new HashMap<>();

  /** By member: its latest copy, if it had this member's content before. */
  private final Map<String, SharedConfiguration> changes = new TreeMap<>();

  private String own = "";

  /**
   * The copy of a member that was seen to change from this member's content.
   *
   * @param copies by id, of the other members that have responded
   */
  Optional<SharedConfiguration> changeFrom(String yaml, Map<String, SharedConfiguration> copies) {
    if (!yaml.equals(own)) {
      own = yaml;
      changes.clear();
    }
    copies.forEach(
        (id, copy) -> {
          String former = seen.put(id, copy.getYaml());
          if (copy.getYaml().equals(yaml)) {
            changes.remove(id);
          } else if (yaml.equals(former) || changes.containsKey(id)) {
            changes.put(id, copy);
          }
        });
    return changes.values().stream().findFirst();
  }

  /**
   * The copy that a majority has, as it has every change that was made while the cluster served.
   * Without such a copy, that of the first member once all have responded.
   *
   * @param members all ids, in the order of the roster
   * @param copies by id, of the members that have responded
   */
  static Optional<SharedConfiguration> agreed(
      List<String> members, Map<String, SharedConfiguration> copies) {
    for (SharedConfiguration copy : copies.values()) {
      long holders =
          copies.values().stream().filter(one -> one.getYaml().equals(copy.getYaml())).count();
      if (2 * holders > members.size()) {
        return Optional.of(copy);
      }
    }
    return Optional.ofNullable(
        copies.keySet().containsAll(members) ? copies.get(members.get(0)) : null);
  }
}
