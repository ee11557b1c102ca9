package org.mesohub.node.model.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of the model: two organisations whose networks have the same names, their shares, and
 * which of them is down.
 */
public final class World {
  public static final String OWNER = "owner";
  public static final String PARTNER = "partner";

  /** Reads the owner's network through the partner, as a hub. It runs only if a step asks it. */
  public static final String FARM = "farm";

  /** A configured peer that forwards to the owner. */
  public static final String PEER = "peer";

  /** A configured peer that pulls from the owner. */
  public static final String COPY = "copy";

  public static final List<String> ORGANISATIONS = List.of(OWNER, PARTNER);

  private static final List<String> NETWORKS = List.of("11", "12");

  private final Map<String, Oracle> oracles = Map.of(OWNER, new Oracle(), PARTNER, new Oracle());
  private final List<Share> shares = new ArrayList<>();
  private @Nullable String down;

  /** At first, each organisation shares its first network and keeps the second private. */
  public World() {
    for (String owner : ORGANISATIONS) {
      NETWORKS.forEach(network -> shares.add(new Share(owner, network, of(owner))));
      share(owner, NETWORKS.get(0)).setGranted(true);
    }
  }

  public static String other(String organisation) {
    return organisation.equals(OWNER) ? PARTNER : OWNER;
  }

  public Oracle of(String organisation) {
    return oracles.get(organisation);
  }

  public List<Share> shares() {
    return shares;
  }

  public Share share(String owner, String network) {
    return shares.stream()
        .filter(share -> share.owner().equals(owner) && share.network().equals(network))
        .findFirst()
        .orElseThrow();
  }

  public List<Share> grantedBy(String owner) {
    return shares.stream()
        .filter(share -> share.owner().equals(owner) && share.isGranted())
        .toList();
  }

  public @Nullable String down() {
    return down;
  }

  public void setDown(@Nullable String organisation) {
    down = organisation;
  }

  public boolean isUp(String cluster) {
    return !cluster.equals(down);
  }

  /**
   * No share allows forwarding, so the owner's configured peers read nothing of the partner.
   *
   * @param local whether the cluster reads only its own store
   */
  public View view(String cluster, boolean local) {
    if (!ORGANISATIONS.contains(cluster)) {
      return new View(
          of(OWNER).stations(), List.of(), local || isUp(OWNER) ? null : OWNER, List.of());
    }
    var stations = new ArrayList<>(of(cluster).stations());
    List<String> own = stations.stream().map(Station::network).toList();
    shares.stream()
        .filter(share -> share.reader().equals(cluster))
        .forEach(share -> stations.addAll(local ? share.stored() : share.readable()));
    List<String> outdated =
        shares.stream()
            .filter(share -> !local && share.hasStoppedCopy())
            .map(Share::qualifiedName)
            .toList();
    return new View(stations, own, local ? null : down, outdated);
  }
}
