package org.mesohub.query.monitor;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.mesohub.observation.StationKey;
import org.mesohub.weather.check.CheckSuite;
import org.mesohub.weather.check.CheckedSite;
import org.mesohub.weather.overview.Checked;
import org.mesohub.weather.overview.Listing;
import org.mesohub.weather.overview.Status;

/** The stations of all clusters that have recent rows, divided by whether those can be read. */
final class Neighbours {
  final Map<StationKey, Listing> available = new TreeMap<>();
  final Map<StationKey, Listing> missing = new HashMap<>();
  private final Predicate<CheckedSite> nearMissing;

  Neighbours(Board own, Survey peers, long nowMicros) {
    long from = nowMicros - Checked.RANGE_MICROS;
    own.stations().stream()
        .filter(one -> one.lastMicros() >= from)
        .forEach(one -> available.put(one.key(), one.extendedListing()));
    Predicate<Survey.Entry> unread = peers.unread();
    Set<String> unlisted = peers.down();
    peers
        .stations()
        .forEach((key, one) -> {
          if (one.listing().hasRows() && unread.test(one)) {
            unlisted.remove(one.cluster());
          }
          if (one.listing().lastMicros() >= from) {
            (unread.test(one) ? missing : available)
                .merge(
                    key,
                    one.listing(),
                    (stored, listed) ->
                        stored.lastMicros() > listed.lastMicros() ? stored : listed);
          }
        });
    // A cluster whose stations are unknown may have some anywhere.
    nearMissing =
        peers.networks(route -> unlisted.contains(route.cluster())).isEmpty()
            ? CheckSuite.hasNeighbourAmong(
                missing.values().stream().flatMap(one -> one.sites().stream()))
            : site -> !Double.isNaN(site.latitude());
  }

  /** Whether a station, or a possible neighbour of it, is missing. */
  boolean lacks(Status station) {
    return missing.containsKey(station.key())
        || station.extendedListing().sites().stream().anyMatch(nearMissing);
  }
}
