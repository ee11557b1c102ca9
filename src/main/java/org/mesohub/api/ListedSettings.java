package org.mesohub.api;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.ImpliedZones;

/**
 * What the last station list of a peer said about its owners' settings, in this cluster's names.
 */
public record ListedSettings(
    Map<StationKey, ImpliedZones> zones, Map<StationKey, Set<Column>> held) {
  public static final ListedSettings NONE = new ListedSettings(Map.of(), Map.of());

  /** Applies a later list. A station that an incomplete one lacks keeps its settings. */
  public ListedSettings with(Listed<NodeApi.StationInfo> list) {
    ListedSettings kept = list.peers().stream().anyMatch(PeerOutcome::isIncomplete) ? this : NONE;
    var nextZones = new HashMap<>(kept.zones);
    var nextHeld = new HashMap<>(kept.held);
    var shared = new HashMap<ImpliedZones, ImpliedZones>();
    for (NodeApi.StationInfo station : list.items()) {
      nextZones.put(
          station.key(), shared.computeIfAbsent(station.description().implied(), first -> first));
      station.key().forms().forEach(form -> nextHeld.put(form, station.held()));
    }
    nextZones.values().removeIf(ImpliedZones.NONE::equals);
    nextHeld.values().removeIf(Set::isEmpty);
    var next = new ListedSettings(Map.copyOf(nextZones), Map.copyOf(nextHeld));
    return next.equals(this) ? this : next;
  }
}
