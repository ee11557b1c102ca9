package org.mesohub.http.wire.edr;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.SiteIndex;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StationPlace;

/**
 * The observations of one network, or of all.
 *
 * @param columns those that are stored
 * @param sites a station list, which may include other networks
 * @param tracks the positions in the rows of those stations whose rows have several
 */
public record EdrCollection(
    Dataset dataset,
    List<Column> columns,
    List<Site> sites,
    Map<StationKey, List<StationPlace>> tracks) {
  private static final String ALL = "insitu-observations";

  /** The same with only the stations of some groups. */
  public EdrCollection within(Groups groups) {
    return groups.isEmpty()
        ? this
        : new EdrCollection(
            dataset,
            columns,
            sites.stream().filter(one -> groups.matches(one.attributes())).toList(),
            tracks);
  }

  /** The prefixes of a network's collection and of its ERDDAP dataset. */
  private static final String NETWORK = ALL + "-";

  private static final String DATASET = "network_";

  public static String id(Dataset dataset) {
    return dataset.network().isEmpty() ? ALL : dataset.id().replaceFirst(DATASET, NETWORK);
  }

  /** The networks that an id names: none for all, and an empty result if it is malformed. */
  public static Optional<Set<String>> networks(String id) {
    return id.startsWith(NETWORK)
        ? Dataset.ofNetworkId(id.replaceFirst(NETWORK, DATASET)).map(Dataset::networks)
        : Optional.of(Set.<String>of()).filter(none -> id.equals(ALL));
  }

  /** See {@link Dataset#resolveId}. */
  public static String resolveId(String id, UnaryOperator<String> networks) {
    return id.startsWith(NETWORK)
        ? Dataset.resolveId(id.replaceFirst(NETWORK, DATASET), networks)
            .replaceFirst(DATASET, NETWORK)
        : id;
  }

  /** The stations that a location id names within a selection; none if the list lacks it. */
  public static Stream<StationKey> named(List<Site> sites, String id, Selection within) {
    return candidates(sites, id)
        .filter(site -> within.covers(site.key()) && new Location(site, List.of()).isNamed(id))
        .map(Site::key);
  }

  /**
   * The parameters of the whole collection. A location lists all parameters of the variables that
   * it has, even if only other stations have some level or interval.
   */
  List<Parameter> parameters() {
    return Parameter.of(columns);
  }

  Stream<Location> locations() {
    return locations(sites.stream());
  }

  /** Those that a location id names. */
  Stream<Location> locations(String id) {
    return locations(candidates(sites, id)).filter(one -> one.isNamed(id));
  }

  private static Stream<Site> candidates(List<Site> sites, String id) {
    if (id.chars().anyMatch(letter -> letter > 127)) {
      return sites.stream(); // the index does not equate Unicode forms
    }
    var ids = new ArrayList<>(List.of(id));
    for (int i = Math.max(1, id.length() - StationKey.ID_BYTES_MAX); i < id.length(); i++) {
      if (id.charAt(i - 1) == ':' || id.charAt(i - 1) == '/') {
        ids.add(id.substring(i));
      }
    }
    return SiteIndex.candidates(sites, ids);
  }

  /** At least those that have a track, or ever were in a band. */
  Stream<Location> locations(SiteIndex.Band band) {
    List<String> moved = tracks.keySet().stream().map(StationKey::station).toList();
    return locations(SiteIndex.candidates(sites, moved, band));
  }

  private Stream<Location> locations(Stream<Site> some) {
    return some.filter(
            site -> dataset.network().isEmpty() || dataset.network().equals(site.key().network()))
        .map(site -> new Location(site, tracks.getOrDefault(site.key(), List.of())));
  }
}
