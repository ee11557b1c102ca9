package org.mesohub.retrieval;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.catalog.StationDescription;
import org.mesohub.observation.StationKey;

/**
 * Matches the descriptions of station lists to stations, whatever the letter case of their
 * networks. Stored keys keep their spelling, so the order of puts makes no difference.
 *
 * @param byKey the descriptions as they are stored
 * @param networks those of the descriptions
 * @param restricted networks under a sharing policy, which names one spelling: their descriptions
 *     must not appear under another
 */
record DescribedStations(
    SortedMap<StationKey, StationDescription> byKey,
    NetworkSpellings networks,
    Set<String> restricted) {

  static DescribedStations of(
      SortedMap<StationKey, StationDescription> byKey, Set<String> restricted) {
    List<String> networks = byKey.keySet().stream().map(StationKey::network).toList();
    return new DescribedStations(byKey, new NetworkSpellings(networks), restricted);
  }

  /** What the lists say of a station; its own spelling wins where they disagree. */
  @Nullable StationDescription describe(StationKey key) {
    StationDescription merged = null;
    for (String network : networks.of(key.network())) {
      if (!network.equals(key.network()) && !restricted.contains(network)) {
        merged = with(merged, byKey.get(new StationKey(network, key.station())));
      }
    }
    return with(merged, byKey.get(key));
  }

  /** The spellings under which the descriptions of a network may describe rows. */
  List<String> matches(String listed, NetworkSpellings rows) {
    return restricted.contains(listed) ? List.of() : rows.of(listed);
  }

  /** The key under which a described station without rows is listed: as its network's rows. */
  StationKey listedAs(StationKey key, NetworkSpellings rows) {
    String own = key.network();
    if (restricted.contains(own) || rows.contains(own)) {
      return key;
    }
    List<String> spellings = rows.of(own).isEmpty() ? networks.of(own) : rows.of(own);
    return new StationKey(spellings.get(0), key.station());
  }

  private static @Nullable StationDescription with(
      @Nullable StationDescription earlier, @Nullable StationDescription later) {
    return earlier == null ? later : later == null ? earlier : earlier.with(later);
  }
}
