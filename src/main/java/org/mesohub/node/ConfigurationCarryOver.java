package org.mesohub.node;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.mesohub.proto.internal.v1.SharedConfiguration;

/**
 * Chooses among the members' copies of the shared configuration while the log has none: at the
 * first invitation of a cluster that was configured by hand, and on data folders of 0.4.0. Only
 * content counts, since a copied folder has new file times.
 */
final class ConfigurationCarryOver {
  private ConfigurationCarryOver() {}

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
