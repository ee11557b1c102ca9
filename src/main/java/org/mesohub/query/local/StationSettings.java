package org.mesohub.query.local;

import java.util.Map;
import java.util.Set;
import org.mesohub.observation.Column;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.ImpliedZones;

/**
 * What the settings of their owners add to the stations of this cluster. Immutable.
 *
 * @param version increases with every change, on this node
 * @param fileZones by station; an empty id stands for the stations of its network that have no
 *     entry
 * @param othersNetworks those that another cluster is configured to own
 * @param ofOwners the zones that other clusters have listed for their own stations
 */
public record StationSettings(
    long version,
    String siteZone,
    Map<StationKey, String> fileZones,
    Map<StationKey, Set<Column>> held,
    Set<String> othersNetworks,
    Map<StationKey, ImpliedZones> ofOwners) {
  public static final StationSettings NONE =
      new StationSettings(0, "", Map.of(), Map.of(), Set.of(), Map.of());

  /** A copy of another cluster's station has the zones of its owner, and never this site's. */
  ImpliedZones zones(StationKey station) {
    if (QualifiedName.isQualified(station.network())
        || othersNetworks.contains(station.network())) {
      return ofOwners.getOrDefault(station, ImpliedZones.NONE);
    }
    String ofFiles =
        fileZones.getOrDefault(
            station, fileZones.getOrDefault(new StationKey(station.network(), ""), ""));
    return new ImpliedZones(ofFiles, siteZone);
  }

  Set<Column> held(StationKey station) {
    return held.getOrDefault(station, Set.of());
  }

  /** The same settings as the next version. */
  public StationSettings next() {
    return new StationSettings(version + 1, siteZone, fileZones, held, othersNetworks, ofOwners);
  }
}
