package org.mesohub.storage.scan;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Renames;
import org.mesohub.observation.station.StoredId;

/**
 * Which rows: everything must hold; empty collections do not restrict.
 *
 * @param range times
 * @param stations stations, any of them
 * @param networks networks, any of them
 * @param bbox positions: the row's own, else that of its station in a station list
 * @param where conditions on values
 * @param groups of a client's question; no read knows them, since resolving the selection replaces
 *     them with their stations
 */
public record Selection(
    TimeRange range,
    List<StationSelector> stations,
    Set<String> networks,
    @Nullable BoundingBox bbox,
    List<Condition> where,
    Groups groups) {
  public Selection(
      TimeRange range,
      List<StationSelector> stations,
      Set<String> networks,
      @Nullable BoundingBox bbox,
      List<Condition> where) {
    this(range, stations, networks, bbox, where, Groups.NONE);
  }

  /** Every row. */
  public static final Selection ALL =
      new Selection(TimeRange.ALL, List.of(), Set.of(), null, List.of());

  /** Whether a station is among those named, wherever it is. */
  public boolean covers(StationKey key) {
    return (networks.isEmpty() || networks.contains(key.network()))
        && (stations.isEmpty() || stations.stream().anyMatch(s -> s.matches(key)));
  }

  /** As {@link #covers}, for many stations: its cost does not grow with the named ones. */
  public Predicate<StationKey> covering() {
    Set<StationSelector> named = new HashSet<>(stations);
    return key ->
        (networks.isEmpty() || networks.contains(key.network()))
            && (named.isEmpty()
                || named.contains(new StationSelector(key.network(), key.station()))
                || named.contains(new StationSelector("", key.station())));
  }

  /** Its networks, or else those of its stations if each names one; empty for any network. */
  public Set<String> namedNetworks() {
    if (!networks.isEmpty()) {
      return networks;
    }
    Set<String> implied =
        stations.stream().map(StationSelector::network).collect(Collectors.toSet());
    return implied.contains("") ? Set.of() : implied;
  }

  /** Returns a copy with other names for its networks and for those of its stations. */
  public Selection mapNetworks(UnaryOperator<String> names) {
    return new Selection(
        range,
        stations.stream()
            .map(s -> new StationSelector(names.apply(s.network()), s.station()))
            .toList(),
        networks.stream().map(names).collect(Collectors.toUnmodifiableSet()),
        bbox,
        where,
        groups);
  }

  /** Returns a copy with other stations. */
  public Selection withStations(List<StationSelector> others) {
    return new Selection(range, others, networks, bbox, where, groups);
  }

  /** Returns a copy with other networks. */
  public Selection withNetworks(Set<String> others) {
    return new Selection(range, stations, others, bbox, where, groups);
  }

  public Selection withRange(TimeRange other) {
    return new Selection(other, stations, networks, bbox, where, groups);
  }

  public Selection withGroups(Groups others) {
    return new Selection(range, stations, networks, bbox, where, others);
  }

  /** Returns a copy that names its ids in each Unicode form; itself if they have no other. */
  public Selection withUnicodeForms() {
    var all = new LinkedHashSet<>(stations);
    boolean added = false;
    for (StationSelector one : stations) {
      for (String id : StationKey.unicodeForms(one.station())) {
        added |= all.add(new StationSelector(one.network(), id));
      }
    }
    return added ? withStations(List.copyOf(all)) : this;
  }

  /** Returns a copy that names every id of the renamed stations that it names by one. */
  public Selection withAllIds(Renames renames) {
    return withIds(renames, renames::idsOf);
  }

  private Selection withIds(Renames renames, Function<StationKey, List<StationKey>> ids) {
    List<StationKey> renamed = stations.isEmpty() ? List.of() : renamed(renames);
    if (renamed.isEmpty()) {
      return this;
    }
    var all = new LinkedHashSet<>(stations);
    for (StationKey station : renamed) {
      ids.apply(station).forEach(id -> all.add(new StationSelector(id.network(), id.station())));
    }
    return withStations(List.copyOf(all));
  }

  /**
   * Returns a copy that names every id under which its stations have rows stored. It may then also
   * cover rows of other stations, under released ids.
   */
  public Selection withStoredIds(Renames renames) {
    return withIds(
        renames, station -> renames.storedIds(station).stream().map(StoredId::id).toList());
  }

  /** The current ids of the renamed stations that it covers by any of their ids, ascending. */
  public List<StationKey> renamed(Renames renames) {
    if (renames.isEmpty()) {
      return List.of();
    }
    Set<String> inAnyNetwork =
        stations.stream()
            .filter(one -> one.network().isEmpty())
            .map(StationSelector::station)
            .collect(Collectors.toSet());
    Stream<StationKey> named =
        stations.stream()
            .map(one -> new StationKey(one.network(), one.station()))
            .filter(renames.renamed()::contains);
    Stream<StationKey> searched =
        !stations.isEmpty() && inAnyNetwork.isEmpty()
            ? Stream.empty()
            : renames.renamed().stream()
                .filter(id -> stations.isEmpty() || inAnyNetwork.contains(id.station()));
    return Stream.concat(named, searched)
        .filter(id -> networks.isEmpty() || networks.contains(id.network()))
        .map(renames::current)
        .distinct()
        .sorted()
        .toList();
  }

  /** The same keys with another box and other conditions. */
  public Selection filteredBy(@Nullable BoundingBox box, List<Condition> conditions) {
    return new Selection(range, stations, networks, box, conditions, groups);
  }

  /** Whether rows are selected by their values or positions, and not only by their keys. */
  public boolean hasFilter() {
    return bbox != null || !where.isEmpty();
  }
}
