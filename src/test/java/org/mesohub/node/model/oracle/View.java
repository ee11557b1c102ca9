package org.mesohub.node.model.oracle;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one cluster must read.
 *
 * @param own the networks that no outage may affect
 * @param down the cluster whose outage may make a request for anything else incomplete
 * @param outdated the networks whose stopped copy may add stations to the overview, with a notice
 */
public record View(
    List<Station> stations, List<String> own, @Nullable String down, List<String> outdated) {
  public static View complete(List<Station> stations) {
    return new View(stations, List.of(), null, List.of());
  }

  public List<String> networks() {
    return stations.stream().map(Station::network).distinct().toList();
  }

  /**
   * @param network null for all
   */
  public boolean mayBeIncomplete(@Nullable String network) {
    return down != null && (network == null || !own.contains(network));
  }

  /** Whether a request names another cluster's network of which it can read nothing. */
  public boolean mayBeUnshared(@Nullable String network) {
    return network != null && network.contains("@") && !networks().contains(network);
  }
}
