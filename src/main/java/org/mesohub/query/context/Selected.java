package org.mesohub.query.context;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/**
 * A selection whose names were checked.
 *
 * @param asked with the stations of its groups in their place
 * @param ownIds the bare ids that mean own stations although a partner may have a namesake, each
 *     with the networks to which it is confined
 * @param stations those of this cluster that it names, as they were last listed
 * @param namesPartners whether it names a network or a station of a partner
 */
public record Selected(
    Selection asked,
    Map<String, Set<String>> ownIds,
    List<StationInfo> stations,
    boolean namesPartners) {
  /** The selection to read with. */
  public Selection selection() {
    return confine(asked);
  }

  /** Whether a selection stands for groups without a station, of which its request has warned. */
  public static boolean isEmptyGroup(Selection resolved) {
    return resolved.stations().equals(GroupResolver.NOBODY);
  }

  /** Confines the groups and own ids in a selection that is derived from the one asked for. */
  public Selection confine(Selection derived) {
    if (!derived.groups().isEmpty() && asked.groups().isEmpty()) {
      return derived.withGroups(Groups.NONE).withStations(asked.stations());
    }
    return ownIds.isEmpty()
        ? derived
        : derived.withStations(
            derived.stations().stream().flatMap(this::confine).distinct().toList());
  }

  public Query confine(Query derived) {
    return derived.selecting(confine(derived.selection()));
  }

  private Stream<StationSelector> confine(StationSelector station) {
    Set<String> networks = station.network().isEmpty() ? ownIds.get(station.station()) : null;
    return networks == null
        ? Stream.of(station)
        : networks.stream().map(network -> new StationSelector(network, station.station()));
  }

  /**
   * Tests whether a station that matches the names, given by its current and former keys, is only a
   * partner's namesake of an own one.
   */
  public Predicate<List<StationKey>> namesakes() {
    Set<StationSelector> named = Set.copyOf(selection().stations());
    Predicate<StationKey> isNamed =
        key ->
            named.contains(new StationSelector(key.network(), key.station()))
                || named.contains(new StationSelector("", key.station()));
    return keys ->
        keys.stream()
                .anyMatch(key ->
                    ownIds.containsKey(key.station()) && QualifiedName.isQualified(key.network()))
            && keys.stream().noneMatch(isNamed);
  }
}
